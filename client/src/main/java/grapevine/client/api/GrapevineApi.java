package grapevine.client.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.api.internal.Answer;
import grapevine.api.internal.Call;
import grapevine.api.internal.FrontEnds;
import grapevine.api.internal.LiveStream;
import grapevine.api.internal.RequestFailed;
import grapevine.api.internal.Watch;
import grapevine.ordering.orders.OrderRequest;
import grapevine.ordering.orders.QuoteRequest;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import okhttp3.HttpUrl;

/** Calls the public API v1. Calls for accounts, messages and kitchens have classes of their own. */
public final class GrapevineApi {
  /** The largest page size of a list. */
  public static final String PAGE_MAX = "100";

  /** How front ends of earlier releases refuse a parameter that they do not know. */
  private static final String UNKNOWN_PARAMETER = "The parameters of this path are";

  private final FrontEnds frontEnds;

  public GrapevineApi(FrontEnds frontEnds) {
    this.frontEnds = frontEnds;
  }

  public Answer restaurants(RestaurantSearch search) {
    return frontEnds.send(Call.get(search.relative()));
  }

  public Answer postcode(String postcode) {
    return frontEnds.send(Call.get("/v1/postcodes/" + Call.segment(postcode)));
  }

  /** Known postcodes with this prefix; empty if the front end does not answer. */
  public Optional<Answer> postcodes(String prefix) {
    HttpUrl.Builder url =
        new HttpUrl.Builder().scheme("http").host("x").addPathSegments("v1/postcodes");
    return frontEnds.askQuietly(Call.get(Call.relative(url, "prefix", prefix)));
  }

  public Answer restaurant(String restaurantId) {
    return frontEnds.send(Call.get("/v1/restaurants/" + Call.segment(restaurantId)));
  }

  public Answer menu(String restaurantId) {
    return frontEnds.send(Call.get("/v1/restaurants/" + Call.segment(restaurantId) + "/menu"));
  }

  /**
   * @param date in London; null for today
   * @param postcode null if the food is collected
   */
  public Answer slots(String restaurantId, String date, String postcode) {
    HttpUrl.Builder url =
        new HttpUrl.Builder()
            .scheme("http")
            .host("x")
            .addPathSegments("v1/restaurants")
            .addPathSegment(restaurantId)
            .addPathSegment("slots");
    return frontEnds.send(Call.get(Call.relative(url, "date", date, "postcode", postcode)));
  }

  public Answer quote(QuoteRequest request) {
    return frontEnds.send(Call.ask("/v1/quotes", OrderBody.json(request)));
  }

  /** Places an order. Another try with the same key is the same order. */
  public Answer place(OrderRequest request, String idempotencyKey) {
    frontEnds.ensureGuest();
    return frontEnds.send(Call.write("/v1/orders", OrderBody.json(request), idempotencyKey));
  }

  public Answer order(String orderId) {
    return frontEnds.send(Call.get("/v1/orders/" + Call.segment(orderId)));
  }

  /** Sends the order to the watcher now and after every change. */
  public LiveStream follow(String orderId, Consumer<JsonNode> watcher) {
    return frontEnds.watch(List.of(Watch.order(orderId, watcher)), () -> {});
  }

  public Answer orders(Integer limit, String cursor) {
    return frontEnds.send(
        Call.get(
            Call.relative(
                new HttpUrl.Builder().scheme("http").host("x").addPathSegments("v1/orders"),
                "limit",
                limit == null ? null : limit.toString(),
                "cursor",
                cursor)));
  }

  public Answer cancel(String orderId, String reason, String idempotencyKey) {
    ObjectNode body = JsonNodeFactory.instance.objectNode();
    if (reason != null) {
      body.put("reason", reason);
    }
    return move(orderId, "cancel", body, idempotencyKey);
  }

  /**
   * @param word the status change, such as accept
   */
  public Answer move(String orderId, String word, ObjectNode body, String idempotencyKey) {
    String relative = "/v1/orders/" + Call.segment(orderId) + "/" + word;
    return frontEnds.send(Call.write(relative, body, idempotencyKey));
  }

  /**
   * @param status open or all
   */
  public Answer inbox(String restaurantId, String status, String limit, String cursor) {
    return frontEnds.send(
        Call.get(
            Call.relative(
                inboxOf(restaurantId), "status", status, "limit", limit, "cursor", cursor)));
  }

  /**
   * Sends the restaurant's open orders to the watcher now and after every change.
   *
   * @param onEnd run if the front end refuses to continue
   */
  public LiveStream followInbox(String restaurantId, Consumer<JsonNode> watcher, Runnable onEnd) {
    return frontEnds.watch(List.of(Watch.orders(restaurantId, watcher)), onEnd);
  }

  /** The same, and its orders for later, in one stream. */
  public LiveStream followInbox(
      String restaurantId, Consumer<JsonNode> open, Consumer<JsonNode> later, Runnable onEnd) {
    return frontEnds.watch(
        List.of(Watch.orders(restaurantId, open), Watch.later(restaurantId, later)), onEnd);
  }

