package grapevine.frontend.api.orders;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.ordering.limits.UnpaidLimits;
import grapevine.ordering.orders.LimitQuery;
import grapevine.ordering.orders.UnpaidList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** The replica manager in these tests lags behind, as it can for a client without a token. */
@NullMarked
class RecentAdmissionsTest {
  private static final UnpaidList LIST = new UnpaidList(UnpaidList.Shared.NUMBER, 1);

  private long nanos;
  private final RecentAdmissions admissions = new RecentAdmissions(() -> nanos);

  @Test
  void orders_that_all_read_an_empty_list_still_fill_it() {
    assertThat(passes("a", List.of(), List.of())).isTrue();
    assertThat(passes("b", List.of(), List.of())).isTrue();
    assertThat(passes("c", List.of(), List.of())).isFalse();
    assertThat(passes("b", List.of(), List.of())).as("a retry").isTrue();

    nanos += RecentAdmissions.MEMORY.toNanos() + 1;
    assertThat(admissions.orderIdsIn(List.of(LIST))).isEmpty();
  }

  @Test
  void an_order_counts_once_while_it_is_listed_and_not_at_all_when_it_has_ended() {
    assertThat(passes("a", List.of(), List.of())).isTrue();
    assertThat(passes("b", List.of("a"), List.of("a"))).isTrue();
    assertThat(passes("c", List.of(), List.of("a"))).isTrue();
    assertThat(admissions.orderIdsIn(List.of(LIST))).containsExactly("b", "c");
  }

  private boolean passes(String orderId, List<String> listed, List<String> known) {
    List<LimitQuery.Count> counts = List.of(new LimitQuery.Count(LIST, 2, listed));
    return admissions
        .admit(orderId, new LimitQuery.Screened(null, null, counts, known, UnpaidLimits.NONE, null))
        .isEmpty();
  }
}
