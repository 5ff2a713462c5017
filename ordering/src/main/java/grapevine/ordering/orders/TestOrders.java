package grapevine.ordering.orders;

import grapevine.common.region.Translator;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * The words for orders that are paid in Stripe's test mode. Such an order stays out of the books,
 * so real money must never be recorded on it.
 */
@NullMarked
public final class TestOrders {
  /** The refusal of every command that would take or return money in person. */
  public static final String NO_REAL_MONEY =
      "This is a test order, so it cannot be paid, topped up or refunded in person. For a real sale, enter a new order.";

  private TestOrders() {}

  /** The subject of a mail or a notification, with "TEST:" in front of it for a test order. */
  public static String label(Order order, String subject, Translator translator) {
    return order.test() == null
        ? subject
        : translator.text("TEST: {{subject}}", Map.of("subject", subject));
  }
}
