package grapevine.ordering.orders;

import grapevine.ordering.IndexEntry;
import grapevine.ordering.IndexKeys;
import grapevine.ordering.OperationKind;
import grapevine.ordering.limits.UnpaidLimits;
import grapevine.ordering.state.ListCursor;
import grapevine.ordering.state.OperationRow;
import grapevine.ordering.state.WorkListEntry;
import grapevine.protocol.CallId;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The work list of the open, unpaid orders that one customer, number or network has at a
 * restaurant. Orders that await an online payment have lists of their own, so that somebody who may
 * not pay at the door any more can still pay online.
 *
 * @param key as in {@link WorkListEntry#list}
 */
@NullMarked
public record UnpaidList(Shared shared, long key) {
  /** What the orders of a list have in common. */
  public enum Shared {
    CUSTOMER,
    NUMBER,
    ADDRESS;

    @Nullable Integer limitIn(UnpaidLimits limits) {
      return switch (this) {
        case CUSTOMER -> limits.perCustomer();
        case NUMBER -> limits.perNumber();
        case ADDRESS -> limits.perAddress();
      };
    }
  }

  /**
   * The lists in which an order counts. Anybody can type another's number or sit in their office,
   * so a regular customer counts only alone.
   */
  public static List<UnpaidList> of(
      String restaurantId, String customerId, OrderSource source, boolean awaitsPayment) {
    String prefix = (awaitsPayment ? "awaiting/" : "unpaid/") + restaurantId + "/";
    List<UnpaidList> lists = new ArrayList<>();
    lists.add(new UnpaidList(Shared.CUSTOMER, IndexKeys.of(prefix + "customer/" + customerId)));
    if (!source.regular() && source.number() != null) {
      lists.add(new UnpaidList(Shared.NUMBER, IndexKeys.of(prefix + "number/" + source.number())));
    }
    if (!source.regular() && source.network() != null) {
      lists.add(
          new UnpaidList(Shared.ADDRESS, IndexKeys.of(prefix + "network/" + source.network())));
    }
    return lists;
  }

  /** Where an order stands in these lists, and in that of orders that were not collected. */
  static List<WorkListEntry> entriesOf(OrderProgress order) {
    PlaceOrder placed = order.placed().facts();
    if (placed == null || placed.source() == null) {
      return List.of();
    }
    Stream<Long> keys;
    if (order.status().isFinal()) {
      keys = order.wasNotCollected() ? notCollected(placed) : Stream.empty();
    } else {
      PaymentState paying = order.paying();
      keys =
          paying.isOnline() && paying.isOnlineCounted()
              ? Stream.empty()
              : keysOf(placed, paying.isHidden());
    }
    return entries(keys, order.placed().indexEntry(), order.placed().order());
  }

  /**
   * All that an order can have. They must go when it is erased, because their keys come from it.
   */
  public static List<WorkListEntry> possibleEntriesOf(OperationRow row) {
    PlaceOrder placed =
        row.indexEntry().kind() == OperationKind.ORDER && row.mentions("regular")
            ? row.as(PlaceOrder.class).orElse(null)
            : null;
    if (placed == null || placed.source() == null) {
      return List.of();
    }
    Stream<Long> open = Stream.concat(keysOf(placed, true), keysOf(placed, false));
    return entries(Stream.concat(open, notCollected(placed)), row.indexEntry(), row.callId());
  }

  /** The key of the orders with this number that were not collected. */
  static long ofNotCollected(String restaurantId, String number) {
    return IndexKeys.of("not-collected/" + restaurantId + "/" + number);
  }

  private static Stream<Long> notCollected(PlaceOrder placed) {
    return Stream.ofNullable(placed.source().number())
        .map(number -> ofNotCollected(placed.restaurantId(), number));
  }

  private static Stream<Long> keysOf(PlaceOrder placed, boolean awaitsPayment) {
    return of(placed.restaurantId(), placed.customerId(), placed.source(), awaitsPayment).stream()
        .map(UnpaidList::key);
  }

  private static List<WorkListEntry> entries(Stream<Long> keys, IndexEntry order, CallId id) {
    ListCursor place = new ListCursor(order.atMillis(), id);
    return keys.map(key -> new WorkListEntry(key, place, 0, null)).toList();
  }
}
