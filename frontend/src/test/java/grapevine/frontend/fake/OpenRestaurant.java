package grapevine.frontend.fake;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.common.Json;
import grapevine.ordering.accounts.Role;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** A new restaurant that is always open, and what its owner and its customers can do with it. */
public final class OpenRestaurant {
  public final String id;
  private final RunningFrontEnd frontEnd;
  private final String bearer;
  private final String menu;

  public OpenRestaurant(RunningFrontEnd frontEnd, String name) {
    this.frontEnd = frontEnd;
    bearer = frontEnd.bearer("a-" + UUID.randomUUID(), Role.RESTAURANT);
    String profile = "{\"name\":\"" + name + "\",\"postcode\":\"DH1 3LE\"}";
    id = done(frontEnd.post("/v1/restaurants", profile, once())).path("restaurantId").asText();
    menu = "/v1/restaurants/" + id + "/menu";
    String allWeek = "{\"hours\":{\"mon-sun\":[[\"00:00\",\"00:00\"]]}}";
    done(frontEnd.put("/v1/restaurants/" + id + "/hours", allWeek, once()));
  }

  public JsonNode imports(String file) {
    return done(frontEnd.file(menu + "/import", file, once()));
  }

  public JsonNode replaces(String file) {
    return done(frontEnd.file(menu + "/import?replace=true", file, once()));
  }

  /** The body has single quotes for double ones. */
  public JsonNode adds(String body) {
    return done(frontEnd.post(menu + "/items", body.replace('\'', '"'), once()));
  }

  /** The body has single quotes for double ones. */
  public JsonNode edits(String itemId, String body) {
    return done(frontEnd.put(menu + "/items/" + itemId, body.replace('\'', '"'), once()));
  }

  public JsonNode dish(String itemId) {
    return done(frontEnd.get(menu + "/items/" + itemId, "Authorization", bearer));
  }

  public JsonNode exported() {
    return done(frontEnd.get(menu + "/export?format=json", "Authorization", bearer));
  }

  public JsonNode menu() {
    return done(frontEnd.get(menu));
  }

  public List<JsonNode> dishes() {
    List<JsonNode> dishes = new ArrayList<>();
    menu().path("categories").forEach(category -> category.path("items").forEach(dishes::add));
    return dishes;
  }

  /** The names of the dishes by heading, in the order in which customers see them. */
  public Map<String, List<String>> outline() {
    Map<String, List<String>> outline = new LinkedHashMap<>();
    for (JsonNode category : menu().path("categories")) {
      List<String> names = new ArrayList<>();
      category.path("items").forEach(item -> names.add(item.path("name").asText()));
      outline.put(category.path("name").asText(), names);
    }
    return outline;
  }

  /** The line of one dish, which has to be the same in a quote and in an order. */
  public JsonNode line(String itemId, List<String> choices) {
    String basket =
        "{\"restaurantId\":\"%s\",\"service\":\"COLLECTION\",\"lines\":[{\"itemId\":\"%s\",\"quantity\":1,\"choices\":%s}]}"
            .formatted(id, itemId, Json.mapper().valueToTree(choices));
    HttpAnswer quote = frontEnd.post("/v1/quotes", basket);
    JsonNode quoted = done(quote).at("/lines/0");
    String key = UUID.randomUUID().toString();
    JsonNode ordered =
        done(frontEnd.post(
                "/v1/orders",
                basket,
                "Idempotency-Key",
                key,
                "Causal-Token",
                quote.header("Causal-Token")))
            .at("/lines/0");
    assertThat(ordered).isEqualTo(quoted);
    return quoted;
  }

  public boolean isFoundBy(String words) {
    String search = "/v1/restaurants?postcode=DH13LE&limit=100&q=" + words.replace(" ", "%20");
    return done(frontEnd.get(search)).path("items").findValuesAsText("id").contains(id);
  }

  private String[] once() {
    return new String[] {"Authorization", bearer, "Idempotency-Key", UUID.randomUUID().toString()};
  }

  private static JsonNode done(HttpAnswer answer) {
    assertThat(answer.status()).as("%s", answer.json()).isBetween(200, 201);
    return answer.json();
  }
}
