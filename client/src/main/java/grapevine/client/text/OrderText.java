package grapevine.client.text;

import grapevine.client.json.ApiResponse;
import grapevine.client.json.Bill;
import grapevine.client.json.Order;
import grapevine.client.json.Page;
import grapevine.client.text.Table.Column;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Formats one order, in full or in one line, and lists of orders. */
public final class OrderText {
  private static final Map<String, String> CUSTOMER_MARKS =
      Map.of(
          "FIRST_ORDER",
          "First order",
          "NOT_COLLECTED",
          "One was not collected",
          "NUMBER_NOT_COLLECTED",
          "One with this number was not collected");

  private OrderText() {}

  /** What has become of an order that has left a kitchen's list, with the reason that was given. */
  public static String ending(Order order) {
    Order.Event step = order.lastEvent();
    String by = !step.by().isEmpty() ? " by the " + step.by() : "";
    String what =
        switch (order.status()) {
          case "CANCELLED" -> "Cancelled" + by;
          case "REJECTED" -> "Rejected" + by;
          case "EXPIRED" -> step.reason().toString().isEmpty() ? "Not answered in time" : "Expired";
          case "DELIVERY_FAILED" -> "Could not be delivered";
          case "COMPLETED" -> order.isDelivery() ? "Delivered" : "Collected";
          default -> "No longer on the list";
        };
    String reason = step.reason().toString();
    return reason.isEmpty() ? what + "." : what + ": " + reason;
  }

  /**
   * Who comes for a delivery, or when it has left. Empty without a courier, and when it is over.
   */
  public static String courier(RegionFormats formats, Order order) {
    if (order.courier().isEmpty() || order.isFinal()) {
      return "";
    }
    String name = order.courierName().isEmpty() ? "A courier" : order.courierName();
    return order.status().equals("OUT_FOR_DELIVERY")
        ? name + " picked it up at " + formats.clock(order.lastEvent().at()) + "."
        : name + " is coming to pick it up.";
  }

  /** The name of a line's dish. It has a heading if the menu has another dish of that name. */
  public static String dish(Bill.Line line) {
    return dish(line.name(), line.heading());
  }

  static String dish(String name, String heading) {
    return name + (heading.isEmpty() ? "" : " (" + heading + ")");
  }

  /** The order after placing it, or after repeating the request with the same key. */
  public static List<String> placed(Screen screen, ApiResponse answer) {
    List<String> lines = new ArrayList<>();
    lines.add(
        screen.good(answer.isReplayed() ? "You already placed this order." : "Order placed."));
    Order order = answer.as(Order.class);
    lines.add(safety(order));
    lines.addAll(lines(screen, order));
    return lines;
  }

  /** The order's status, with a warning while there is only one copy of the order. */
  public static String statusLine(Order order) {
    String status = order.status();
    return isSafe(order) ? status : status + ", no backup copy yet";
  }

  /** Tells the customer whether a second replica manager has the order, or that it is over. */
  public static String safety(Order order) {
    if (order.isFinal()) {
      return ending(order);
    }
    return isSafe(order)
        ? "Your order is saved, and has a backup copy."
        : "Your order is saved, but has no backup copy yet.";
  }

  public static boolean isSafe(Order order) {
    return order.durability() > 1;
  }

  /**
   * The dishes that are left of an order, as in "2 x Pie #18 (Large, no onions), 1 x Rice". Staff
   * get the kitchen's names. Those that are finished before the rest come last.
   */
  public static String dishes(Screen screen, Order order) {
    List<String> dishes = new ArrayList<>();
    List<String> done = new ArrayList<>();
    for (int place = 0; place < order.lines().size(); place++) {
      Bill.Line ordered = order.lines().get(place);
      Bill.Line line =
          ordered.inKitchenWords(name -> !screen.isAscii() || name.chars().allMatch(c -> c < 128));
      if (line.quantity() > 0) {
        List<String> wishes = new ArrayList<>(line.choices());
        wishes.add(line.note().toString());
        wishes.removeIf(String::isEmpty);
        String dish = line.quantity() + " x " + dish(line);
        List<String> list = order.isDoneEarly(place) ? done : dishes;
        list.add(wishes.isEmpty() ? dish : dish + " (" + String.join(", ", wishes) + ")");
      }
    }
    String work = String.join(", ", dishes);
    return done.isEmpty()
        ? work
        : work + (work.isEmpty() ? "" : "; ") + "already done: " + String.join(", ", done);
  }

