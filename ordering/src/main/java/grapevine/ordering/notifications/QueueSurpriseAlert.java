package grapevine.ordering.notifications;

import grapevine.ordering.DerivedIds;
import grapevine.ordering.ForcedOperation;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;
import grapevine.ordering.outbox.Action;
import grapevine.ordering.payments.SurpriseAlert;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Forced update: queues the messages of a {@link SurpriseAlert}. Only the first member to propose
 * it succeeds, so each message is queued once.
 *
 * @param surprisedAtMillis as in the alert
 */
@NullMarked
public record QueueSurpriseAlert(
    String orderId, long surprisedAtMillis, List<Notification> messages, long atMillis)
    implements ForcedOperation {
  public QueueSurpriseAlert {
    DerivedIds.requireOrderId(orderId);
    messages = List.copyOf(messages);
  }

  @Override
  public ForcedResult decide(ForcedState state) {
    String key = SurpriseAlert.key(orderId);
    SurpriseAlert waiting = new SurpriseAlert(orderId, surprisedAtMillis, false);
    if (!state.find(key, SurpriseAlert.class).equals(Optional.of(waiting))) {
      return ForcedResult.SUPERSEDED;
    }
    state.keep(key, new SurpriseAlert(orderId, surprisedAtMillis, true));
    messages.forEach(message -> Action.want(message.task(), atMillis, state));
    return ForcedResult.DONE;
  }
}
