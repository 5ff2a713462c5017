package grapevine.frontend.api.takings;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import grapevine.frontend.api.ApiCallContext;
import grapevine.frontend.api.CallerPermissions;
import grapevine.frontend.api.ClusterEndpointWrapper;
import grapevine.frontend.api.Paging;
import grapevine.frontend.api.PathIds;
import grapevine.frontend.api.PhoneNumbers;
import grapevine.frontend.api.orders.PastOrders;
import grapevine.frontend.http.ApiRequest;
import grapevine.frontend.http.QueryParameters;
import grapevine.frontend.http.Reply;
import grapevine.frontend.http.Router;
import grapevine.menus.CsvDialect;
import grapevine.ordering.Bounds;
import grapevine.ordering.BusinessDay;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.accounts.Permission;
import grapevine.ordering.accounts.Viewer;
import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.OrderPage;
import grapevine.ordering.orders.OrderQuery;
import grapevine.ordering.orders.OrderResponse;
import grapevine.ordering.orders.ReceiptNumbers;
import grapevine.ordering.takings.GetReceipt;
import grapevine.ordering.takings.GetTakings;
import grapevine.ordering.takings.Takings;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/**
 * The reporting endpoints: searching and exporting past orders, sales totals (takings), and
 * receipts.
 */
public record TakingsApi(ClusterEndpointWrapper calls) {
  static final int DAYS_MAX = 366;

  /** So many days can be in one file of orders. */
  static final int FILE_DAYS_MAX = 31;

  static final int FILE_ORDERS_MAX = 20_000;

  private static final int SEARCH_CHARS_MAX = 100;
  private static final int DISHES_SHOWN = 20;

  /** A replica manager that has cached nothing reads about this many within a query's deadline. */
  static final int ORDERS_PER_QUERY = 2_000;

  public void addTo(Router router) {
    router
        .bind(
            "searchRestaurantOrders",
            calls.endpoint(TakingsApi::search),
            "q",
            "from",
            "to",
            "cursor")
        .bind(
            "exportRestaurantOrders",
            calls.endpoint(TakingsApi::export),
            "from",
            "to",
            "decimalComma")
        .bind("getTakings", calls.endpoint(this::takings), "from", "to")
        .bind("getReceipt", calls.endpoint(TakingsApi::receipt), "number");
  }

  private static CompletableFuture<Reply> receipt(ApiCallContext call) {
    String orderId = PathIds.order(call.request());
    Viewer viewer = call.viewer();
    String number = call.request().parameters().text("number", Bounds.ID_CHARS).orElse(null);
    return call.ask(new GetReceipt(orderId, viewer, call.languageTag(), number))
        .thenApply(seen -> call.withCurrency(seen.answer().receipt()));
  }

  /** The requested date range, including its first and last day. */
  record Days(BusinessDay from, BusinessDay to) {
    int count() {
      return (int) (to.date().toEpochDay() - from.date().toEpochDay()) + 1;
    }
  }

  /** Today, if no days are named. One name means one day. */
  static Days days(ApiCallContext call, int most) {
    BusinessDay today = call.today();
    BusinessDay to = day(call, "to", day(call, "from", today));
    Days days = new Days(day(call, "from", to), to);
    if (days.count() < 1 || days.count() > most) {
      throw QueryParameters.refusal(
          "'to' must be 0 to {{days}} days after 'from'.", Map.of("days", most - 1));
    }
    return days;
  }

  private static BusinessDay day(ApiCallContext call, String name, BusinessDay absent) {
    try {
      return call.request()
          .parameters()
          .text(name)
          .map(text -> new BusinessDay(Rfc3339.toDate(text.strip()), call.zone()))
          .orElse(absent);
    } catch (DateTimeParseException e) {
      throw QueryParameters.refusal(name + " must be a date like 2026-12-24.");
    }
  }

  private static CompletableFuture<Reply> search(ApiCallContext call) {
    QueryParameters parameters = call.request().parameters();
    String typed = parameters.text("q", SEARCH_CHARS_MAX).orElse("").strip();
    BusinessDay from = day(call, "from", null);
    boolean wantsAll = from != null && parameters.text("q").isEmpty();
    if (typed.length() < 2 && !wantsAll) {
      throw QueryParameters.refusal(
          "q must have at least 2 characters: a number, name, phone or dish.");
    }
    Predicate<Order> wanted = wantsAll ? any -> true : new OrderSearch(typed, call.region());
    if (from != null && day(call, "to", from).date().isBefore(from.date())) {
      throw QueryParameters.refusal("'to' must not be before 'from'.");
    }
    String cursor = Paging.cursor(parameters);
    String start =
        cursor == null && parameters.text("to").isPresent()
            ? PastOrders.cursorAtEndOf(day(call, "to", null))
            : cursor;
    String restaurantId = PathIds.restaurant(call.request());
    CallerPermissions.requireAccount(call);
    Optional<Long> idPrefix = ReceiptNumbers.parse(typed).map(ReceiptNumbers.Sought::idPrefix);
    boolean searchesAllDays = from == null && start == null;
    if (idPrefix.isPresent() && searchesAllDays) {
      return call.ask(
              new OrderQuery.FindOrdersByReceipt(restaurantId, call.viewer(), idPrefix.get()))
          .thenApply(
              seen -> Reply.json(200, OrderResponse.of(seen.answer().page(), seen.durability())));
    }
    MatchCollector found = new MatchCollector(wanted);
    return new PastOrders(call, restaurantId)
        .search(PhoneNumbers.national(typed, call.region()), from, start, found)
        .thenApply(done -> Reply.json(200, new OrderResponse.Page(found.items, found.next)));
  }

