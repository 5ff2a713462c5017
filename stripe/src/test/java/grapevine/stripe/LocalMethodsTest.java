package grapevine.stripe;

import static org.assertj.core.api.Assertions.assertThat;

import com.stripe.param.checkout.SessionCreateParams.ExcludedPaymentMethodType;
import grapevine.ordering.payments.CheckoutParameters;
import grapevine.ordering.payments.OnlineCurrencies;
import grapevine.ordering.payments.PaymentProvider.Failure;
import grapevine.ordering.payments.ProviderStatus;
import grapevine.ordering.payments.ProviderStatus.Refunded;
import grapevine.ordering.payments.ProviderStatus.Stage;
import grapevine.ordering.payments.Refund;
import grapevine.standin.Ledger;
import grapevine.standin.StripeStandIn;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Sessions that may charge at once, against the stand-in. */
@NullMarked
class LocalMethodsTest {
  static final CheckoutParameters ORDER =
      new CheckoutParameters(
          "o", "", 2_450, "Soup", "http://127.0.0.1:1/", 0, 0, "EUR", "nl", true, null);

  private final StripeStandIn standIn = new StripeStandIn(() -> 1_800_000_000_000L);
  private final Ledger ledger = standIn.ledger();
  private final StripeProvider provider =
      new StripeProvider(
          new StripeCredentials(standIn.key(), standIn.url()), "c1", Duration.ofMinutes(1));

  LocalMethodsTest() throws IOException {}

  @AfterEach
  void stop() {
    standIn.close();
  }

  /** Fails if an upgrade of the library brings a method that nobody has decided about. */
  @Test
  void every_method_is_excluded_but_cards_and_the_bank_redirects_that_confirm_at_once() {
    assertThat(ExcludedPaymentMethodType.values())
        .filteredOn(method -> !LocalMethods.EXCLUDED.contains(method))
        .extracting(ExcludedPaymentMethodType::getValue)
        .containsExactly("bancontact", "blik", "card", "eps", "ideal", "p24", "twint");
    assertThat(List.of("CHF", "EUR", "GBP", "PLN", "USD"))
        .filteredOn(OnlineCurrencies::hasLocalMethods)
        .containsExactly("CHF", "EUR", "PLN");
  }

  @Test
  void the_page_offers_what_is_active_and_a_retry_finds_it_after_the_account_has_changed()
      throws Failure {
    ledger.setMethodActive("bancontact", false);
    ProviderStatus open = provider.open(ORDER, "open");
    assertThat(ledger.payment("o").terms().methods()).containsExactly("card", "ideal");

    ledger.setMethodActive("bancontact", true);
    assertThat(provider.open(ORDER, "open")).isEqualTo(open);
  }

  @ParameterizedTest
  @ValueSource(strings = {"ideal", "bancontact"})
  void a_bank_redirect_is_taken_without_a_hold_in_every_status(String method) throws Failure {
    ProviderStatus taken = paidBy(method);
    assertThat(taken)
        .extracting(
            ProviderStatus::stage, ProviderStatus::takenPence, ProviderStatus::chargedAtOnce)
        .containsExactly(Stage.TAKEN, 2_450L, true);

    ProviderStatus refunding = refund(taken);
    assertThat(refunding.chargedAtOnce()).isTrue();
    assertThat(refunding.refunds())
        .extracting(Refunded::state)
        .containsExactly(Refund.State.PENDING);

    ledger.skip(Duration.ofMinutes(1));
    ProviderStatus refunded = provider.read(ORDER, taken.checkoutId());
    assertThat(refunded.chargedAtOnce()).isTrue();
    assertThat(refunded.refunds()).extracting(Refunded::state).containsExactly(Refund.State.DONE);
  }

  @Test
  void paypal_is_offered_only_to_a_payment_that_is_marked_for_it_and_is_charged_at_once()
      throws Failure {
    CheckoutParameters inPounds =
        new CheckoutParameters(
            "p",
            "",
            2_450,
            "Soup",
            "http://127.0.0.1:1/",
            0,
            0,
            "GBP",
            null,
            true,
            null,
            true,
            null);
    provider.open(ORDER, "open");
    ProviderStatus open = provider.open(inPounds, "open-p");

    assertThat(ledger.payment("o").terms().methods()).doesNotContain("paypal");
    assertThat(ledger.payment("p").terms().methods()).containsExactly("card", "paypal");
    ledger.pay("p", "paypal");
    assertThat(provider.read(inPounds, open.checkoutId()))
        .extracting(ProviderStatus::stage, ProviderStatus::chargedAtOnce)
        .containsExactly(Stage.TAKEN, true);
  }

  @Test
  void a_card_is_held_on_the_same_page_also_after_a_failure_at_the_bank() throws Failure {
    ProviderStatus open = provider.open(ORDER, "open");
    ledger.decline("o", "ideal");
    assertThat(provider.read(ORDER, open.checkoutId()).url()).isEqualTo(open.url());

    ProviderStatus held = paidBy("card");
    assertThat(held.stage()).isEqualTo(Stage.HELD);
    ProviderStatus taken = provider.take(ORDER, held, 2_000, "take");
    assertThat(List.of(taken, refund(taken), provider.read(ORDER, open.checkoutId())))
        .allMatch(status -> status.stage() == Stage.TAKEN && status.chargedAtOnce() == null);
  }

  @Test
  void a_page_can_be_closed_after_a_failure_at_the_bank() throws Failure {
    ProviderStatus open = provider.open(ORDER, "open");
    ledger.decline("o", "ideal");

    assertThat(provider.release(ORDER, open, "release").stage()).isEqualTo(Stage.RELEASED);
  }

  @Test
  void a_refund_to_a_bank_fails_while_the_balance_is_low() throws Failure {
    ledger.setBalanceLow(true);

    assertThat(refund(paidBy("ideal")).refunds())
        .extracting(Refunded::state)
        .containsExactly(Refund.State.FAILED);
  }

  @Test
  void a_payment_without_local_methods_is_never_marked() throws Failure {
    CheckoutParameters cards =
        new CheckoutParameters(
            "o", "", 2_450, "Soup", ORDER.returnUrl(), 0, 0, "EUR", "nl", null, null);

    assertThat(provider.read(cards, paidBy("ideal").checkoutId()).chargedAtOnce()).isNull();
  }

  private ProviderStatus paidBy(String method) throws Failure {
    String id = provider.open(ORDER, "open").checkoutId();
    ledger.pay(id, method);
    return provider.read(ORDER, id);
  }

  private ProviderStatus refund(ProviderStatus taken) throws Failure {
    return provider.refund(ORDER, taken, new Refund("r", 300, Refund.State.WANTED, "cold", 0), "r");
  }
}
