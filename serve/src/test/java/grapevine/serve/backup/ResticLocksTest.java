package grapevine.serve.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NullMarked
class ResticLocksTest {
  /** Above the highest process id of Linux. */
  private static final long DEAD = 5_000_000;

  @TempDir Path folder;

  @Test
  void a_young_lock_is_removed_only_if_this_machine_has_started_its_process_and_that_is_gone()
      throws IOException {
    ResticLocks locks = new ResticLocks(folder.resolve("processes"));
    long reused = ProcessHandle.current().pid();
    assertThat(locks.isStale(locked(DEAD, "41.5ms"))).isFalse();

    locks.noteStart(DEAD);
    locks.noteStart(reused);

    assertThat(locks.isStale(locked(DEAD, "41.5ms"))).isTrue();
    assertThat(locks.isStale(locked(reused, "2.1s"))).isFalse();
  }

  @Test
  void any_lock_is_removed_after_half_an_hour() throws IOException {
    ResticLocks locks = new ResticLocks(folder.resolve("processes"));

    assertThat(locks.isStale(locked(DEAD, "45ms"))).isFalse();
    assertThat(locks.isStale(locked(DEAD, "29m59.2s"))).isFalse();
    assertThat(locks.isStale(locked(DEAD, "30m0.4s"))).isTrue();
    assertThat(locks.isStale(locked(DEAD, "26h3m1s"))).isTrue();
  }

  private static String locked(long pid, String age) {
    return ("unable to create lock in backend: repository is already locked by PID %d on debian by root (UID 0, GID 0)%n"
            + "lock was created at 2027-01-02 18:00:00 (%s ago)%nstorage ID 0a1b2c3d%n")
        .formatted(pid, age);
  }
}
