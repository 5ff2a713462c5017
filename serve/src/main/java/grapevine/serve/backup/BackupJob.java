package grapevine.serve.backup;

import grapevine.common.machine.MachineSettings;
import grapevine.common.security.ClusterKey;
import grapevine.common.time.HostClock;
import grapevine.common.upkeep.BackupState;
import grapevine.common.upkeep.RetryTimer;
import grapevine.ordering.accounts.FactReader;
import grapevine.ordering.connections.Connections;
import grapevine.ordering.connections.Safeguards;
import grapevine.ordering.state.CommittedStateSource;
import grapevine.replica.RunningReplica;
import grapevine.replica.erasure.PurgeJob;
import grapevine.serve.host.StateFile;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Schedules the backups, the weekly drill and the daily expiry, one at a time on its own thread.
 * The machine with the lowest number does that, and the next takes over while it is silent or
 * fails. This needs no majority; at worst, both sides of a partition make backups.
 */
public final class BackupJob implements PurgeJob.Backups {
  public static final Duration DRILL_INTERVAL = Duration.ofDays(7);

  private static final Duration PAUSE = Duration.ofSeconds(5);
  private static final Duration DAY = Duration.ofDays(1);
  private static final Duration INTERVAL_MAX = Duration.ofHours(1);

  /** The interval is at least so many times as long as a backup of changes takes. */
  private static final int INTERVAL_FACTOR = 10;

  private static final Logger LOG = LoggerFactory.getLogger(BackupJob.class);

  private final Path data;
  private final MachineSettings settings;
  private final ClusterKey key;
  private final RunningReplica replica;
  private final CommittedStateSource states;
  private final HostClock clock;
  private final BackupStaging staging;
  private final RestoreDrill restoreDrill;
  private final StateFile<BackupState> file;
  private final RetryTimer backupRetry;
  private final RetryTimer drillRetry;
  private final RetryTimer expiryRetry;

  // Held while copies of the database are being written.
  private final ReentrantLock working = new ReentrantLock();
  private Safeguards.@Nullable Backups chosen;
  private long savedSequence = -1;
  private long erasureTurn;

  private volatile BackupState state;
  private volatile @Nullable List<BackupState> peers;
  private volatile long turnBeganMillis;
  private volatile long wantedMillis;
  private volatile boolean isDrillWanted;
  private volatile boolean isOff;
  private volatile Runnable wake = () -> {};

  public BackupJob(Path data, MachineSettings settings, ClusterKey key, RunningReplica replica) {
    this.data = data;
    this.settings = settings;
    this.key = key;
    this.replica = replica;
    states = replica.readers().get();
    clock = replica.scheduler().clock();
    staging = new BackupStaging(data, settings, replica);
    restoreDrill = new RestoreDrill(data, replica);
    file = new StateFile<>(data.resolve("backup.json"), BackupState.class);
    state = file.read().orElse(BackupState.first(settings.number(), ""));
    backupRetry = new RetryTimer(Duration.ofSeconds(20), BackupState.INTERVAL);
    drillRetry = new RetryTimer(Duration.ofSeconds(30), Duration.ofHours(6));
    expiryRetry = new RetryTimer(Duration.ofSeconds(30), Duration.ofHours(6));
  }

  public void start() {
    try {
      restoreDrill.deleteFiles();
      Restic.deleteLeftovers(data);
    } catch (IOException e) {
      LOG.warn("cannot delete what an interrupted backup has left: {}", e.toString());
    }
    replica.purge().include(this);
    wake = replica.scheduler().pace("backup", Duration.ofSeconds(1), this::look);
  }

  /** Any thread, like the other public methods. */
  public BackupState state() {
    return state;
  }

  /** The states of the other machines that answer. The job waits for the first call. */
  public void heard(List<BackupState> others) {
    peers = others;
  }

  /** Since when this machine has had to make the backups; empty while another does. */
  public OptionalLong turnBeganMillis() {
    return turnBeganMillis == 0 ? OptionalLong.empty() : OptionalLong.of(turnBeganMillis);
  }

