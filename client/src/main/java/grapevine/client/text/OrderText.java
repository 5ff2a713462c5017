package grapevine.client.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import grapevine.api.internal.Answer;
import grapevine.client.text.Table.Column;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** Formats one order, in full or in one line, and lists of orders. */
public final class OrderText {
  private static final Set<String> FINAL =
      Set.of("COMPLETED", "REJECTED", "EXPIRED", "CANCELLED", "DELIVERY_FAILED");

  private static final Set<String> CALLED_OFF = Set.of("REJECTED", "EXPIRED", "CANCELLED");
  private static final Set<String> COOKED = Set.of("ACCEPTED", "PREPARING");

  private OrderText() {}

  public static boolean isFinal(JsonNode order) {
    return FINAL.contains(order.path("status").asText());
  }

  /** Whether the order has come to nothing before it left the kitchen. */
  public static boolean isCalledOff(JsonNode order) {
    return CALLED_OFF.contains(order.path("status").asText());
  }

  /** What has become of an order that has left a kitchen's list, with the reason that was given. */
  public static String ending(JsonNode order) {
    JsonNode step = lastStep(order);
    String by = step.has("by") ? " by the " + Printable.of(step, "by") : "";
    String what =
        switch (Printable.of(order, "status")) {
          case "CANCELLED" -> "Cancelled" + by;
          case "REJECTED" -> "Rejected" + by;
          case "EXPIRED" -> "Not answered in time";
          case "DELIVERY_FAILED" -> "Could not be delivered";
          case "COMPLETED" ->
              Printable.of(order, "service").equals("DELIVERY") ? "Delivered" : "Collected";
          default -> "No longer on the list";
        };
    String reason = Printable.of(step, "reason");
    return reason.isEmpty() ? what + "." : what + ": " + reason;
  }

  /**
   * Who comes for a delivery, or when it has left. Empty without a courier, and when it is over.
   */
  public static String courier(JsonNode order) {
    if (!order.hasNonNull("courier") || isFinal(order)) {
      return "";
    }
    String name = order.has("courierName") ? Printable.of(order, "courierName") : "A courier";
    return Printable.of(order, "status").equals("OUT_FOR_DELIVERY")
        ? name + " left with it at " + clock(Printable.of(lastStep(order), "at")) + "."
        : name + " comes for it.";
  }

  /** The newest event with the order's status. */
  private static JsonNode lastStep(JsonNode order) {
    JsonNode last = MissingNode.getInstance();
    for (JsonNode event : order.path("events")) {
      last = event.path("status").equals(order.path("status")) ? event : last;
    }
    return last;
  }

  /** The name of a line's dish. It has a heading if the menu has another dish of that name. */
  public static String dish(JsonNode line) {
    String heading = Printable.of(line, "heading");
    return Printable.of(line, "name") + (heading.isEmpty() ? "" : " (" + heading + ")");
  }

  /** The order after placing it, or after repeating the request with the same key. */
  public static List<String> placed(Screen screen, Answer answer) {
    List<String> lines = new ArrayList<>();
    lines.add(screen.good(answer.replayed() ? "You already placed this order." : "Order placed."));
    lines.add(safety(answer.json()));
    lines.addAll(lines(screen, answer.json()));
    return lines;
  }

  /** The order's status, with a warning while there is only one copy of the order. */
  public static String statusLine(JsonNode order) {
    String status = Printable.of(order, "status");
    return isSafe(order) ? status : status + ", not backed up yet";
  }

  /** Tells the customer whether the order survives if one machine is lost, or that it is over. */
  public static String safety(JsonNode order) {
    if (isFinal(order)) {
      return ending(order);
    }
    return isSafe(order) ? "Your order is safe." : "Your order is not backed up yet.";
  }

  private static boolean isSafe(JsonNode order) {
    return order.path("durability").asInt() > 1;
  }

  /** The dishes that are left of an order, as in "2 x Pie (Large, no onions), 1 x Rice". */
  public static String dishes(JsonNode order) {
    List<String> dishes = new ArrayList<>();
    for (JsonNode line : order.path("lines")) {
      if (line.path("quantity").asInt() > 0) {
        List<String> wishes = new ArrayList<>();
        line.path("choices").forEach(choice -> wishes.add(Printable.clean(choice.asText())));
        wishes.add(Printable.of(line, "note"));
        wishes.removeIf(String::isEmpty);
        String dish = line.path("quantity").asInt() + " x " + dish(line);
        dishes.add(wishes.isEmpty() ? dish : dish + " (" + String.join(", ", wishes) + ")");
      }
    }
    return String.join(", ", dishes);
  }

  /** An order in one line, for kitchens and couriers. */
  public static String brief(Screen screen, JsonNode order) {
    return "%s, %s, %s, %s"
        .formatted(
            Printable.of(order, "status"),
            Printable.of(order, "service").toLowerCase(Locale.ROOT),
            screen.money(order.path("totalPence").asLong()),
            dishes(order));
  }

  /** The hours and minutes of an RFC 3339 instant, in London. */
  public static String clock(String instant) {
    return LondonTime.clock(instant);
  }

