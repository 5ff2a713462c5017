package grapevine.common.upkeep;

import grapevine.common.region.Phrase;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Decides when one machine makes a backup or a drill, and when old backups expire. It is the turn
 * of the machine with the lowest number, and the next takes over while that one is silent or fails.
 * This needs no majority; at worst, both sides of a partition make backups. Thread-safe.
 */
public final class BackupSchedule {
  public static final Duration DRILL_INTERVAL = Duration.ofDays(7);

  private static final Duration DAY = Duration.ofDays(1);
  private static final Duration INTERVAL_MAX = Duration.ofHours(1);

  /** The interval is at least so many times as long as a backup of changes takes. */
  private static final int INTERVAL_FACTOR = 10;

  /** Any customer can remove access, so only this many early backups come without a pause. */
  private static final int EARLY_AT_ONCE = 5;

  /** After those, one interval has at most this many. */
  private static final int EARLY_PER_INTERVAL = 5;

  public enum Task {
    NONE,
    BACK_UP,
    BACK_UP_AND_DRILL,
    EXPIRE,
    /** Copies and deletes the backups of revoked kits, as {@link KitRevocation} decides. */
    MOVE_OLD_BACKUPS
  }

  private final RetryTimer backupRetry =
      new RetryTimer(Duration.ofSeconds(20), BackupState.INTERVAL);
  private final RetryTimer drillRetry = new RetryTimer(Duration.ofSeconds(30), Duration.ofHours(6));
  private final RetryTimer expiryRetry =
      new RetryTimer(Duration.ofSeconds(30), Duration.ofHours(6));
  private final RetryTimer moveRetry = new RetryTimer(Duration.ofSeconds(20), Duration.ofHours(1));
  private BackupState state;
  private @Nullable List<BackupState> peers;
  private OptionalLong turnBeganMillis = OptionalLong.empty();
  private long savedSequence = -1;
  private long wantedErasureTurn;
  private @Nullable String newestRemoval;

  /** When {@link #EARLY_AT_ONCE} early backups are allowed again. Each one moves this later. */
  private long earlyAllowanceFullAtNanos = Long.MIN_VALUE;

  private boolean isOff;
  private boolean isDrillWanted;
  private boolean isMoveWanted;

  // As they were when the running backup began.
  private Now began = new Now(0, 0);
  private long begunErasureTurn;
  private boolean isBegunOnRequest;

  /**
   * @param state as it was saved before the restart
   */
  public BackupSchedule(BackupState state) {
    this.state = state;
  }

  /**
   * Call this at the start, and after each change of the settings.
   *
   * @param destination empty if the shop makes no backups
   */
  public synchronized void choose(String destination, int revocations) {
    isOff = destination.isEmpty();
    if (!destination.equals(state.destination()) || revocations != state.revocations()) {
      state = state.movedTo(destination, revocations);
      savedSequence = -1;
      turnBeganMillis = OptionalLong.empty();
    }
    // The change may be that the new kit is saved.
    isMoveWanted = true;
    List.of(backupRetry, drillRetry, expiryRetry, moveRetry).forEach(RetryTimer::reset);
  }

  /** The states of the other machines that answer. Nothing is due before the first call. */
  public synchronized void heard(List<BackupState> others) {
    peers = others;
  }

  /** An operator wants a backup and a drill now, on this machine. */
  public synchronized void wantDrill() {
    isDrillWanted = true;
  }

  /** A clone's backup may be the newest, so the next one is due even if nothing changes. */
  public synchronized void wantBackup() {
    savedSequence = -1;
  }

  /**
   * R30: a backup is due early unless the last one has this removal of access.
   *
   * @param newest as a label names it; null if there is none that a person has asked for
   */
  public synchronized void sawRemoval(@Nullable String newest) {
    newestRemoval = newest;
  }

  /** R30: whether this machine may confirm the erasures up to this turn. If not, they are due. */
  public synchronized boolean hasSaved(long erasureTurn) {
    wantedErasureTurn = Math.max(wantedErasureTurn, erasureTurn);
    return isOff || (peers != null && !isMyTurn()) || state.last().erasureTurn() >= erasureTurn;
  }

