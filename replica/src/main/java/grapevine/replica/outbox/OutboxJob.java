package grapevine.replica.outbox;

import grapevine.common.StandingDelay;
import grapevine.common.link.LinkMessage;
import grapevine.common.time.HostClock;
import grapevine.common.time.Scheduler;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.outbox.Outbox;
import grapevine.ordering.outbox.OutboxEffect;
import grapevine.ordering.outbox.OutboxInput;
import grapevine.ordering.outbox.OutboxReader;
import grapevine.ordering.outbox.OutboxSettings;
import grapevine.ordering.registry.OutboxTriggers;
import grapevine.ordering.state.CommittedStateSource;
import grapevine.protocol.MemberId;
import grapevine.protocol.Update;
import grapevine.replica.input.InputQueue;
import grapevine.replica.input.InternalUpdateSubmitter;
import grapevine.replica.input.JobWakeups;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The background job that runs this replica manager's {@link Outbox} state machine and carries out
 * the actions that it returns.
 */
public final class OutboxJob {
  /** Under load, looks are this far apart. More of them would make more and smaller batches. */
  private static final long GAP_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /** After a quiet time, so many looks may come sooner. A lone customer then waits for no gap. */
  private static final int BURST = 8;

  /**
   * A payment waits for the running look, the next one takes its action, and a third saves the
   * provider's answer.
   */
  private static final int LOOKS_FOR_PAYMENT = 3;

  /** With such looks, a paid order reaches its kitchen only just in time. */
  private static final long SLOW_LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(175);

  /** Webhooks, emails and pushes may wait so many times longer than a payment. */
  private static final int ANNOUNCEMENT_PATIENCE = 5;

  private static final long PAUSE_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(10);
  private static final Duration PAUSE_WITHOUT_MAJORITY = Duration.ofMillis(250);
  private static final Duration PAUSE_STANDING_BY = Duration.ofMillis(500);
  private static final long MEASURE_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final Supplier<List<MemberId>> there;
  private final InternalUpdateSubmitter updates;
  private final CommittedStateSource states;
  private final OutboxActionThreadPool performers;
  private final OutboxMetrics metrics;
  private final Consumer<LinkMessage.Backlog> frontEnds;
  private final StandingDelay looks = new StandingDelay();
  private final HostClock clock;
  private final Outbox outbox;
  private final OutboxReader reader;
  private long measuredAtNanos;
  private long nextLookNanos;
  private boolean hasJustLooked;

  // Other threads use these too.
  private final AtomicBoolean hasNews = new AtomicBoolean();
  private volatile boolean isResting;
  private volatile Runnable alarm = () -> {};

  /**
   * @param there as in {@link OutboxInput.Listed}; without this member while it must not act
   */
  public OutboxJob(
      MemberId me,
      Supplier<List<MemberId>> there,
      InputQueue queue,
      CommittedStateSource states,
      OutboxActionThreadPool performers,
      OutboxMetrics metrics,
      Consumer<LinkMessage.Backlog> frontEnds,
      HostClock clock) {
    this.there = there;
    this.updates = new InternalUpdateSubmitter(queue);
    this.states = states;
    this.performers = performers;
    this.metrics = metrics;
    this.frontEnds = frontEnds;
    this.clock = clock;
    this.outbox = new Outbox(me, new SecureRandom().nextLong(), Set.of(), OutboxSettings.STANDARD);
    this.reader = new OutboxReader(outbox, OutboxTriggers.ALL);
    this.measuredAtNanos = clock.nanos();
    this.nextLookNanos = clock.nanos();
  }

  public void start(Scheduler scheduler, JobWakeups wakeups) {
    reader.lists().forEach(list -> wakeups.on(list, this::wake));
    alarm = scheduler.pace("outbox", Duration.ZERO, this::run);
  }

  /** It ends a rest, but not the pause after a look. */
  private void wake() {
    hasNews.set(true);
    if (isResting) {
      alarm.run();
    }
  }

  /** Each look is followed by a pause, and then by a rest, unless there is news. */
  private Duration run() throws InterruptedException {
    isResting = false;
    if (!hasNews.getAndSet(false) && hasJustLooked) {
      hasJustLooked = false;
      long restMillis = states.newest(state -> reader.restMillis(state, clock.millis()));
      isResting = true;
      return hasNews.get() ? Duration.ZERO : Duration.ofMillis(restMillis);
    }
    long beganNanos = clock.nanos();
    look();
    hasJustLooked = !outbox.isProposing();
    if (hasJustLooked) {
      reportBacklog(beganNanos);
    }
    if (outbox.isStandingBy()) {
      return PAUSE_STANDING_BY;
    }
    nextLookNanos =
        beganNanos + Math.max(nextLookNanos - beganNanos, -BURST * GAP_NANOS) + GAP_NANOS;
    return outbox.isProposing()
        ? PAUSE_WITHOUT_MAJORITY
        : Duration.ofNanos(Math.max(PAUSE_NANOS_MIN, nextLookNanos - clock.nanos()));
  }

  /**
   * Looks take long when much work has piled up for them. A provider that is slow or down does not
   * lengthen them, and so stops no orders.
   */
  private void reportBacklog(long beganNanos) {
    looks.record(beganNanos, clock.nanos());
    long lookNanos = looks.nanos(clock.nanos());
    outbox.looked(lookNanos > SLOW_LOOK_NANOS);
    if (lookNanos > GAP_NANOS / 2 || outbox.behindMillis() > 0) {
      long millis =
          Math.max(
              LOOKS_FOR_PAYMENT * TimeUnit.NANOSECONDS.toMillis(lookNanos),
              outbox.behindMillis() / ANNOUNCEMENT_PATIENCE);
      frontEnds.accept(new LinkMessage.Backlog((int) Math.min(Integer.MAX_VALUE, millis)));
    }
  }

  /** Makes one look, and waits until its batch is decided. */
  private void look() throws InterruptedException {
    for (OutboxInput.Performed ended = performers.poll();
        ended != null;
        ended = performers.poll()) {
      metrics.count(ended);
      carryOut(outbox.step(ended));
    }
    if (clock.nanos() - measuredAtNanos >= MEASURE_NANOS) {
      measuredAtNanos = clock.nanos();
      metrics.overdue(states.newest(state -> reader.overdueMillis(state, clock.millis())));
    }
    outbox.takeOnly(performers.readyKinds(states));
    carryOut(states.newest(state -> reader.look(state, there.get(), clock.millis())));
  }

  private void carryOut(List<OutboxEffect> effects) throws InterruptedException {
    for (OutboxEffect effect : effects) {
      if (effect instanceof OutboxEffect.Propose propose) {
        carryOut(outbox.step(propose(propose.update())));
      } else {
        performers.begin(((OutboxEffect.Perform) effect).action(), this::wake);
      }
    }
  }

  private OutboxInput propose(Update batch) throws InterruptedException {
    Optional<ForcedResult> result = updates.force(batch);
    return result.isEmpty()
        ? new OutboxInput.Undecided(batch.callId())
        : new OutboxInput.Decided(clock.millis(), batch.callId(), result.get());
  }
}