  /** An RFC 3339 instant with its date in London, as in "Fri 25 Dec 12:00". */
  public static String dated(String instant) {
    return LondonTime.dated(instant);
  }

  /** The short number, like KD 471, or the id if there is none. */
  public static String number(JsonNode order) {
    String number = Printable.of(order, "number");
    return number.isEmpty() ? Printable.of(order, "id") : number;
  }

  /** Who gets the order and where, and what they have written; one line for each. */
  public static List<String> people(JsonNode order) {
    List<String> lines = new ArrayList<>();
    JsonNode to = order.path("deliverTo");
    boolean isDelivery = Printable.of(order, "service").equals("DELIVERY");
    List<String> parts = new ArrayList<>();
    parts.add(Printable.of(to, "name"));
    if (isDelivery) {
      parts.add(Printable.of(to, "line1"));
      parts.add(Printable.of(to, "line2"));
      parts.add(Printable.of(order, "postcode"));
    }
    parts.add(Printable.of(to, "phone"));
    parts.removeIf(String::isEmpty);
    if (!parts.isEmpty()) {
      lines.add("For " + String.join(", ", parts));
    }
    if (order.path("mentionsAllergy").asBoolean()) {
      lines.add("ALLERGY! Read the note.");
    }
    Printable.lines(order, "note").forEach(line -> lines.add("Note: " + line));
    return lines;
  }

  /** When it was placed, or for which time it is, as in "for 18:30". */
  public static String when(JsonNode order) {
    String wanted = Printable.of(order, "wantedAt");
    return wanted.isEmpty()
        ? clock(Printable.of(order, "placedAt"))
        : "for " + LondonTime.of(wanted, Instant.now());
  }

  /** The status of a followed order, as in "PREPARING, ready at 18:25". */
  public static String progress(JsonNode order) {
    String ready = dueAt(order);
    String status = statusLine(order);
    Optional<String> arrival = QuoteText.arrival(order);
    if (arrival.isPresent()) {
      return status + ". " + arrival.get();
    }
    if (ready.isEmpty()) {
      return status;
    }
    String word = Printable.of(order, "status");
    return word + ", ready at " + clock(ready) + status.substring(word.length());
  }

  /** When the food is promised; empty once it is ready, or will never be. */
  private static String dueAt(JsonNode order) {
    return COOKED.contains(Printable.of(order, "status")) ? Printable.of(order, "readyAt") : "";
  }

  public static List<String> lines(Screen screen, JsonNode order) {
    List<String> lines = new ArrayList<>();
    String number = Printable.of(order, "number");
    String id = Printable.of(order, "id");
    lines.add(screen.bold("Order " + (number.isEmpty() ? id : number + ", " + id)));
    lines.addAll(
        screen.wrap(
            Printable.of(order, "restaurantName")
                + ", "
                + Printable.of(order, "service").toLowerCase(Locale.ROOT)));
    people(order).forEach(line -> lines.addAll(screen.wrap(line)));
    lines.addAll(screen.wrap(statusLine(order)));
    String readyAt = dueAt(order);
    if (!readyAt.isEmpty()) {
      lines.add("To be ready by " + dated(readyAt));
    }
    if (!courier(order).isEmpty()) {
      lines.addAll(screen.wrap(courier(order)));
    }
    QuoteText.arrival(order).ifPresent(lines::add);
    lines.add("");
    lines.addAll(QuoteText.lines(screen, order));
    if (order.path("events").size() > 0) {
      lines.add("");
      for (JsonNode event : order.path("events")) {
        lines.addAll(
            screen.wrap(
                "%s  %s by %s"
                    .formatted(
                        dated(Printable.of(event, "at")),
                        Printable.of(event, "status"),
                        Printable.of(event, "by"))));
        String reason = String.join("\n", Printable.lines(event, "reason"));
        if (!reason.isEmpty()) {
          ("\"" + reason + "\"").lines().forEach(line -> lines.addAll(screen.wrap(line)));
        }
      }
    }
    return lines;
  }

  public static List<String> list(Screen screen, JsonNode orders) {
    if (orders.path("items").isEmpty()) {
      return List.of("No orders.");
    }
    Table table =
        new Table(
            Column.left("Number"),
            Column.left("Order"),
            Column.left("Status"),
            Column.right("Away"),
            Column.flexible("Restaurant").optional(),
            Column.right("Total").optional(),
            Column.left("When").optional());
    for (JsonNode order : orders.path("items")) {
      table.row(
          Printable.of(order, "number"),
          Printable.of(order, "id"),
          Printable.of(order, "status"),
          AreaText.distance(order),
          Printable.of(order, "restaurantName"),
          screen.money(order.path("totalPence").asLong()),
          order.hasNonNull("wantedAt") ? when(order) : minute(Printable.of(order, "placedAt")));
    }
    table.omitIfEmpty("Away");
    List<String> lines = table.lines(screen.width());
    lines.set(0, screen.bold(lines.get(0)));
    return lines;
  }

  /** An instant as in "25 Dec 12:00": no weekday, to leave room for the ids. */
  private static String minute(String instant) {
    return dated(instant).replaceFirst("^[A-Za-z]{3} ", "");
  }
}
