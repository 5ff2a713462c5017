package grapevine.faults;

import grapevine.ordering.orders.OrderStatus;
import grapevine.simulator.check.InvariantViolated;
import grapevine.simulator.history.HistoryChecker;
import grapevine.simulator.history.HistoryEvent;
import grapevine.simulator.history.HistoryEvent.Result;
import grapevine.simulator.history.ObservedOrder;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * One customer with several sessions, each with its own token, and the checker that verifies all
 * their responses. After 400 orders a test customer is replaced by a new one, which limits the size
 * of each recorded history. A replaced customer's orders are only read back at the end of the run.
 */
final class MultiSessionCustomer {
  private static final int ORDERS_MAX = 400;

  private final String name;
  private final String guest;
  private final Findings findings;
  private final HistoryFile history;
  private final HistoryChecker judge = new HistoryChecker();
  private final TreeMap<String, Optional<String>> tokens = new TreeMap<>();
  private final TreeMap<String, Integer> positions = new TreeMap<>();
  private final Map<String, String> idsByName = new LinkedHashMap<>();
  private final TreeSet<String> cancelled = new TreeSet<>();
  private final TreeSet<String> acknowledged = new TreeSet<>();
  private final TreeSet<String> onOneDisk = new TreeSet<>();
  private int placed;
  private boolean isJudged = true;

  MultiSessionCustomer(String name, String guest, Findings findings, HistoryFile history) {
    this.name = name;
    this.guest = guest;
    this.findings = findings;
    this.history = history;
  }

  String guest() {
    return guest;
  }

  String name() {
    return name;
  }

  synchronized boolean isFull() {
    return placed >= ORDERS_MAX;
  }

  synchronized Optional<String> token(String session) {
    return tokens.getOrDefault(session, Optional.empty());
  }

  /** The tokens of all sessions: together they name everything that the customer has seen. */
  synchronized List<String> tokens() {
    return tokens.values().stream().flatMap(Optional::stream).toList();
  }

  synchronized Optional<String> idOf(String order) {
    return Optional.ofNullable(idsByName.get(order));
  }

  /**
   * Returns true only for the first session that wants to cancel an order, so that no order gets
   * two cancellations.
   */
  synchronized boolean claimCancellation(String order) {
    return cancelled.add(order);
  }

  synchronized String nextOrder(String session) {
    placed++;
    return name + "-" + session + "-" + placed;
  }

  synchronized int beginsToPlace(String session, String order, String facts) {
    return beginsToWrite(session, order, order, OrderStatus.PLACED, facts);
  }

  synchronized int beginsToCancel(String session, String order) {
    return beginsToWrite(
        session,
        ReturnedOrder.cancellationOf(order),
        order,
        OrderStatus.CANCELLED_BY_CUSTOMER,
        HistoryEvent.WriteInvoked.NO_BODY);
  }

  synchronized int beginsToRead(String session, List<String> orders) {
    int position = next(session);
    history.add("invoke", session, position, "read " + orders, token(session));
    judge(new HistoryEvent.ReadInvoked(session, position, orders));
    return position;
  }

  /**
   * Records the end of an operation and the session's new token in one step. Otherwise another
   * session could take over the token before the checker knows what it stands for.
   */
  synchronized void ends(
      String session,
      int position,
      Result result,
      List<ReturnedOrder> shown,
      Optional<String> newToken) {
    List<ObservedOrder> seen = shown.stream().map(ReturnedOrder::seen).toList();
    history.add(
        result.name().toLowerCase(Locale.ROOT), session, position, seen.toString(), newToken);
    shown.forEach(this::learn);
    newToken.ifPresent(token -> tokens.put(session, Optional.of(token)));
    judge(new HistoryEvent.Completed(session, position, result, seen));
  }

  synchronized void acknowledged(String write) {
    acknowledged.add(write);
    findings.acknowledged.increment();
  }

  /** Counts a write that only one disk has. The checker treats its outcome as unknown. */
  synchronized void acknowledgedOnOneDisk(String write) {
    onOneDisk.add(write);
    findings.onOneDisk.increment();
  }

  /** Hands one session's token to another. Returns false if there is none, or no room for it. */
  synchronized boolean handOver(String from, String to) {
    Optional<String> given = token(from);
    Optional<String> own = token(to);
    if (given.isEmpty() || own.filter(token -> token.contains(",")).isPresent()) {
      return false;
    }
    tokens.put(to, Optional.of(own.map(token -> token + "," + given.get()).orElse(given.get())));
    history.add("hand-over", to, 0, "from " + from, given);
    judge(new HistoryEvent.HandedOver(from, to));
    findings.handedOver.increment();
    return true;
  }

  /** Checks all orders that a front end shows after the load. */
  synchronized void checkReadBack(String where, List<ReturnedOrder> shown) {
    TreeSet<String> writes = new TreeSet<>();
    TreeSet<String> names = new TreeSet<>();
    for (ReturnedOrder order : shown) {
      learn(order);
      if (!names.add(order.name())) {
        findings.duplicated.add(order.name());
      }
      for (String write : order.seen().writes()) {
        if (!writes.add(write)) {
          findings.duplicated.add(write);
        }
      }
    }
    for (String write : acknowledged) {
      if (!writes.contains(write)) {
        findings.lost.add(write);
      }
    }
    onOneDisk.stream().filter(write -> !writes.contains(write)).forEach(findings.missing::add);
    judge(new HistoryEvent.AtTheEnd(where, shown.stream().map(ReturnedOrder::seen).toList()));
  }

  synchronized void finish() {
    try {
      if (isJudged) {
        judge.finish();
      }
    } catch (InvariantViolated violated) {
      findings.violation(name + ": " + violated.getMessage());
    }
  }

  private int beginsToWrite(
      String session, String write, String order, OrderStatus status, String facts) {
    int position = next(session);
    history.add("invoke", session, position, "write " + write, token(session));
    judge(new HistoryEvent.WriteInvoked(session, position, write, order, status, facts));
    return position;
  }

  private int next(String session) {
    return positions.merge(session, 1, Integer::sum);
  }

  private void learn(ReturnedOrder order) {
    String known = idsByName.putIfAbsent(order.name(), order.id());
    if (known != null && !known.equals(order.id())) {
      findings.duplicated.add(order.name());
    }
  }

  /**
   * Gives the checker the next event, until it finds the first violation. Lost and duplicated
   * writes are counted even after that.
   */
  private void judge(HistoryEvent event) {
    findings.onEvent.accept(name, event);
    if (!isJudged) {
      return;
    }
    try {
      judge.add(event);
    } catch (InvariantViolated violated) {
      isJudged = false;
      history.add("violation", name, 0, violated.getMessage(), Optional.empty());
      findings.violation(name + ": " + violated.getMessage());
    }
  }
}
