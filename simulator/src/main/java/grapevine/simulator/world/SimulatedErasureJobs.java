package grapevine.simulator.world;

import grapevine.common.Json;
import grapevine.common.upkeep.DateGuard;
import grapevine.common.upkeep.Now;
import grapevine.common.upkeep.TrustedDate;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.erasure.Arrivals;
import grapevine.ordering.erasure.Eraser;
import grapevine.ordering.erasure.ErasureRowFinder;
import grapevine.ordering.erasure.LatestOrderDates;
import grapevine.ordering.state.CommittedStateSource;
import grapevine.protocol.CallOutcome;
import grapevine.protocol.MemberId;
import grapevine.protocol.ReplicaReply;
import grapevine.protocol.Update;
import grapevine.protocol.VectorTimestamp;
import grapevine.simulator.check.CoverageMark;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Runs the real {@link Eraser} at each simulated replica manager, as a background job does in the
 * real process. A simulated purge of erased data changes no files, and only lets time pass. The
 * simulated purge waits until the log has discarded every record that was executed when the purge
 * became due.
 */
public final class SimulatedErasureJobs {
  private static final long LOOK_MICROS = 100 * VirtualTimeScheduler.MILLI;
  private static final long PURGE_MICROS = 30 * VirtualTimeScheduler.MILLI;

  private final World world;
  private final WallClock clock;
  private final Consumer<MemberId> purged;
  private final Consumer<CoverageMark> reached;
  private final Map<String, Job> jobs = new TreeMap<>();

  // The two files that outlive a process.
  private final Map<MemberId, DateGuard.Saved> savedDates = new TreeMap<>();
  private final Map<MemberId, Arrivals> savedArrivals = new TreeMap<>();

  /**
   * @param purged gets each member that has cleared its files
   */
  public SimulatedErasureJobs(
      World world, WallClock clock, Consumer<MemberId> purged, Consumer<CoverageMark> reached) {
    this.world = world;
    this.clock = clock;
    this.purged = purged;
    this.reached = reached;
  }

  /** Gives each new process its job, from now on. */
  public void begin() {
    for (String name : world.replicaNames()) {
      ReplicaMachine machine = world.replica(name);
      Job job = jobs.get(name);
      if (machine.isServing()
          && (job == null || job.machine != machine || job.epoch != machine.epoch())) {
        jobs.put(name, new Job(machine));
        jobs.get(name).look();
      }
    }
    world.after(LOOK_MICROS, this::begin);
  }

  /** An operator tells every running machine the true date. */
  public void confirmDate() {
    LocalDate today = LocalDate.ofInstant(Instant.ofEpochMilli(clock.nowMillis()), ZoneOffset.UTC);
    for (Job job : jobs.values()) {
      if (job.isAlive() && job.guard.confirm(today, job.now())) {
        savedDates.put(job.machine.member(), job.guard.saved());
      }
    }
  }

  /** The machines lose their saved dates, as with an upgrade from a release that kept none. */
  public void forgetDates() {
    savedDates.clear();
  }

  private final class Job {
    private final ReplicaMachine machine;
    private final int epoch;
    private final ErasureRowFinder finder = new ErasureRowFinder();
    private final Eraser eraser;
    private final DateGuard guard;
    private boolean isPurging;

    Job(ReplicaMachine machine) {
      this.machine = machine;
      this.epoch = machine.epoch();
      this.eraser = new Eraser(machine.member(), finder);
      finder.resume(savedArrivals.getOrDefault(machine.member(), Arrivals.NONE));
      DateGuard.Saved saved =
          savedDates.computeIfAbsent(
              machine.member(),
              any -> DateGuard.fromOrders(read(LatestOrderDates::in), now().millis()));
      this.guard = new DateGuard(saved, now().nanos());
    }

    private boolean isAlive() {
      return machine.isRunning() && machine.epoch() == epoch;
    }

    private Now now() {
      long ranMillis = clock.millisOf(world.timeline().nowMicros());
      return new Now(clock.nowMillisAt(machine.name), TimeUnit.MILLISECONDS.toNanos(ranMillis));
    }

    private void look() {
      List<MemberId> there = machine.hasHandedIn() ? machine.heard() : List.of();
      if (!isPurging) {
        read(state -> eraser.toPurge(state, there)).ifPresent(this::beginPurge);
      }
      TrustedDate date = guard.read(now());
      Optional<Update> next = read(state -> eraser.look(state, there, date));
      savedDates.put(machine.member(), guard.saved());
      savedArrivals.put(machine.member(), finder.arrivals());
      next.ifPresentOrElse(
          step -> machine.force(step, this::answered), () -> after(LOOK_MICROS, this::look));
    }

    private void answered(ReplicaReply reply) {
      if (reply.outcome() == CallOutcome.DONE && reply instanceof ReplicaReply.ForcedReply forced) {
        if (!ForcedResult.DONE.equals(Json.read(forced.result().bytes(), ForcedResult.class))) {
          reached.accept(CoverageMark.ERASURE_STEP_OVERTAKEN);
        }
        after(0, this::look);
      } else {
        after(LOOK_MICROS, this::look);
      }
    }

    private void beginPurge(long turn) {
      isPurging = true;
      VectorTimestamp executed = machine.state().valueTimestamp().withForced(0);
      after(PURGE_MICROS, () -> purge(turn, executed));
    }

    private void purge(long turn, VectorTimestamp executed) {
      if (machine.isWriting() || !read(state -> state.timestamps().floor()).covers(executed)) {
        after(PURGE_MICROS, () -> purge(turn, executed));
        return;
      }
      machine.note("purges its files up to turn", turn);
      purged.accept(machine.member());
      eraser.purged(turn);
      isPurging = false;
    }

    private <T> T read(CommittedStateSource.Reading<T> reading) {
      return machine.read(reading).orElseThrow();
    }

    /** Runs the action when this process is not paused, and never if it dies before. */
    private void after(long delayMicros, Runnable action) {
      machine.during(
          delayMicros,
          () -> {
            if (machine.isPaused()) {
              after(LOOK_MICROS, action);
            } else {
              action.run();
            }
          });
    }
  }
}
