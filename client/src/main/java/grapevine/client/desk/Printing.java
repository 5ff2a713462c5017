package grapevine.client.desk;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.client.text.OrderText;
import grapevine.client.text.Printable;
import grapevine.client.ticket.Ticket;
import grapevine.client.ticket.TicketPrinter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Prints a ticket for the kitchen when an order is accepted, and another one when an accepted order
 * changes or is called off. Thread-safe.
 */
public final class Printing {
  private static final Set<String> COOKED = Set.of("ACCEPTED", "PREPARING");

  /** Twice the longest list, so that no order is forgotten while it is listed. */
  private static final int REMEMBERED_MAX = 2_000;

  private final TicketPrinter printer;
  private final Ticket ticket;
  private final Consumer<String> news;
  private boolean isOpen;

  /** The orders as they were printed, by id. The one that was not seen for longest goes first. */
  private final Map<String, JsonNode> printed =
      new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, JsonNode> eldest) {
          return size() > REMEMBERED_MAX;
        }
      };

  /**
   * @param news is told which dishes the numbers on a ticket stand for
   */
  public Printing(TicketPrinter printer, Ticket ticket, Consumer<String> news) {
    this.printer = printer;
    this.ticket = ticket;
    this.news = news;
  }

  synchronized void learnMenu(List<JsonNode> dishes) {
    ticket.learnMenu(dishes);
  }

  /** Looks for orders to print. Those of the first page were printed before this desk opened. */
  synchronized void see(JsonNode page) {
    for (JsonNode order : page.path("items")) {
      String status = Printable.of(order, "status");
      if (COOKED.contains(status)) {
        see(order, Printable.of(order, "id"));
      } else if (status.equals("READY")) {
        seeReady(order, Printable.of(order, "id"));
      }
    }
    isOpen = true;
  }

  /** Takes an order that has left the list. Only one that the cooks know of needs a ticket. */
  synchronized void ended(JsonNode order) {
    JsonNode before = printed.get(Printable.of(order, "id"));
    if (before != null && OrderText.isCalledOff(order) && !OrderText.isCalledOff(before)) {
      print(order);
    }
  }

  /** Nothing is left to cook, but its bag must stay in the house if it is called off. */
  private void seeReady(JsonNode order, String id) {
    JsonNode before = printed.putIfAbsent(id, order);
    if (before != null && OrderText.isCalledOff(before)) {
      print(order);
    }
  }

  private void see(JsonNode order, String id) {
    JsonNode before = printed.get(id);
    if (!isOpen) {
      printed.put(id, order);
    } else if (before == null || isChanged(order, before) || OrderText.isCalledOff(before)) {
      // A merge can undo a cancellation.
      print(order);
    }
  }

  private static boolean isChanged(JsonNode order, JsonNode before) {
    return !order.path("lines").equals(before.path("lines"))
        || !order.path("note").equals(before.path("note"));
  }

  /** Prints an order for the kitchen, however often it was printed. */
  synchronized void print(JsonNode order) {
    JsonNode before = printed.put(Printable.of(order, "id"), order);
    printer.print(OrderText.number(order), ticket.forKitchen(order, before));
    List<String> numbered = ticket.numbered(order);
    if (!numbered.isEmpty()) {
      news.accept(
          "On the ticket of " + OrderText.number(order) + ": " + String.join(", ", numbered));
    }
  }

  synchronized void printForBag(JsonNode order) {
    printer.print(OrderText.number(order), ticket.forBag(order));
  }
}
