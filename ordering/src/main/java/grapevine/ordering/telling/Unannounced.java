package grapevine.ordering.telling;

import grapevine.ordering.Subjects;
import grapevine.ordering.contacts.ContactReader;
import grapevine.ordering.orders.OrderProgress;
import grapevine.ordering.orders.OrderReader;
import grapevine.ordering.orders.PlaceOrder;
import grapevine.ordering.outbox.Cause;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.Listing;
import grapevine.ordering.state.OpenWork;
import grapevine.ordering.state.OperationRow;
import grapevine.ordering.webhooks.Announce;
import grapevine.ordering.webhooks.WebhookEvent;
import grapevine.protocol.CallId;
import grapevine.protocol.VectorTimestamp;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The orders with events of which their webhooks and their people have not been told. */
public final class Unannounced implements Cause {
  /** Of one step. The order stays on the list until all are announced. */
  private static final int EVENTS_MAX = 50;

  @Override
  public long list() {
    return Subjects.ofUnannounced();
  }

  @Override
  public Optional<Step> find(Listing entry, CommittedState state, long nowMillis)
      throws CommittedState.Outdated {
    List<OperationRow> rows = new ArrayList<>(state.orderAndEvents(entry.order()));
    VectorTimestamp records = VectorTimestamp.ZERO;
    OperationRow placed = null;
    for (OperationRow row : rows) {
      records = records.merge(OrderReader.upTo(row.dot()));
      placed = row.callId().equals(entry.order()) ? row : placed;
    }
    for (CallId fact : OpenWork.factsOf(entry.order())) {
      state.operation(fact).ifPresent(rows::add);
    }
    Optional<OrderProgress> progress = OrderProgress.of(entry.order(), rows);
    List<WebhookEvent> news = progress.map(OrderProgress::news).orElse(List.of());
    if (placed == null || news.isEmpty()) {
      return Optional.empty();
    }
    PlaceOrder order = placed.as(PlaceOrder.class).orElseThrow();
    Announce announce =
        new Announce(
            entry.orderId(),
            order.restaurantId(),
            news.subList(0, Math.min(news.size(), EVENTS_MAX)),
            nowMillis);
    Optional<Tell> tell =
        new Recipients(ContactReader.of(state), order).tell(announce, progress.get());
    return Optional.of(new Step(tell.isPresent() ? tell.get() : announce, records));
  }
}
