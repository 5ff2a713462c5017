package grapevine.ordering.notifications;

import grapevine.ordering.IndexKeys;
import grapevine.ordering.contacts.ContactReader;
import grapevine.ordering.orders.OrderReader;
import grapevine.ordering.outbox.OutboxTrigger;
import grapevine.ordering.outbox.SendCursorUpdate;
import grapevine.ordering.payments.SurpriseAlert;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.WorkListEntry;
import grapevine.protocol.VectorTimestamp;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** The outbox trigger that finds the recipients of each {@link SurpriseAlert}. */
@NullMarked
public final class UnsentSurpriseAlerts implements OutboxTrigger {
  @Override
  public long list() {
    return IndexKeys.ofSurpriseAlerts();
  }

  @Override
  public Optional<Step> find(
      WorkListEntry entry, SendCursorUpdate unsaved, CommittedState state, long nowMillis)
      throws CommittedState.Outdated {
    SurpriseAlert alert = state.fact(entry, SurpriseAlert.class);
    Optional<OrderReader.Found> order = OrderReader.once(state).find(alert.orderId());
    // The decision can reach this member before the gossip that has the order.
    if (order.isEmpty()
        && nowMillis < alert.atMillis() + AfterReplicationPerformer.WAIT_MILLIS_MAX) {
      return Optional.empty();
    }
    List<Notification> messages =
        order.isEmpty()
            ? List.of()
            : new RecipientFinder(ContactReader.of(state), order.get().placed())
                .ofSurprise(alert.atMillis());
    return Optional.of(
        new Step(
            new QueueSurpriseAlert(alert.orderId(), alert.atMillis(), messages, nowMillis),
            VectorTimestamp.ZERO));
  }
}