  private static HttpUrl.Builder inboxOf(String restaurantId) {
    return new HttpUrl.Builder()
        .scheme("http")
        .host("x")
        .addPathSegments("v1/restaurants")
        .addPathSegment(restaurantId)
        .addPathSegment("orders");
  }

  /**
   * @param restaurantId null for all
   */
  public Answer deliveries(boolean mine, String restaurantId, String limit, String cursor) {
    return frontEnds.send(
        Call.get(
            Call.relative(
                new HttpUrl.Builder().scheme("http").host("x").addPathSegments("v1/deliveries"),
                "mine",
                mine ? "true" : null,
                "restaurantId",
                restaurantId,
                "limit",
                limit,
                "cursor",
                cursor)));
  }

  /** The deliveries in an area that nobody has claimed, the nearest first. */
  public Answer deliveries(Area area, String limit, String cursor) {
    String relative =
        Call.relative(
            new HttpUrl.Builder().scheme("http").host("x").addPathSegments("v1/deliveries"),
            "postcode",
            area.postcode(),
            "withinMetres",
            String.valueOf(area.withinMetres()),
            "limit",
            limit,
            "cursor",
            cursor);
    try {
      return frontEnds.send(Call.get(relative));
    } catch (RequestFailed e) {
      if (!e.problem().detail().startsWith(UNKNOWN_PARAMETER)) {
        throw e;
      }
      String why =
          "This server is of an earlier release, which has no areas. Leave out --postcode.";
      throw new RequestFailed(e.problem().withDetail(why), null);
    }
  }

  /**
   * Follows the deliveries that nobody has claimed and the courier's own, in one stream.
   *
   * @param area empty for the offers of all places
   * @param onEnd run if the front end refuses to continue
   */
  public LiveStream followDeliveries(
      Optional<Area> area, Consumer<JsonNode> offers, Consumer<JsonNode> claimed, Runnable onEnd) {
    Watch offered =
        area.map(near -> Watch.offers(near.postcode(), near.withinMetres(), offers))
            .orElseGet(() -> Watch.offers(offers));
    return frontEnds.watch(List.of(offered, Watch.claimed(claimed)), onEnd);
  }

  /**
   * @param kind ACCOUNT or RESTAURANT
   */
  public Answer registerName(String kind, String name, String idempotencyKey) {
    frontEnds.ensureGuest();
    ObjectNode body = JsonNodeFactory.instance.objectNode().put("kind", kind).put("name", name);
    return frontEnds.send(Call.write("/v1/names", body, idempotencyKey));
  }

  public Answer claim(String orderId, String idempotencyKey) {
    return ofDelivery(orderId, "claim", idempotencyKey);
  }

  public Answer release(String orderId, String idempotencyKey) {
    return ofDelivery(orderId, "release", idempotencyKey);
  }

  private Answer ofDelivery(String orderId, String command, String idempotencyKey) {
    frontEnds.ensureGuest();
    return move(orderId, command, JsonNodeFactory.instance.objectNode(), idempotencyKey);
  }

  /**
   * @param portions null for no limit
   * @param credential the cluster's; null if the session is logged in as the owner or an operator
   */
  public Answer setStock(
      String restaurantId,
      String itemId,
      Integer portions,
      String idempotencyKey,
      String credential) {
    frontEnds.ensureGuest();
    String relative =
        "/v1/restaurants/"
            + Call.segment(restaurantId)
            + "/menu/items/"
            + Call.segment(itemId)
            + "/stock";
    ObjectNode body = JsonNodeFactory.instance.objectNode().put("portions", portions);
    return frontEnds.send(Call.put(relative, body, idempotencyKey).as(credential));
  }

  /**
   * @param limitPerCustomer null for no limit
   * @param credential the cluster's; null if the session is logged in as an operator
   */
  public Answer issueVoucher(
      String code,
      long discountPence,
      int limit,
      Integer limitPerCustomer,
      String idempotencyKey,
      String credential) {
    frontEnds.ensureGuest();
    ObjectNode body =
        JsonNodeFactory.instance
            .objectNode()
            .put("code", code)
            .put("discountPence", discountPence)
            .put("limit", limit);
    if (limitPerCustomer != null) {
      body.put("limitPerCustomer", limitPerCustomer);
    }
    return frontEnds.send(Call.write("/v1/vouchers", body, idempotencyKey).as(credential));
  }

  public AccountCalls accounts() {
    return new AccountCalls(frontEnds);
  }

  public TalkApi talk() {
    return new TalkApi(frontEnds);
  }

  public KitchenCalls kitchen() {
    return new KitchenCalls(frontEnds);
  }

  public FavouriteCalls favourites() {
    return new FavouriteCalls(frontEnds);
  }

  public Answer cluster() {
    return frontEnds.send(Call.get("/v1/cluster"));
  }

  /** Which replica managers have an order. */
  public Answer placesOf(String orderId) {
    return frontEnds.send(Call.get("/v1/cluster/orders/" + Call.segment(orderId)));
  }

  /** Places an order that no kitchen sees. */
  public Answer testOrder(String idempotencyKey) {
    frontEnds.ensureGuest();
    ObjectNode nothing = JsonNodeFactory.instance.objectNode();
    return frontEnds.send(Call.write("/v1/cluster/test-orders", nothing, idempotencyKey));
  }
}
