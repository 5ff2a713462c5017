package grapevine.ordering.payments;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.common.Json;
import grapevine.common.region.Region;
import java.util.Set;

/**
 * What Stripe requires of amounts in each currency (docs.stripe.com/currencies). The minimums reach
 * replicated decisions, so changing one needs a new feature level.
 */
public final class OnlineCurrencies {
  private static final Set<String> WITHOUT_DECIMALS =
      Set.of(
          "BIF", "CLP", "DJF", "GNF", "ISK", "JPY", "KMF", "KRW", "MGA", "PYG", "RWF", "UGX", "VND",
          "VUV", "XAF", "XOF", "XPF");

  /** These have lost their decimals, but Stripe still counts them in hundredths. */
  private static final Set<String> IN_HUNDREDTHS = Set.of("ISK", "UGX");

  private static final JsonNode MINIMUMS =
      Json.resource(OnlineCurrencies.class, "minimum-charges.json", JsonNode.class);

  private static final PayPal PAYPAL =
      Json.resource(OnlineCurrencies.class, "paypal.json", PayPal.class);

  private record PayPal(Set<String> countriesOutsideEu, Set<String> currencies) {}

  private OnlineCurrencies() {}

  /**
   * Whether Stripe can charge and refund every amount exactly. It cannot in currencies with three
   * decimals, where the last digit must be 0, or in ariary, where it takes no decimals.
   */
  public static boolean supports(Region region) {
    return region.currencyDigits() == (WITHOUT_DECIMALS.contains(region.currency()) ? 0 : 2);
  }

  /**
   * Whether Stripe's page can offer a method that charges at once: iDEAL, Bancontact or EPS in
   * euros, BLIK in zloty, Przelewy24 in both, and TWINT in Swiss francs.
   */
  public static boolean hasLocalMethods(String currency) {
    return Set.of("CHF", "EUR", "PLN").contains(currency);
  }

  /**
   * Whether Stripe may offer PayPal to a business there: in Europe, and in these currencies
   * (docs.stripe.com/payments/paypal). Stripe leaves it out for an account that cannot have it.
   */
  public static boolean hasPayPal(Region region) {
    return (region.inEuropeanUnion() || PAYPAL.countriesOutsideEu.contains(region.country()))
        && PAYPAL.currencies.contains(region.currency());
  }

  /** How many of Stripe's units make one minor unit. */
  public static int unitsPerPenny(String currency) {
    return IN_HUNDREDTHS.contains(currency) ? 100 : 1;
  }

  /**
   * The smallest charge. Where Stripe publishes none, the minimum depends on the account's bank,
   * and only Stripe can refuse a charge.
   */
  public static long minPence(String currency) {
    return MINIMUMS.path(currency).asLong(1);
  }
}
