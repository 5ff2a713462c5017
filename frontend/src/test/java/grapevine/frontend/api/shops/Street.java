package grapevine.frontend.api.shops;

import static grapevine.frontend.fake.Shop.done;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.common.Json;
import grapevine.frontend.contract.ContractInterceptor;
import grapevine.frontend.fake.HttpAnswer;
import grapevine.frontend.fake.Person;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.ordering.accounts.Role;
import java.io.IOException;
import okhttp3.Response;

/** Restaurants that one owner opens, and the pages that a stranger gets of them. */
record Street(RunningFrontEnd frontEnd) {
  record Page(int status, String location, String tag, String text) {}

  static String photo(int number) {
    return "/photos/" + "%064x".formatted(number);
  }

  String uploaded(int number) {
    return frontEnd.cluster().photos().pretend(photo(number));
  }

  static String path(String id) {
    return "/v1/restaurants/" + id;
  }

  Person owner() {
    return Person.account(frontEnd, "owner", Role.RESTAURANT);
  }

  HttpAnswer set(String settings) {
    return Person.account(frontEnd, "boss", Role.OPERATOR).put("/v1/settings", settings);
  }

  /** Returns its id. */
  String open(String name) {
    ObjectNode profile = Json.mapper().createObjectNode();
    profile.put("name", name).put("postcode", "DH1 3LE").putArray("cuisines").add("chinese");
    return done(post("/v1/restaurants", profile)).path("restaurantId").asText();
  }

  /** Returns its id. */
  String addDish(String id, String name) {
    String dish = "{'category':'Mains','name':'" + name + "','pricePence':500}";
    return done(owner().post(path(id) + "/menu/items", dish)).path("id").asText();
  }

  HttpAnswer post(String path, JsonNode body) {
    return owner().post(path, body.toString().replace("'", "\\u0027"));
  }

  JsonNode shop(String id) {
    return done(frontEnd.get(path(id) + "/shop"));
  }

  String address(String id) {
    return shop(id).path("address").asText();
  }

  HttpAnswer change(String id, String body) {
    return owner().put(path(id) + "/shop", body);
  }

  /** Follows no redirect. */
  Page visit(String path, String... headers) throws IOException {
    var browser =
        frontEnd
            .uncheckedClient()
            .newBuilder()
            .followRedirects(false)
            .addInterceptor(ContractInterceptor.ofAnswers(frontEnd.coverage()))
            .build();
    var request = frontEnd.request(path, headers).header("Accept", "text/html").build();
    try (Response got = browser.newCall(request).execute()) {
      assertThat(got.header("Set-Cookie")).isNull();
      return new Page(got.code(), got.header("Location"), got.header("ETag"), got.body().string());
    }
  }
}
