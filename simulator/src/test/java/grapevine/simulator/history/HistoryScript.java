package grapevine.simulator.history;

import grapevine.ordering.orders.OrderStatus;
import grapevine.simulator.history.HistoryEvent.AtTheEnd;
import grapevine.simulator.history.HistoryEvent.Completed;
import grapevine.simulator.history.HistoryEvent.HandedOver;
import grapevine.simulator.history.HistoryEvent.ReadInvoked;
import grapevine.simulator.history.HistoryEvent.Result;
import grapevine.simulator.history.HistoryEvent.WriteInvoked;
import java.util.List;
import java.util.TreeMap;

/** Sends a history to a checker with short calls, and counts the positions of every session. */
final class HistoryScript {
  private final HistoryChecker checker = new HistoryChecker();
  private final TreeMap<String, Integer> positions = new TreeMap<>();

  static ObservedOrder seen(String order, OrderStatus status, String... writes) {
    return new ObservedOrder(order, status, bodyOf(order), List.of(writes));
  }

  /** An order that has not changed since it was placed. */
  static ObservedOrder placed(String order, String write) {
    return seen(order, OrderStatus.PLACED, write);
  }

  HistoryScript places(String session, String write, String order) {
    return writes(session, write, order, OrderStatus.PLACED, Result.OK);
  }

  HistoryScript moves(
      String session, String write, String order, OrderStatus status, ObservedOrder... before) {
    return writes(session, write, order, status, Result.OK, before);
  }

  HistoryScript writes(
      String session,
      String write,
      String order,
      OrderStatus status,
      Result result,
      ObservedOrder... before) {
    return ends(session, begins(session, write, order, status), result, before);
  }

  HistoryScript reads(String session, List<String> orders, ObservedOrder... seen) {
    return ends(session, beginsToRead(session, orders), Result.OK, seen);
  }

  int begins(String session, String write, String order, OrderStatus status) {
    String body = status == OrderStatus.PLACED ? bodyOf(order) : WriteInvoked.NO_BODY;
    int position = next(session);
    checker.add(new WriteInvoked(session, position, write, order, status, body));
    return position;
  }

  int beginsToRead(String session, List<String> orders) {
    int position = next(session);
    checker.add(new ReadInvoked(session, position, orders));
    return position;
  }

  HistoryScript ends(String session, int position, Result result, ObservedOrder... seen) {
    checker.add(new Completed(session, position, result, List.of(seen)));
    return this;
  }

  HistoryScript handsOver(String from, String to) {
    checker.add(new HandedOver(from, to));
    return this;
  }

  HistoryScript holdsAtTheEnd(String replica, ObservedOrder... orders) {
    checker.add(new AtTheEnd(replica, List.of(orders)));
    return this;
  }

  HistoryCounts finish() {
    checker.finish();
    return checker.counts();
  }

  HistoryChecker checker() {
    return checker;
  }

  private int next(String session) {
    return positions.merge(session, 1, Integer::sum);
  }

  private static String bodyOf(String order) {
    return "dishes of " + order;
  }
}
