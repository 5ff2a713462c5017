package grapevine.client.text;

import grapevine.client.json.ApiResponse;
import grapevine.client.json.Order;
import java.util.ArrayList;
import java.util.List;

/** Formats an order's payment and refunds, and a restaurant's payment methods. */
public final class PaymentText {
  private record PaymentMethods(
      List<String> methods, boolean onlinePossible, String whyNotOnline, boolean testMode) {}

  private PaymentText() {}

  /** As in "in cash". An empty or unknown method is paid at the door. */
  public static String methodText(String method) {
    return switch (method) {
      case "CASH" -> "in cash";
      case "CARD_AT_DOOR" -> "by card at the door";
      case "ONLINE" -> "online";
      default -> "at the door";
    };
  }

  /** PAID, or what to collect. Empty if nothing is due, or the front end does not say. */
  public static String due(Order order, RegionFormats formats) {
    if (order.test()) {
      return "TEST: do not cook or hand over";
    }
    if (order.unpaidPence() > 0) {
      return "NOT PAID: " + formats.money(order.unpaidPence()) + " outstanding";
    }
    if (order.paid()) {
      return "PAID";
    }
    return order.toCollectPence() == 0
        ? ""
        : "COLLECT " + formats.money(order.toCollectPence()) + " " + atDoor(order);
  }

  /** Empty unless staff have taken something off a paid sale, and no manager has allowed that. */
  public static String stillCounts(Order order) {
    Order.Authors authors = order.authors();
    if (authors == null || !(authors.saleStands() || authors.removedDishesCount())) {
      return "";
    }
    return (authors.saleStands() ? "The sale still counts" : "The removed dishes still count")
        + ", because no manager has allowed this. Keep the money in the till.";
  }

  /** An order that has lost its online payment still has that method. */
  private static String atDoor(Order order) {
    String method = order.payment() == null ? "" : order.payment().method();
    return methodText(method.equals("ONLINE") ? "" : method);
  }

  /** What stands below the bill of an order. */
  public static List<String> lines(Screen screen, Order order) {
    List<String> lines = new ArrayList<>();
    if (order.isAwaitingPayment()) {
      lines.add("Not paid yet. To pay: grapevine pay " + order.id());
    } else if (order.test() || order.paid() || order.unpaidPence() > 0) {
      lines.add(due(order, screen.formats()));
    } else if (order.toCollectPence() > 0) {
      lines.add("To pay: " + screen.money(order.toCollectPence()) + " " + atDoor(order));
    }
    if (!stillCounts(order).isEmpty()) {
      lines.add(stillCounts(order));
    }
    if (order.payment() != null) {
      if (order.payment().online().equals("RELEASED")) {
        lines.add("The hold on the card has been released.");
      }
      if (order.payment().takenPence() > 0 && !order.payment().refunds().isEmpty()) {
        lines.add("Paid online: " + screen.money(order.payment().takenPence()));
      }
      order.payment().refunds().forEach(refund -> lines.add(refund(screen, refund)));
    }
    return lines.stream().flatMap(line -> screen.wrap(line).stream()).toList();
  }

  private static String refund(Screen screen, Order.Refund refund) {
    String state =
        switch (refund.state()) {
          case "DONE" -> "refunded";
          case "BY_HAND" -> "refunded directly by the restaurant";
          case "FAILED" -> "FAILED, so the restaurant owes it";
          case "STOPPED" -> "stopped, not refunded";
          default -> "on its way";
        };
    return "Refund of " + screen.money(refund.pence()) + ": " + state;
  }

  public static List<String> ofRestaurant(Screen screen, ApiResponse answer) {
    PaymentMethods accepted = answer.as(PaymentMethods.class);
    List<String> lines = new ArrayList<>();
    lines.addAll(
        screen.wrap(
            accepted.methods().isEmpty()
                ? "No payment methods are set. Customers pay at the door."
                : "Customers pay "
                    + String.join(
                        " or ", accepted.methods().stream().map(PaymentText::methodText).toList())
                    + "."));
    if (!accepted.onlinePossible()) {
      lines.addAll(
          screen.wrap("Online payment is currently unavailable. " + accepted.whyNotOnline()));
    } else if (accepted.testMode()) {
      lines.addAll(
          screen.wrap(
              "Stripe is in test mode, so only logged-in staff can pay online. To let customers pay, an operator must connect the live key."));
    }
    return lines;
  }
}
