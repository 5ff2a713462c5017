package grapevine.faults;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import grapevine.common.Json;
import grapevine.faults.storm.FaultKind;
import grapevine.faults.storm.FaultSchedule;
import grapevine.faults.storm.History;
import grapevine.faults.storm.Line;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * One storm: everybody uses the shop while the faults come and go. When the faults are over, it
 * reads back what the checks need. All of that goes into the history, and {@link StormVerdict}
 * judges it from there.
 */
@NullMarked
final class StormRun {
  private static final int SESSIONS = 3;
  private static final int PAYERS = 3;
  private static final int PAYMENT_STEPS_PER_SECOND = 2;

  private final StormShop shop;
  private final History history;
  private final long seed;
  private final boolean doDisksFail;
  private final boolean isPlain;
  private final Findings causal;
  private volatile RunStage stage = RunStage.LOAD;

  /** The last description of the cluster that {@link #awaitEqual} has seen. */
  private JsonNode cluster = MissingNode.getInstance();

  StormRun(StormShop shop, long seed, List<FaultKind> kinds) {
    this.doDisksFail = kinds.stream().anyMatch(FaultKind::losesSingleCopies);
    this.isPlain = kinds.stream().anyMatch(FaultKind::needsPlainOrders);
    this.shop = shop;
    this.history = shop.history;
    this.seed = seed;
    this.causal =
        new Findings(
            doDisksFail, (customer, event) -> history.add(new Line.Causal(customer, event)));
  }

  /**
   * @param rate calls per second of the customers who pay at the door
   * @param faults returns when the shop has had time to recover from the last fault
   * @return what those customers have found; empty if their orders could not be read back
   */
  Optional<Findings> go(int rate, StripeStandInClient standIn, StormThreads.Work faults)
      throws InterruptedException {
    StormContests contests = new StormContests(shop);
    StormErasures erasures = new StormErasures(shop);
    List<KitchenStream> boards =
        IntStream.rangeClosed(1, FaultSchedule.MACHINES)
            .mapToObj(machine -> new KitchenStream(shop, machine))
            .toList();
    // The customers without a token must find the restaurants on every machine.
    awaitEqual();

    StormThreads streams = new StormThreads(history);
    StormThreads readers = new StormThreads(history);
    StormThreads rivals = new StormThreads(history);
    BooleanSupplier isLoad = () -> stage == RunStage.LOAD;
    readers.start("orders", () -> order(rate));
    rivals.repeat("limits", isLoad, 500, shop::removeLimits);
    rivals.repeat("names", isLoad, 1_000, contests::name);
    if (!isPlain) {
      Random portions = new Random(seed + 1);
      Random deliveries = new Random(seed + 2);
      readers.start("payments", () -> pay(standIn));
      rivals.repeat("contest-portions", isLoad, 15_000, () -> contests.portions(portions));
      rivals.repeat("contest-deliveries", isLoad, 15_000, () -> contests.delivery(deliveries));
      rivals.repeat("erasures", isLoad, 60_000, erasures::eraseOne);
    }
    boards.forEach(board -> streams.repeat("stream", () -> true, 2_000, board::follow));

    faults.run();
    long loadEnd = history.now();
    stage = RunStage.REST;
    rivals.join();
    contests.askForAllNamesAgain();
    // Machines that stay different would only make each further check wait for its time limit.
    if (awaitEqual()) {
      rivals.start("erasures", erasures::check);
      rivals.join();
      // Otherwise every board would be empty.
      shop.customer(0).prepare(StormContests.order(shop.cooked, 1), "the last order");
      stage = RunStage.READ_BACK;
      readers.join();
      boards.forEach(board -> readers.start("board", board::check));
      readers.join();
      awaitEqual();
    }
    recordStates();
    history.add(new Line.End(loadEnd));
    return Optional.of(causal).filter(unused -> stage == RunStage.READ_BACK);
  }

  private void order(int rate) throws InterruptedException {
    ConsistencySettings settings = settings(SESSIONS, rate, Duration.ofSeconds(10));
    FrontEndCalls calls = new RecordedCalls(settings.timeout(), shop.machines, history);
    calls.readClusterWith(shop::asOperator);
    new ConsistencyRun(settings, calls, shop.unattended, causal, 0, () -> stage, count -> {}).go();
    causal.violations.forEach(history::finding);
  }

  private void pay(StripeStandInClient standIn) throws InterruptedException {
    ApiUser owner = shop.staff(0);
    PaymentTestRestaurant restaurant =
        PaymentTestRestaurant.selling(shop.cooked, standIn, owner, StormShop.PATIENCE);
    PaymentCheckReport report =
        new PaymentCheckRun(
                settings(PAYERS, PAYMENT_STEPS_PER_SECOND, StormShop.PATIENCE),
                shop.calls,
                standIn,
                List.of(PaymentScenario.values()),
                /* isInStorm= */ true,
                () -> stage)
            .go(restaurant, owner, 0, count -> {});
    report.violations().forEach(history::finding);
    report.ledger().forEach(payment -> history.add(new Line.Ledger(payment)));
    for (ObservedPayment told : report.judge().told()) {
      history.add(new Line.Told(Json.mapper().valueToTree(told)));
    }
    for (PaymentReconciler.ReadBack read : report.judge().readBacks()) {
      JsonNode order = read.shown().orElseGet(Json.mapper()::createObjectNode);
      history.add(new Line.ReadBack(read.frontEnd(), read.orderId(), order));
    }
  }

  private void recordStates() throws InterruptedException {
    for (JsonNode replica : cluster.path("replicaManagers")) {
      history.add(
          new Line.State(
              replica.path("name").asText(),
              replica.path("stateDigest").asText(),
              replica.path("valueTimestamp")));
    }
    for (String line : shop.machines.run("counts").lines().toList()) {
      String[] count = line.split(" ", 2);
      history.add(new Line.Count(count[1], Long.parseLong(count[0])));
    }
  }

  private boolean awaitEqual() throws InterruptedException {
    ConvergenceWait wait = new ConvergenceWait(shop.calls, settings(1, 1, StormShop.PATIENCE));
    boolean isEqual = wait.await(answer -> cluster = answer).isPresent();
    if (!isEqual) {
      history.finding("the replica managers did not become equal in time");
    }
    return isEqual;
  }

  private ConsistencySettings settings(int sessions, int rate, Duration patience) {
    return new ConsistencySettings(
        RecordedCalls.MACHINES,
        RecordedCalls.MACHINES,
        sessions,
        rate,
        0,
        seed,
        patience,
        Duration.ofSeconds(2),
        StormShop.PATIENCE,
        doDisksFail,
        Optional.empty());
  }
}
