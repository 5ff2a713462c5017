package grapevine.frontend.watch;

import grapevine.ordering.orders.Order;

/** Renders an order as the JSON that clients receive. */
public interface OrderRenderer {
  byte[] render(Order order, int durability);
}
