package grapevine.ordering.orders;

import grapevine.ordering.ForcedOperation;
import grapevine.ordering.IndexKeys;
import grapevine.ordering.migration.OldMoneyDecisions;
import grapevine.ordering.migration.ReleasedPaymentSync;
import grapevine.ordering.orders.OrderReader.Found;
import grapevine.ordering.outbox.OutboxTrigger;
import grapevine.ordering.outbox.SendCursorUpdate;
import grapevine.ordering.payments.MoneyJournal;
import grapevine.ordering.payments.Payment;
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
        || !found.progress().isPaymentBehind()
        || mayStillBeCooked(found, nowMillis)) {
      return Optional.empty();
    }
    // Other readers skip a journal that can hold no money, but the update names its length.
    Optional<MoneyJournal> journal =
        state.fact(MoneyJournal.key(entry.orderId()), MoneyJournal.class);
    OrderAccount account = journal.isEmpty() ? found.account() : found.progress().account(journal);
    return Optional.of(new Step(update(account, state.level(), nowMillis), found.records()));
  }

  /** The update for an order whose payment record is behind. */
  public static ForcedOperation update(OrderAccount account, int level, long nowMillis) {
    Payment payment = account.paying().book();
    boolean isNew = payment == null || payment.checkout() == null;
    return isNew || payment.hasAccountRule() || OldMoneyDecisions.leavesSurprisesToPeople(level)
        ? new PaymentSync(account).update(nowMillis)
        : new ReleasedPaymentSync(account).update(nowMillis);
  }

  /** Until a lost order has settled, a kitchen beyond a split network may take it for open. */
  private static boolean mayStillBeCooked(Found found, long nowMillis) {

    return found.exactStatus().isLost()
        && !found.paying().isHidden()
        && !found.order().settled()
        && nowMillis < found.order().lastEventMillis() + SETTLE_MILLIS_MAX;
  }
}
