package grapevine.stripe;

import com.stripe.model.Charge;
import com.stripe.param.checkout.SessionCreateParams;
import com.stripe.param.checkout.SessionCreateParams.AdaptivePricing;
import com.stripe.param.checkout.SessionCreateParams.ExcludedPaymentMethodType;
import com.stripe.param.checkout.SessionCreateParams.PaymentMethodOptions;
import com.stripe.param.checkout.SessionCreateParams.PaymentMethodOptions.Card;
import com.stripe.param.checkout.SessionCreateParams.PaymentMethodOptions.Link;
import com.stripe.param.checkout.SessionCreateParams.PaymentMethodType;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Lets a Checkout Session offer Bancontact, BLIK, EPS, iDEAL, Przelewy24, TWINT and PayPal beside
 * cards. They confirm at once, are charged without a hold, and can be refunded in full or in part.
 *
 * <p>Stripe refuses a session that names a method which the account has not activated. So the
 * session names the unwanted methods, and Stripe picks from the rest by account and currency. A
 * method that is newer than the library cannot be excluded. If Stripe picks one, a second session
 * names the wanted methods among those that it has picked, and nobody sees the first.
 */
@NullMarked
final class LocalMethods {
  /**
   * Written out, because a retry must have the same parameters, also after an upgrade of the
   * library. To change the list, give the sessions of new orders a new mark in their parameters.
   */
  static final List<ExcludedPaymentMethodType> EXCLUDED =
      Stream.of(
              """
              ACSS_DEBIT AFFIRM AFTERPAY_CLEARPAY ALIPAY ALMA AMAZON_PAY AU_BECS_DEBIT BACS_DEBIT
              BILLIE BOLETO CASHAPP CRYPTO CUSTOMER_BALANCE FPX GIROPAY GRABPAY KAKAO_PAY KLARNA
              KONBINI KR_CARD MB_WAY MOBILEPAY MULTIBANCO NAVER_PAY NZ_BANK_ACCOUNT OXXO PAY_BY_BANK
              PAYCO PAYNOW PAYPAL PAYTO PIX PROMPTPAY REVOLUT_PAY SAMSUNG_PAY SATISPAY SEPA_DEBIT
              SOFORT SWISH US_BANK_ACCOUNT WECHAT_PAY ZIP
              """
                  .split("\\s+"))
          .map(ExcludedPaymentMethodType::valueOf)
          .toList();

  private static final List<PaymentMethodType> WANTED =
      Stream.of("CARD LINK IDEAL BANCONTACT BLIK EPS P24 TWINT PAYPAL".split(" "))
          .map(PaymentMethodType::valueOf)
          .toList();

  /** It replaces iDEAL, so Stripe may pick it. The library is too old to name it. */
  private static final String WERO = "wero";

  /** Link, Stripe's wallet, cannot be excluded. Apple Pay and Google Pay count as cards. */
  private static final Set<String> HELD = Set.of("card", "link");

  private LocalMethods() {}

  /**
   * @param named empty to let Stripe pick
   */
  static SessionCreateParams.Builder offerIn(
      SessionCreateParams.Builder session, boolean withPayPal, List<PaymentMethodType> named) {
    if (named.isEmpty()) {
      session.addAllExcludedPaymentMethodType(
          EXCLUDED.stream()
              .filter(method -> !withPayPal || method != ExcludedPaymentMethodType.PAYPAL)
              .toList());
    } else {
      session.addAllPaymentMethodType(named);
    }
    PaymentMethodOptions.Builder held =
        PaymentMethodOptions.builder()
            .setCard(Card.builder().setCaptureMethod(Card.CaptureMethod.MANUAL).build());
    if (named.isEmpty() || named.contains(PaymentMethodType.LINK)) {
      held.setLink(Link.builder().setCaptureMethod(Link.CaptureMethod.MANUAL).build());
    }
    return session
        .setPaymentMethodOptions(held.build())
        // Stripe may otherwise convert the price, unless the whole session is captured manually.
        .setAdaptivePricing(AdaptivePricing.builder().setEnabled(false).build());
  }

  /** The methods to name in a second session; empty if Stripe has picked only wanted ones. */
  static List<PaymentMethodType> toNameInsteadOf(List<String> picked) {
    List<PaymentMethodType> wanted =
        WANTED.stream().filter(method -> picked.contains(method.getValue())).toList();
    if (wanted.size() == picked.stream().filter(method -> !method.equals(WERO)).count()) {
      return List.of();
    }
    return wanted.isEmpty() ? List.of(PaymentMethodType.CARD) : wanted;
  }

  /** The method decides, because one PaymentIntent serves every method that the customer tries. */
  static boolean wasHeld(Charge charge) {
    return HELD.contains(charge.getPaymentMethodDetails().getType());
  }
}
