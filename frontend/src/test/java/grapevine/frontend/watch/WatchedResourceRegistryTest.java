package grapevine.frontend.watch;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.ordering.accounts.AccountQuery;
import grapevine.ordering.accounts.Session;
import grapevine.ordering.orders.KitchenFilter;
import grapevine.ordering.watch.WatchTarget;
import grapevine.protocol.Token;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class WatchedResourceRegistryTest {
  private static final WatchTarget SESSION =
      new WatchTarget.QueryTarget(new AccountQuery.GetSession("s1", "a1", null), List.of(1L));
  private static final WatchTarget BOARD =
      new WatchTarget.KitchenBoard("r1", KitchenFilter.OPEN, 10);

  private final WatchedResourceRegistry subscriptions = new WatchedResourceRegistry();

  /** Otherwise a stream could get one more event after its session has ended. */
  @Test
  void what_an_answer_had_no_room_for_is_read_before_later_changes() {
    watch(SESSION);
    List<WatchedResourceRegistry.PendingRead> unread = subscriptions.takeDue(0, 10, false);
    watch(BOARD);

    subscriptions.putBack(unread);

    assertThat(subscriptions.takeDue(0, 10, false))
        .extracting(reading -> reading.subscription().thing())
        .containsExactly(SESSION, BOARD);
  }

  /** Its customer may be waiting for the payment page. */
  @Test
  void an_order_that_was_not_read_yet_does_not_wait_behind_couriers() {
    WatchTarget order = new WatchTarget.OneOrder(new Town().place("r1", Town.MIDDLE, null));
    watch(new WatchTarget.Offers(10));
    watch(order);

    assertThat(subscriptions.takeDue(0, 10, true))
        .extracting(reading -> reading.subscription().thing())
        .containsExactly(order);
  }

  private void watch(WatchTarget thing) {
    EventStreamUser client =
        new EventStreamUser(Town.OPERATOR, Optional.empty(), Token.EMPTY, Session::expiresAtMillis);
    List<Watch> watches = List.of(Watch.changes("it", thing));
    subscriptions.add(
        new LiveStream(new Town(), client, watches, new Screen(), 0).watchers().get(0), 0);
  }
}
