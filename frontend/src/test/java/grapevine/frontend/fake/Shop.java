package grapevine.frontend.fake;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.common.Json;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.accounts.Role;
import java.util.UUID;

/**
 * A restaurant that its owner has opened through the API, by default at DH1 3LE. It is always open.
 */
public final class Shop {
  private final RunningFrontEnd frontEnd;
  private final String id;
  private int keys;

  public Shop(RunningFrontEnd frontEnd) {
    this(frontEnd, "DH1 3LE");
  }

  public Shop(RunningFrontEnd frontEnd, String postcode) {
    this.frontEnd = frontEnd;
    String profile = "{\"name\":\"Oak\",\"postcode\":\"" + postcode + "\",\"cuisines\":[\"pies\"]}";
    String[] headers = {"Authorization", owner(), "Idempotency-Key", UUID.randomUUID().toString()};
    id = done(frontEnd.post("/v1/restaurants", profile, headers)).path("restaurantId").asText();
    put("/hours", "{'hours':{'mon-sun':[['00:00','00:00']]}}");
  }

  public String id() {
    return id;
  }

  /** A new session each time, because tests move the clock by days. */
  public String owner() {
    return frontEnd.bearer("owner", Role.RESTAURANT);
  }

  public JsonNode get(String path) {
    return done(frontEnd.get("/v1/restaurants/" + id + path, "Authorization", owner()));
  }

  /** Changes a setting. The body has single quotes for double ones. */
  public JsonNode put(String path, String body) {
    String json = body.replace('\'', '"');
    return done(frontEnd.put("/v1/restaurants/" + id + path, json, "Authorization", owner()));
  }

  /** Returns the dish's id. */
  public String addDish(String heading, String name, int pence) {
    ObjectNode dish = Json.mapper().createObjectNode();
    dish.put("category", heading).put("name", name).put("pricePence", pence);
    HttpAnswer added = post("/v1/restaurants/" + id + "/menu/items", dish.toString(), owner());
    return done(added).path("id").asText();
  }

  /** One of each dish, for collection as soon as possible. */
  public ObjectNode basket(String... itemIds) {
    ObjectNode basket = Json.mapper().createObjectNode();
    basket.put("restaurantId", id).put("service", "COLLECTION").put("postcode", "DH1 3LE");
    for (String itemId : itemIds) {
      basket
          .withArray("lines")
          .addObject()
          .put("itemId", itemId)
          .put("quantity", 1)
          .putArray("choices");
    }
    return basket;
  }

  public JsonNode quote(String customer, ObjectNode basket) {
    String session = frontEnd.bearer(customer, Role.CUSTOMER);
    return done(frontEnd.post("/v1/quotes", basket.toString(), "Authorization", session));
  }

  public HttpAnswer order(String customer, ObjectNode basket) {
    ObjectNode order = basket.deepCopy();
    order
        .putObject("deliverTo")
        .put("name", customer)
        .put("line1", "1 Stockton Road")
        .put("phone", "07700 900123");
    return post("/v1/orders", order.toString(), frontEnd.bearer(customer, Role.CUSTOMER));
  }

  /** The restaurant gives commands such as accept, one after the other. */
  public void work(String orderId, String... commands) {
    for (String command : commands) {
      done(post("/v1/orders/" + orderId + "/" + command, "{}", owner()));
    }
  }

  public void issueVoucher(String code, int pence, int limit, int each) {
    String voucher = "{\"code\":\"%s\",\"discountPence\":%d,\"limit\":%d,\"limitPerCustomer\":%d}";
    done(
        post(
            "/v1/vouchers",
            voucher.formatted(code, pence, limit, each),
            frontEnd.bearer("boss", Role.OPERATOR)));
  }

  public void setClock(String time) {
    frontEnd.setClock(Rfc3339.toMillis(time));
  }

  public HttpAnswer post(String path, String body, String session) {
    return frontEnd.post(path, body, "Authorization", session, "Idempotency-Key", id + ++keys);
  }

  public static JsonNode done(HttpAnswer answer) {
    assertThat(answer.status()).as(answer.json().toString()).isBetween(200, 201);
    return answer.json();
  }
}
