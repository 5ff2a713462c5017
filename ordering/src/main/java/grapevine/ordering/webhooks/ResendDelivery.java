package grapevine.ordering.webhooks;

import grapevine.common.release.FeatureLevel;
import grapevine.ordering.Bounds;
import grapevine.ordering.ForcedOperation;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;
import grapevine.ordering.OperationType;
import grapevine.ordering.outbox.Action;
import grapevine.ordering.outbox.Task;
import java.util.Optional;

/** Forced: sends a delivery again, now and with the same id, if its webhook is on. */
public record ResendDelivery(String webhookId, String deliveryId, long atMillis)
    implements ForcedOperation {
  static final OperationType TYPE = new OperationType("resend-delivery", ResendDelivery.class);

  public ResendDelivery {
    Bounds.required("webhookId", webhookId, Bounds.ID_CHARS);
    Bounds.required("deliveryId", deliveryId, Bounds.ID_CHARS);
  }

  @Override
  public int level() {
    return FeatureLevel.SIXTH;
  }

  @Override
  public ForcedResult decide(ForcedState state) {
    Optional<Task> task =
        state
            .find(Action.key(deliveryId), Action.class)
            .map(Action::task)
            .filter(found -> found.receiver().equals(webhookId));
    if (task.isEmpty() || !WebhookFacts.in(state).isOn(webhookId)) {
      return ForcedResult.OVERTAKEN;
    }
    Action.want(task.get(), atMillis, state);
    return ForcedResult.DONE;
  }
}
