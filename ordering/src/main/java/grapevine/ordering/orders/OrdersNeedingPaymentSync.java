package grapevine.ordering.orders;

import grapevine.common.release.FeatureLevel;
import grapevine.ordering.IndexKeys;
import grapevine.ordering.orders.OrderReader.Found;
import grapevine.ordering.outbox.OutboxTrigger;
import grapevine.ordering.outbox.SendCursorUpdate;
import grapevine.ordering.payments.Payment;
import grapevine.ordering.payments.SyncPaymentWithOrder;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.WorkListEntry;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The outbox trigger for online orders whose payment record must be created, or updated to match
 * the order's status.
 */
public final class OrdersNeedingPaymentSync implements OutboxTrigger {
  /**
   * While a member is silent, no order settles. A customer's money does not wait longer for that.
   */
  public static final long SETTLE_MILLIS_MAX = TimeUnit.MINUTES.toMillis(10);

  @Override
  public long list() {
    return IndexKeys.ofBooksBehind();
  }

  @Override
  public Optional<Step> find(
      WorkListEntry entry, SendCursorUpdate unsaved, CommittedState state, long nowMillis)
      throws CommittedState.Outdated {
    Found found = OrderReader.once(state).find(entry.orderId()).orElse(null);
    if (found == null
        || !found.paying().isBehind(found.exactStatus())
        || mayStillBeCooked(found, nowMillis)) {
      return Optional.empty();
    }
    PlaceOrder placed = found.placed();
    Payment paymentRecord = found.paying().book();
    long totalPence = found.order().totalPence() - found.account().keptAtDoorPence();
    long pence =
        found.order().amendments().isEmpty()
            ? Math.min(totalPence, placed.totalPence())
            : found.paying().onlinePart(totalPence, placed.totalPence());
    // A charge can be recorded while this update is on its way, and is then refunded by it.
    boolean mayRefund = state.level() >= FeatureLevel.TENTH && paymentRecord != null;
    SyncPaymentWithOrder follow =
        new SyncPaymentWithOrder(
            placed.restaurantId(),
            placed.checkout(),
            paymentRecord == null ? null : paymentRecord.decidedFor(),
            found.paying().orderState(found.exactStatus()),
            found.paying().duePence(found.exactStatus(), pence),
            nowMillis,
            mayRefund ? found.account().forProvider() : null);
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
