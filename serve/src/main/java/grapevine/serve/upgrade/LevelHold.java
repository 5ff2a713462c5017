package grapevine.serve.upgrade;

import grapevine.common.region.Phrase;
import grapevine.common.release.ClusterFeatureLevel;
import grapevine.common.release.FeatureLevel;
import grapevine.common.time.HostClock;
import grapevine.common.upkeep.UpgradeWait;
import grapevine.serve.backup.MarkedBackup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the feature level down until the {@link UpgradeWait} is over, and then removes what was
 * kept for the way back. Each machine counts by itself, and the first to finish raises the level.
 * Thread-safe.
 */
public final class LevelHold {

  private static final Duration RISE_MAX = Duration.ofSeconds(20);
  private static final Duration RISE_PAUSE = Duration.ofMillis(100);

  private final Path copy;
  private final UpgradeFile file;
  private final ClusterFeatureLevel level;
  private final HostClock clock;
  private final UpgradeWaitFile waitFile;
  private final UpgradeWait wait;
  private @Nullable Phrase cause;
  private boolean isStopped;
  private long lookedNanos;
  private int finishers;

  /** Call this before the replica manager answers. */
  public LevelHold(Path data, ClusterFeatureLevel level, HostClock clock) {
    this.level = level;
    this.clock = clock;
    copy = MarkedBackup.localCopy(data);
    file = new UpgradeFile(data);
    lookedNanos = clock.nanos();
    waitFile = new UpgradeWaitFile(data);
    Optional<UpgradeWaitFile.Saved> saved = waitFile.read();
    wait = new UpgradeWait(saved.map(UpgradeWaitFile.Saved::count).orElse(UpgradeWait.Count.ZERO));
    level.holdAt(FeatureLevel.FLOOR, wait.left());
    cause = saved.map(UpgradeWaitFile.Saved::cause).orElse(null);
    if (waitFile.exists()) {
      waitFile.saveForCrash(wait.count());
    }
  }

  /**
   * @param why null if the shop is well
   */
  public synchronized void look(UpgradeWait.Health health, @Nullable Phrase why)
      throws IOException {
    long nowNanos = clock.nanos();
    wait.look(Duration.ofNanos(nowNanos - lookedNanos), health);
    lookedNanos = nowNanos;
    cause = why == null ? cause : why;
    holdOrRelease();
    tidy();
    if (!hasRisen() && !isStopped) {
      waitFile.saveForCrash(wait.count());
    }
  }

  /** The machine stops as planned, so its next start goes on with the day. */
  public synchronized void stop() {
    isStopped = true;
    if (!hasRisen()) {
      waitFile.save(wait.count(), cause);
    }
  }

  /** The last thing that has interrupted the day, if the wait has lasted for days. */
  public synchronized Optional<Phrase> whyOverdue() {
    return Optional.ofNullable(cause).filter(any -> wait.isOverdue() && !hasRisen());
  }

  public int agreed() {
    return level.agreed();
  }

  /** When the level rises if all goes well; empty if it has risen, or is below the floor. */
  public synchronized Optional<Instant> risesAt() throws IOException {
    tidy();
    return Optional.of(clock.instant().plus(wait.left()).truncatedTo(ChronoUnit.SECONDS))
        .filter(any -> !hasRisen() && level.agreed() >= FeatureLevel.FLOOR);
  }

  /** Raises the level now. Returns false, and goes on waiting, if a machine is not ready for it. */
  public boolean finish() throws InterruptedException {
    addFinishers(1);
    try {
      long beganNanos = clock.nanos();
      while (!hasRisen() && clock.nanos() - beganNanos < RISE_MAX.toNanos()) {
        Thread.sleep(RISE_PAUSE.toMillis());
      }
      return hasRisen();
    } finally {
      addFinishers(-1);
    }
  }

  private synchronized void addFinishers(int more) {
    finishers += more;
    holdOrRelease();
  }

  private void holdOrRelease() {
    level.holdAt(finishers > 0 || wait.isOver() ? level.known() : FeatureLevel.FLOOR, wait.left());
  }

  private boolean hasRisen() {
    return level.agreed() >= level.known();
  }

  private void tidy() throws IOException {
    if (hasRisen()) {
      waitFile.delete();
    }
    if (level.agreed() > file.levelOfPrevious().orElse(Integer.MAX_VALUE)) {
      file.write(UpgradeFile.State.NONE);
    }
    // A machine that still waits for the rise to the floor needs its copy, and erases nothing.
    if (Files.exists(copy) && !level.isDataBelowFloor()) {

      UpgradeFile.State state = file.state();
      // Data from below the floor loses its way back at once, but keeps the copy for the day.
      boolean isFinished =
          (hasRisen() && state == UpgradeFile.State.NONE) || (wait.isOver() && !state.isPending());
      if (isFinished) {
        Files.delete(copy);
      }
    }
  }
}
