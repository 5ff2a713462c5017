package grapevine.ordering.mail;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.common.region.Translator;
import grapevine.ordering.FulfilmentType;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.books.ReportedPaymentMethod;
import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.OrderAccount;
import grapevine.ordering.orders.OrderPayment;
import grapevine.ordering.orders.OrderStatus;
import grapevine.ordering.orders.PresetReasons;
import grapevine.ordering.payments.Payment;
import grapevine.ordering.payments.Refund;
import grapevine.ordering.takings.CreditNote;
import grapevine.ordering.takings.Receipt;
import java.util.List;
import java.util.Map;

/**
 * Describes an order's status for an email and for the page that the email links to. The
 * description includes no text that the customer wrote, because a mistyped email address would send
 * it to a stranger.
 *
 * @param phone the restaurant's; null if it has stated none
 * @param reached the statuses of the order's events, each once
 * @param expected when the food comes, or can be collected; null if that is past or not known
 * @param reason why the restaurant or an operator has ended the order; null if none was given
 * @param money what is paid, or what comes back
 * @param creditNotes null if the order has no refund
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record OrderStatusText(
    String restaurantId,
    String restaurantName,
    String phone,
    FulfilmentType service,
    List<String> reached,
    String expected,
    String reason,
    String money,
    Receipt receipt,
    List<CreditNote> creditNotes) {

  /**
   * What the payment record knows, and the order does not show.
   *
   * @param heldPence what the customer has approved. It stays held if less is going to be captured
   * @param unrefundedPence what is left of the charge or the hold, also after a switch to paying at
   *     the door
   */
  record OnlineSums(long heldPence, long unrefundedPence) {
    static OnlineSums of(OrderAccount order) {
      Payment payment = order.paying().book();
      return payment == null || payment.checkout() == null
          ? new OnlineSums(0, 0)
          : new OnlineSums(
              payment.checkout().pence(), Math.max(0, order.rules().leftOnlinePence()));
    }
  }

  static OrderStatusText of(
      Order order,
      OnlineSums sums,
      Receipt receipt,
      List<CreditNote> creditNotes,
      String phone,
      Translator translator) {
    boolean isLost = OrderStatus.namesLost(order.status());
    return new OrderStatusText(
        order.restaurantId(),
        order.restaurantName(),
        phone,
        order.service(),
        order.events().stream().map(Order.Event::status).distinct().toList(),
        isLost || order.arrival() == null ? null : expected(order, translator),
        isLost ? reason(order, translator) : null,
        isLost ? moneyBack(order, sums, translator) : moneyDue(order, sums, translator),
        receipt,
        creditNotes);
  }

  private static String expected(Order order, Translator translator) {
    long from = Rfc3339.toMillis(order.arrival().from());
    Map<String, String> span =
        Map.of(
            "day", translator.date(from, "EEEEdMMMM"),
            "from", translator.clock(from),
            "to", translator.clock(Rfc3339.toMillis(order.arrival().to())));
    if (order.service() == FulfilmentType.COLLECTION) {
      return translator.text(
          "Your order should be ready to collect on {{day}}, between {{from}} and {{to}}.", span);
    }
    return order.arrival().travelUnknown() == null
        ? translator.text("Your order should arrive on {{day}}, between {{from}} and {{to}}.", span)
        : translator.text(
            "Your order should leave the restaurant on {{day}}, between {{from}} and {{to}}.",
            span);
  }

  private static String reason(Order order, Translator translator) {
    String reason = null;
    for (Order.Event event : order.events()) {
      if (event.status().equals(order.status()) && !event.by().equals("customer")) {
        reason = event.reason();
      }
    }
    return reason == null || reason.isBlank() ? null : PresetReasons.shown(reason, translator);
  }

  private static String moneyDue(Order order, OnlineSums sums, Translator translator) {
    if (order.toCollectPence() > 0) {
      OrderPayment payment = order.payment();
      if (order.isCompleted() && payment != null && payment.onlinePence() > 0) {
        if (!isCharged(order)) {
          return held(order, sums, translator) + " " + paidInPerson(order, translator);
        }
        return translator.text(
            "You paid {{online}} online, and {{amount}} in person.",
            Map.of(
                "online", translator.money(payment.takenPence()),
                "amount", translator.money(order.toCollectPence())));
      }
      Map<String, String> due = amount(order.toCollectPence(), translator);
      if (order.service() == FulfilmentType.DELIVERY) {
        return order.isCompleted()
            ? translator.text("You have paid {{amount}} at the door.", due)
            : translator.text("You pay {{amount}} at the door.", due);
      }
      return order.isCompleted()
          ? translator.text("You have paid {{amount}} at the counter.", due)
          : translator.text("You pay {{amount}} at the counter.", due);
    }
    if (!order.isPaidOnline()) {
      return order.unpaidPence() > 0
          ? translator.text("There is nothing to pay at the door. See the receipt.")
          : translator.text("There is nothing to pay now.");
    }
    if (isCharged(order)) {
      return paidOnline(order, translator);
    }
    return order.payment().onlinePence() < sums.heldPence
        ? held(order, sums, translator)
        : translator.text(
            "{{amount}} is held on your card. What you owe is taken when the food is ready.",
            amount(sums.heldPence, translator));
  }

  /** Less than the hold is captured if a dish was removed. */
  private static String held(Order order, OnlineSums sums, Translator translator) {
    String held =
        translator.text("{{amount}} is held on your card.", amount(sums.heldPence, translator));
    long capturePence = order.payment().onlinePence();
    return capturePence == sums.heldPence
        ? held
        : held
            + " "
            + translator.text(
                "{{total}} is being charged to your card.",
                Map.of("total", translator.money(capturePence)));
  }

  private static String moneyBack(Order order, OnlineSums sums, Translator translator) {
    OrderPayment.Online online = order.payment() == null ? null : order.payment().online();
    if (order.balance().collectedPence() == 0) {
      return online == null
          ? translator.text("You have paid nothing, and there is nothing to pay.")
          : onlineMoneyBack(order, sums, translator);
    }
    return online == null || online == OrderPayment.Online.UNPAID
        ? inPersonMoneyBack(order, translator)
        : onlineMoneyBack(order, sums, translator) + " " + inPersonMoneyBack(order, translator);
  }

  private static String onlineMoneyBack(Order order, OnlineSums sums, Translator translator) {
    return switch (order.payment().online()) {
      case UNPAID -> translator.text("You have not paid anything.");
      // A capture that is already decided is made, and then refunded.
      case HELD -> translator.text("The amount held on your card will be returned to you.");
      case RELEASING, RELEASED ->
          translator.text(
              "Nothing is taken from your card. Your bank may still show the hold for some days.");
      case TAKEN -> paidOnline(order, translator) + " " + onlineRefunds(order, sums, translator);
    };
  }

  private static String inPersonMoneyBack(Order order, Translator translator) {
    // What has gone back online beyond that payment counts against this money.
    long leftPence =
        Math.min(order.balance().refundableAtDoorPence(), order.balance().refundablePence());
    String paid = paidInPerson(order, translator) + " ";
    if (leftPence > 0) {
      return paid
          + translator.text(
              "Ask the restaurant about the {{amount}} that it has not refunded.",
              amount(leftPence, translator));
    }
    return paid
        + (order.refunds().stream().allMatch(OrderStatusText::returnsOnlinePayment)
            ? translator.text("The refunds of your online payment cover that too.")
            : translator.text("The restaurant has refunded that."));
  }

  private static boolean returnsOnlinePayment(OrderPayment.Refunded refund) {
    return refund.payment() == null || refund.payment() == ReportedPaymentMethod.ONLINE;
  }

  private static String paidInPerson(Order order, Translator translator) {
    return translator.text(
        "You have paid {{amount}} in person.",
        amount(order.balance().collectedPence(), translator));
  }

  private static boolean isCharged(Order order) {
    return order.payment() != null && order.payment().online() == OrderPayment.Online.TAKEN;
  }

  private static String paidOnline(Order order, Translator translator) {
    return translator.text(
        "You have paid {{amount}} online.", amount(order.payment().takenPence(), translator));
  }

  private static String onlineRefunds(Order order, OnlineSums sums, Translator translator) {
    if (order.balance().owedPence() > 0) {
      return translator.text(
              "A refund has failed, so the restaurant owes you {{amount}}.",
              amount(order.balance().owedPence(), translator))
          + unrefunded(sums, translator);
    }
    long pence =
        order.refunds().stream()
            .filter(OrderStatusText::returnsOnlinePayment)
            .filter(it -> it.state() != Refund.State.STOPPED)
            .mapToLong(OrderPayment.Refunded::pence)
            .sum();
    if (pence == 0) {
      return translator.text(
          "No refund has been made so far. Any later refund will appear on the order's page.");
    }
    return translator.text("You will be refunded {{amount}}.", amount(pence, translator))
        + unrefunded(sums, translator);
  }

  /** A further sentence, so that a partial refund does not read as final. Empty if it is final. */
  private static String unrefunded(OnlineSums sums, Translator translator) {
    return sums.unrefundedPence == 0
        ? ""
        : " "
            + translator.text(
                "The other {{amount}} has not been refunded so far. Any later refund will appear on the order's page.",
                amount(sums.unrefundedPence, translator));
  }

  private static Map<String, String> amount(long pence, Translator translator) {
    return Map.of("amount", translator.money(pence));
  }
}
