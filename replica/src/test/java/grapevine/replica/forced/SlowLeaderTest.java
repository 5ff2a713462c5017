package grapevine.replica.forced;

import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NullMarked
class SlowLeaderTest {
  @TempDir private Path root;

  @Test
  void a_leader_whose_disk_stalls_lets_the_others_go_on() {
    StalledDisk disk = new StalledDisk();
    try (TestGroup group = new TestGroup(3, TestGroup.quick(10_000, 1000), root)) {
      TestMember first = group.awaitLeader(group.all());
      TestMember slow = group.allBut(first).get(0);
      List<TestMember> others = group.allBut(slow);
      group.commit(first, "before");
      TestGroup.awaitCommand(group.all(), "before");
      // From here on no other member can win, so no entry can put the stalled one behind.
      group.network.dropAndFavour(slow.id, (from, to, message) -> false);
      try {
        disk.stall(group, slow);
        first.close();
        first.open(group.founders);
        await().until(() -> first.log().leader().equals(Optional.of(slow.id)));
        group.network.drop((from, to, message) -> false);

        group.commit(first, "without the stalled disk");

        TestGroup.awaitCommand(others, "without the stalled disk");
      } finally {
        disk.resume();
      }
    }
  }
}
