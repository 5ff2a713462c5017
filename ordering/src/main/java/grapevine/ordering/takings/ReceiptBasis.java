package grapevine.ordering.takings;

import grapevine.common.region.Translator;
import grapevine.ordering.books.ReportedPaymentMethod;
import grapevine.ordering.orders.IssuedReceipt;
import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.OrderAccount;
import grapevine.ordering.orders.OrderContents;
import grapevine.ordering.orders.OrderPayment;
import grapevine.ordering.orders.OrderStatus;
import grapevine.ordering.orders.ReceiptNumbers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What a {@link Receipt} is made from: an {@link IssuedReceipt}, or else the order as it is now.
 *
 * @param roundedToPence null unless a payment in cash may have been rounded
 * @param whyNoReceipt empty unless it is only a summary of the order
 * @param history sentences about what has happened before and since
 */
@NullMarked
record ReceiptBasis(
    OrderContents contents,
    List<Receipt.Paid> paid,
    @Nullable String suppliedAt,
    @Nullable Integer roundedToPence,
    Optional<String> whyNoReceipt,
    @Nullable String number,
    @Nullable String replaces,
    @Nullable String replacedBy,
    List<String> history,
    boolean standsAlthoughCancelled) {

  static ReceiptBasis newest(Order order, OrderAccount account, Translator translator) {
    return account.receipts().isEmpty()
        ? following(order, account, translator)
        : issued(order, account, account.receipts().size(), translator);
  }

  /** Empty if the order has no receipt with this number. */
  static Optional<ReceiptBasis> numbered(
      String number, Order order, OrderAccount account, Translator translator) {
    return IntStream.rangeClosed(1, account.receipts().size())
        .filter(count -> numberOf(account, count).equals(number))
        .mapToObj(count -> issued(order, account, count, translator))
        .findFirst();
  }

  private static ReceiptBasis issued(
      Order order, OrderAccount account, int count, Translator translator) {
    IssuedReceipt issued = account.receipts().get(count - 1);
    String replaces = count == 1 ? null : numberOf(account, count - 1);
    String replacedBy = count == account.receipts().size() ? null : numberOf(account, count + 1);
    List<String> history = new ArrayList<>();
    if (replacedBy != null) {
      history.add(
          translator.text(
              "This receipt was replaced by receipt {{number}}.", Map.of("number", replacedBy)));
    } else if (account.status().isLost() && !account.standsAlthoughCancelled()) {
      history.add(translator.text("The sale was cancelled after this receipt was issued."));
    } else if (!issued.lists(account.contents())) {
      history.add(translator.text("The order has changed since this receipt was issued."));
    }
    if (replaces != null) {
      history.add(
          translator.text("This receipt replaces receipt {{number}}.", Map.of("number", replaces)));
    }
    long paidPence = issued.paid().values().stream().mapToLong(Long::longValue).sum();
    boolean isRounded =
        issued.paid().containsKey(ReportedPaymentMethod.CASH)
            && paidPence != issued.contents().totalPence();
    return new ReceiptBasis(
        issued.contents(),
        listed(issued.paid()),
        issued.isHandedOver() ? handedOverAt(order) : order.placedAt(),
        isRounded ? account.placed().billing().cashStepPence() : null,
        Optional.empty(),
        numberOf(account, count),
        replaces,
        replacedBy,
        history,
        account.standsAlthoughCancelled());
  }

  /** For an order that is not paid yet, and for every order without fixed receipts. */
  private static ReceiptBasis following(Order order, OrderAccount account, Translator translator) {
    List<Receipt.Paid> paid = new ArrayList<>(listed(MoneyReceivedReport.paid(order)));
    if (order.unpaidPence() > 0) {
      paid.add(new Receipt.Paid(ReportedPaymentMethod.UNPAID, order.unpaidPence()));
    }
    long collectedPence = order.balance().collectedPence();
    boolean isRounded =
        collectedPence > 0 && collectedPence != order.totalPence() && order.payment() != null;
    String soldAt = isSold(order, account) ? order.placedAt() : null;
    return new ReceiptBasis(
        OrderContents.of(order),
        paid,
        order.isCompleted() ? handedOverAt(order) : soldAt,
        isRounded ? order.payment().cashStepPence() : null,
        whyNoReceipt(order, account, translator),
        null,
        null,
        null,
        List.of(),
        account.standsAlthoughCancelled());
  }

  private static Optional<String> whyNoReceipt(
      Order order, OrderAccount account, Translator translator) {
    if (order.test() != null) {
      return Optional.of(
          translator.text("TEST: this is not a receipt, because no money has moved."));
    }
    if (!isSold(order, account)) {
      return Optional.of(
          translator.text("This is not a receipt, because the order is not completed."));
    }
    boolean awaitsIssue = account.placed().hasFixedReceipts();
    if (order.unpaidPence() > 0 || (awaitsIssue && !account.isHeld())) {
      return Optional.of(
          translator.text("This is not a receipt, because the order is not paid in full."));
    }
    boolean isOnlyHeld =
        order.isPaidOnline() && order.payment().online() != OrderPayment.Online.TAKEN;
    return isOnlyHeld || awaitsIssue
        ? Optional.of(
            translator.text(
                "This is not a receipt yet: the money is held, and has not been taken."))
        : Optional.empty();
  }

  private static boolean isSold(Order order, OrderAccount account) {
    return order.isSold() || account.standsAlthoughCancelled();
  }

  private static String numberOf(OrderAccount account, int count) {
    return ReceiptNumbers.ofReceipt(account.placed(), count);
  }

  private static String handedOverAt(Order order) {
    return order.events().stream()
        .filter(event -> event.status().equals(OrderStatus.COMPLETED.publicName()))
        .map(Order.Event::at)
        .findFirst()
        .orElse(order.placedAt());
  }

  private static List<Receipt.Paid> listed(Map<ReportedPaymentMethod, Long> paid) {
    return paid.entrySet().stream()
        .map(way -> new Receipt.Paid(way.getKey(), way.getValue()))
        .toList();
  }
}
