package grapevine.ordering.payments;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

/** The model must fail as the real provider does, or the simulator proves the wrong thing. */
class InMemoryPaymentProviderTest {
  @Test
  void a_key_with_other_parameters_leaves_the_outcome_unknown() throws PaymentProvider.Failure {
    InMemoryPaymentProvider provider = new InMemoryPaymentProvider(() -> 0);
    provider.open(checkout(1_000), "key");

    assertThatThrownBy(() -> provider.open(checkout(2_000), "key"))
        .isInstanceOfSatisfying(
            PaymentProvider.Failure.class, failure -> assertThat(failure.isRefusal()).isFalse());
    assertThat(provider.ledger()).hasSize(1);
  }

  @Test
  void a_capture_below_the_minimum_is_refused() throws PaymentProvider.Failure {
    InMemoryPaymentProvider provider = new InMemoryPaymentProvider(() -> 0);
    ProviderStatus page = provider.open(checkout(1_000), "open");
    provider.pay(page.checkoutId());

    assertThatThrownBy(() -> provider.take(checkout(1_000), page, 29, "take"))
        .hasMessageContaining("too small");
  }

  private static CheckoutParameters checkout(long pence) {
    return new CheckoutParameters("order", "", pence, "Pies", "https://order.example.org", 0, 0);
  }
}
