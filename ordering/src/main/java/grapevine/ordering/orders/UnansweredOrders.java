package grapevine.ordering.orders;

import grapevine.common.Hash128;
import grapevine.common.Json;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.IndexKeys;
import grapevine.ordering.Operation;
import grapevine.ordering.orders.OrderReader.Durability;
import grapevine.ordering.orders.OrderReader.Found;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.CommittedStateSource;
import grapevine.ordering.state.ListCursor;
import grapevine.ordering.state.OperationRow;
import grapevine.ordering.state.WorkListEntry;
import grapevine.ordering.state.WorkListRange;
import grapevine.protocol.CallId;
import grapevine.protocol.Dot;
import grapevine.protocol.Payload;
import grapevine.protocol.Token;
import grapevine.protocol.Update;
import grapevine.protocol.VectorTimestamp;
import java.util.List;
import java.util.Optional;

/**
 * Finds orders that their restaurant has neither accepted nor rejected, sorted by due time. Not
 * thread-safe.
 */
public record UnansweredOrders(CommittedStateSource states) implements AutoCloseable {
  /** It is part of the updates, so it must be the same at every replica manager. */
  public static final long ANSWER_MILLIS_MAX = OrderTiming.ANSWER_MILLIS_MAX;

  private static final Durability NOT_SHOWN = new Durability(VectorTimestamp.ZERO, 1);

  /**
   * An order whose status is still PLACED.
   *
   * @param dueAtMillis since when the restaurant can answer: when the order was placed, or later
   *     for an order for later
   * @param dot the dot of its record here
   * @param lamport a Lamport timestamp above all operations executed here
   */
  public record Unanswered(
      String orderId, String customerId, long dueAtMillis, Dot dot, long lamport) {
    /**
     * The update that lets the order expire. Its call id and time are derived from the order. So if
     * several replica managers make it, it is one update.
     */
    public Update expiry() {
      Hash128 hash = Hash128.ofText("grapevine/call/expire/1", orderId);
      Operation command =
          new OrderCommand(
              orderId,
              customerId,
              ActorRole.SYSTEM,
              OrderCommandKind.EXPIRE,
              null,
              dueAtMillis + ANSWER_MILLIS_MAX);
      return new Update(
          hash.toCallId(),
          new Token(OperationRow.upTo(dot), List.of(), lamport),
          lamport,
          hash.low(),
          Payload.of(Json.bytes(command)));
    }
  }

  /** The next orders behind a place that were due by this time, the oldest first. */
  public List<WorkListEntry> due(ListCursor after, long untilMillis, int limit) {
    WorkListRange range = new WorkListRange(IndexKeys.ofUnanswered(), after, untilMillis, false);
    return states.newest(state -> state.listed(range, limit));
  }

  /** Empty if the order was answered, or does not exist. */
  public Optional<Unanswered> find(CallId order) {
    return states.newest(state -> find(order, state));
  }

  public static Optional<Unanswered> find(CallId callId, CommittedState state)
      throws CommittedState.Outdated {
    String orderId = DerivedIds.orderId(Hash128.of(callId));
    Optional<Found> found =
        new OrderReader(state, NOT_SHOWN)
            .find(orderId)
            .filter(order -> order.exactStatus() == OrderStatus.PLACED);
    if (found.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        new Unanswered(
            orderId,
            found.get().customerId(),
            found.get().order().answerFromMillis(),
            found.get().progress().placed().dot(),
            state.timestamps().lamport() + 1));
  }

  @Override
  public void close() {
    states.close();
  }
}