  /** Makes a backup and a drill now, on this machine. */
  public void drillSoon() {
    isDrillWanted = true;
    wake.run();
  }

  /** Call this when the settings have changed. */
  public void lookSoon() {
    wake.run();
  }

  public boolean isDrillWanted() {
    return isDrillWanted;
  }

  /** Only the purge's thread calls this. */
  @Override
  public boolean hasSaved(long turn) {
    if (turn > erasureTurn) {
      erasureTurn = turn;
      wantedMillis = clock.millis();
      wake.run();
    }
    return isOff || (peers != null && !isMyTurn()) || state.savedMillis() >= wantedMillis;
  }

  @Override
  public void forget() throws IOException, InterruptedException {
    working.lockInterruptibly();
    try {
      staging.forget();
      restoreDrill.deleteFiles();
    } finally {
      working.unlock();
    }
  }

  private Duration look() throws InterruptedException {
    Safeguards.Backups now = states.newest(Connections::in).safeguardsOrNone().backups();
    working.lockInterruptibly();
    try {
      follow(now);
      boolean isMine = now != null && peers != null && isMyTurn();
      turnBeganMillis = !isMine ? 0 : turnBeganMillis == 0 ? clock.millis() : turnBeganMillis;
      if (now != null && (isMine || isDrillWanted)) {
        work(now);
      } else {
        isDrillWanted &= now != null;
        state = state.failed(null);
        staging.forget();
      }
    } catch (IOException e) {
      LOG.warn("cannot delete the files of the last backup: {}", e.toString());
    } finally {
      working.unlock();
    }
    return PAUSE;
  }

  /** Takes in a change of the settings, and what the other machines have done. */
  private void follow(Safeguards.@Nullable Backups now) {
    isOff = now == null;
    String destination = now == null ? "" : now.destination();
    if (!destination.equals(state.destination())) {
      state = BackupState.first(settings.number(), destination);
      savedSequence = -1;
      turnBeganMillis = 0;
      file.write(state);
    }
    if (!Objects.equals(now, chosen)) {
      chosen = now;
      List.of(backupRetry, drillRetry, expiryRetry).forEach(RetryTimer::reset);
    }
    for (BackupState other : Objects.requireNonNullElse(peers, List.<BackupState>of())) {
      state = other.destination().equals(destination) ? state.merge(other) : state;
    }
  }

  private boolean isMyTurn() {
    return Objects.requireNonNull(peers).stream()
        .noneMatch(other -> other.machine() < settings.number() && other.failure() == null);
  }

  private void work(Safeguards.Backups backups) throws InterruptedException {
    BackupState.Drill drill = state.drill();
    boolean isAsked = isDrillWanted;
    boolean isDrillDue =
        isAsked
            || ((drill.failure() != null || isOlder(drill.atMillis(), DRILL_INTERVAL))
                && drillRetry.isDue(clock.nanos()));
    boolean isDue =
        isDrillDue
            || state.failure() != null
            || state.savedMillis() < wantedMillis
            || isOlder(state.savedMillis(), Duration.ofSeconds(state.last().intervalSeconds()));
    boolean isSame = replica.database().lastCommit().sequence() == savedSequence;
    // Even without changes, the night's backup is made. Otherwise the day's first order would bring
    // the snapshot. It also shows that the destination works, and lets old backups expire.
    if (isDue
        && isSame
        && !isDrillDue
        && state.failure() == null
        && !BackupStaging.isSnapshotDue(state.last().atMillis(), clock.millis(), zone())) {
      state = state.saved(clock.millis(), state.last());
    } else if (isAsked || (isDue && backupRetry.isDue(clock.nanos()))) {
      backUp(backups, isDrillDue);
      if (state.failure() != null && turnBeganMillis == 0) {
        // Only the failures of the machine whose turn it is are listed, but an operator is waiting.
        state =
            state.with(
                new BackupState.Drill(clock.millis(), drill.passedMillis(), state.failure()));
      }
      isDrillWanted &= !isAsked;
      file.write(state);
    }
    // Old backups go only while the new ones are known to restore.
    boolean isProven =
        state.drill().failure() == null
            && !isOlder(state.drill().passedMillis(), DRILL_INTERVAL.plus(DAY));
    if (isProven
        && (state.expiry().failure() != null || isOlder(state.expiry().atMillis(), DAY))
        && expiryRetry.isDue(clock.nanos())) {
      expire(backups);
      file.write(state);
    }
  }

