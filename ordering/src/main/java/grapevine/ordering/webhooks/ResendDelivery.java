package grapevine.ordering.webhooks;

import grapevine.common.release.FeatureLevel;
import grapevine.ordering.Bounds;
import grapevine.ordering.ForcedOperation;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;
import grapevine.ordering.OperationType;
import grapevine.ordering.outbox.Action;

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
    Action action = state.find(Action.key(deliveryId), Action.class).orElse(null);
    if (action == null
        || !action.task().receiver().equals(webhookId)
        || !WebhookFacts.in(state).isOn(webhookId)) {
      return ForcedResult.OVERTAKEN;
    }
    if (action.state() == Action.State.WANTED) {
      // Its tries begin anew, as those of a delivery that has ended do.
      state.keep(
          Action.key(deliveryId),
          new Action(
              action.task(),
              action.state(),
              action.turn(),
              0,
              atMillis,
              atMillis,
              action.takenBy(),
              false,
              action.note()));
    } else {
      Action.want(action.task(), atMillis, state);
    }
    return ForcedResult.DONE;
  }
}
