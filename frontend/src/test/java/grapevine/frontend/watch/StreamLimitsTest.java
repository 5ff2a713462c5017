package grapevine.frontend.watch;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.frontend.http.ProblemCode;
import grapevine.frontend.http.RequestRefused;
import grapevine.ordering.accounts.AccountPermissions;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.accounts.StaffRole;
import grapevine.ordering.accounts.Viewer;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class StreamLimitsTest {
  /** As many as fill a front end with a heap of 192 MB. */
  private static final int GUESTS = 360;

  private static final int STREAMS_MAX = GUESTS * StreamLimits.OF_CUSTOMER_MAX;
  private static final long BYTES_MAX = 1_000;
  private static final Viewer OWNER = account("owner", Role.RESTAURANT);
  private static final Viewer COOK =
      account("cook", Role.CUSTOMER)
          .with(new AccountPermissions(new TreeMap<>(Map.of("oak", StaffRole.COOK)), false));

  private final StreamLimits limits = new StreamLimits(STREAMS_MAX, BYTES_MAX);

  @Test
  void kitchens_get_a_stream_when_guests_have_taken_all_that_they_may() {
    fillWithGuests();

    assertThat(opens(Viewer.guest("another"), 0)).isFalse();
    assertThat(opens(OWNER, 0)).isTrue();
    assertThat(opens(COOK, 0)).isTrue();
  }

  @Test
  void an_account_that_anybody_can_make_gets_nothing_of_the_reserve() {
    fillWithGuests();

    assertThat(opens(account("ann", Role.CUSTOMER), 0)).isFalse();
    assertThat(opens(account("bob", Role.COURIER), 0)).isFalse();
  }

  @Test
  void the_reserve_has_a_limit_and_guests_do_not_get_what_a_kitchen_leaves() {
    fillWithGuests();
    long opened =
        IntStream.range(0, STREAMS_MAX)
            .filter(n -> opens(account("owner" + n, Role.RESTAURANT), 0))
            .count();
    assertThat(opened).isEqualTo(STREAMS_MAX / 5);

    limits.release(account("owner0", Role.RESTAURANT));

    assertThat(opens(Viewer.guest("another"), 0)).isFalse();
    assertThat(opens(COOK, 0)).isTrue();
  }

  @Test
  void kitchens_have_a_reserve_of_memory_too() {
    assertThat(opens(Viewer.guest("ann"), BYTES_MAX + 1)).isFalse();
    assertThat(opens(COOK, BYTES_MAX + 1)).isTrue();
    assertThat(opens(COOK, 2 * BYTES_MAX)).isFalse();
  }

  private void fillWithGuests() {
    for (int n = 0; n < STREAMS_MAX; n++) {
      limits.reserve(Viewer.guest("guest" + n % GUESTS), 0);
    }
  }

  private boolean opens(Viewer viewer, long watchedBytes) {
    try {
      limits.reserve(viewer, watchedBytes);
      return true;
    } catch (RequestRefused refused) {
      assertThat(refused.problem().code()).isEqualTo(ProblemCode.OVERLOADED);
      return false;
    }
  }

  private static Viewer account(String id, Role role) {
    return new Viewer(id, id, role);
  }
}
