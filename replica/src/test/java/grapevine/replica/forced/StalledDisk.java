package grapevine.replica.forced;

import static grapevine.replica.forced.TestGroup.await;

import java.util.concurrent.CompletableFuture;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.jspecify.annotations.NullMarked;

/** Holds up the thread that writes one member's log. The member still takes entries into memory. */
@NullMarked
final class StalledDisk {
  private static final String DISK_THREAD = "SegmentedRaftLogWorker.runWorker";

  private final CompletableFuture<String> stalled = new CompletableFuture<>();
  private final CompletableFuture<String> resumed = new CompletableFuture<>();

  /** Restarts the member, because Ratis runs the injected code when the thread starts. */
  void stall(TestGroup group, TestMember slow) {
    CodeInjectionForTesting.put(
        DISK_THREAD,
        (member, remote, arguments) -> {
          if (RaftPeerIds.id(slow.id).equals(member)) {
            stalled.complete("");
            resumed.join();
          }
          return true;
        });
    slow.close();
    slow.open(group.founders);
    await().until(stalled::isDone);
  }

  void resume() {
    CodeInjectionForTesting.remove(DISK_THREAD);
    resumed.complete("");
  }
}
