package grapevine.ordering.orders;

import grapevine.common.LastUsed;
import grapevine.ordering.Answer;
import grapevine.ordering.accounts.AccountFacts;
import grapevine.ordering.answer.LastRows;
import grapevine.ordering.orders.OrderReader.Safety;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.Fact;
import grapevine.protocol.Payload;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Remembers the answers to queries for single orders, because people look at an order again and
 * again, and it takes long to read its rows. An answer is used only if no row that could change it
 * lies between the state it was read from and the state that is asked.
 */
public final class OrderMemory {
  static final int ANSWERS_MAX = 4_096;

  /** Most answers have about 1 KB. Longer ones than this are rare, and not kept. */
  static final int BYTES_MAX = 4_096;

  /**
   * An answer, and the state that it was read from.
   *
   * @param rows the keys of all rows that can change it
   * @param isSettled whether the order was settled (it shows that, and then stays so)
   */
  private record Known(
      Payload answer, List<Long> rows, boolean isSettled, long sequence, int level, Safety safety) {
    boolean isTrueIn(CommittedState state, Safety now) {
      return level == state.level()
          && safety.durability() == now.durability()
          && (isSettled
              ? now.settled().covers(safety.settled())
              : now.settled().equals(safety.settled()));
    }
  }

  /** An order with its courier, and the state that it was read from. */
  private record Assembled(OrderReader.Found found, List<Long> rows, long sequence) {}

  private final Map<String, Assembled> watched = LastUsed.map(ANSWERS_MAX);
  private final Map<Payload, Known> answers = LastUsed.map(ANSWERS_MAX);

  private final LastRows lastRows;

  public OrderMemory(LastRows lastRows) {
    this.lastRows = lastRows;
  }

  /** The answer as this state would give it. Empty if it must be read. */
  public Optional<Payload> find(Payload query, CommittedState state, Safety safety) {
    Known known = answers.get(query);
    boolean isValid =
        known != null
            && known.isTrueIn(state, safety)
            && lastRows.areSame(known.rows, known.sequence, state);
    return isValid ? Optional.of(known.answer) : Optional.empty();
  }

  /** Keeps the answer if it is an order, and not already older than the newest rows. */
  public void keep(
      Payload query, CommittedState state, Safety safety, Answer answer, Payload bytes) {
    if (!(answer instanceof OrderQuery.FoundOrder found) || bytes.length() > BYTES_MAX) {
      return;
    }
    List<Long> rows = rowsOf(found);
    if (lastRows.areSame(rows, state.sequence(), state)) {
      boolean isSettled = found.order().settled();
      answers.put(
          query, new Known(bytes, rows, isSettled, state.sequence(), state.level(), safety));
    }
  }

  /** A watched order as this state would give it. Empty if it must be read. */
  Optional<OrderReader.Found> findWatched(String orderId, CommittedState state, Safety safety) {
    Assembled known = watched.get(orderId);
    return known != null && lastRows.areSame(known.rows, known.sequence, state)
        ? Optional.of(known.found.seenWith(safety))
        : Optional.empty();
  }

  /** A watched order is read after each change: for each of its lists, and for the next command. */
  void keepWatched(OrderReader.Found found, CommittedState state) {
    String id = found.order().id();
    watched.put(id, new Assembled(found, rowsOf(found.order()), state.sequence()));
  }

  private static List<Long> rowsOf(OrderQuery.FoundOrder found) {
    List<Long> keys = rowsOf(found.order());
    keys.add(Fact.callId(AccountFacts.ownerKey(found.order().restaurantId())).high());
    return keys;
  }

  private static List<Long> rowsOf(Order order) {
    List<Long> keys = new ArrayList<>(OrderFacts.keysOf(order.id()));
    if (order.courier() != null) {
      // The courier's name can be erased.
      keys.add(Fact.callId(AccountFacts.accountKey(order.courier())).high());
    }
    return keys;
  }
}