  /** An order in one line, for kitchens and couriers. */
  public static String brief(Screen screen, Order order) {
    return "%s, %s, %s, %s"
        .formatted(
            order.status(),
            order.service().toLowerCase(Locale.ROOT),
            screen.money(order.totalPence()),
            dishes(screen, order));
  }

  /** The short number, like KD 471, or the id if there is none. */
  public static String number(Order order) {
    String number = order.shownNumber();
    return number.isEmpty() ? order.id() : number;
  }

  /** Who gets the order and where, and what they have written; one line for each. */
  public static List<String> people(Order order) {
    List<String> lines = new ArrayList<>();
    Order.Recipient to = order.recipient();
    List<String> parts = new ArrayList<>();
    parts.add(to.name().toString());
    if (order.isDelivery()) {
      parts.add(to.line1().toString());
      parts.add(to.line2().toString());
      parts.add(order.postcode());
    }
    parts.add(to.phone().toString());
    parts.removeIf(String::isEmpty);
    if (order.erased()) {
      lines.add("The customer's data is erased");
    } else if (!parts.isEmpty()) {
      lines.add("For " + String.join(", ", parts));
    }
    if (CUSTOMER_MARKS.containsKey(order.customerMark())) {
      lines.add(CUSTOMER_MARKS.get(order.customerMark()));
    }
    if (order.byTelephone()) {
      lines.add("Ordered by telephone");
    }
    if (order.atCounter()) {
      lines.add(order.handOver());
    }
    if (order.checkId() != null) {
      lines.add("CHECK ID: some items are for adults only.");
    }
    if (!order.allergy().lines().isEmpty()) {
      lines.add("ALLERGY: " + order.allergy());
    } else if (order.mentionsAllergy()) {
      lines.add("Possible ALLERGY: read the note.");
    }
    // A courier gets the note for the door in both fields.
    if (!order.note().equals(order.doorNote())) {
      order.note().lines().forEach(line -> lines.add("Note: " + line));
    }
    order.recipient().warning().ifPresent(lines::add);
    order.doorNote().lines().forEach(line -> lines.add("At the door: " + line));
    return lines;
  }

  /** When it was placed, or for which time it is, as in "for 18:30". */
  public static String when(RegionFormats formats, Order order) {
    String wanted = order.wantedAt();
    return wanted.isEmpty() ? formats.clock(order.placedAt()) : "for " + formats.time(wanted);
  }

  /** The status of a followed order, as in "PREPARING, ready at 18:25". */
  public static String progress(RegionFormats formats, Order order) {
    return progress(formats, order, false);
  }

  /**
   * @param wasSafe whether an earlier answer has shown two copies. A replica manager with slow
   *     links may not have heard of the second yet
   */
  public static String progress(RegionFormats formats, Order order, boolean wasSafe) {
    String ready = dueAt(order);
    String status = wasSafe ? order.status() : statusLine(order);
    Optional<String> arrival = QuoteText.arrival(formats, order);
    if (arrival.isPresent()) {
      return status + ". " + arrival.get();
    }
    if (ready.isEmpty()) {
      return status;
    }
    String word = order.status();
    return word + ", ready at " + formats.clock(ready) + status.substring(word.length());
  }

  /** When the food is promised; empty once it is ready, or will never be. */
  private static String dueAt(Order order) {
    return order.isToBeCooked() ? order.readyAt() : "";
  }

