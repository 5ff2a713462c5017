package grapevine.ordering.orders;

import grapevine.common.Hash128;
import grapevine.ordering.payments.MoneyJournal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Decides where each of an order's causal updates stands among the items of its {@link
 * MoneyJournal}. From feature level 10 on, an item names the events that it follows, so an event
 * that arrives late comes after it, and cannot change its postings.
 */
@NullMarked
final class PostingSequence {
  /** Clocks can be wrong, but an event has a higher Lamport timestamp than those it has seen. */
  private static final Comparator<OrderProgress.Event> CAUSE_FIRST =
      Comparator.comparingLong(OrderProgress.Event::lamport)
          .thenComparing(OrderProgress.Event::callId);

  private final List<MoneyJournal.Item> items;
  private final Map<Integer, OrderProgress.Event> ofItems = new HashMap<>();
  private final Map<Integer, List<OrderProgress.Event>> beforeItems = new HashMap<>();

  PostingSequence(List<OrderProgress.Event> events, MoneyJournal journal) {
    items = journal.items();
    List<OrderProgress.Event> others = new ArrayList<>();
    for (OrderProgress.Event event : events) {
      int item = items.isEmpty() ? -1 : itemOf(event);
      if (item < 0) {
        others.add(event);
      } else {
        ofItems.put(item, event);
      }
    }
    others.sort(CAUSE_FIRST);
    for (OrderProgress.Event event : others) {
      beforeItems.computeIfAbsent(placeOf(event), any -> new ArrayList<>()).add(event);
    }
  }

  /**
   * @param item the length of the journal for the events after its last item
   */
  List<OrderProgress.Event> before(int item) {
    return beforeItems.getOrDefault(item, List.of());
  }

  /** The event whose forced update has added the item. Null for what the provider has reported. */
  OrderProgress.@Nullable Event of(int item) {
    return ofItems.get(item);
  }

  static String idOf(OrderProgress.Event event) {
    return Hash128.of(event.callId()).hex();
  }

  /** -1 if the event has no item. */
  private int itemOf(OrderProgress.Event event) {
    Postings postings = event.operation().postings();
    if (postings != null) {
      return postings.version();
    }
    String id = event.operation() instanceof RefundOrder refund ? refund.refundId() : idOf(event);
    return items.stream().map(MoneyJournal.Item::id).toList().indexOf(id);
  }

  private int placeOf(OrderProgress.Event event) {
    int earliest = 0;
    int latest = 0;
    for (; latest < items.size(); latest++) {
      List<Long> seen = items.get(latest).seen();
      OrderProgress.Event cause = ofItems.get(latest);
      if (seen != null && seen.contains(MoneyJournal.fingerprint(event.callId()))) {
        break;
      }
      if (seen != null || (cause != null && CAUSE_FIRST.compare(cause, event) < 0)) {
        earliest = latest + 1;
      }
    }
    int place = earliest;
    while (place < latest
        && !ofItems.containsKey(place)
        && !ReleasedOrders.follows(items.get(place), event.operation())) {
      place++;
    }
    return place;
  }
}
