package grapevine.frontend.api.restaurants;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import grapevine.frontend.api.AnswerUnwrapper;
import grapevine.frontend.api.ApiCallContext;
import grapevine.frontend.api.ClusterEndpointWrapper;
import grapevine.frontend.api.Paging;
import grapevine.frontend.api.PathIds;
import grapevine.frontend.api.places.OpenDataQueries;
import grapevine.frontend.api.places.PostcodeField;
import grapevine.frontend.cluster.SideView;
import grapevine.frontend.http.ApiRequest;
import grapevine.frontend.http.QueryParameters;
import grapevine.frontend.http.Reply;
import grapevine.frontend.http.Router;
import grapevine.ordering.Bounds;
import grapevine.ordering.OpeningHours;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.payments.PaymentMethod;
import grapevine.ordering.restaurants.RestaurantQuery;
import grapevine.ordering.restaurants.RestaurantSort;
import grapevine.ordering.restaurants.RestaurantSummary;
import grapevine.ordering.text.WeeklyHoursParser;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * {@code /v1/restaurants}: searches for restaurants near a postcode, and returns one restaurant or
 * its menu. "Open now" is evaluated with this front end's clock.
 */
record RestaurantApi(ClusterEndpointWrapper calls, OpenDataQueries openData) {
  private static final AnswerUnwrapper PAGE =
      new AnswerUnwrapper(RestaurantQuery.FoundRestaurants.class);
  private static final AnswerUnwrapper MENU = new AnswerUnwrapper(RestaurantQuery.FoundMenu.class);

  void addTo(Router router) {
    router
        .bind(
            "listRestaurants",
            calls.endpoint(this::find),
            "postcode",
            "cuisine",
            "q",
            "openNow",
            "sort",
            "limit",
            "cursor")
        .bind("getRestaurant", this::restaurant)
        .bind("getMenu", this::menu, "wantedAt");
  }

  private CompletableFuture<Reply> find(ApiCallContext call) {
    RestaurantQuery.FindRestaurants query = search(call);
    return call.askUnread(
            query,
            PAGE,
            other -> openData.best(call, query, other).thenApply(seen -> seen.answer().page()))
        .thenApply(RestaurantApi::found);
  }

  private CompletableFuture<Reply> restaurant(ApiRequest request) {
    RestaurantQuery.GetRestaurant query =
        new RestaurantQuery.GetRestaurant(PathIds.restaurant(request), calls.nowMillis());
    return calls.answer(
        request,
        call ->
            call.show(
                query,
                found ->
                    Shown.of(
                        found,
                        found.payment().usableBy(call.viewer(), calls.isPlayground()),
                        query.atMillis(),
                        call.zone(),
                        partition(query.restaurantId()))));
  }

  /** Null while this front end hears all members. */
  private Partition partition(String restaurantId) {
    SideView view = calls.side();
    return view.side().isComplete()
        ? null
        : new Partition(calls.kitchens().isConnected(restaurantId), view.otherFrontEnds());
  }

  /** What a customer needs to find a side on which the kitchen sees the order (R31). */
  record Partition(boolean kitchenConnected, List<String> otherFrontEnds) {}

  /** A restaurant with its opening hours and payment methods, which search results omit. */
  record Shown(
      @JsonUnwrapped RestaurantSummary restaurant,
      @JsonInclude(JsonInclude.Include.NON_NULL) Opening opening,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<PaymentMethod> paymentMethods,
      @JsonInclude(JsonInclude.Include.NON_NULL) Boolean feeByDistance,
      @JsonInclude(JsonInclude.Include.NON_NULL) Boolean pausedItself,
      @JsonInclude(JsonInclude.Include.NON_NULL) Boolean taxAdded,
      @JsonInclude(JsonInclude.Include.NON_NULL) Boolean hasLegalNotice,
      @JsonInclude(JsonInclude.Include.NON_NULL) Boolean hasTerms,
      @JsonInclude(JsonInclude.Include.NON_NULL) Partition partition) {
    static Shown of(
        RestaurantQuery.FoundRestaurant found,
        List<PaymentMethod> paymentMethods,
        long nowMillis,
        ZoneId zone,
        Partition partition) {
      return new Shown(
          found.restaurant(),
          Opening.of(found.hours(), nowMillis, zone),
          paymentMethods,
          found.feeByDistance(),
          found.pausedItself(),
          found.taxAdded(),
          found.hasLegalNotice(),
          found.hasTerms(),
          partition);
    }
  }

  record Opening(
      String line,
      Map<String, List<List<String>>> week,
      Map<String, List<List<String>>> dates,
      @JsonInclude(JsonInclude.Include.NON_NULL) String until) {
    static Opening of(OpeningHours hours, long nowMillis, ZoneId zone) {
      return new Opening(
          WeeklyHoursParser.written(hours.toTemplate()),
          hours.toTemplate(),
          hours.datesToTemplate(),
          hours.openUntil(nowMillis, zone).orElse(null));
    }
  }

  private CompletableFuture<Reply> menu(ApiRequest request) {
    RestaurantQuery.GetMenu query =
        new RestaurantQuery.GetMenu(PathIds.restaurant(request), wantedAt(request.parameters()));
    return calls.answer(
        request,
        call ->
            call.askUnread(
                    query,
                    MENU,
                    other ->
                        CompletableFuture.completedFuture(
                            ApiCallContext.understood(query, other).answer().menu()))
                .thenApply(menu -> call.jsonWithCurrency(menu).compressedFor(request)));
  }

  private long wantedAt(QueryParameters parameters) {
    try {
      long now = calls.nowMillis();
      return parameters.text("wantedAt").map(Rfc3339::toMillis).orElse(now);
    } catch (DateTimeException e) {
      throw QueryParameters.refusal("wantedAt must be a time such as 2026-11-21T18:30:00Z.");
    }
  }

  private static Reply found(byte[] json) {
    return Reply.of(200, "application/json", json);
  }

  private RestaurantQuery.FindRestaurants search(ApiCallContext call) {
    QueryParameters parameters = call.request().parameters();
    String typed =
        parameters
            .sent("postcode")
            .orElseThrow(() -> QueryParameters.refusal("postcode is required."));
    return new RestaurantQuery.FindRestaurants(
        PostcodeField.require(call, typed),
        parameters.text("cuisine", Bounds.NAME_CHARS).orElse(null),
        parameters.text("q", Bounds.NAME_CHARS).orElse(null),
        parameters.flag("openNow"),
        sort(parameters),
        Paging.limit(parameters),
        Paging.cursor(parameters),
        calls.nowMillis());
  }

  private static RestaurantSort sort(QueryParameters parameters) {
    return RestaurantSort.ofWord(parameters.sent("sort").orElse(RestaurantSort.DISTANCE.word()))
        .orElseThrow(() -> QueryParameters.refusal("sort must be distance, rating or fee."));
  }
}
