package grapevine.ordering.orders;

import grapevine.common.region.Translator;
import grapevine.ordering.payments.SettlePayment;
import java.util.Set;

/**
 * The reasons that the server and the pages give for a step or a refund. They are stored in English
 * like typed reasons, and translated when they are shown.
 */
public final class PresetReasons {
  public static final String BLOCKED = "We cannot take this order. Please call us.";
  static final String NOT_COLLECTED = "The order was not collected.";

  /** Payment records have stored these words, which puzzle a customer who has paid. */
  private static final String WHOLE_PAYMENT_RETURNED =
      "Nothing is to be paid online for this order.";

  private static final Set<String> ALL =
      Set.of(
          "No proof of age was shown",
          "It was not paid in time.",
          "Dishes were taken off the order.",
          SettlePayment.REASON,
          "It had already ended, and its dishes, voucher or time have gone to another order.",
          "We are too busy right now.",
          "A dish has sold out.",
          "We are about to close.",
          "We cannot deliver to this address.",
          "We cannot do what your note asks.",
          "You asked us to cancel.",
          NOT_COLLECTED,
          BLOCKED,
          "An item was missing.",
          "An item was wrong.",
          "The food was not good enough.",
          "The order was late.",
          "We charged too much.");

  private PresetReasons() {}

  /** A typed reason stays as it is, even if the catalogue happens to have its words. */
  public static String shown(String reason, Translator translator) {
    if (reason.equals(WHOLE_PAYMENT_RETURNED)) {
      return translator.text("The online payment is no longer due, so it goes back.");
    }
    return ALL.contains(reason) ? translator.text(reason) : reason;
  }
}
