package grapevine.frontend.api.orders;

import grapevine.common.LruMaps;
import grapevine.ordering.orders.LimitQuery;
import grapevine.ordering.orders.UnpaidList;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * The unpaid orders that this front end has just let pass. Requests that run at once all read the
 * same counts, and so can a client that drops its token. Adding these orders keeps the limits exact
 * for one front end, without making any request wait. Thread-safe.
 */
@NullMarked
final class RecentAdmissions {
  /** Far longer than a replica manager that answers can lag behind an order. */
  static final Duration MEMORY = Duration.ofMinutes(1);

  private static final int LISTS_MAX = 5_000;

  private final LongSupplier nanos;

  /** When each order passed, the oldest first, by the key of an {@link UnpaidList}. */
  private final Map<Long, Map<String, Long>> passedNanos = LruMaps.map(LISTS_MAX);

  RecentAdmissions(LongSupplier nanos) {
    this.nanos = nanos;
  }

  synchronized List<String> orderIdsIn(List<UnpaidList> lists) {
    return lists.stream().flatMap(list -> orderIdsIn(list).stream()).distinct().toList();
  }

  /** Lets the order pass and remembers it, unless a list is full. Returns the first full list. */
  synchronized Optional<UnpaidList> admit(String orderId, LimitQuery.Screened screened) {
    for (LimitQuery.Count count : screened.counts()) {
      Set<String> open = new HashSet<>(orderIdsIn(count.list()));
      screened.knownOrderIds().forEach(open::remove);
      open.addAll(count.orderIds());
      open.remove(orderId);
      if (open.size() >= count.limit()) {
        return Optional.of(count.list());
      }
    }
    for (LimitQuery.Count count : screened.counts()) {
      Map<String, Long> passed =
          passedNanos.computeIfAbsent(count.list().key(), key -> new LinkedHashMap<>());
      passed.put(orderId, nanos.getAsLong());
      if (passed.size() > count.limit()) {
        // The list was not full, so the replica manager knows that one of these has ended.
        passed.remove(
            passed.keySet().stream()
                .filter(screened.knownOrderIds()::contains)
                .filter(known -> !count.orderIds().contains(known))
                .findFirst()
                .orElseThrow());
      }
    }
    return Optional.empty();
  }

  /** For an order that has passed, and was refused for another reason. */
  synchronized void forget(String orderId, LimitQuery.Screened screened) {
    for (LimitQuery.Count count : screened.counts()) {
      Map<String, Long> passed = passedNanos.get(count.list().key());
      if (passed != null) {
        passed.remove(orderId);
      }
    }
  }

  private Set<String> orderIdsIn(UnpaidList list) {
    Map<String, Long> passed = passedNanos.get(list.key());
    if (passed == null) {
      return Set.of();
    }
    long now = nanos.getAsLong();
    passed.values().removeIf(at -> now - at > MEMORY.toNanos());
    return passed.keySet();
  }
}
