package grapevine.benchmark.evening;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.standin.Payment;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PaymentHarnessTest {
  @Test
  void a_ready_order_is_taken_once_for_its_total_in_its_restaurants_account() {
    assertThat(fault(OrderStep.READY, false, paid("acct_a", 900))).isEmpty();
    assertThat(fault(OrderStep.READY, false, paid("acct_a", 0))).isPresent();
    assertThat(fault(OrderStep.READY, false, paid("acct_a", 899))).isPresent();
    assertThat(fault(OrderStep.READY, false, paid("acct_b", 900))).isPresent();
    assertThat(fault(OrderStep.READY, false, paid("acct_a", 900), paid("acct_a", 900))).isPresent();
  }

  @Test
  void a_second_hold_is_wrong_even_if_it_was_not_taken() {
    assertThat(fault(OrderStep.DELIVER, false, paid("acct_a", 900), paid("acct_a", 0))).isPresent();
  }

  @Test
  void nothing_is_taken_before_the_kitchen_has_sent_ready() {
    assertThat(fault(OrderStep.PREPARE, false, paid("acct_a", 0))).isEmpty();
    assertThat(fault(OrderStep.PREPARE, false, paid("acct_a", 900))).isPresent();
    assertThat(fault(OrderStep.CLAIM, true, paid("acct_a", 900))).isPresent();
    assertThat(fault(OrderStep.PREPARE, true, paid("acct_a", 900))).isEmpty();
  }

  private static Optional<String> fault(OrderStep last, boolean isNextSent, Payment... payments) {
    return PaymentHarness.faultOf(List.of(payments), "acct_a", 900, last, isNextSent);
  }

  private static Payment paid(String account, long takenPence) {
    Payment.State state = takenPence == 0 ? Payment.State.HELD : Payment.State.CAPTURED;
    return new Payment("t", account, null, 0, state, 1L, 1L, takenPence, List.of(), null);
  }
}
