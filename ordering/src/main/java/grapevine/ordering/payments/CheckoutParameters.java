package grapevine.ordering.payments;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.common.region.Region;
import grapevine.common.region.Translator;
import grapevine.ordering.cluster.StripeMode;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * The parameters of a customer's online payment. A payment's parameters never change, because the
 * payment provider rejects a retry with different parameters.
 *
 * @param account the restaurant's account at the provider; empty for the cluster's own
 * @param title what the provider's page calls the order
 * @param returnUrl where the provider sends the customer afterwards
 * @param payByMillis when the order ends if it is not paid
 * @param dueAtMillis when the order appears in the kitchen
 * @param currency null, and then not written, for the default region's; use {@link #currencyCode}
 * @param language the tag for the provider's page; null, and then not written, to let it choose
 * @param localMethods true if the page may also offer methods that charge at once, such as iDEAL;
 *     else null, and not written
 * @param deadline the sentence on the provider's page that says until when to pay; null, and not
 *     written, in older orders
 * @param payPal true if those methods include PayPal; else null, and not written
 * @param test true if it must be paid in Stripe's test mode; null, and then not written, if it must
 *     be paid with real money
 */
public record CheckoutParameters(
    String orderId,
    String account,
    long pence,
    String title,
    String returnUrl,
    long payByMillis,
    long dueAtMillis,
    @JsonInclude(JsonInclude.Include.NON_NULL) String currency,
    @JsonInclude(JsonInclude.Include.NON_NULL) String language,
    @JsonInclude(JsonInclude.Include.NON_NULL) Boolean localMethods,
    @JsonInclude(JsonInclude.Include.NON_NULL) String deadline,
    @JsonInclude(JsonInclude.Include.NON_NULL) Boolean payPal,
    @JsonInclude(JsonInclude.Include.NON_NULL) Boolean test) {
  /** An unpaid order keeps limited portions from others, so it does not wait long. */
  public static final long PAY_MILLIS_MAX = TimeUnit.MINUTES.toMillis(15);

  /** A hold lasts seven days. Orders further ahead are paid at the door. */
  public static final long AHEAD_MILLIS_MAX = TimeUnit.DAYS.toMillis(6);

  public CheckoutParameters {
    currency = Region.byDefault().currency().equals(currency) ? null : currency;
  }

  /** A payment without PayPal. */
  public CheckoutParameters(
      String orderId,
      String account,
      long pence,
      String title,
      String returnUrl,
      long payByMillis,
      long dueAtMillis,
      String currency,
      String language,
      Boolean localMethods,
      String deadline) {
    this(
        orderId,
        account,
        pence,
        title,
        returnUrl,
        payByMillis,
        dueAtMillis,
        currency,
        language,
        localMethods,
        deadline,
        null,
        null);
  }

  /** A payment by card, in the default currency. */
  public CheckoutParameters(
      String orderId,
      String account,
      long pence,
      String title,
      String returnUrl,
      long payByMillis,
      long dueAtMillis) {
    this(
        orderId,
        account,
        pence,
        title,
        returnUrl,
        payByMillis,
        dueAtMillis,
        null,
        null,
        null,
        null);
  }

  /** The provider's page does not change when it expires, and then looks like a success. */
  public static String deadlineOf(long placedAtMillis, Translator translator) {
    return translator.text(
        "Pay by {{time}}. After that, your order is not placed.",
        Map.of("time", translator.clock(placedAtMillis + PAY_MILLIS_MAX)));
  }

  /** Whether this is a test payment that a key of this mode cannot reach. */
  boolean isTestLeftBehindIn(StripeMode mode) {
    return test != null && mode == StripeMode.LIVE;
  }

  public String currencyCode() {
    return currency == null ? Region.byDefault().currency() : currency;
  }

  /** The provider charges no less. */
  public long minPence() {
    return OnlineCurrencies.minPence(currencyCode());
  }
}
