package grapevine.ordering.notifications;

import grapevine.ordering.IndexKeys;
import grapevine.ordering.cluster.ErasureProgress;
import grapevine.ordering.contacts.ContactReader;
import grapevine.ordering.orders.OrderProgress;
import grapevine.ordering.orders.OrderProgressReader;
import grapevine.ordering.orders.PlaceOrder;
import grapevine.ordering.outbox.Action;
import grapevine.ordering.outbox.OutboxTrigger;
import grapevine.ordering.outbox.SendCursorUpdate;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.WorkListEntry;
import grapevine.ordering.webhooks.QueueWebhookEvents;
import grapevine.ordering.webhooks.Webhook;
import grapevine.ordering.webhooks.WebhookEvent;
import grapevine.ordering.webhooks.WebhookStorageSchema;
import grapevine.protocol.VectorTimestamp;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The outbox trigger for orders with events that have not yet been sent to webhooks and
 * notification recipients.
 */
public final class OrdersWithUnsentEvents implements OutboxTrigger {
  /** Of one step. The order stays on the list until all are announced. */
  private static final int EVENTS_MAX = 50;

  private static final int DELIVERIES_MAX = 100;

  @Override
  public long list() {
    return IndexKeys.ofUnannounced();
  }

  @Override
  public Optional<Step> find(
      WorkListEntry entry, SendCursorUpdate unsaved, CommittedState state, long nowMillis)
      throws CommittedState.Outdated {
    OrderProgress progress = new OrderProgressReader(state).find(entry.order()).orElse(null);
    if (progress == null) {
      return Optional.empty();
    }
    PlaceOrder order = progress.placed().facts();
    VectorTimestamp records = records(progress, state);
    int announced = progress.announcing().announced().marks().size();
    // A cursor that another member has overtaken can no longer be saved.
    Optional<SaveSendCursor> cursor =
        Optional.ofNullable((SaveSendCursor) unsaved)
            .filter(it -> it.announcedBefore() == announced);
    List<Long> sent = cursor.map(SaveSendCursor::marks).orElse(List.of());
    List<Webhook> webhooks =
        WebhookStorageSchema.rememberedIn(state).reaching(order.restaurantId());
    List<WebhookEvent> news =
        progress.news().stream()
            .filter(event -> !sent.contains(event.mark()))
            .limit(Math.min(EVENTS_MAX, DELIVERIES_MAX / Math.max(1, webhooks.size())))
            .toList();
    if (news.isEmpty()) {
      return Optional.empty();
    }
    QueueWebhookEvents announce =
        new QueueWebhookEvents(entry.orderId(), order.restaurantId(), news, nowMillis);
    Optional<QueueNotifications> tell =
        new RecipientFinder(ContactReader.of(state), order)
            .tell(announce, progress, cursor.map(SaveSendCursor::told).orElse(null));
    List<Action> wanted = new ArrayList<>();
    announce.deliveries(webhooks).forEach(task -> wanted.add(Action.wanted(task, nowMillis)));
    for (Notification message : tell.map(QueueNotifications::messages).orElse(List.of())) {
      wanted.add(Action.wanted(message.task(), message.dueAtMillis(nowMillis)));
    }
    long erased = ErasureProgress.<CommittedState.Outdated>lastTurn(state::fact);
    SaveSendCursor next =
        new SaveSendCursor(
            announce,
            announced,
            erased,
            tell.map(QueueNotifications::status).orElse(null),
            wanted,
            List.of());
    return Optional.of(new Step(cursor.map(it -> it.plus(next)).orElse(next), records));
  }

  /** The order's state does not name the record of a late start, but the whole state covers it. */
  private static VectorTimestamp records(OrderProgress progress, CommittedState state) {
    return progress.announcing().start() != null ? state.timestamps().value() : progress.records();
  }
}
