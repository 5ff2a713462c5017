package grapevine.replica.erasure;

import grapevine.common.time.HostClock;
import grapevine.common.time.Scheduler;
import grapevine.database.DiskFullCheck;
import grapevine.database.ReplicaDatabase;
import grapevine.replica.forced.ForcedLogLifecycle;
import grapevine.replica.input.DiskSpaceMonitor;
import grapevine.replica.member.RetiredMemberFiles;
import grapevine.replica.repair.SnapshotStore;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The job that removes erased personal data from this member's files (R29): the forced log, the
 * database and its copies. A purge can take minutes, so it runs separately from the {@link
 * ErasureJob}. A purge that a crash has interrupted is not reported as done, and is repeated at the
 * next start.
 */
public final class PurgeJob {
  private static final Duration PAUSE_IDLE = Duration.ofDays(1);
  private static final Duration PAUSE_WAITING = Duration.ofMillis(50);
  private static final Duration PAUSE_FOR_COPIES = Duration.ofSeconds(5);
  private static final Duration PAUSE_AFTER_FAILURE = Duration.ofSeconds(5);

  /** The pause is so many times as long as the work, however many erasures there are. */
  private static final int PAUSES = 10;

  /** The work can include a long wait for a member. */
  private static final Duration PAUSE_MAX = Duration.ofMinutes(10);

  /** A wait is logged when it has lasted this long, and again after each such time. */
  private static final long WAIT_SAID_NANOS = TimeUnit.SECONDS.toNanos(30);

  private static final Logger LOG = LoggerFactory.getLogger(PurgeJob.class);

  /** Backups that this member makes, and the files that it keeps for them. */
  public interface Backups {
    /** Whether a restore would repeat the erasures up to this turn. It must not block. */
    boolean hasSaved(long turn);

    /** Deletes the copies of the database on this machine. */
    void forget() throws IOException, InterruptedException;
  }

  /** Lists copies of the data on this machine that a purge cannot reach, and has to wait for. */
  public interface Copies {
    List<Path> list() throws IOException;
  }

  private record PurgeTarget(long turn, long forcedIndex) {}

  private final Path data;
  private final ForcedLogLifecycle forced;
  private final ReplicaDatabase database;
  private final DiskSpaceMonitor space;
  private final SnapshotStore snapshots;
  private final HostClock clock;

  private volatile PurgeTarget wanted = new PurgeTarget(0, 0);
  private volatile Optional<Backups> backups = Optional.empty();
  private volatile Copies copies = List::of;
  private volatile long done;
  private volatile List<Path> awaitedCopies = List.of();
  private volatile Runnable wake;
  private volatile Runnable wakeWriteback;
  private volatile Future<Void> purging = CompletableFuture.completedFuture(null);
  // Otherwise the job is working, or in a pause that a new erasure must not end.
  private volatile boolean isIdle;
  // Null between purges.
  private PurgeTarget begun;
  private long saidNanos;

  public PurgeJob(
      Path data,
      ForcedLogLifecycle forced,
      ReplicaDatabase database,
      DiskSpaceMonitor space,
      SnapshotStore snapshots,
      HostClock clock) {
    this.data = data;
    this.forced = forced;
    this.database = database;
    this.space = space;
    this.snapshots = snapshots;
    this.clock = clock;
  }

  /** Call this before the start. */
  public void include(Backups made) {
    backups = Optional.of(made);
  }

  /** Call this before the start. */
  public void awaitEndOf(Copies kept) {
    copies = kept;
  }

  /** The copies that an erasure is waiting for just now. From any thread. */
  public List<Path> awaitedCopies() {
    return awaitedCopies;
  }

  void start(Scheduler scheduler) {
    wakeWriteback = scheduler.pace("writeback", PAUSE_IDLE, this::writeBack);
    wake = scheduler.pace("purge", Duration.ZERO, this::purgeIfWanted);
  }

