package grapevine.faults;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.faults.StripeStandInClient.Button;
import grapevine.ordering.outbox.OutboxSettings;
import grapevine.standin.Payment;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tests online payments on a running cluster. Each simulated customer runs one {@link
 * PaymentScenario} after another. When the cluster is idle again, the test reconciles its payments
 * with the Stripe stand-in's ledger.
 */
final class PaymentCheckRun {
  private static final Logger LOG = LoggerFactory.getLogger(PaymentCheckRun.class);
  private static final long LOOK_EVERY_MILLIS = 50;

  /** Each round of all scenarios pays with the next of these. A storm has only cards. */
  private static final List<Button> BUTTONS =
      List.of(Button.IDEAL, Button.CARD, Button.BANCONTACT, Button.CARD);

  /** Longer than a member waits before it takes over the action of another. */
  private static final long QUIET_MILLIS = 2 * OutboxSettings.STANDARD.takeOverMillis();

  private final ConsistencySettings settings;
  private final FrontEndCalls calls;
  private final StripeStandInClient standIn;
  private final List<PaymentScenario> scenarios;
  private final boolean isInStorm;
  private final Supplier<RunStage> stage;
  private final String run = AbstractCheckCommand.newRun();
  private final Queue<Ended> ended = new ConcurrentLinkedQueue<>();
  private final AtomicInteger visits = new AtomicInteger();
  private final AtomicLong paid = new AtomicLong();
  private final BlockingQueue<String> violations = new ArrayBlockingQueue<>(Findings.LISTED_MAX);

  private record Ended(ObservedPayment told, ApiUser customer) {}

  /**
   * @param isInStorm whether the network splits and clocks are wrong; the caller then judges the
   *     orders that expire
   */
  PaymentCheckRun(
      ConsistencySettings settings,
      FrontEndCalls calls,
      StripeStandInClient standIn,
      List<PaymentScenario> scenarios,
      boolean isInStorm,
      Supplier<RunStage> stage) {
    this.scenarios = List.copyOf(scenarios);
    this.isInStorm = isInStorm;
    this.settings = settings;
    this.calls = calls;
    this.standIn = standIn;
    this.stage = stage;
  }

  /**
   * @param credential the cluster's, because only operators switch online payments on
   * @param progress gets the number of paid orders many times a second
   */
  PaymentCheckReport go(String credential, long atLeast, LongConsumer progress)
      throws InterruptedException {
    calls.readClusterWith(call -> call.as(credential));
    ApiUser owner = user(settings.frontEnds(), 0);
    PaymentTestRestaurant shop =
        PaymentTestRestaurant.open(standIn, owner, run, credential, calls, settings.patience());
    awaitEqual();
    return go(shop, owner, atLeast, progress);
  }

  PaymentCheckReport go(
      PaymentTestRestaurant shop, ApiUser owner, long atLeast, LongConsumer progress)
      throws InterruptedException {
    try (HistoryFile history = new HistoryFile(settings.history())) {
      List<Thread> threads = new ArrayList<>();
      for (int i = 0; i < settings.sessions(); i++) {
        ApiUser kitchen = user(settings.frontEnds(), i).as(owner);
        threads.add(new Thread(() -> visit(shop, kitchen, history), "customer-" + i));
      }
      threads.forEach(Thread::start);
      while (stage.get() != RunStage.READ_BACK || threads.stream().anyMatch(Thread::isAlive)) {
        if (violations.remainingCapacity() == 0) {
          throw new CannotRunException(
              "too many payment scenarios were aborted; the first: " + violations.peek());
        }
        progress.accept(paid.get());
        TimeUnit.MILLISECONDS.sleep(LOOK_EVERY_MILLIS);
      }
    }
    return judgeAtRest(atLeast);
  }

  private void visit(PaymentTestRestaurant shop, ApiUser kitchen, HistoryFile history) {
    long pauseMillis = 1_000L * settings.sessions() / settings.rate();
    while (stage.get() == RunStage.LOAD) {
      int number = visits.getAndIncrement();
      PaymentScenario scenario = scenarios.get(number % scenarios.size());
      ApiUser customer = user(settings.frontEnds(), number / scenarios.size() + number);
      Button button =
          isInStorm ? Button.CARD : BUTTONS.get(number / scenarios.size() % BUTTONS.size());
      PaymentScenarioRun visit =
          new PaymentScenarioRun(shop, customer, kitchen, button, run + "-" + number, pauseMillis);
      try {
        visit.play(scenario);
      } catch (InterruptedException | RuntimeException e) {
        if (!isInStorm || visit.told().filter(ObservedPayment::hasExpired).isEmpty()) {
          violations.offer(scenario + " by " + button + " broke off: " + e);
          LOG.error("{} by {} broke off: {}", scenario, button, e.toString());
        }
      }
      visit
          .told()
          .ifPresent(
              told -> {
                ended.add(new Ended(told, customer));
                paid.addAndGet(told.wasPaid() ? 1 : 0);
                history.add(scenario.name(), run, number, told.toString(), Optional.empty());
              });
    }
  }

  /**
   * Work that has failed is tried again after a pause. So a finding counts only if it is still
   * there at the time limit. A good verdict counts only if Stripe was not called meanwhile.
   */
  private PaymentCheckReport judgeAtRest(long atLeast) throws InterruptedException {
    long began = System.nanoTime();
    while (true) {
      awaitEqual();
      Optional<JsonNode> before = standIn.callsAtRest();
      TimeUnit.MILLISECONDS.sleep(QUIET_MILLIS);
      List<Payment> ledger = standIn.ledger();
      PaymentReconciler judge =
          new PaymentReconciler(
              ended.stream().map(Ended::told).toList(), ledger, /* hadPartitions= */ isInStorm);
      boolean isLast =
          !violations.isEmpty() || System.nanoTime() - began > settings.convergence().toNanos();
      if (isLast || (judge.isGood() && isStill(before))) {
        readBack(judge);
        boolean isAtRest = isStill(before);
        if (isLast || (judge.isGood() && isAtRest)) {
          if (!isAtRest) {
            violations.offer("the cluster is still calling Stripe");
          }
          return new PaymentCheckReport(judge, ledger, List.copyOf(violations), atLeast);
        }
      }
    }
  }

  private boolean isStill(Optional<JsonNode> before) throws InterruptedException {
    return before.isPresent() && before.equals(standIn.callsAtRest());
  }

  private void readBack(PaymentReconciler judge) throws InterruptedException {
    for (String frontEnd : settings.readBack()) {
      for (Ended order : ended) {
        ApiUser customer = user(List.of(frontEnd), 0).as(order.customer());
        AttemptOutcome read =
            customer.ask(FrontEndRequest.get("/v1/orders/" + order.told().orderId())).outcome();
        if (!read.isKnown()) {
          violations.offer(frontEnd + " cannot be read after the load: " + read.code());
          break;
        }
        judge.readBack(
            order.told(), frontEnd, Optional.of(read.body()).filter(it -> read.isDone()));
      }
    }
  }

  private void awaitEqual() throws InterruptedException {
    if (new ConvergenceWait(calls, settings).await().isEmpty()) {
      violations.offer("the replica managers did not become equal in time");
    }
  }

  private ApiUser user(List<String> frontEnds, int first) {
    return new ApiUser(calls, frontEnds, first, settings.patience());
  }
}