  /**
   * Report the end of each task before you ask for the next.
   *
   * @param sequence changes whenever the database does
   * @param dayBeganMillis the start of this business day, which is at night
   */
  public synchronized Task next(Now now, long sequence, long dayBeganMillis) {
    follow(now);
    if (turnBeganMillis.isEmpty() && !isDrillWanted) {
      state = state.failed(null);
      return Task.NONE;
    }
    if (state.revocations() > 0
        && (isMoveWanted || state.oldKits().failure() != null)
        && moveRetry.isDue(now.nanos())) {
      return Task.MOVE_OLD_BACKUPS;
    }
    // Even without changes, the night's backup is made. Otherwise the day's first order would bring
    // the snapshot. It also shows that the destination works, and lets old backups expire.
    boolean isNightly = state.last().atMillis() < dayBeganMillis;
    boolean isDrillDue = isDrillWanted || isDrillDue(now, isNightly);
    boolean isUrgent =
        isDrillDue || state.failure() != null || state.last().erasureTurn() < wantedErasureTurn;
    boolean hasWaited =
        isOlder(state.savedMillis(), Duration.ofSeconds(state.last().intervalSeconds()), now);
    if (isUrgent || (hasWaited && (isNightly || sequence != savedSequence))) {
      return isDrillWanted || backupRetry.isDue(now.nanos()) ? begin(isDrillDue, now) : Task.NONE;
    }
    if (isRemovalUnsaved() && tryCountEarlyBackup(now)) {
      return begin(/* withDrill= */ false, now);
    }
    if (hasWaited) {
      state = state.saved(now.millis(), state.last());
    }
    return isExpiryDue(now) ? Task.EXPIRE : Task.NONE;
  }

  /**
   * The last task before the machine stops. A destination that is failing must not delay the stop.
   */
  public synchronized Task beforeStop(Now now, long sequence) {
    follow(now);
    boolean isDue =
        turnBeganMillis.isPresent() && state.failure() == null && sequence != savedSequence;
    return isDue ? begin(/* withDrill= */ false, now) : Task.NONE;
  }

  /**
   * @param sequence of the data that was sent
   * @param bytes that were new
   */
  public synchronized void backedUp(
      Now now, Backup.Label label, long sequence, long bytes, boolean wasSnapshot) {
    long tookSeconds = Duration.ofNanos(now.nanos() - began.nanos()).toSeconds();
    long seconds =
        Math.max(
            BackupState.INTERVAL.toSeconds(),
            Math.min(INTERVAL_MAX.toSeconds(), tookSeconds * INTERVAL_FACTOR));
    long intervalSeconds = wasSnapshot ? state.last().intervalSeconds() : seconds;
    state =
        state.saved(
            began.millis(),
            new BackupState.Last(began.millis(), bytes, intervalSeconds, begunErasureTurn, label));
    savedSequence = sequence;
    backupRetry.reset();
  }

  public synchronized void backupFailed(Now now, Phrase reason) {
    state = state.failed(reason);
    backupRetry.failed(now.nanos());
    if (turnBeganMillis.isEmpty()) {
      // Only the failures of the machine whose turn it is are listed, but an operator is waiting.
      state = state.with(new BackupState.Drill(now.millis(), state.drill().passedMillis(), reason));
    }
    isDrillWanted &= !isBegunOnRequest;
  }

  /**
   * @param failure null if it has passed
   */
  public synchronized void drilled(Now now, @Nullable Phrase failure) {
    long passedMillis = failure == null ? now.millis() : state.drill().passedMillis();
    state = state.with(new BackupState.Drill(now.millis(), passedMillis, failure));
    note(drillRetry, failure, now);
    isMoveWanted = true;
    isDrillWanted &= !isBegunOnRequest;
  }

  /** The backup has succeeded, but cannot be compared with the shop. */
  public synchronized void drillPostponed(Now now) {
    drillRetry.failed(now.nanos());
    isDrillWanted &= !isBegunOnRequest;
  }

