package grapevine.ordering.orders;

import grapevine.ordering.Subjects;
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

/** The orders with events of which their webhooks have not been told. */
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
    List<WebhookEvent> news =
        OrderProgress.of(entry.order(), rows).map(OrderProgress::news).orElse(List.of());
    if (placed == null || news.isEmpty()) {
      return Optional.empty();
    }
    Announce announce =
        new Announce(
            entry.orderId(),
            placed.as(PlaceOrder.class).orElseThrow().restaurantId(),
            news.subList(0, Math.min(news.size(), EVENTS_MAX)),
            nowMillis);
    return Optional.of(new Step(announce, records));
  }
}
