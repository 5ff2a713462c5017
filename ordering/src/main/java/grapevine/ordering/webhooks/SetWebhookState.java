package grapevine.ordering.webhooks;

import grapevine.ordering.Bounds;
import grapevine.ordering.ForcedOperation;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;
import grapevine.ordering.grants.AccessRecorder;
import grapevine.ordering.grants.Removal;
import java.util.ArrayList;
import java.util.List;

/**
 * Forced update: enables, disables or removes a webhook. A webhook that a restaurant's previous
 * owner registered can only be removed, because that owner knows its secret.
 */
public record SetWebhookState(String id, Webhook.State to) implements ForcedOperation {
  public SetWebhookState {
    Bounds.required("id", id, Bounds.ID_CHARS);
    if (to != Webhook.State.ON && to != Webhook.State.OFF && to != Webhook.State.REMOVED) {
      throw new IllegalArgumentException("to must be ON, OFF or REMOVED");
    }
  }

  @Override
  public ForcedResult decide(ForcedState state) {
    WebhookStorageSchema<RuntimeException> facts = WebhookStorageSchema.in(state);
    Webhook webhook = facts.find(id).orElse(null);
    boolean removes = to == Webhook.State.REMOVED;
    if (webhook == null || (!webhook.canBeSwitched() && !removes)) {
      return ForcedResult.SUPERSEDED;
    }
    state.keep(WebhookStorageSchema.key(id), webhook.in(to));
    if (removes) {
      new AccessRecorder(state).recordRemoval(Removal.of(Removal.Kind.WEBHOOK, id));
      List<String> left = new ArrayList<>(facts.ids(webhook.restaurantId()));
      left.remove(id);
      state.keep(
          WebhookStorageSchema.registeredKey(webhook.restaurantId()),
          new WebhookStorageSchema.Registered(left));
    }
    return ForcedResult.DONE;
  }
}