  /**
   * @param failure null if it has succeeded
   */
  public synchronized void expired(Now now, @Nullable Phrase failure) {
    state = state.with(new BackupState.Expiry(now.millis(), failure));
    // An old repository that seemed to be gone may be back.
    isMoveWanted = true;
    note(expiryRetry, failure, now);
  }

  /**
   * @param isCopied whether this attempt has found old backups, and has copied what it should
   * @param failure null if all steps have succeeded
   */
  public synchronized void moved(
      Now now, boolean isCopied, boolean isFinished, @Nullable Phrase failure) {
    boolean copied = isCopied || state.oldKits().copied();
    state = state.with(new BackupState.OldKits(now.millis(), copied, isFinished, failure));
    note(moveRetry, failure, now);
    isMoveWanted = false;
  }

  /** Old backups go only while the new ones are known to restore. */
  public synchronized boolean mayDelete(Now now) {
    return state.drill().failure() == null
        && !isOlder(state.drill().passedMillis(), DRILL_INTERVAL.plus(DAY), now);
  }

  public synchronized BackupState state() {
    return state;
  }

  /** Since when this machine has had to make the backups; empty while another does. */
  public synchronized OptionalLong turnBeganMillis() {
    return turnBeganMillis;
  }

  public synchronized boolean isDrillWanted() {
    return isDrillWanted;
  }

  /** Takes in what the other machines have done. */
  private void follow(Now now) {
    state = state.upTo(now.millis());
    for (BackupState other : peers == null ? List.<BackupState>of() : peers) {
      state = state.merge(other.upTo(now.millis()));
    }
    isDrillWanted &= !isOff;
    turnBeganMillis =
        isOff || !isMyTurn()
            ? OptionalLong.empty()
            : OptionalLong.of(turnBeganMillis.orElse(now.millis()));
  }

  private boolean isMyTurn() {
    return peers != null
        && peers.stream()
            .noneMatch(other -> other.machine() < state.machine() && other.failure() == null);
  }

  private boolean isRemovalUnsaved() {
    Backup.Label label = state.last().label();
    return newestRemoval != null
        && (label == null || !label.newestChanges().contains(newestRemoval));
  }

  /** Counts one early backup against the rate limit. False if the limit allows none now. */
  private boolean tryCountEarlyBackup(Now now) {
    long pauseNanos =
        Duration.ofSeconds(state.last().intervalSeconds()).toNanos() / EARLY_PER_INTERVAL;
    long fullAtNanos = Math.max(earlyAllowanceFullAtNanos, now.nanos()) + pauseNanos;
    if (fullAtNanos - now.nanos() > EARLY_AT_ONCE * pauseNanos) {
      return false;
    }
    earlyAllowanceFullAtNanos = fullAtNanos;
    return true;
  }

  private Task begin(boolean withDrill, Now now) {
    began = now;
    begunErasureTurn = Math.max(wantedErasureTurn, state.last().erasureTurn());
    isBegunOnRequest = isDrillWanted;
    return withDrill ? Task.BACK_UP_AND_DRILL : Task.BACK_UP;
  }

  /** A drill slows the shop down, so it goes with a night's backup unless it is late. */
  private boolean isDrillDue(Now now, boolean isNightly) {
    Duration halfDay = DAY.dividedBy(2);
    Duration age = isNightly ? DRILL_INTERVAL.minus(halfDay) : DRILL_INTERVAL.plus(DAY);
    return (state.drill().failure() != null || isOlder(state.drill().atMillis(), age, now))
        && drillRetry.isDue(now.nanos());
  }

  private boolean isExpiryDue(Now now) {
    return mayDelete(now)
        && (state.expiry().failure() != null || isOlder(state.expiry().atMillis(), DAY, now))
        && expiryRetry.isDue(now.nanos());
  }

  private static boolean isOlder(long millis, Duration age, Now now) {
    return millis == 0 || now.millis() - millis >= age.toMillis();
  }

  private static void note(RetryTimer retry, @Nullable Phrase failure, Now now) {
    if (failure == null) {
      retry.reset();
    } else {
      retry.failed(now.nanos());
    }
  }
}
