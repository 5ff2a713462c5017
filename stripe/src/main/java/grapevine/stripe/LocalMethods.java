package grapevine.stripe;

import com.stripe.model.Charge;
import com.stripe.param.checkout.SessionCreateParams;
import com.stripe.param.checkout.SessionCreateParams.AdaptivePricing;
import com.stripe.param.checkout.SessionCreateParams.ExcludedPaymentMethodType;
import com.stripe.param.checkout.SessionCreateParams.PaymentMethodOptions;
import com.stripe.param.checkout.SessionCreateParams.PaymentMethodOptions.Card;
import com.stripe.param.checkout.SessionCreateParams.PaymentMethodOptions.Link;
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
 * method that is newer than the library is therefore offered if the account has it switched on.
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

  /** Link, Stripe's wallet, cannot be excluded. Apple Pay and Google Pay count as cards. */
  private static final Set<String> HELD = Set.of("card", "link");

  private LocalMethods() {}

  static SessionCreateParams.Builder offerIn(
      SessionCreateParams.Builder session, boolean withPayPal) {
    return session
        .addAllExcludedPaymentMethodType(
            EXCLUDED.stream()
                .filter(method -> !withPayPal || method != ExcludedPaymentMethodType.PAYPAL)
                .toList())
        .setPaymentMethodOptions(
            PaymentMethodOptions.builder()
                .setCard(Card.builder().setCaptureMethod(Card.CaptureMethod.MANUAL).build())
                .setLink(Link.builder().setCaptureMethod(Link.CaptureMethod.MANUAL).build())
                .build())
        // Stripe may otherwise convert the price, unless the whole session is captured manually.
        .setAdaptivePricing(AdaptivePricing.builder().setEnabled(false).build());
  }

  /** The method decides, because one PaymentIntent serves every method that the customer tries. */
  static boolean wasHeld(Charge charge) {
    return HELD.contains(charge.getPaymentMethodDetails().getType());
  }
}
