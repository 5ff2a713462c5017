package grapevine.ordering.registry;

import grapevine.ordering.notifications.OrdersWithUnsentEvents;
import grapevine.ordering.notifications.UnsentSurpriseAlerts;
import grapevine.ordering.orders.OrdersNeedingPaymentSync;
import grapevine.ordering.outbox.OutboxTrigger;
import java.util.List;

/**
 * Lists the outbox triggers of all features. Each member's outbox polls these triggers for work.
 */
public final class OutboxTriggers {
  public static final List<OutboxTrigger> ALL =
      List.of(
          new OrdersNeedingPaymentSync(), new OrdersWithUnsentEvents(), new UnsentSurpriseAlerts());

  private OutboxTriggers() {}
}