  /** A time in the future comes from a clock that was wrong. */
  private boolean isOlder(long millis, Duration age) {
    return Math.abs(clock.millis() - millis) >= age.toMillis();
  }

  private ZoneId zone() {
    return states.newest(committed -> new FactReader(committed, false).region().zone());
  }

  private void backUp(Safeguards.Backups backups, boolean withDrill) throws InterruptedException {
    long beganMillis = clock.millis();
    long beganNanos = clock.nanos();
    try {
      BackupRepository repository = new BackupRepository(data, EmergencyKit.of(backups, key));
      BackupStaging.Staged staged = staging.update(withDrill, zone());
      BackupRepository.Sent sent =
          repository.send(
              settings.label(), new BackupFiles(data).toSend(settings), staged.newBytes());
      Duration took = Duration.ofNanos(clock.nanos() - beganNanos);
      long seconds =
          Math.max(
              BackupState.INTERVAL.toSeconds(),
              Math.min(INTERVAL_MAX.toSeconds(), took.toSeconds() * INTERVAL_FACTOR));
      state =
          state.saved(
              beganMillis,
              new BackupState.Last(
                  beganMillis,
                  sent.bytes(),
                  staged.hasNewSnapshot() ? state.last().intervalSeconds() : seconds));
      savedSequence = staged.sequence();
      backupRetry.reset();
      LOG.info(
          "backed up {} in {} ms: {} new bytes",
          staged.hasNewSnapshot() ? "a snapshot" : "the changes",
          took.toMillis(),
          sent.bytes());
      if (withDrill) {
        drill(repository, sent.id(), staged.takings());
      }
    } catch (BackupFailure | IOException | RuntimeException e) {
      state = state.failed(BackupFailure.of(e).phrase());
      backupRetry.failed(clock.nanos());
      LOG.warn("the backup has failed: {}", state.failure());
    }
  }

  private void drill(BackupRepository repository, String id, Optional<RecentTakings> takings)
      throws InterruptedException {
    if (takings.isEmpty()) {
      // The backup ends at no known commit, so there is nothing to compare it with.
      drillRetry.failed(clock.nanos());
      return;
    }
    long beganNanos = clock.nanos();
    try {
      restoreDrill.run(repository, id, takings.get());
      state = state.with(new BackupState.Drill(clock.millis(), clock.millis(), null));
      drillRetry.reset();
      LOG.info(
          "the drill has restored the newest backup in {} ms",
          TimeUnit.NANOSECONDS.toMillis(clock.nanos() - beganNanos));
    } catch (BackupFailure | IOException | RuntimeException e) {
      state =
          state.with(
              new BackupState.Drill(
                  clock.millis(), state.drill().passedMillis(), BackupFailure.of(e).phrase()));
      drillRetry.failed(clock.nanos());
      // The damage may be in the files here, which every later backup would send again.
      staging.startAfresh();
      LOG.warn("the drill has failed: {}", state.drill().failure());
    }
  }

  private void expire(Safeguards.Backups backups) throws InterruptedException {
    try {
      new BackupRepository(data, EmergencyKit.of(backups, key)).expire(backups.keepDays());
      state = state.with(new BackupState.Expiry(clock.millis(), null));
      expiryRetry.reset();
    } catch (BackupFailure e) {
      state = state.with(new BackupState.Expiry(clock.millis(), e.phrase()));
      expiryRetry.failed(clock.nanos());
      LOG.warn("old backups cannot be deleted: {}", e.reason());
    }
  }
}
