package grapevine.simulator.world;

import grapevine.common.release.FeatureLevel;
import grapevine.ordering.payments.InMemoryPaymentProvider;
import grapevine.ordering.payments.InMemoryPaymentProvider.Fault;
import grapevine.ordering.payments.PaymentProvider;
import grapevine.ordering.payments.ProviderStatus;
import grapevine.ordering.payments.Refund;
import grapevine.simulator.check.CoverageMark;
import grapevine.simulator.check.PaymentProviderCall;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * A simulated payment provider: {@link InMemoryPaymentProvider} behind an unreliable network. The
 * simulated provider drops requests and responses, stores errors, hangs, and executes requests long
 * after their callers have timed out. At the simulated provider, authorizations expire, refunds
 * fail or are cancelled, and idempotency keys are forgotten.
 */
public final class SimulatedPaymentProvider {
  private static final long DELAY_MICROS = 3 * VirtualTimeScheduler.MILLI;
  private static final long LATE_MICROS = 700 * VirtualTimeScheduler.MILLI;
  private static final long TIMEOUT_MILLIS = 20_000;
  private static final long STILL_EVERY_MICROS = 8 * VirtualTimeScheduler.SECOND;

  private final InMemoryPaymentProvider model;
  private final WallClock clock;
  private final SeededRandom random;
  private final PendingRefunds pendingRefunds;

  // How often a call goes wrong in each of the possible ways.
  private double faultProbability;
  private World world;
  private Webhooks webhooks;
  private Consumer<CoverageMark> reached;
  private long stillUntilMicros;
  private int days;
  private int underWay;
  private boolean isFailingARefund;

  /** Gets the provider's events. */
  public interface Webhooks {
    /**
     * @param isRetried true if the provider tries until the cluster has it
     */
    void changed(String orderId, boolean isRetried);
  }

  /**
   * How a refund ends that is pending at first.
   *
   * @param undone the probability that the money is not returned
   * @param cancelled the probability that such a refund is cancelled, and does not fail
   */
  public record PendingRefunds(double undone, double cancelled, long meanMicros) {}

  public SimulatedPaymentProvider(
      WallClock clock, SeededRandom random, PendingRefunds pendingRefunds) {
    this.pendingRefunds = pendingRefunds;
    this.model = new InMemoryPaymentProvider(clock::nowMillis);
    this.clock = clock;
    this.random = random;

    model.onChange(orderId -> webhooks.changed(orderId, isFailingARefund));
  }

  public InMemoryPaymentProvider model() {
    return model;
  }

  /** Serves this cluster from now on. Calls of an earlier one are lost. */
  public void serve(World next, Webhooks newWebhooks, Consumer<CoverageMark> newReached) {
    for (InMemoryPaymentProvider.Entry entry : model.ledger()) {
      // Their ends were planned on the earlier timeline.
      ProviderStatus page = entry.statement();
      page.refunds()
          .forEach(made -> model.endRefund(page.checkoutId(), made.id(), Refund.State.DONE));
    }
    reached = newReached;
    world = next;
    webhooks = newWebhooks;
    faultProbability = random.pick(List.of(0.02, 0.05, 0.1));
    stillUntilMicros = 0;
    underWay = 0;
    standStillLater();
  }

  /** From now on all calls go well. What is on its way still arrives. */
  public void heal() {
    faultProbability = 0;
  }

  public boolean isIdle() {
    return underWay == 0;
  }

  /** Lets a day pass, after which the provider has forgotten all keys. */
  public void passADay() {
    clock.jump(TimeUnit.DAYS.toMillis(1));
    model.forgetKeys();
    days++;
  }

  int day() {
    return days;
  }

