package grapevine.standin;

import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The payment methods of a new Checkout Session, by Stripe's names.
 *
 * @param offered what the session's page offers
 * @param holdsCards whether a card is held, and not charged at once
 */
@NullMarked
record PaymentMethods(List<String> offered, boolean holdsCards) {
  static final String CARD = "card";

  /** Those with which a customer can pay here. */
  static final List<String> PAYABLE = List.of(CARD, "ideal", "bancontact", "paypal");

  /**
   * What an account can activate beside cards. All but PayPal need euros, and none is held here.
   * SEPA Direct Debit takes days, and only shows whether a session excludes it.
   */
  static final List<String> OPTIONAL = List.of("ideal", "bancontact", "sepa_debit", "paypal");

  private static final String NAMED = "payment_method_types";
  private static final String EXCLUDED = "excluded_payment_method_types";

  /** Link, Apple Pay and Google Pay are not among them. */
  private static final List<String> EXCLUDABLE =
      List.of(
          """
          acss_debit affirm afterpay_clearpay alipay alma amazon_pay au_becs_debit bacs_debit
          bancontact billie blik boleto card cashapp crypto customer_balance eps fpx giropay grabpay
          ideal kakao_pay klarna konbini kr_card mb_way mobilepay multibanco naver_pay
          nz_bank_account oxxo p24 pay_by_bank payco paynow paypal payto pix promptpay revolut_pay
          samsung_pay satispay sepa_debit sofort swish twint us_bank_account wechat_pay zip
          """
              .split("\\s+"));

  /**
   * Stripe refuses a named method that does not fit. If none is named, it offers those that fit.
   *
   * @param active those of {@link #OPTIONAL} that the account has activated
   */
  static PaymentMethods of(FormParameters form, StripeCurrency currency, Set<String> active) {
    boolean holdsAll =
        isManual(form, "payment_intent_data", List.of("manual", "automatic", "automatic_async"));
    boolean holdsCards = isManual(form, "payment_method_options[card]", List.of("manual"));
    // The page has no Link, so this is only checked.
    isManual(form, "payment_method_options[link]", List.of("manual"));
    Predicate<String> takesCurrency =
        method -> method.equals("paypal") || currency.code().equals("eur");
    List<String> fitting =
        Stream.concat(
                Stream.of(CARD),
                OPTIONAL.stream()
                    .filter(takesCurrency)
                    .filter(method -> !holdsAll && active.contains(method)))
            .toList();
    List<String> named = among(fitting, form, NAMED);
    List<String> excluded = among(EXCLUDABLE, form, EXCLUDED);
    if (!named.isEmpty() && !excluded.isEmpty()) {
      throw StripeApiException.invalid(
          null, "You may only specify one of these parameters: " + EXCLUDED + ", " + NAMED + ".");
    }
    List<String> offered =
        named.isEmpty() ? fitting.stream().filter(it -> !excluded.contains(it)).toList() : named;
    if (offered.isEmpty()) {
      throw StripeApiException.invalid(null, "No valid payment method types for this session.");
    }
    return new PaymentMethods(offered, holdsAll || holdsCards);
  }

  private static boolean isManual(FormParameters form, String parent, List<String> allowed) {
    String name = parent + "[capture_method]";
    return form.has(name) && form.oneOf(name, allowed).equals("manual");
  }

  private static List<String> among(List<String> allowed, FormParameters form, String name) {
    List<String> methods = form.list(name);
    if (!allowed.containsAll(methods)) {
      throw StripeApiException.invalid(
          null, "Invalid " + name + ": must be among " + allowed + ".");
    }
    return methods;
  }
}
