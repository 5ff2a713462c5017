package grapevine.serve;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.common.Json;
import java.net.http.HttpResponse;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/** Somebody who sends requests to a real shop. Bodies have ' for quotes, and gaps for values. */
@NullMarked
record Caller(BackedUpShop shop, Map<String, String> headers) {
  static final String PASSWORD = "invented words for a test";

  static Caller stranger(BackedUpShop shop) {
    return new Caller(shop, Map.of());
  }

  static Caller withClusterKey(BackedUpShop shop) throws Exception {
    return stranger(shop).with("Grapevine-Credential", shop.directory().key().linkCredential());
  }

  /**
   * @param answer to a login or a pairing
   */
  static Caller withSession(BackedUpShop shop, JsonNode answer) {
    return stranger(shop).with("Authorization", "Bearer " + answer.path("session").asText());
  }

  static Caller loggedIn(BackedUpShop shop, String name, String password) throws Exception {
    return withSession(
        shop,
        stranger(shop).done("POST /v1/sessions", "{'name':'%s','password':'%s'}", name, password));
  }

  Caller with(String header, String value) {
    Map<String, String> more = new TreeMap<>(headers);
    more.put(header, value);
    return new Caller(shop, more);
  }

  /** Returns the new account's id. */
  String createAccount(String name, String role) throws Exception {
    String account = "{'name':'%s','password':'%s','role':'%s'}";
    return done("POST /v1/accounts", account, name, PASSWORD, role).path("id").asText();
  }

  /** Returns the invitation's secret. */
  String invite(String restaurantId, String job) throws Exception {
    String link = "{'purpose':'STAFF','restaurantId':'%s','job':'%s'}";
    return done("POST /v1/links", link, restaurantId, job).path("secret").asText();
  }

  /** Invites somebody who has no account yet, and logs them in. */
  Caller hire(String restaurantId, String job, String name) throws Exception {
    String use = "{'secret':'%s','name':'%s','password':'%s'}";
    stranger(shop).done("POST /v1/links/use", use, invite(restaurantId, job), name, PASSWORD);
    return loggedIn(shop, name, PASSWORD);
  }

  String accountId() throws Exception {
    return done("GET /v1/sessions", "").at("/account/id").asText();
  }

  /**
   * @param request the method and the path
   */
  HttpResponse<String> send(String request, String body, Object... values) throws Exception {
    String[] parts = request.split(" ", 2);
    return shop.send(parts[0], parts[1], body.replace('\'', '"').formatted(values), headers);
  }

  JsonNode done(String request, String body, Object... values) throws Exception {
    HttpResponse<String> answer = send(request, body, values);
    assertThat(answer.statusCode()).as("%s: %s", request, answer.body()).isBetween(200, 299);
    return Json.read(answer.body(), JsonNode.class);
  }

  /** False if the caller lacks the access. Any other failure fails the test. */
  boolean may(String request, String body, Object... values) throws Exception {
    HttpResponse<String> answer = send(request, body, values);
    assertThat(answer.statusCode())
        .as("%s: %s", request, answer.body())
        .isIn(200, 201, 401, 403, 404, 410);
    return answer.statusCode() < 300;
  }
}
