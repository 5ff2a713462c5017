package grapevine.faults;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.common.Json;
import grapevine.faults.storm.Availability;
import grapevine.faults.storm.FaultKind;
import grapevine.faults.storm.FaultSchedule;
import grapevine.faults.storm.History;
import grapevine.faults.storm.Line;
import grapevine.faults.storm.Linearizability;
import grapevine.faults.storm.Liveness;
import grapevine.ordering.payments.CheckoutParameters;
import grapevine.simulator.check.InvariantViolated;
import grapevine.simulator.history.HistoryChecker;
import grapevine.standin.Payment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;

/** Judges a storm by its history alone, so a kept history gets the same verdict later. */
@NullMarked
final class StormVerdict {
  private static final int SHOWN_MAX = 20;
  private static final int TEXT_CHARS_MAX = 600;

  private final List<Line> lines;
  private final List<Line.Fault> faults;
  private final List<Line.Call> calls;
  private final List<Payment> ledger;
  private final Liveness liveness;

  /** A set, because the run has reported some of the causal violations already. */
  private final Set<String> violations = new LinkedHashSet<>();

  StormVerdict(List<Line> lines) {
    this.lines = lines;
    faults = History.only(Line.Fault.class, lines);
    calls = History.only(Line.Call.class, lines);
    ledger = History.only(Line.Ledger.class, lines).stream().map(Line.Ledger::payment).toList();
    List<Line.Forced> forced = History.only(Line.Forced.class, lines);
    List<Line.End> end = History.only(Line.End.class, lines);
    liveness = new Liveness(faults, forced, end.isEmpty() ? 0 : end.get(0).loadEnd());

    violations.addAll(Linearizability.violations(forced));
    checkCausal();
    checkMoney();
    checkStreams();
    violations.addAll(liveness.violations());
    History.only(Line.Finding.class, lines).forEach(finding -> violations.add(finding.what()));
    if (end.isEmpty()) {
      violations.add("the history has no end, so the storm broke off");
    } else {
      checkStates();
    }
  }

  boolean isGood() {
    return violations.isEmpty();
  }

  List<String> lines() {
    Availability availability = Availability.of(calls, faults);
    Optional<Long> gapMillis = longestGapInPaymentsMillis();
    Map<String, Long> happened = happened();
    List<String> text = new ArrayList<>();
    text.add(describe(happened));
    List<String> missing =
        happened.entrySet().stream()
            .filter(count -> count.getValue() == 0)
            .map(Map.Entry::getKey)
            .toList();
    if (!missing.isEmpty()) {
      text.add("NOT IN THIS RUN: " + String.join(", ", missing));
    }
    text.add(
        String.format(
            Locale.ROOT,
            "%.1f %% of %d orders at a reachable machine were answered within 1 s",
            availability.percent(),
            availability.orders()));
    text.add(
        String.format(
            Locale.ROOT,
            "longest gap in payments %s; longest wait of a majority for a forced update %.1f s",
            gapMillis
                .map(gap -> String.format(Locale.ROOT, "%.1f s", gap / 1_000.0))
                .orElse("unknown"),
            liveness.longestWaitMillis() / 1_000.0));
    violations.stream()
        .limit(SHOWN_MAX)
        .map(what -> "VIOLATION " + what.substring(0, Math.min(what.length(), TEXT_CHARS_MAX)))
        .forEach(text::add);
    text.add(
        "%s faults, %s calls, %s violations"
            .formatted(faults.size(), calls.size(), violations.size()));
    return text;
  }

  String json() {
    Availability availability = Availability.of(calls, faults);
    Map<String, Object> document = new LinkedHashMap<>();
    document.put("good", isGood());
    document.put("faults", faults.size());
    document.put("calls", calls.size());
    document.put("happened", happened());
    document.put("ordersAtReachableMachine", availability.orders());
    document.put("answeredWithinOneSecond", availability.quick());
    document.put("longestGapInPaymentsMillis", longestGapInPaymentsMillis().orElse(null));
    document.put("longestWaitOfMajorityMillis", liveness.longestWaitMillis());
    document.put("violations", violations);
    return Json.text(document);
  }

  /** A customer's checker knows nothing after its first violation. */
  private void checkCausal() {
    Map<String, List<Line.Causal>> byCustomer =
        History.only(Line.Causal.class, lines).stream()
            .collect(
                Collectors.groupingBy(Line.Causal::customer, TreeMap::new, Collectors.toList()));
    byCustomer.forEach(
        (customer, events) -> {
          HistoryChecker checker = new HistoryChecker();
          try {
            events.forEach(line -> checker.add(line.event()));
            checker.finish();
          } catch (InvariantViolated violated) {
            violations.add(customer + ": " + violated.getMessage());
          }
        });
  }

