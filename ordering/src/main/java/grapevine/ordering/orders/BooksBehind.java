package grapevine.ordering.orders;

import grapevine.ordering.Subjects;
import grapevine.ordering.orders.OrderReader.Found;
import grapevine.ordering.outbox.Cause;
import grapevine.ordering.outbox.Cursor;
import grapevine.ordering.payments.FollowOrder;
import grapevine.ordering.payments.Payment;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.Listing;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** The online orders whose books have to be opened, or to follow what has become of them. */
public final class BooksBehind implements Cause {
  /**
   * While a member is silent, no order settles. A customer's money does not wait longer for that.
   */
  public static final long SETTLE_MILLIS_MAX = TimeUnit.MINUTES.toMillis(10);

  @Override
  public long list() {
    return Subjects.ofBooksBehind();
  }

  @Override
  public Optional<Step> find(Listing entry, Cursor unsaved, CommittedState state, long nowMillis)
      throws CommittedState.Outdated {
    Found found = OrderReader.once(state).find(entry.orderId()).orElse(null);
    if (found == null
        || !found.paying().isBehind(found.exactStatus())
        || mayStillBeCooked(found, nowMillis)) {
      return Optional.empty();
    }
    PlaceOrder placed = found.placed();
    Payment book = found.paying().book();
    FollowOrder follow =
        new FollowOrder(
            placed.restaurantId(),
            placed.checkout(),
            book == null ? null : book.decidedFor(),
            found.paying().orderState(found.exactStatus()),
            found.paying().duePence(found.exactStatus(), found.order().totalPence()),
            nowMillis);
    return Optional.of(new Step(follow, found.records()));
  }

  /** Until a lost order has settled, a kitchen beyond a split network may take it for open. */
  private static boolean mayStillBeCooked(Found found, long nowMillis) {

    return found.exactStatus().isLost()
        && !found.paying().isHidden()
        && !found.order().settled()
        && nowMillis < found.order().lastEventMillis() + SETTLE_MILLIS_MAX;
  }
}
