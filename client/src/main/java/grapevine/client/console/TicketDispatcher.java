package grapevine.client.console;

import grapevine.client.json.Dish;
import grapevine.client.json.Order;
import grapevine.client.json.Page;
import grapevine.client.text.OrderText;
import grapevine.client.ticket.TicketPrinter;
import grapevine.client.ticket.TicketRenderer;
import grapevine.common.LruMaps;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Prints a kitchen ticket when an order is accepted, and a new ticket when an accepted order is
 * changed or cancelled. Thread-safe.
 */
public final class TicketDispatcher {

  /** Twice the longest list, so that no order is forgotten while it is listed. */
  private static final int REMEMBERED_MAX = 2_000;

  private final TicketPrinter printer;
  private final TicketRenderer ticket;
  private final Consumer<String> news;
  private boolean isOpen;

  /** The orders as they were printed, by id. The one that was not seen for longest goes first. */
  private final Map<String, Order> printed = LruMaps.map(REMEMBERED_MAX);

  /**
   * @param news is told which dishes the numbers on a ticket stand for
   */
  public TicketDispatcher(TicketPrinter printer, TicketRenderer ticket, Consumer<String> news) {
    this.printer = printer;
    this.ticket = ticket;
    this.news = news;
  }

  synchronized void learnMenu(List<Dish> dishes) {
    ticket.learnMenu(dishes);
  }

  /** Looks for orders to print. Those of the first page were printed before this desk opened. */
  synchronized void see(Page<Order> page) {
    for (Order order : page.items()) {
      if (order.isToBeCooked()) {
        see(order);
      } else if (order.status().equals("READY")) {
        seeReady(order);
      }
    }
    isOpen = true;
  }

  /** Takes an order that has left the list. Only one that the cooks know of needs a ticket. */
  synchronized void ended(Order order) {
    Order before = printed.get(order.id());
    if (before != null && order.isCalledOff() && !before.isCalledOff()) {
      print(order);
    }
  }

  /**
   * Nothing is left to cook, but its bag must not leave if it is called off, nor as paid if it is
   * not.
   */
  private void seeReady(Order order) {
    Order before = printed.putIfAbsent(order.id(), order);
    if (before != null && (before.isCalledOff() || order.paid() != before.paid())) {
      print(order);
    }
  }

  private void see(Order order) {
    Order before = printed.get(order.id());
    if (!isOpen) {
      printed.put(order.id(), order);
    } else if (before == null || isChanged(order, before) || before.isCalledOff()) {
      // A merge can undo a cancellation.
      print(order);
    }
  }

  private static boolean isChanged(Order order, Order before) {
    return !order.lines().equals(before.lines())
        || !order.note().equals(before.note())
        || order.paid() != before.paid();
  }

  /** Prints an order for the kitchen, however often it was printed. */
  synchronized void print(Order order) {
    Order before = printed.put(order.id(), order);
    printer.print(OrderText.number(order), ticket.forKitchen(order, before));
    List<String> numbered = ticket.numbered(order);
    if (!numbered.isEmpty()) {
      news.accept(
          "On the ticket of " + OrderText.number(order) + ": " + String.join(", ", numbered));
    }
  }

  synchronized void printForBag(Order order) {
    printer.print(OrderText.number(order), ticket.forBag(order));
  }
}
