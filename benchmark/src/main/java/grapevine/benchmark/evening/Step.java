package grapevine.benchmark.evening;

import grapevine.ordering.orders.Actor;
import grapevine.ordering.orders.OrderStatus;
import java.util.List;
import java.util.Locale;

/** The steps of a whole order, in their sequence. */
enum Step {
  PLACE(OrderStatus.PLACED, Actor.CUSTOMER),
  ACCEPT(OrderStatus.ACCEPTED, Actor.RESTAURANT),
  CLAIM(OrderStatus.ACCEPTED, Actor.COURIER),
  PREPARE(OrderStatus.PREPARING, Actor.RESTAURANT),
  READY(OrderStatus.READY, Actor.RESTAURANT),
  PICK_UP(OrderStatus.OUT_FOR_DELIVERY, Actor.COURIER),
  DELIVER(OrderStatus.COMPLETED, Actor.COURIER);

  static final List<Step> ALL = List.of(values());

  /** The order's status after this step. */
  final OrderStatus status;

  final Actor by;

  /** As in the path of the request. */
  final String word = name().toLowerCase(Locale.ROOT).replace('_', '-');

  Step(OrderStatus status, Actor by) {
    this.status = status;
    this.by = by;
  }

  /** The steps from the first to this one. */
  List<Step> andEarlier() {
    return ALL.subList(0, ALL.indexOf(this) + 1);
  }

  Step next() {
    return ALL.get(ALL.indexOf(this) + 1);
  }
}
