package grapevine.replica.outbox;

import grapevine.common.time.HostClock;
import grapevine.common.time.Scheduler;
import grapevine.ordering.Causes;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.answer.CommittedStates;
import grapevine.ordering.outbox.Outbox;
import grapevine.ordering.outbox.OutboxEffect;
import grapevine.ordering.outbox.OutboxInput;
import grapevine.ordering.outbox.OutboxReader;
import grapevine.ordering.outbox.OutboxSettings;
import grapevine.protocol.MemberId;
import grapevine.protocol.Update;
import grapevine.replica.input.InputQueue;
import grapevine.replica.input.OwnUpdates;
import grapevine.replica.input.Wakeups;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** The job that owns this replica manager's {@link Outbox}, and does what it asks for. */
public final class OutboxJob {
  /** A customer waits for two looks. A shorter pause would make more and smaller batches. */
  private static final Duration PAUSE = Duration.ofMillis(50);

  private static final Duration PAUSE_WITHOUT_MAJORITY = Duration.ofMillis(250);
  private static final long MEASURE_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final Supplier<List<MemberId>> there;
  private final OwnUpdates updates;
  private final CommittedStates states;
  private final PerformerThreads performers;
  private final OutboxMetrics metrics;
  private final HostClock clock;
  private final Outbox outbox;
  private final OutboxReader reader;
  private long measuredAtNanos;

  /**
   * @param there as in {@link OutboxInput.Listed}; without this member while it must not act
   */
  public OutboxJob(
      MemberId me,
      Supplier<List<MemberId>> there,
      InputQueue queue,
      CommittedStates states,
      PerformerThreads performers,
      OutboxMetrics metrics,
      HostClock clock) {
    this.there = there;
    this.updates = new OwnUpdates(queue);
    this.states = states;
    this.performers = performers;
    this.metrics = metrics;
    this.clock = clock;
    this.outbox =
        new Outbox(me, new SecureRandom().nextLong(), performers.kinds(), OutboxSettings.STANDARD);
    this.reader = new OutboxReader(outbox, Causes.ALL);
    this.measuredAtNanos = clock.nanos();
  }

  public void start(Scheduler scheduler, Wakeups wakeups) {
    scheduler.pace("outbox", Duration.ZERO, this::look);
  }

  /** Makes one look, and waits until its batch is decided. Returns the pause before the next. */
  public Duration look() throws InterruptedException {
    for (OutboxInput.Performed ended = performers.poll();
        ended != null;
        ended = performers.poll()) {
      metrics.count(ended);
      step(ended);
    }
    if (clock.nanos() - measuredAtNanos >= MEASURE_NANOS) {
      measuredAtNanos = clock.nanos();
      metrics.overdue(states.newest(state -> reader.overdueMillis(state, clock.millis())));
    }
    Optional<Update> batch =
        states.newest(state -> reader.look(state, there.get(), clock.millis()));
    if (batch.isPresent()) {
      step(propose(batch.get()));
    }
    return outbox.isProposing() ? PAUSE_WITHOUT_MAJORITY : PAUSE;
  }

  private OutboxInput propose(Update batch) throws InterruptedException {
    Optional<ForcedResult> result = updates.force(batch);
    return result.isEmpty()
        ? new OutboxInput.Undecided(batch.callId())
        : new OutboxInput.Decided(clock.millis(), batch.callId(), result.get());
  }

  private void step(OutboxInput input) {
    for (OutboxEffect effect : outbox.step(input)) {
      performers.begin(((OutboxEffect.Perform) effect).action());
    }
  }
}
