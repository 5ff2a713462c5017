package grapevine.ordering.orders;

import grapevine.common.Hash128;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.IndexKeys;
import grapevine.ordering.payments.Payment;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.Fact;
import grapevine.ordering.state.OperationRow;
import grapevine.ordering.webhooks.WebhookStorageSchema;
import grapevine.protocol.CallId;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Reads the current state of orders from one committed state: from memory, or else from rows. */
public record OrderProgressReader(CommittedState committed) {
  /**
   * The call ids of the facts about an order: claim, reservation, payment record and announcements.
   */
  public static List<CallId> factsOf(CallId order) {
    String orderId = DerivedIds.orderId(Hash128.of(order));
    return List.of(
        Fact.callId(OrderStorageSchema.claimKey(orderId)),
        Fact.callId(OrderStorageSchema.reservationKey(orderId)),
        Fact.callId(Payment.key(orderId)),
        Fact.callId(WebhookStorageSchema.announcedKey(orderId)));
  }

  /** An order's state, from memory if the order is live. Empty if there is no such order. */
  public Optional<OrderProgress> find(CallId order) throws CommittedState.Outdated {
    return find(order, progress -> factsOf(order));
  }

  /**
   * @param facts as in {@link #fold}
   */
  Optional<OrderProgress> find(CallId order, Function<OrderProgress, List<CallId>> facts)
      throws CommittedState.Outdated {
    Optional<OrderProgress> live = live(order);
    return live.isPresent() ? live : fold(order, committed.orderAndEvents(order), facts);
  }

  /** Empty if the order is not in memory. Reads no row. */
  public Optional<OrderProgress> live(CallId order) {
    return committed.liveOrder(order, OrderProgress.class);
  }

  /**
   * Computes an order's state from its rows.
   *
   * @param rows the order and its events
   * @param facts the call ids of those of the order's facts that the caller needs
   */
  Optional<OrderProgress> fold(
      CallId order, List<OperationRow> rows, Function<OrderProgress, List<CallId>> facts)
      throws CommittedState.Outdated {
    // WorkListUpdater reports the changes of an order's facts under the order's key.
    committed.dependOn(IndexKeys.ofOrder(order));
    Optional<OrderProgress> progress = OrderProgress.of(order, rows);
    for (CallId fact : progress.map(facts).orElse(List.of())) {
      Optional<ParsedOrderRow> change = committed.row(fact).flatMap(ParsedOrderRow::of);
      if (change.isPresent()) {
        progress = progress.map(before -> before.after(change.get()));
      }
    }
    return progress;
  }
}
