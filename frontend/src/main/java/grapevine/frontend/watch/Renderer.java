package grapevine.frontend.watch;

import grapevine.ordering.orders.Order;

/** Makes the JSON of an order as clients get it. */
public interface Renderer {
  byte[] render(Order order, int durability);
}