  private void checkMoney() {
    Map<String, ObservedPayment> told = new TreeMap<>();
    for (Line.Told line : History.only(Line.Told.class, lines)) {
      ObservedPayment order = Json.read(line.order().toString(), ObservedPayment.class);
      told.put(order.orderId(), order);
      if (order.hasExpired() && (order.wasPaid() || !wasClockBehind(order.orderId()))) {
        violations.add(order.orderId() + " has expired, although it was paid or had time left");
      }
    }
    PaymentReconciler reconciler =
        new PaymentReconciler(List.copyOf(told.values()), ledger, /* hadPartitions= */ true);
    for (Line.ReadBack read : History.only(Line.ReadBack.class, lines)) {
      Optional<JsonNode> shown = Optional.of(read.order()).filter(order -> !order.isEmpty());
      Optional.ofNullable(told.get(read.id()))
          .ifPresent(order -> reconciler.readBack(order, "machine " + read.machine(), shown));
    }
    violations.addAll(reconciler.findings());
  }

  /**
   * A customer has 15 minutes to pay. If the machine that took the order was about that far behind,
   * or further, the others think that the time is over.
   */
  private boolean wasClockBehind(String order) {
    Map<String, String> lastKeys = new TreeMap<>();
    for (Line.Call call : calls) {
      if (call.request().equals("POST /v1/orders")) {
        lastKeys.put(call.client(), call.key());
      } else if (call.request().contains(order)) {
        String key = lastKeys.get(call.client());
        return calls.stream()
            .anyMatch(placed -> placed.key().equals(key) && wasClockBehind(placed));
      }
    }
    return false;
  }

  private boolean wasClockBehind(Line.Call call) {
    // The faults may keep the customer from paying for a while.
    Duration behindMin =
        Duration.ofMillis(CheckoutParameters.PAY_MILLIS_MAX).minus(StormShop.PATIENCE);
    return faults.stream()
        .filter(fault -> fault.kind() == FaultKind.CLOCK_JUMP)
        .filter(fault -> -fault.amount() >= behindMin.toSeconds())
        .anyMatch(
            fault ->
                fault.machine() == call.machine()
                    && fault.start() <= call.end()
                    && fault.end() >= call.start());
  }

  /** A stream resumes with its last token, so an order never loses an event, even after a crash. */
  private void checkStreams() {
    Map<String, List<String>> shown = new TreeMap<>();
    for (Line.Streamed now : History.only(Line.Streamed.class, lines)) {
      List<String> before = shown.put(now.machine() + " " + now.order(), now.events());
      if (before != null && !now.events().containsAll(before)) {
        violations.add("a stream went back from " + before + " to " + now);
      }
    }
  }

  private void checkStates() {
    List<Line.State> states = History.only(Line.State.class, lines);
    if (states.size() != FaultSchedule.MACHINES
        || states.stream().map(state -> state.digest() + state.timestamp()).distinct().count()
            > 1) {
      violations.add("the machines are not equal at the end: " + states);
    }
  }

  /** How often each kind of fault and of operation has happened, including those that never did. */
  private Map<String, Long> happened() {
    Map<String, Long> counts = new LinkedHashMap<>();
    for (Line.Begin begin : History.only(Line.Begin.class, lines)) {
      for (FaultKind kind : begin.kinds()) {
        counts.put(kind.toString(), faults.stream().filter(it -> it.kind() == kind).count());
      }
    }
    counts.put("orders", countDone("POST /v1/orders"));
    counts.put("payments", paidAtMillis().count());
    counts.put("refunds", ledger.stream().mapToLong(payment -> payment.refunds().size()).sum());
    counts.put("sold out", countRefused("SOLD_OUT"));
    counts.put("names taken", countRefused("NAME_TAKEN"));
    counts.put("claims lost", countRefused("CLAIM_LOST"));
    counts.put("deliveries", countDone("POST /v1/orders/.*/deliver"));
    counts.put("streamed changes", (long) History.only(Line.Streamed.class, lines).size());
    History.only(Line.Count.class, lines).forEach(line -> counts.put(line.what(), line.number()));
    return counts;
  }

  private long countDone(String requestPattern) {
    return calls.stream()
        .filter(call -> call.result() == Line.Result.DONE && call.request().matches(requestPattern))
        .count();
  }

  private long countRefused(String code) {
    return calls.stream().filter(call -> call.code().equals(code)).count();
  }

  private LongStream paidAtMillis() {
    return ledger.stream().map(Payment::paidAtMillis).filter(Objects::nonNull).mapToLong(at -> at);
  }

  /** Empty with fewer than two payments. */
  private Optional<Long> longestGapInPaymentsMillis() {
    long[] times = paidAtMillis().sorted().toArray();
    return IntStream.range(1, times.length)
        .mapToObj(i -> times[i] - times[i - 1])
        .max(Long::compare);
  }

  private static String describe(Map<String, Long> counts) {
    return counts.entrySet().stream()
        .filter(count -> count.getValue() > 0)
        .map(count -> count.getKey() + " " + count.getValue())
        .collect(Collectors.joining(", "));
  }
}
