package grapevine.client.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.client.endtoend.CheckedHttp.CheckedResponse;
import grapevine.ordering.orders.OrderRequest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The answers of a real cluster must match docs/openapi.yaml. */
class RealAnswersTest {
  private static final String[] OPERATOR = {
    "Grapevine-Credential", RunningCluster.KEY.linkCredential()
  };

  @TempDir static Path folder;

  @RegisterExtension
  private static final RunningCluster cluster = new RunningCluster(() -> folder, 3, 1);

  private final String frontEnd = cluster.frontEnd(1);

  private final CheckedHttp http = new CheckedHttp();

  @Test
  void every_restaurant_with_its_menu() {
    String cursor = "";
    int menus = 0;
    do {
      JsonNode page = get("/v1/restaurants?postcode=DH1%203LE&limit=7" + cursor).json();
      for (JsonNode restaurant : page.path("items")) {
        String path = "/v1/restaurants/" + restaurant.path("id").asText();
        assertThat(get(path).status()).isEqualTo(200);
        assertThat(get(path + "/menu").status()).isEqualTo(200);
        menus++;
      }
      JsonNode next = page.path("nextCursor");
      cursor = next.isNull() ? "" : "&cursor=" + next.asText();
    } while (!cursor.isEmpty());
    assertThat(menus).isGreaterThan(5);
  }

  @Test
  void an_order_with_messages_and_a_review() {
    OrderRequest basket = new Customer(folder.resolve("ann.json")).basket(frontEnd);
    String body = CheckedHttp.order(basket);
    CheckedResponse placed = post("/v1/orders", body, "k1");
    assertThat(placed.status()).isEqualTo(201);
    String order = placed.headers().get("Location");
    String[] guest = {"Grapevine-Guest", placed.headers().get("Grapevine-Guest")};
    String[] ann = after(placed, guest);
    assertThat(get("/v1/orders", ann).json().path("items")).hasSize(1);
    CheckedResponse written = post(order + "/messages", "{\"text\":\"Hi\"}", "k2", ann);
    assertThat(written.status()).isEqualTo(201);
    assertThat(get(order + "/messages", after(written, guest)).json().path("items")).hasSize(1);
    assertThat(http.put(frontEnd + order + "/review", "{\"stars\":5}", ann).status())
        .isEqualTo(409);
    assertThat(post(order + "/accept", "{}", "k3", ann).status()).isEqualTo(403);
    CheckedResponse cancelled = post(order + "/cancel", "{\"reason\":\"Late\"}", "k4", ann);
    assertThat(cancelled.status()).isEqualTo(200);
    assertThat(get(order, after(cancelled, guest)).json().path("status").asText())
        .isEqualTo("CANCELLED");
    assertThat(post("/v1/orders", body, "k1").status()).isEqualTo(200);
  }

  @Test
  void an_account_and_its_restaurant() {
    String vine = "{\"name\":\"Vine\",\"password\":\"correct horse\",\"role\":\"RESTAURANT\"}";
    CheckedResponse created = post("/v1/accounts", vine, "real", OPERATOR);
    assertThat(created.status()).isEqualTo(201);
    CheckedResponse loggedIn =
        http.post(
            frontEnd + "/v1/sessions",
            vine.replace(",\"role\":\"RESTAURANT\"", ""),
            after(created));
    String id = get("/v1/restaurants?postcode=DH13LE").json().at("/items/0/id").asText();
    String owner = frontEnd + "/v1/restaurants/" + id + "/owner";
    CheckedResponse given = http.put(owner, "{\"account\":\"vine\"}", after(created, OPERATOR));
    assertThat(given.status()).isEqualTo(200);
    String[] session =
        after(given, "Authorization", "Bearer " + loggedIn.json().path("session").asText());
    assertThat(get("/v1/sessions", session).json().path("restaurants")).hasSize(1);
    assertThat(get("/v1/restaurants/" + id + "/orders?status=all", session).status())
        .isEqualTo(200);
    assertThat(get("/v1/messages", session).status()).isEqualTo(200);
    assertThat(get("/v1/accounts", after(created, OPERATOR)).json().path("items")).hasSize(1);
    assertThat(get("/v1/cluster").status()).isEqualTo(200);
    assertThat(get("/v1/restaurants/" + id + "/reviews").status()).isEqualTo(200);
    assertThat(get("/v1/orders?cursor=nonsense").status()).isEqualTo(400);
  }

  /** Adds the token of an answer. Without it, a replica manager that is behind may answer. */
  private static String[] after(CheckedResponse answer, String... headers) {
    return Stream.concat(
            Stream.of(headers), Stream.of("Causal-Token", answer.headers().get("Causal-Token")))
        .toArray(String[]::new);
  }

  private CheckedResponse post(String path, String json, String key, String... headers) {
    List<String> all = new ArrayList<>(Arrays.asList(headers));
    all.addAll(List.of("Idempotency-Key", key));
    return http.post(frontEnd + path, json, all.toArray(String[]::new));
  }

  private CheckedResponse get(String path, String... headers) {
    return http.get(frontEnd + path, headers);
  }
}
