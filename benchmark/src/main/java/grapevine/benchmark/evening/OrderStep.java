package grapevine.benchmark.evening;

import grapevine.ordering.orders.Actor;
import grapevine.ordering.orders.OrderStatus;
import grapevine.ordering.webhooks.EventType;
import java.util.List;
import java.util.Locale;

/** The steps in an order's life cycle, in sequence. */
enum OrderStep {
  PLACE(OrderStatus.PLACED, Actor.CUSTOMER, EventType.PLACED),
  ACCEPT(OrderStatus.ACCEPTED, Actor.RESTAURANT, EventType.ACCEPTED),
  CLAIM(OrderStatus.ACCEPTED, Actor.COURIER, EventType.CLAIMED),
  PREPARE(OrderStatus.PREPARING, Actor.RESTAURANT, EventType.PREPARING),
  READY(OrderStatus.READY, Actor.RESTAURANT, EventType.READY),
  PICK_UP(OrderStatus.OUT_FOR_DELIVERY, Actor.COURIER, EventType.OUT_FOR_DELIVERY),
  DELIVER(OrderStatus.COMPLETED, Actor.COURIER, EventType.COMPLETED);

  static final List<OrderStep> ALL = List.of(values());

  /** The order's status after this step. */
  final OrderStatus status;

  final Actor by;

  /** What webhooks are told. */
  final EventType event;

  /** As in the path of the request. */
  final String word = name().toLowerCase(Locale.ROOT).replace('_', '-');

  OrderStep(OrderStatus status, Actor by, EventType event) {
    this.status = status;
    this.by = by;
    this.event = event;
  }

  /** The steps from the first to this one. */
  List<OrderStep> andEarlier() {
    return ALL.subList(0, ALL.indexOf(this) + 1);
  }

  OrderStep next() {
    return ALL.get(ALL.indexOf(this) + 1);
  }
}
