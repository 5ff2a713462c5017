package grapevine.api;

import static grapevine.api.TwoFrontEnds.json;
import static grapevine.api.TwoFrontEnds.next;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import mockwebserver3.RecordedRequest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

class RequestTest {
  @RegisterExtension private final TwoFrontEnds cluster = new TwoFrontEnds();

  @Test
  void values_cannot_become_another_path() {
    assertThat(Request.get("/v1/orders/{orderId}/basket", "a/../b?c#d%"))
        .hasToString("GET /v1/orders/a%2F..%2Fb%3Fc%23d%25/basket");
    assertThat(Request.get("/v1/notices").withParameter("cursor", "a&b=c+d"))
        .hasToString("GET /v1/notices?cursor=a%26b%3Dc%2Bd");
  }

  @Test
  void each_value_in_braces_must_be_given() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Request.get("/v1/orders/{orderId}"))
        .withMessageContaining("1 values in braces, but 0 were given");
    assertThatIllegalArgumentException().isThrownBy(() -> Request.get("/v1/orders", "o-77"));
  }

  @Test
  void a_session_is_never_sent_to_another_host() {
    for (String path : new String[] {"//example.com/", "/\\example.com/", "http://example.com/"}) {
      assertThatIllegalArgumentException()
          .isThrownBy(() -> Request.get(path))
          .withMessageContaining("is not a path");
    }
  }

  /** Without its dots, such a path begins with //, as the address of a host does. */
  @Test
  void a_path_that_looks_like_a_host_stays_at_the_front_end() throws Exception {
    String host = cluster.second.getHostName() + ":" + cluster.second.getPort();
    cluster.first.enqueue(json(200, "{}").build());
    cluster.second.enqueue(json(200, "{}").build());

    cluster.user.send(Request.get("/v1/..//" + host + "/x"));

    assertThat(cluster.second.getRequestCount()).isZero();
    assertThat(next(cluster.first).getTarget()).isEqualTo("//" + host + "/x");
  }

  @Test
  void a_response_tells_that_a_write_was_replayed() throws Exception {
    cluster.quoted();
    cluster.first.enqueue(json(200, "{ }").addHeader("Idempotent-Replayed", "true").build());

    Response response = cluster.user.exchange(Request.post("/v1/notices"));

    assertThat(List.of(response.status(), response.json(), response.isReplayed()))
        .isEqualTo(List.of(200, "{ }", true));
  }

  @Test
  void what_a_program_can_do_without_is_asked_for_once() {
    cluster.first.enqueue(json(503, "{}").build());

    assertThat(cluster.user.tryOnce(Request.post("/v1/quotes").withoutKey())).isEmpty();

    assertThat(cluster.first.getRequestCount()).isEqualTo(1);
    assertThat(cluster.second.getRequestCount()).isZero();
    assertThat(cluster.notices).isEmpty();
    assertThatIllegalArgumentException()
        .isThrownBy(() -> cluster.user.tryOnce(Request.post("/v1/notices")));
  }

  @Test
  void a_write_has_a_key_and_a_body() throws Exception {
    cluster.quoted();
    cluster.first.enqueue(json(201, "{\"id\":\"n-1\"}").build());
    Request notice = Request.post("/v1/notices").withJson("{\"text\":\"Hello\"}");
    assertThat(cluster.user.send(notice)).isEqualTo("{\"id\":\"n-1\"}");

    RecordedRequest sent = next(cluster.first);
    assertThat(sent.getTarget()).isEqualTo("/v1/notices");
    assertThat(sent.getHeaders().get("Idempotency-Key")).hasSize(36);
    assertThat(sent.getBody().utf8()).isEqualTo("{\"text\":\"Hello\"}");
  }

  @Test
  void files_can_be_sent_and_received(@TempDir Path folder) throws Exception {
    cluster.quoted();
    Path menu = Files.writeString(folder.resolve("menu.csv"), "name,price\nChana,7.50\n");
    cluster.first.enqueue(json(200, "{}").build());
    cluster.user.send(Request.post("/v1/restaurants/{id}/menu/import", "vine").withFile(menu));
    assertThat(next(cluster.first).getBody().utf8()).isEqualTo(Files.readString(menu));

    cluster.first.enqueue(json(200, "not,json").setHeader("Content-Type", "text/csv").build());
    Request export = Request.get("/v1/restaurants/{id}/menu/export", "vine");
    assertThat(cluster.user.download(export)).asString().isEqualTo("not,json");
  }

  @Test
  void what_makes_no_sense_is_refused_before_it_is_sent() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Request.post("/v1/notices").withJson("{text: Hello"))
        .withMessageContaining("not JSON");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Request.get("/v1/notices").withJson("{}"))
        .withMessageContaining("a GET has no body");
    assertThatIllegalArgumentException().isThrownBy(() -> Request.get("/v1/orders").withKey("k"));
  }
}
