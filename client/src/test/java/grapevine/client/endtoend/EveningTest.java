package grapevine.client.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.client.demo.DemoCluster;
import grapevine.client.demo.DemoScenario;
import grapevine.client.text.Screen;
import grapevine.common.time.TestClock;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the story of {@code grapevine demo} in this JVM. The story itself checks each step. */
class EveningTest {
  @TempDir private Path folder;

  @Test
  void one_order_survives_impatience_a_death_and_two_couriers() throws Exception {
    ByteArrayOutputStream told = new ByteArrayOutputStream();
    PrintStream out = new PrintStream(told, true, StandardCharsets.UTF_8);
    try (RunningCluster cluster = new RunningCluster(folder.resolve("data"), 3, 2)) {

      Screen screen =
          new Screen(out, out, 100, false, false, new AtomicReference<>(), new TestClock());
      new DemoScenario(
              new InProcessCluster(cluster, folder.resolve("people")), screen, Duration.ZERO)
          .tell();
    }
    assertThat(told.toString(StandardCharsets.UTF_8))
        .contains(
            "One order",
            "rm2",
            "is killed",
            "is waiting for her",
            "nothing lost, nothing duplicated")
        .doesNotContain("(her device)");
  }

  private record InProcessCluster(RunningCluster cluster, Path folder) implements DemoCluster {
    @Override
    public List<String> frontEnds() {
      return List.of(cluster.frontEnd(1), cluster.frontEnd(2));
    }

    @Override
    public String credential() {
      return RunningCluster.KEY.linkCredential();
    }

    @Override
    public void kill(String replicaManager) {
      cluster.close(replicaManager);
    }

    @Override
    public void bringBack(String replicaManager) {
      cluster.restart(replicaManager);
    }
  }
}
