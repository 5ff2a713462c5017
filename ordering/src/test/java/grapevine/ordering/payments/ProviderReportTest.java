package grapevine.ordering.payments;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.Hash128;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.payments.Refund.State;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Which waiting refunds a report of a failed refund holds back. */
@NullMarked
class ProviderReportTest {
  private static final String ORDER = DerivedIds.orderId(new Hash128(1, 2));

  private final Payment payment =
      Payment.of(ORDER, "r", new CheckoutParameters(ORDER, "", 2000, "Vine", "/", 900, 0))
          .with(List.of(), Payment.Surprises.NONE)
          .plusAutomaticRefund(266, false, 1)
          .plus(new Refund("again", 1, State.WANTED, "Again", 1));

  /**
   * A restore has lost the failed refund, which staff may have repaid, and its id is used again.
   */
  @Test
  void a_failed_refund_that_shares_only_its_id_with_a_new_one_holds_back_those_that_wait() {
    Payment after = afterFailureOf(267);

    assertThat(after.refund("again").map(Refund::state)).contains(State.CANCELLED);
    assertThat(after.isUnsettled()).isTrue();
  }

  @Test
  void the_failure_of_a_known_refund_holds_nothing_back() {
    assertThat(afterFailureOf(266).refund("again").map(Refund::state)).contains(State.WANTED);
  }

  private Payment afterFailureOf(long pence) {
    ProviderStatus.Refunded failed = new ProviderStatus.Refunded("auto-1", pence, State.FAILED, 1);
    ProviderStatus status = ProviderStatus.taken("cs", "pi", 2000, List.of(failed), List.of());
    return ProviderReport.of(payment, new RecordProviderStatus(ORDER, status, List.of(), false, 1))
        .payment();
  }
}