  public static List<String> lines(Screen screen, Order order) {
    RegionFormats formats = screen.formats();
    List<String> lines = new ArrayList<>();
    String number = order.shownNumber();
    String id = order.id();
    lines.add(screen.bold("Order " + (number.isEmpty() ? id : number + ", " + id)));
    lines.addAll(
        screen.wrap(order.restaurantName() + ", " + order.service().toLowerCase(Locale.ROOT)));
    people(order).forEach(line -> lines.addAll(screen.wrap(line)));
    lines.addAll(screen.wrap(statusLine(order)));
    String readyAt = dueAt(order);
    if (!readyAt.isEmpty()) {
      lines.add("To be ready by " + formats.dated(readyAt));
    }
    if (!courier(formats, order).isEmpty()) {
      lines.addAll(screen.wrap(courier(formats, order)));
    }
    QuoteText.arrival(screen.formats(), order).ifPresent(lines::add);
    lines.add("");
    lines.addAll(QuoteText.lines(screen, order));
    lines.addAll(PaymentText.lines(screen, order));
    if (order.mayHaveMovedLines()) {
      lines.add("Amendments: " + order.amendments().size());
    }
    if (!order.events().isEmpty()) {
      lines.add("");
      for (Order.Event event : order.events()) {
        lines.addAll(
            screen.wrap(
                "%s  %s by %s".formatted(formats.dated(event.at()), event.status(), event.by())));
        String reason = String.join("\n", event.reason().lines());
        if (!reason.isEmpty()) {
          ("\"" + reason + "\"").lines().forEach(line -> lines.addAll(screen.wrap(line)));
        }
      }
    }
    return lines;
  }

  public static List<String> answered(Screen screen, ApiResponse answer) {
    return lines(screen, answer.as(Order.class));
  }

  /** Even an empty page may have a next one, so its cursor is shown. */
  public static List<String> page(Screen screen, ApiResponse answer, String ifEmpty) {
    return page(screen, answer, ifEmpty, false);
  }

  /**
   * @param isForCourier whether to show what each delivery pays
   */
  public static List<String> page(
      Screen screen, ApiResponse answer, String ifEmpty, boolean isForCourier) {
    Page<Order> orders = answer.asPageOf(Order.class);
    return NextPageHint.withCursor(
        orders.items().isEmpty() ? screen.wrap(ifEmpty) : list(screen, orders, isForCourier),
        orders.nextCursor());
  }

  public static List<String> list(Screen screen, Page<Order> orders) {
    return list(screen, orders, false);
  }

  private static List<String> list(Screen screen, Page<Order> orders, boolean isForCourier) {
    if (orders.items().isEmpty()) {
      return List.of("No orders.");
    }
    Table table =
        new Table(
            Column.left("Number"),
            Column.left("Order"),
            Column.left("Status"),
            Column.right("Away"),
            Column.right("You earn"),
            Column.flexible("Restaurant").optional(),
            Column.right("Total").optional(),
            Column.left("When").optional());
    for (Order order : orders.items()) {
      table.row(
          order.shownNumber(),
          order.id(),
          order.status(),
          CourierAreaText.distance(order),
          isForCourier ? courierPay(screen, order) : "",
          order.restaurantName(),
          screen.money(order.totalPence()),
          order.isForLater()
              ? when(screen.formats(), order)
              : minute(screen.formats(), order.placedAt()));
    }
    table.omitIfEmpty("Away");
    table.omitIfEmpty("You earn");
    return table.lines(screen);
  }

  /** What a public courier earns with the delivery; empty if the order does not say. */
  public static String courierPay(Screen screen, Order order) {
    Order.CourierPay pay = order.courierPay();
    return pay == null ? "" : screen.money(pay.feePence() + pay.tipPence());
  }

  /** An instant as in "25 Dec 12:00": no weekday, to leave room for the ids. */
  private static String minute(RegionFormats formats, String instant) {
    return formats.dated(instant).replaceFirst("^[A-Za-z]{3} ", "");
  }
}