  /**
   * From the erasure job's thread.
   *
   * @param forcedIndex the forced log has to drop its entries up to this one
   */
  void want(long turn, long forcedIndex) {
    if (turn > wanted.turn()) {
      wanted = new PurgeTarget(turn, forcedIndex);
      if (isIdle) {
        wake.run();
      }
    }
  }

  /** The files hold nothing that was erased up to this turn. From any thread. */
  long done() {
    return done;
  }

  /** Goes on with the purge that is wanted, if there is one. Returns the pause before the next. */
  private Duration purgeIfWanted() throws InterruptedException {
    isIdle = true;
    if (begun == null && wanted.turn() <= done) {
      return PAUSE_IDLE;
    }
    isIdle = false;
    long beganNanos = clock.nanos();
    if (begun == null) {
      begun = wanted;
      saidNanos = beganNanos;
    }
    try {
      awaitedCopies = copies.list();
      if (!awaitedCopies.isEmpty()) {
        // This can last for days, and the list of problems says so.
        return PAUSE_FOR_COPIES;
      }
      Optional<String> obstacle = obstacle();
      if (obstacle.isPresent()) {
        sayWait(obstacle.get());
        return PAUSE_WAITING;
      }
      purgeDatabase();
      // Last, because a copy that was begun before now can hold what the database held.
      snapshots.forget();
      if (backups.isPresent()) {
        backups.get().forget();
      }
    } catch (IOException | ExecutionException | RuntimeException e) {
      sayFailure(e instanceof ExecutionException ? e.getCause() : e);
      return PAUSE_AFTER_FAILURE.plus(pauseAfter(clock.nanos() - beganNanos));
    }
    Duration took = Duration.ofNanos(clock.nanos() - beganNanos);
    LOG.info("purged erased data from this member's files in {} ms", took.toMillis());
    done = begun.turn();
    begun = null;
    return pauseAfter(took.toNanos());
  }

  private static Duration pauseAfter(long workNanos) {
    return Duration.ofNanos(Math.min(PAUSES * workNanos, PAUSE_MAX.toNanos()));
  }

  private Optional<String> obstacle() throws IOException {
    List<Path> retired = RetiredMemberFiles.in(data);
    if (!retired.isEmpty()) {
      return Optional.of(
          retired.get(0)
              + " holds updates that have not been resubmitted yet. If they cannot be "
              + "resubmitted, delete that directory");
    }
    if (backups.isPresent() && !backups.get().hasSaved(begun.turn())) { // R30
      return Optional.of("no backup has recorded it yet. Mend the backups, or turn them off");
    }
    return forced.forget(begun.forcedIndex())
        ? Optional.empty()
        : Optional.of(
            "the forced log can delete its entries only when every member has them. Start"
                + " or retire the members that are down");
  }

  private void purgeDatabase() throws InterruptedException, ExecutionException {
    Future<Void> purged = database.purge(space::canSpare);
    purging = purged;
    wakeWriteback.run();
    while (true) {
      try {
        purged.get(WAIT_SAID_NANOS, TimeUnit.NANOSECONDS);
        return;
      } catch (TimeoutException e) {
        sayWait(
            "the database can be purged only when every member has this member's records."
                + " If the file must be rewritten, a few gigabytes take minutes");
      }
    }
  }

  private Duration writeBack() {
    boolean isPurging = !purging.isDone();
    return database.syncPurge() || isPurging ? PAUSE_WAITING : PAUSE_IDLE;
  }

  private void sayWait(String reason) {
    if (clock.nanos() - saidNanos >= WAIT_SAID_NANOS) {
      saidNanos = clock.nanos();
      LOG.warn("an erasure is waiting: {}", reason);
    }
  }

  private void sayFailure(Throwable e) {
    if (DiskFullCheck.isMissingFor(e)) {
      LOG.error(
          "an erasure is waiting for disk space in {}, and continues automatically when"
              + " space is free: {}",
          data,
          e.getMessage());
    } else {
      LOG.error("cannot purge the files in {}, will retry: check the disk", data, e);
    }
  }
}
