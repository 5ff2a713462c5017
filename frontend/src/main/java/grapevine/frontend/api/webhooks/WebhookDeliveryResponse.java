package grapevine.frontend.api.webhooks;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.frontend.api.ApiCallContext;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.orders.OrderNumber;
import grapevine.ordering.outbox.Action;
import grapevine.ordering.webhooks.EventType;
import grapevine.ordering.webhooks.WebhookEvent;

/**
 * The delivery of one event to one webhook, as the API returns it.
 *
 * @param orderId null for a test event, as is the order's number
 * @param nextTryAt null unless the delivery is waiting for its next attempt
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record WebhookDeliveryResponse(
    String id,
    EventType type,
    String timestamp,
    String orderId,
    String orderNumber,
    State state,
    int tries,
    String nextTryAt,
    String note) {
  enum State {
    WAITING,
    SENDING,
    DELIVERED,
    GIVEN_UP
  }

  static WebhookDeliveryResponse of(Action action, ApiCallContext call) {
    WebhookEvent event = WebhookEvent.in(action.task());
    String orderId = event.type() == EventType.TEST ? null : action.task().subject();
    State state =
        switch (action.state()) {
          case WANTED -> State.WAITING;
          case TAKEN -> State.SENDING;
          case DONE -> State.DELIVERED;
          case GIVEN_UP -> State.GIVEN_UP;
        };
    return new WebhookDeliveryResponse(
        action.task().id(),
        event.type(),
        Rfc3339.ofMillis(event.atMillis()),
        orderId,
        orderId == null ? null : OrderNumber.of(orderId),
        state,
        action.turn(),
        state == State.WAITING ? Rfc3339.ofMillis(action.dueAtMillis()) : null,
        call.translatedNote(action.note()));
  }
}
