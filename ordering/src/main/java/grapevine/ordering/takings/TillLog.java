package grapevine.ordering.takings;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.orders.Amendment;
import grapevine.ordering.orders.CorrectPayments;
import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.OrderEvent;
import grapevine.ordering.orders.OrderNumber;
import grapevine.ordering.orders.OrderReader;
import grapevine.ordering.orders.PaymentPart;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What an owner wants to see beside the sums of a period.
 *
 * @param movedPence the cash that was paid in, less what was paid out
 * @param items the newest first
 * @param omitted how many older items there are
 */
@NullMarked
public record TillLog(long movedPence, List<Item> items, int omitted) {
  static final TillLog EMPTY = new TillLog(0, List.of(), 0);
  private static final int ITEMS_MAX = 1_000;

  public enum Kind {
    CASH_MOVED,
    VOID,
    /** An amendment that was unknown at the hand-over or the cancellation. */
    CROSSED_AMENDMENT
  }

  /**
   * @param pence the cash that was moved, the sum that was given back, or the added dishes' price
   * @param accountName null if the account is not known
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Item(
      Kind kind,
      String at,
      long pence,
      @Nullable String reason,
      @Nullable String accountId,
      @Nullable String accountName,
      @Nullable String orderId,
      @Nullable String orderNumber) {
    Item by(@Nullable String name) {
      return new Item(kind, at, pence, reason, accountId, name, orderId, orderNumber);
    }
  }

  public TillLog {
    items = List.copyOf(items);
  }

  static TillLog of(MoveTillCash moved) {
    String at = Rfc3339.ofMillis(moved.atMillis());
    Item item =
        new Item(Kind.CASH_MOVED, at, moved.pence(), moved.reason(), moved.by(), null, null, null);
    return new TillLog(moved.pence(), List.of(item), 0);
  }

  static TillLog of(OrderReader.Found found) {
    Order order = found.order();
    List<Item> items = new ArrayList<>();
    OrderEvent.ofType(CorrectPayments.class, found.progress().operations())
        .filter(correction -> correction.voidedBy() != null)
        .limit(1)
        .forEach(
            it ->
                items.add(
                    new Item(
                        Kind.VOID,
                        Rfc3339.ofMillis(it.atMillis()),
                        PaymentPart.sum(it.before()),
                        it.reason(),
                        it.voidedBy(),
                        null,
                        order.id(),
                        OrderNumber.of(order.id()))));
    order.amendments().stream()
        .filter(it -> it.crossed() != null)
        .forEach(it -> items.add(of(it, order)));
    return new TillLog(0, items, 0);
  }

  private static Item of(Amendment crossed, Order order) {
    long pence = crossed.lines().stream().mapToLong(i -> order.lines().get(i).linePence()).sum();
    String number = OrderNumber.of(order.id());
    return new Item(
        Kind.CROSSED_AMENDMENT, crossed.at(), pence, null, null, null, order.id(), number);
  }

  TillLog plus(TillLog other) {
    if (other.items.isEmpty()) {
      return this;
    }
    List<Item> newest =
        Stream.concat(items.stream(), other.items.stream())
            .sorted(Comparator.comparing(Item::at).reversed())
            .limit(ITEMS_MAX)
            .toList();
    int all = items.size() + omitted + other.items.size() + other.omitted;
    return new TillLog(movedPence + other.movedPence, newest, all - newest.size());
  }
}
