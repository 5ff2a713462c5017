package grapevine.ordering.registry;

import grapevine.ordering.orders.PendingPaymentUpdates;
import grapevine.ordering.outbox.OutboxTrigger;
import grapevine.ordering.notifications.UnannouncedOrders;
import java.util.List;

/** The causes of all features. The outbox of each member works through them. */
public final class OutboxTriggers {
  public static final List<OutboxTrigger> ALL = List.of(new PendingPaymentUpdates(), new UnannouncedOrders());

  private OutboxTriggers() {}
}
