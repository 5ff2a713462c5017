package grapevine.client.endtoend;

import static grapevine.api.internal.Call.segment;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.api.internal.Answer;
import grapevine.api.internal.Call;
import grapevine.api.internal.FrontEndFailover;
import grapevine.api.internal.LiveStream;
import grapevine.api.internal.WatchTarget;
import grapevine.common.Json;
import grapevine.ordering.orders.OrderRequest;
import grapevine.ordering.orders.QuoteRequest;
import java.nio.file.Path;
import java.util.List;
import okhttp3.HttpUrl;
import okhttp3.RequestBody;

/**
 * The calls that a {@link Customer} makes at one front end. They use the library's internals,
 * because the tests look at the JSON as it was sent, and share one session between front ends.
 */
record Calls(FrontEndFailover frontEnds) {
  /** The parameters are names and values in turn. */
  Answer get(String path, String... parameters) {
    HttpUrl.Builder url = HttpUrl.get("http://front-end.invalid" + path).newBuilder();
    return frontEnds.send(Call.get(Call.relative(url, parameters)));
  }

  Answer write(String method, String path, JsonNode body, String key, String credential) {
    frontEnds.ensureGuest();
    return frontEnds.send(new Call(method, path, body, key, credential, null, false));
  }

  Answer restaurants(String... parameters) {
    return get("/v1/restaurants", parameters);
  }

  Answer menu(String restaurantId) {
    return get(restaurant(restaurantId) + "/menu");
  }

  Answer quote(QuoteRequest request) {
    return frontEnds.send(Call.ask("/v1/quotes", Json.mapper().valueToTree(request)));
  }

  Answer place(OrderRequest request, String key) {
    return post("/v1/orders", Json.mapper().valueToTree(request), key);
  }

  Answer order(String orderId) {
    return get("/v1/orders/" + orderId);
  }

  Answer orders() {
    return get("/v1/orders");
  }

  Answer cancel(String orderId, String reason, String key) {
    return post("/v1/orders/" + orderId + "/cancel", body().put("reason", reason), key);
  }

  /** Changes an order's status with a word such as accept. */
  Answer move(String orderId, String word, String key) {
    return post("/v1/orders/" + orderId + "/" + word, body(), key);
  }

  Answer cluster() {
    return get("/v1/cluster");
  }

  Answer create(String name, String password, String role, String key, String credential) {
    ObjectNode account = body().put("name", name).put("password", password).put("role", role);
    return write("POST", "/v1/accounts", account, key, credential);
  }

  Answer delete(String name, String key, String credential) {
    return write("DELETE", "/v1/accounts/" + segment(name), null, key, credential);
  }

  Answer own(String restaurantId, String account, String key, String credential) {
    String path = restaurant(restaurantId) + "/owner";
    return write("PUT", path, body().put("account", account), key, credential);
  }

  Answer logIn(String name, String password) {
    return frontEnds.logIn(name, password, null);
  }

  Answer logOut() {
    return frontEnds.logOut();
  }

  Answer whoAmI() {
    return get("/v1/sessions");
  }

  Answer open(ObjectNode profile, String key) {
    return post("/v1/restaurants", profile, key);
  }

  /** Changes a part of a restaurant, such as its hours. */
  Answer set(String restaurantId, String part, JsonNode body, String key) {
    return write("PUT", restaurant(restaurantId) + "/" + part, body, key, null);
  }

  Answer importMenu(String restaurantId, Path file, String key) {
    String path = restaurant(restaurantId) + "/menu/import";
    RequestBody menu = RequestBody.create(file.toFile(), null);
    return frontEnds.send(new Call("POST", path, null, key, null, menu, false));
  }

  Answer setStock(String restaurantId, String itemId, int portions, String key, String credential) {
    String path = restaurant(restaurantId) + "/menu/items/" + segment(itemId) + "/stock";
    return write("PUT", path, body().put("portions", portions), key, credential);
  }

  Answer postNotice(String text, String key) {
    return post("/v1/notices", body().put("text", text), key);
  }

  Answer sendToAccount(String to, String text, String key) {
    return post("/v1/messages", body().put("to", to).put("text", text), key);
  }

  Answer sendToOrder(String orderId, String text, String key) {
    return post("/v1/orders/" + orderId + "/messages", body().put("text", text), key);
  }

  Answer markRead(List<String> ids, String key) {
    return post("/v1/messages/read", body().putPOJO("ids", ids), key);
  }

  LiveStream watch(WatchTarget... watches) {
    return frontEnds.watch(List.of(watches), isConnected -> {}, reason -> {});
  }

  private Answer post(String path, JsonNode body, String key) {
    return write("POST", path, body, key, null);
  }

  private static String restaurant(String id) {
    return "/v1/restaurants/" + segment(id);
  }

  private static ObjectNode body() {
    return Json.mapper().createObjectNode();
  }
}
