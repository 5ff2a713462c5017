package grapevine.ordering.webhooks;

import grapevine.common.release.FeatureLevel;
import grapevine.ordering.Bounds;
import grapevine.ordering.CanonicalHash;
import grapevine.ordering.ForcedOperation;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;
import grapevine.ordering.OperationType;
import grapevine.ordering.outbox.Action;
import java.util.ArrayList;
import java.util.List;

/**
 * Forced: wants a delivery for each of these events and each webhook that takes it. An event that
 * was announced before is left out, so any member may propose this.
 */
public record Announce(
    String orderId, String restaurantId, List<WebhookEvent> events, long atMillis)
    implements ForcedOperation {
  static final OperationType TYPE = new OperationType("announce", Announce.class);

  public Announce {
    CanonicalHash.requireOrderId(orderId);
    Bounds.required("restaurantId", restaurantId, Bounds.ID_CHARS);
    events = List.copyOf(events);
    events.forEach(event -> Bounds.present("type", event.type()));
  }

  @Override
  public int level() {
    return FeatureLevel.SIXTH;
  }

  @Override
  public ForcedResult decide(ForcedState state) {
    String key = WebhookFacts.announcedKey(orderId);
    List<Long> before =
        state.find(key, WebhookFacts.Announced.class).orElse(WebhookFacts.Announced.NONE).marks();
    List<WebhookEvent> news =
        events.stream().filter(event -> !before.contains(event.mark())).toList();
    if (news.isEmpty()) {
      return ForcedResult.OVERTAKEN;
    }
    List<Webhook> webhooks = new ArrayList<>(WebhookFacts.in(state).of(restaurantId));
    webhooks.addAll(WebhookFacts.in(state).of(null));
    List<Long> marks = new ArrayList<>(before);
    for (WebhookEvent event : news) {
      marks.add(event.mark());
      for (Webhook webhook : webhooks) {
        if (webhook.wants(event.type())) {
          Action.want(event.task(webhook.id(), orderId, atMillis), atMillis, state);
        }
      }
    }
    state.keep(key, new WebhookFacts.Announced(marks));
    return ForcedResult.DONE;
  }
}
