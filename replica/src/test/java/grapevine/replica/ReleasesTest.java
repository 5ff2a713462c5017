package grapevine.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import grapevine.common.link.LinkMessage;
import grapevine.common.release.FeatureLevel;
import grapevine.common.release.ProcessRelease;
import grapevine.protocol.VectorTimestamp;
import grapevine.replica.member.MembersPage;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** R26 with real replica managers: releases side by side, and the step to the next level. */
@Timeout(120)
class ReleasesTest {
  @TempDir private Path directory;
  private final ScheduledExecutorService reporter = Executors.newSingleThreadScheduledExecutor();

  @AfterEach
  void stopReporting() {
    reporter.shutdownNow();
  }

  @Test
  void r26_the_level_rises_when_the_last_member_and_the_last_front_end_know_it() {
    try (TestCluster cluster =
        TestCluster.withLevels(directory, Map.of("rm3", 1), "rm1", "rm2", "rm3")) {
      cluster.awaitMajority("rm1");
      TestFrontEnd watcher = cluster.link("rm1");
      TestFrontEnd older = new TestFrontEnd(cluster.address("rm2"), TestCluster.KEY, 1);
      // Like a real front end it reports again and again, because a silent one is forgotten.
      var unused =
          reporter.scheduleWithFixedDelay(
              () ->
                  older.report(
                      new LinkMessage.FrontEndReport("fe9", "http://fe9", VectorTimestamp.ZERO)),
              0,
              200,
              TimeUnit.MILLISECONDS);
      TestFrontEnd listener = cluster.link("rm2");
      await().atMost(TestFrontEnd.PATIENCE).until(() -> !listener.releases().frontEnds().isEmpty());

      cluster.replace("rm3", FeatureLevel.KNOWN);
      assertThat(listener.releases().frontEnds()).containsExactly(ProcessRelease.first("fe9"));
      assertThat(watcher.releases().agreed()).isEqualTo(FeatureLevel.FIRST);

      reporter.shutdownNow();
      older.close();
      awaitLevel(watcher, FeatureLevel.KNOWN);
      awaitLevel(cluster.link("rm3"), FeatureLevel.KNOWN);
    }
  }

  @Test
  void r26_after_the_rise_an_older_process_is_refused_by_all_and_a_newer_one_comes_back() {
    try (TestCluster cluster = new TestCluster(directory, "rm1", "rm2", "rm3")) {
      awaitLevel(cluster.link("rm1"), FeatureLevel.KNOWN);
      assertThat(cluster.get("rm1", "/internal/link").body())
          .contains("RELEASE_TOO_OLD")
          .contains("start a newer release");

      cluster.replace("rm3", 1);
      await()
          .atMost(TestFrontEnd.PATIENCE)
          .until(() -> heardMillis(cluster, "rm3").filter(millis -> millis < 2_000).isEmpty());

      cluster.replace("rm3", FeatureLevel.KNOWN);
      await()
          .atMost(TestFrontEnd.PATIENCE)
          .until(() -> heardMillis(cluster, "rm3").filter(millis -> millis < 2_000).isPresent());
    }
  }

  private static Optional<Long> heardMillis(TestCluster cluster, String name) {
    return cluster.members("rm1").live(name).map(MembersPage.Entry::lastHeardMillis);
  }

  private static void awaitLevel(TestFrontEnd link, int level) {
    await().atMost(TestFrontEnd.PATIENCE).until(() -> link.releases().agreed() == level);
  }
}
