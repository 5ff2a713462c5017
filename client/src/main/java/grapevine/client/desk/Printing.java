package grapevine.client.desk;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.client.text.Printable;
import grapevine.client.ticket.Ticket;
import grapevine.client.ticket.TicketPrinter;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * Prints a ticket for the kitchen when an order is accepted, and another one when an accepted order
 * changes. Thread-safe.
 */
final class Printing {
  private static final Set<String> COOKED = Set.of("ACCEPTED", "PREPARING");

  /** Twice the longest list, so that no order is forgotten while it is listed. */
  private static final int REMEMBERED_MAX = 2_000;

  private final TicketPrinter printer;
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

  Printing(TicketPrinter printer) {
    this.printer = printer;
  }

  /** Looks for orders to print. Those of the first page were printed before this desk opened. */
  synchronized void see(JsonNode page) {
    for (JsonNode order : page.path("items")) {
      if (COOKED.contains(Printable.of(order, "status"))) {
        see(order, Printable.of(order, "id"));
      }
    }
    isOpen = true;
  }

  private void see(JsonNode order, String id) {
    JsonNode before = printed.get(id);
    if (!isOpen) {
      printed.put(id, order);
    } else if (before == null || isChanged(order, before)) {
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
    printer.print(Printable.of(order, "number"), Ticket.forKitchen(order, before));
  }

  void printForBag(JsonNode order) {
    printer.print(Printable.of(order, "number"), Ticket.forBag(order));
  }
}
