package grapevine.frontend.api.takings;

import grapevine.ordering.orders.DeliverTo;
import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.OrderNumber;
import grapevine.ordering.orders.QuotedLine;
import grapevine.ordering.text.FoldedText;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Finds orders by what a caller on the phone may say: number, name, phone or dish. */
final class OrderSearch implements Predicate<Order> {
  /** Fewer digits can be anything. */
  private static final int PHONE_DIGITS_MIN = 4;

  private final Optional<String> number;
  private final String phone;
  private final List<String> words;

  OrderSearch(String typed) {
    this.number = OrderNumber.parse(typed);
    this.phone = typed.matches("[0-9 ()+.-]+") ? digits(typed) : "";
    this.words = List.of(FoldedText.of(typed.strip()).split(" "));
  }

  @Override
  public boolean test(Order order) {
    if (number.isPresent()) {
      return OrderNumber.of(order.id()).equals(number.get());
    }
    DeliverTo to = order.deliverTo();
    if (phone.length() >= PHONE_DIGITS_MIN
        && to != null
        && to.phone() != null
        && digits(to.phone()).contains(phone)) {
      return true;
    }
    String text = FoldedText.of(textOf(order));
    return words.stream().allMatch(text::contains);
  }

  private static String textOf(Order order) {
    StringBuilder text = new StringBuilder(OrderNumber.of(order.id()));
    if (order.deliverTo() != null) {
      text.append(' ').append(order.deliverTo().name());
    }
    for (QuotedLine line : order.lines()) {
      text.append(' ').append(line.name());
    }
    return text.toString();
  }

  /** Without what may stand before the number: the zero, or the code of the country. */
  private static String digits(String phone) {
    return phone.replaceAll("[^0-9+]", "").replaceFirst("^(\\+44|0044|0)", "").replace("+", "");
  }
}
