package grapevine.replica.erasure;

import grapevine.common.time.HostClock;
import grapevine.common.time.Scheduler;
import grapevine.common.upkeep.TrustedDate;
import grapevine.database.ArrivalsFile;
import grapevine.database.RowAgesFile;
import grapevine.ordering.IndexKeys;
import grapevine.ordering.cluster.ErasureProgress;
import grapevine.ordering.cluster.SettingsFact;
import grapevine.ordering.erasure.Arrivals;
import grapevine.ordering.erasure.Eraser;
import grapevine.ordering.erasure.Erasure;
import grapevine.ordering.erasure.ErasureRowFinder;
import grapevine.ordering.grants.Removal;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.CommittedStateSource;
import grapevine.ordering.state.Fact;
import grapevine.protocol.MemberId;
import grapevine.protocol.Update;
import grapevine.replica.input.InputQueue;
import grapevine.replica.input.InternalUpdateSubmitter;
import grapevine.replica.input.JobWakeups;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/**
 * The background job that runs this replica manager's {@link Eraser} state machine and carries out
 * the actions that it returns.
 */
public final class ErasureJob {
  /** Commits wake the job. It looks by itself only for the time of day, and for missed changes. */
  private static final Duration PAUSE_IDLE = Duration.ofSeconds(5);

  private static final Duration PAUSE_SEARCHING = Duration.ofMillis(500);
  private static final Duration PAUSE_WAITING = Duration.ofMillis(100);
  private static final Duration PAUSE_MAX = Duration.ofSeconds(1);

  /** The pause is so many times as long as the look, so ordinary calls keep most of the time. */
  private static final int PAUSES = 4;

  /** The same after a step, whose time includes the wait for its decision. */
  private static final int PAUSES_AFTER_STEP = 1;

  /** With more rows in memory, the tables fall behind the steps. At twice as many, calls wait. */
  private static final int UNWRITTEN_MAX = 4_096;

  private final MemberId me;
  private final Supplier<List<MemberId>> there;
  private final InternalUpdateSubmitter updates;
  private final CommittedStateSource states;
  private final IntSupplier unwritten;
  private final PurgeJob purge;
  private final ErasureListFile list;
  private final ErasureMetrics metrics;
  private final DateKeeper dates;
  private final HostClock clock;
  private final ErasureRowFinder finder = new ErasureRowFinder();
  private final Eraser eraser;
  private final RowAgesFile agesFile;
  private final ArrivalsFile arrivalsFile;
  private boolean isIdle;
  // While the job works, its own steps must not end its pauses.
  private volatile boolean isWakeable;
  private long endTurn;
  private long endIndex;

  /**
   * @param there as in {@link Eraser#look}
   * @param unwritten how many rows the tables lack
   */
  public ErasureJob(
      MemberId me,
      Supplier<List<MemberId>> there,
      InputQueue queue,
      CommittedStateSource states,
      IntSupplier unwritten,
      PurgeJob purge,
      ErasureListFile list,
      ErasureMetrics metrics,
      DateKeeper dates,
      HostClock clock) {
    this.dates = dates;
    this.me = me;
    this.there = there;
    this.updates = new InternalUpdateSubmitter(queue);
    this.states = states;
    this.unwritten = unwritten;
    this.purge = purge;
    this.list = list;
    this.metrics = metrics;
    this.clock = clock;
    this.eraser = new Eraser(me, finder);
    this.agesFile = new RowAgesFile(list.directory(), me);
    this.arrivalsFile = new ArrivalsFile(list.directory(), me);
    finder.resume(agesFile.read());
    finder.resume(arrivalsFile.read());
  }

  public void start(Scheduler scheduler, JobWakeups wakeups) {
    purge.start(scheduler);
    Runnable wake = scheduler.pace("erasure", Duration.ZERO, this::look);
    for (long key :
        List.of(
            IndexKeys.of(Erasure.ALL),
            IndexKeys.of(Removal.ALL),
            Fact.callId(SettingsFact.KEY).high())) {
      wakeups.on(
          key,
          () -> {
            if (isWakeable) {
              wake.run();
            }
          });
    }
  }

  /** Makes one look, and waits until its step is decided. Returns the pause before the next. */
  private Duration look() throws InterruptedException {
    long beganNanos = clock.nanos();
    eraser.purged(purge.done());
    // Set before the state is read, so that no later commit is missed.
    isWakeable = true;
    TrustedDate date = dates.read();
    Arrivals arrivals = finder.arrivals();
    Optional<Update> step = states.newest(state -> read(state, date));
    if (!finder.arrivals().equals(arrivals)) {
      arrivalsFile.write(finder.arrivals());
    }
    if (isIdle && step.isEmpty()) {
      finder.takeNewAges().ifPresent(agesFile::write);
      return PAUSE_IDLE;
    }
    isWakeable = false;
    boolean isDecided = step.isPresent() && updates.force(step.get()).isPresent();
    Duration least =
        isDecided ? Duration.ZERO : metrics.isAnyOpen() ? PAUSE_WAITING : PAUSE_SEARCHING;
    int pauses = isDecided && unwritten.getAsInt() <= UNWRITTEN_MAX ? PAUSES_AFTER_STEP : PAUSES;
    long pauseNanos = Math.max(least.toNanos(), pauses * (clock.nanos() - beganNanos));
    return Duration.ofNanos(Math.min(pauseNanos, PAUSE_MAX.toNanos()));
  }

  private Optional<Update> read(CommittedState state, TrustedDate date)
      throws CommittedState.Outdated {
    metrics.measure(state);
    List<MemberId> heard = there.get();
    if (metrics.isAnyOpen()) {
      noteEnd(state);
      eraser.toPurge(state, heard).ifPresent(turn -> purge.want(turn, endIndex));
    }
    // R30: a member confirms no erasure that its list lacks.
    boolean isListed = list.keep(state);
    Optional<Update> step = isListed ? eraser.look(state, heard, date) : Optional.empty();

    boolean mayAct = isListed && heard.contains(me);
    isIdle = mayAct && !metrics.isAnyOpen() && !eraser.isSearching();
    return step;
  }

  /**
   * Notes where the forced log stood when an erasure had erased its last row. Every member does so
   * before any of them purges, so the first one's fillers serve them all.
   */
  private void noteEnd(CommittedState state) throws CommittedState.Outdated {
    long turn = ErasureProgress.in(state::fact).toPurge();
    if (turn > endTurn) {
      endTurn = turn;
      endIndex = state.timestamps().forcedIndex();
    }
  }
}
