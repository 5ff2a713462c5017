package grapevine.ordering.telling;

import grapevine.ordering.Bounds;
import grapevine.ordering.ForcedFacts;
import grapevine.ordering.ForcedOperation;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;
import grapevine.ordering.answer.FactReader;
import grapevine.ordering.orders.OrderStatus;
import grapevine.ordering.outbox.Action;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.webhooks.Announce;
import grapevine.ordering.webhooks.WebhookFacts;
import java.util.List;

/**
 * Forced: announces events, and wants the messages to people that follow from them. It loses if
 * anything was announced since its member read the order. So each message is wanted once.
 *
 * @param announcedBefore how many events of the order were announced when it was read
 * @param status the highest that people know of, with these messages
 */
public record Tell(
    Announce announce, int announcedBefore, OrderStatus status, List<Telling> messages)
    implements ForcedOperation {

  public Tell {
    Bounds.present("announce", announce);
    Bounds.present("status", status);
    messages = List.copyOf(messages);
  }

  /** A fact: the highest status of an order that people know of. */
  record Told(OrderStatus status) {
    static String key(String orderId) {
      return ForcedFacts.key("told", orderId);
    }

    /** The status that the customer was last told. */
    static OrderStatus in(FactReader facts, String orderId) throws CommittedState.Outdated {
      return facts.find(key(orderId), Told.class).map(Told::status).orElse(OrderStatus.LOWEST);
    }
  }

  @Override
  public ForcedResult decide(ForcedState state) {
    int announced = WebhookFacts.in(state).announced(announce.orderId()).size();
    if (announced != announcedBefore || !(announce.decide(state) instanceof ForcedResult.Done)) {
      return ForcedResult.OVERTAKEN;
    }
    state.keep(Told.key(announce.orderId()), new Told(status));
    for (Telling message : messages) {
      Action.want(message.task(), message.dueAtMillis(announce.atMillis()), state);
    }
    return ForcedResult.DONE;
  }
}