  /**
   * @param day on which the try began. The product assumes that no try lasts as long as the
   *     provider keeps its keys, so a call of an earlier day is lost
   * @param whenDone gets the answer or a failure, once
   */
  void call(PaymentProviderCall call, int day, Consumer<Object> whenDone) {
    boolean isLate = random.chance(faultProbability);
    long delay =
        Math.max(0, stillUntilMicros - world.timeline().nowMicros())
            + random.around(isLate ? LATE_MICROS : DELAY_MICROS);
    long timeoutMicros = clock.microsOf(TIMEOUT_MILLIS);
    boolean isLost = random.chance(faultProbability / 2);
    boolean isAnswered = !isLost && delay < timeoutMicros && !random.chance(faultProbability);
    if (!isAnswered) {
      world.after(timeoutMicros, () -> whenDone.accept(silence()));
    }
    if (!isLost) {
      after(
          delay,
          () -> {
            Object answer = day == days ? carryOut(call) : silence();
            if (isAnswered) {
              // Some answers trickle in for longer than a lease lasts.
              long back =
                  random.around(random.chance(faultProbability / 2) ? LATE_MICROS : DELAY_MICROS);
              after(back, () -> whenDone.accept(answer));
            } else if (call.kind() != PaymentProviderCall.Kind.READ
                && answer instanceof ProviderStatus) {
              reached.accept(
                  delay < timeoutMicros
                      ? CoverageMark.PROVIDER_ANSWER_LOST
                      : CoverageMark.DONE_AFTER_TIMEOUT);
            }
          });
    }
  }

  /** The customer pays on a page. False if it is closed. */
  public boolean pay(String checkoutId) {
    boolean isPaid = model.pay(checkoutId);
    if (isPaid && random.chance(faultProbability)) {
      after(
          random.around(LATE_MICROS),
          () -> {
            if (model.lapse(checkoutId)) {
              reached.accept(CoverageMark.HOLD_LAPSED);
            }
          });
    }
    return isPaid;
  }

  private Object carryOut(PaymentProviderCall call) {
    Fault mishap = mishapOf(call);
    model.nextWrite(mishap);
    try {
      Object answer = call.body().at(model);
      world.note("bank", "answers " + call + ":", answer);
      if (call.refund() != null) {
        endLater((ProviderStatus) answer, call.refund());
      }
      return answer;
    } catch (PaymentProvider.Failure failure) {
      world.note("bank", "fails " + call + ":", mishap + " " + failure.getMessage());
      if (!failure.isRefusal() && mishap == Fault.NONE) {
        reached.accept(CoverageMark.STORED_ERROR_REPEATED);
      }
      return failure;
    }
  }

  private Fault mishapOf(PaymentProviderCall call) {
    // The reason of a refusal, such as a dispute, lasts longer than any call.
    if (call.refund() != null && random.fork(call.toString()).chance(0.1)) {
      return Fault.REFUND_REFUSED;
    }
    if (random.chance(faultProbability)) {
      return random.chance(0.5) ? Fault.ERROR_BEFORE : Fault.ERROR_AFTER;
    }
    return call.refund() != null && random.chance(0.3) ? Fault.REFUND_PENDING : Fault.NONE;
  }

  private void endLater(ProviderStatus taken, Refund refund) {
    boolean fails = random.chance(pendingRefunds.undone());
    // The checkers know only today's rule for surprises. CardSearchTest has the older ones.
    Refund.State failure =
        random.fork("cancel " + taken.checkoutId() + refund.id()).chance(pendingRefunds.cancelled())
                && world.isKnownToAll(FeatureLevel.SURPRISES)
            ? Refund.State.CANCELLED
            : Refund.State.FAILED;
    after(
        random.around(pendingRefunds.meanMicros()),
        () -> {
          // Nobody asks about a payment that is finished, so this event must not be lost.
          isFailingARefund = fails;
          model.endRefund(taken.checkoutId(), refund.id(), fails ? failure : Refund.State.DONE);
          isFailingARefund = false;
        });
  }

  private void standStillLater() {
    world.after(
        random.around(STILL_EVERY_MICROS),
        () -> {
          if (faultProbability > 0) {
            reached.accept(CoverageMark.PROVIDER_STOOD_STILL);
            stillUntilMicros = world.timeline().nowMicros() + random.around(LATE_MICROS);
            standStillLater();
          }
        });
  }

  private void after(long delayMicros, Runnable action) {
    underWay++;
    world.after(
        delayMicros,
        () -> {
          underWay--;
          action.run();
        });
  }

  private static PaymentProvider.Failure silence() {
    return new PaymentProvider.Failure("The provider has not answered.", false);
  }
}
