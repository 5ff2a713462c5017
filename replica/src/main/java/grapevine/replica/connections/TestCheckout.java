package grapevine.replica.connections;

import grapevine.common.region.Language;
import grapevine.common.region.Phrase;
import grapevine.common.region.Region;
import grapevine.common.region.Translator;
import grapevine.ordering.cluster.Settings;
import grapevine.ordering.payments.CheckoutParameters;
import grapevine.ordering.payments.OnlineCurrencies;
import grapevine.ordering.payments.PaymentProvider;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;

/**
 * Creates the Checkout session that an order would, and expires it. Stripe accepts the key of an
 * account that cannot take payments yet, so only this shows whether customers can pay.
 */
public record TestCheckout(PaymentProvider provider, Settings settings, long nowMillis) {
  /** It is not an order's id, so Stripe's events about the session are ignored. */
  private static final String ID = "connection-test";

  /** Times the smallest charge, which is a usual order. */
  private static final int AMOUNT_FACTOR = 40;

  /**
   * Returns why it has failed, with Stripe's words.
   *
   * @param account as in {@link CheckoutParameters}
   */
  public Optional<Phrase> failureIn(String account) {
    if (!OnlineCurrencies.supports(settings.region())) {
      return Optional.of(
          Phrase.of(
              "Online payments are not available in {{currency}}, because Stripe cannot charge and refund every amount in it exactly.",
              Map.of("currency", settings.region().currency())));
    }
    CheckoutParameters checkout = checkoutIn(account);
    String key = ID + "/" + UUID.randomUUID();
    try {
      provider.release(checkout, provider.open(checkout, key), key + "/release");
      return Optional.empty();
    } catch (PaymentProvider.Failure failure) {
      Phrase found = Phrase.of("A test order has got no payment page.").then(failure.phrase());
      return Optional.of(
          failure.isRefusal()
              ? found.then(Phrase.of("Fix that in Stripe's dashboard, and test again."))
              : found);
    }
  }

  private CheckoutParameters checkoutIn(String account) {
    Region region = settings.region();
    Language language = Language.of(region);
    return new CheckoutParameters(
        ID,
        account,
        AMOUNT_FACTOR * OnlineCurrencies.minPence(region.currency()),
        "Grapevine: test of the connection",
        Objects.requireNonNullElse(settings.publicUrl(), "http://localhost") + "/",
        nowMillis + CheckoutParameters.PAY_MILLIS_MAX,
        nowMillis,
        region.currency(),
        language.tag(),
        OnlineCurrencies.hasLocalMethods(region.currency()) ? true : null,
        CheckoutParameters.deadlineOf(nowMillis, new Translator(region, language)));
  }
}
