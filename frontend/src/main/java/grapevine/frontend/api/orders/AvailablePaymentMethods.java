package grapevine.frontend.api.orders;

import grapevine.common.region.Region;
import grapevine.common.region.Translator;
import grapevine.frontend.http.Problem;
import grapevine.frontend.http.ProblemCode;
import grapevine.ordering.accounts.Viewer;
import grapevine.ordering.orders.Channel;
import grapevine.ordering.orders.Quote;
import grapevine.ordering.orders.QuoteIssue;
import grapevine.ordering.payments.CheckoutParameters;
import grapevine.ordering.payments.OnlineCurrencies;
import grapevine.ordering.payments.PaymentMethod;
import grapevine.ordering.restaurants.PaymentTerms;
import java.util.List;
import java.util.Map;

/**
 * The payment methods that are available for one basket.
 *
 * @param possible empty if the restaurant has not set any payment methods
 * @param whyNotOnline the reason why this basket cannot be paid online; null if it can. It is
 *     translated only for a refusal, unless it has an amount
 * @param isOnlineOnly whether the restaurant lets no customer pay at the door
 */
public record AvailablePaymentMethods(
    List<PaymentMethod> possible, String whyNotOnline, boolean isOnlineOnly) {
  /**
   * @param wantedAtMillis null for as soon as possible
   */
  static AvailablePaymentMethods of(
      PaymentTerms terms,
      Quote quote,
      Long wantedAtMillis,
      long nowMillis,
      Viewer viewer,
      boolean isPlayground,
      Region region) {

    if (!terms.takesOnlineFrom(viewer, isPlayground)) {
      return atDoor(terms, "This restaurant cannot be paid online.");
    }
    long minPence = OnlineCurrencies.minPence(region.currency());
    if (quote.totalPence() < minPence) {
      return atDoor(
          terms,
          "Less than " + Translator.english(region).money(minPence) + " cannot be paid online.");
    }
    if (wantedAtMillis != null
        && wantedAtMillis - nowMillis > CheckoutParameters.AHEAD_MILLIS_MAX) {
      return atDoor(terms, "An order more than six days ahead cannot be paid online.");
    }
    return new AvailablePaymentMethods(
        terms.methods(), null, PaymentTerms.isOnlineOnly(terms.methods()));
  }

  static AvailablePaymentMethods forStaff(Channel channel, PaymentTerms terms) {
    if (channel.isInPerson() || PaymentTerms.isOnlineOnly(terms.methods())) {
      // The restaurant's settings are about the door. Staff know what their counter takes, and may
      // make an exception for a caller.
      return new AvailablePaymentMethods(
          List.of(PaymentMethod.CASH, PaymentMethod.CARD_AT_DOOR),
          "This order cannot be paid online.",
          false);
    }
    return atDoor(terms, "A telephone order cannot be paid online.");
  }

  public static AvailablePaymentMethods atDoor(PaymentTerms terms, String whyNotOnline) {
    return new AvailablePaymentMethods(
        terms.atDoor(), whyNotOnline, PaymentTerms.isOnlineOnly(terms.methods()));
  }

  /** An order that names no way is paid at the door. */
  boolean allows(PaymentMethod method) {
    return method == null ? !isOnlineOnly : possible.contains(method);
  }

  /** The quote with these methods. It cannot be ordered if there is no way to pay. */
  Quote offeredIn(Quote quote, Translator translator) {
    Quote payable = quote.payableBy(possible);
    return isOnlineOnly && possible.isEmpty() && quote.orderable()
        ? payable.with(
            new QuoteIssue(
                QuoteIssue.Code.PAYMENT_UNAVAILABLE, "/paymentMethod", refusal(null, translator)))
        : payable;
  }

  public void require(PaymentMethod method, Translator translator) {
    if (!allows(method)) {
      throw Problem.of(ProblemCode.PAYMENT_METHOD_REFUSED, refusal(method, translator))
          .with("paymentMethods", possible)
          .refused();
    }
  }

  private String refusal(PaymentMethod method, Translator translator) {
    if (isOnlineOnly) {
      String rule = translator.text("This restaurant takes only online payment.");
      return possible.isEmpty() && whyNotOnline != null
          ? String.join(
              " ",
              rule,
              translator.text(whyNotOnline),
              translator.text("Please call the restaurant."))
          : rule + " " + translator.text("Please pay online, or call the restaurant.");
    }
    if (possible.isEmpty()) {
      return translator.text(
          "This restaurant has not set its payment methods. Order without paymentMethod, and pay at the door.");
    }
    String cause =
        switch (method) {
          case CASH -> translator.text("This restaurant cannot be paid in cash.");
          case CARD_AT_DOOR ->
              translator.text("This restaurant cannot be paid by card at the door.");
          case ONLINE -> translator.text(whyNotOnline);
        };
    String ways = translator.anyOf(possible.stream().map(way -> words(way, translator)).toList());
    return cause + " " + translator.text("You can pay {{ways}}.", Map.of("ways", ways));
  }

  private static String words(PaymentMethod method, Translator translator) {
    return switch (method) {
      case CASH -> translator.text("in cash");
      case CARD_AT_DOOR -> translator.text("by card at the door");
      case ONLINE -> translator.text("online");
    };
  }
}
