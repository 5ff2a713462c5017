package grapevine.frontend.api.orders;

import grapevine.common.release.FeatureLevel;
import grapevine.frontend.api.ApiCallContext;
import grapevine.frontend.http.QueryParameters;
import grapevine.ordering.BusinessDay;
import grapevine.ordering.Query;
import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.OrderPage;
import grapevine.ordering.orders.OrderQuery;
import grapevine.ordering.state.CursorCodec;
import grapevine.ordering.state.ListCursor;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Reads a restaurant's orders page by page, newest first, starting at a given day. */
@NullMarked
public record PastOrders(ApiCallContext call, String restaurantId) {
  /** The most orders that one request searches. */
  public static final int SEARCHED_MAX = 2_000;

  /** Consumes orders one by one until it needs no more. */
  public interface Reader {
    /** Returns whether it wants another page. */
    boolean take(OrderPage page, int durability);
  }

  /** The cursor of a list that starts with the last order of this day. */
  public static String cursorAtEndOf(BusinessDay day) {
    return CursorCodec.encode(ListCursor.endOf(day.endMillis() - 1));
  }

  /** Whether the page after this one can have orders of this day or a later one. */
  private static boolean continuesIn(BusinessDay day, OrderPage page) {
    return CursorCodec.decode(page.nextCursor()).atMillis() >= day.startMillis();
  }

  /**
   * The orders that the takings of these days count, the newest first.
   *
   * @param most this refuses the request if the days have more orders
   */
  public CompletableFuture<List<Order>> ofDays(BusinessDay from, BusinessDay to, int most) {
    List<Order> orders = new ArrayList<>();
    return readSince(
            from,
            cursorAtEndOf(to),
            (page, durability) -> {
              orders.addAll(page.items());
              return orders.size() <= most;
            })
        .thenApply(done -> atMost(most, orders));
  }

  /**
   * Like {@link #read}, but the list ends with the first order of a day. An order belongs to the
   * day under which it is filed: when the kitchen has to see it. The order itself does not say that
   * time, so the list is cut where the list of the day before begins.
   */
  private CompletableFuture<Void> readSince(
      BusinessDay from, @Nullable String cursor, Reader reader) {
    Set<String> earlier = new HashSet<>();
    Reader cutting =
        (page, durability) -> {
          List<Order> orders =
              page.items().stream().takeWhile(order -> !earlier.contains(order.id())).toList();
          boolean continues = page.nextCursor() != null && continuesIn(from, page);
          return reader.take(
                  new OrderPage(orders, continues ? page.nextCursor() : null), durability)
              && continues;
        };
    return read(
            cursorAtEndOf(from.plus(-1)),
            (page, durability) -> {
              page.items().forEach(order -> earlier.add(order.id()));
              return false;
            })
        .thenCompose(done -> read(cursor, cutting));
  }

  private static List<Order> atMost(int most, List<Order> orders) {
    if (orders.size() > most) {
      throw QueryParameters.refusal(
          "These days have more than " + most + " orders. Ask for fewer days.");
    }
    return orders;
  }

  /**
   * @param cursor null for the newest orders
   */
  private CompletableFuture<Void> read(@Nullable String cursor, Reader reader) {
    return readPages(
        at ->
            new OrderQuery.ListKitchenOrders(
                restaurantId, call.viewer(), false, Query.MAX_LIMIT, at),
        cursor,
        reader);
  }

  /**
   * Like {@link #read}, but may pass over orders that cannot match the text. The reader still has
   * to check each order.
   *
   * @param text as in {@link grapevine.ordering.orders.OrderFinder}; empty for all orders
   * @param from as in {@link #readSince}; null for all days
   */
  public CompletableFuture<Void> search(
      String text, @Nullable BusinessDay from, @Nullable String cursor, Reader reader) {
    if (call.level() < FeatureLevel.ORDER_SEARCH_INDEX) {
      return from == null ? read(cursor, reader) : readSince(from, cursor, reader);
    }
    long sinceMillis = from == null ? Long.MIN_VALUE : from.startMillis();
    return readPages(
        at ->
            new OrderQuery.ListSearchCandidates(
                restaurantId, call.viewer(), text, sinceMillis, Query.MAX_LIMIT, at),
        cursor,
        reader);
  }

  private interface PageQuery {
    Query<OrderQuery.FoundOrders> after(@Nullable String cursor);
  }

  private CompletableFuture<Void> readPages(
      PageQuery query, @Nullable String cursor, Reader reader) {
    return call.ask(query.after(cursor))
        .thenCompose(
            seen -> {
              OrderPage page = seen.answer().page();
              boolean isWanted = reader.take(page, seen.durability());
              return isWanted && page.nextCursor() != null
                  ? readPages(query, page.nextCursor(), reader)
                  : CompletableFuture.completedFuture(null);
            });
  }
}