  /** Collects matches until a page is full, or enough orders were searched. */
  private static final class MatchCollector implements PastOrders.Reader {
    private final Predicate<Order> wanted;
    private final List<OrderResponse> items = new ArrayList<>();
    private String next;
    private int searched;

    MatchCollector(Predicate<Order> wanted) {
      this.wanted = wanted;
    }

    @Override
    public boolean take(OrderPage page, int durability) {
      page.items().stream()
          .filter(wanted)
          .forEach(order -> items.add(OrderResponse.of(order, durability)));
      searched += page.items().size();
      next = page.nextCursor();
      return items.isEmpty() && searched < PastOrders.SEARCHED_MAX;
    }
  }

  private static CompletableFuture<Reply> export(ApiCallContext call) {
    Days days = days(call, FILE_DAYS_MAX);
    OrdersCsv file = new OrdersCsv(call.region(), dialect(call.request()));
    String restaurantId = PathIds.restaurant(call.request());
    return CallerPermissions.require(call, Permission.MANAGE, restaurantId)
        .thenCompose(
            allowed ->
                new PastOrders(call, restaurantId).ofDays(days.from, days.to, FILE_ORDERS_MAX))
        .thenApply(orders -> file(file, days, orders));
  }

  private static Reply file(OrdersCsv file, Days days, List<Order> newestFirst) {
    for (int i = newestFirst.size() - 1; i >= 0; i--) {
      file.add(newestFirst.get(i));
    }
    return csv("orders", days, file.bytes());
  }

  static CsvDialect dialect(ApiRequest request) {
    return CsvDialect.of(request.parameters().flag("decimalComma"));
  }

  static Reply csv(String contents, Days days, byte[] file) {
    String name =
        contents + "-" + days.from.date() + (days.count() > 1 ? "-to-" + days.to.date() : "");
    return Reply.of(200, "text/csv; charset=utf-8", file)
        .with("Content-Disposition", "attachment; filename=\"" + name + ".csv\"");
  }

  record ShownTakings(String restaurantId, String from, String to, @JsonUnwrapped Takings takings) {
    static ShownTakings of(String restaurantId, Days days, Takings all) {
      return new ShownTakings(
          restaurantId,
          days.from.date().toString(),
          days.to.date().toString(),
          all.withTop(DISHES_SHOWN));
    }
  }

  private CompletableFuture<Reply> takings(ApiCallContext call) {
    Days days = days(call, DAYS_MAX);
    String restaurantId = PathIds.restaurant(call.request());
    CallerPermissions.requireAccount(call);
    return read(call, restaurantId, days)
        .thenApply(takings -> call.withCurrency(ShownTakings.of(restaurantId, days, takings)));
  }

  CompletableFuture<Takings> read(ApiCallContext call, String restaurantId, Days days) {
    return read(call, call.viewer(), restaurantId, days);
  }

  CompletableFuture<Takings> read(
      ApiCallContext call, Viewer viewer, String restaurantId, Days days) {
    Takings.Sum sum = new Takings.Sum();
    return add(call, viewer, restaurantId, days, 1, sum).thenApply(done -> sum.takings());
  }

  /** Adds the newest {@code step} days, and chooses the next step by how busy they were. */
  private CompletableFuture<Void> add(
      ApiCallContext call,
      Viewer viewer,
      String restaurantId,
      Days days,
      int step,
      Takings.Sum sum) {
    int now = Math.min(days.count(), step);
    if (now <= 0) {
      return CompletableFuture.completedFuture(null);
    }
    GetTakings query =
        new GetTakings(
            restaurantId, viewer, days.to.plus(1 - now).date().toString(), now, calls.nowMillis());
    return ReportSteps.ask(call, query)
        .thenCompose(
            seen -> {
              Takings part = seen.answer().takings();
              sum.add(part);
              int fitting = now * ORDERS_PER_QUERY / Math.max(1, part.orders() + part.lost());
              // A quiet day says little about the days before it.
              int next = Math.max(1, Math.min(fitting, Math.min(3 * now, GetTakings.DAYS_MAX)));
              return add(
                  call, viewer, restaurantId, new Days(days.from, days.to.plus(-now)), next, sum);
            });
  }
}
