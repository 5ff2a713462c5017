package grapevine.client;

import static grapevine.client.ClientFixture.json;
import static grapevine.client.ClientFixture.problem;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.attribute.PosixFilePermissions;
import mockwebserver3.MockResponse;
import org.junit.jupiter.api.Test;

/** The guest identity and the causal token are kept between two runs of the client. */
class SessionTest extends ClientTestBase {
  @Test
  void guest_and_newest_token_are_sent_by_the_next_process() throws Exception {
    answerWith("guest-1", "token-1");
    answerWith(null, "token-2");
    answerWith(null, "token-3");
    client.runFirst("orders");
    client.runFirst("orders");
    client.runFirst("orders");

    var first = client.first.takeRequest().getHeaders();
    assertThat(first.get("Grapevine-Guest")).isNull();
    assertThat(first.get("Causal-Token")).isNull();
    assertThat(client.first.takeRequest().getHeaders().get("Causal-Token")).isEqualTo("token-1");
    var third = client.first.takeRequest().getHeaders();
    assertThat(third.get("Grapevine-Guest")).isEqualTo("guest-1");
    assertThat(third.get("Causal-Token")).isEqualTo("token-2");
  }

  @Test
  void the_file_is_readable_by_its_owner_only_and_nothing_is_left_beside_it() throws Exception {
    answerWith("guest-1", "token-1");
    client.runFirst("orders");

    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(client.session)))
        .isEqualTo("rw-------");
    try (var files = Files.list(client.session.getParent())) {
      assertThat(files).containsExactly(client.session);
    }
  }

  @Test
  void a_refused_token_is_dropped_and_the_call_repeated_once_without_it() throws Exception {
    answerWith("guest-1", "old-token");
    client.first.enqueue(problem(400, "TOKEN_INVALID"));
    answerWith(null, "new-token");
    client.runFirst("orders");
    assertThat(client.runFirst("orders")).isZero();

    assertThat(client.errText).contains("TOKEN_INVALID", "without it");
    client.first.takeRequest();
    assertThat(client.first.takeRequest().getHeaders().get("Causal-Token")).isEqualTo("old-token");
    var repeated = client.first.takeRequest().getHeaders();
    assertThat(repeated.get("Causal-Token")).isNull();
    assertThat(repeated.get("Grapevine-Guest")).isEqualTo("guest-1");
    assertThat(Files.readString(client.session)).contains("new-token");
  }

  /** After a restore. Any other code that starts with TOKEN_ is handled alike. */
  @Test
  void a_token_of_lost_data_is_dropped_with_one_notice() throws Exception {
    answerWith("guest-1", "old-token");
    client.first.enqueue(problem(400, "TOKEN_DATA_LOST"));
    answerWith(null, "new-token");
    answerWith(null, "newer-token");
    client.runFirst("orders");
    assertThat(client.runFirst("orders")).isZero();
    assertThat(client.errText).containsOnlyOnce("restored from a backup");
    assertThat(client.runFirst("orders")).isZero();
    assertThat(client.errText).doesNotContain("restored from a backup");

    client.first.takeRequest();
    client.first.takeRequest();
    var repeated = client.first.takeRequest().getHeaders();
    assertThat(repeated.get("Causal-Token")).isNull();
    assertThat(repeated.get("Grapevine-Guest")).isEqualTo("guest-1");
    assertThat(client.first.takeRequest().getHeaders().get("Causal-Token")).isEqualTo("new-token");
  }

  @Test
  void a_token_refused_twice_ends_the_command() {
    client.first.enqueue(problem(400, "TOKEN_EXPIRED"));
    client.first.enqueue(problem(400, "TOKEN_EXPIRED"));
    assertThat(client.runFirst("orders")).isEqualTo(2);
    assertThat(client.first.getRequestCount()).isEqualTo(2);
  }

  @Test
  void a_refused_guest_is_dropped_together_with_the_token() throws Exception {
    answerWith("guest-1", "token-1");
    client.first.enqueue(problem(400, "GUEST_INVALID"));
    answerWith("guest-2", "token-2");
    client.runFirst("orders");
    assertThat(client.runFirst("orders")).isZero();

    client.first.takeRequest();
    client.first.takeRequest();
    var repeated = client.first.takeRequest().getHeaders();
    assertThat(repeated.get("Grapevine-Guest")).isNull();
    assertThat(repeated.get("Causal-Token")).isNull();
    assertThat(client.errText).contains("new guest");
  }

  @Test
  void each_cluster_keeps_its_own_session() throws Exception {
    answerWith("guest-1", "token-1");
    assertThat(client.runFirst("orders")).isZero();
    client.second.enqueue(problem(400, "GUEST_INVALID"));
    client.second.enqueue(identified("guest-2", "token-2"));
    assertThat(client.run(ClientFixture.url(client.second), "", "orders")).isZero();
    assertThat(client.errText).isEmpty();

    answerWith("guest-1", "token-3");
    assertThat(client.runFirst("orders")).isZero();
    client.first.takeRequest();
    assertThat(client.first.takeRequest().getHeaders().get("Grapevine-Guest")).isEqualTo("guest-1");
    client.second.enqueue(identified("guest-2", "token-4"));
    assertThat(client.run(ClientFixture.url(client.second), "", "orders")).isZero();
    client.second.takeRequest();
    client.second.takeRequest();
    assertThat(client.second.takeRequest().getHeaders().get("Grapevine-Guest"))
        .isEqualTo("guest-2");
  }

  @Test
  void another_front_end_of_the_same_cluster_gets_the_same_session() throws Exception {
    answerWith("guest-1", "token-1");
    assertThat(client.runFirst("orders")).isZero();
    client.second.enqueue(identified("guest-1", "token-2"));
    assertThat(client.run(ClientFixture.url(client.second), "", "orders")).isZero();
    assertThat(client.second.takeRequest().getHeaders().get("Grapevine-Guest"))
        .isEqualTo("guest-1");
    answerWith("guest-1", "token-3");
    assertThat(client.runFirst("orders")).isZero();
    client.first.takeRequest();
    assertThat(client.first.takeRequest().getHeaders().get("Causal-Token")).isEqualTo("token-2");
  }

  @Test
  void a_damaged_file_is_reported_and_replaced() throws Exception {
    Files.createDirectories(client.session.getParent());
    Files.writeString(client.session, "{\"guest\":");
    answerWith("guest-1", "token-1");
    assertThat(client.runFirst("orders")).isZero();
    assertThat(client.errText).contains("cannot be read");
    assertThat(Files.readString(client.session)).contains("guest-1");
  }

  @Test
  void the_token_of_another_client_with_the_same_file_is_kept_too() throws Exception {
    answerWith("guest-1", "token-1");
    client.runFirst("orders");
    client.first.setDispatcher(
        new mockwebserver3.Dispatcher() {
          @Override
          public mockwebserver3.MockResponse dispatch(mockwebserver3.RecordedRequest request) {
            try { // the other client writes while our request is under way
              Files.writeString(
                  client.session, "{\"guest\":\"guest-1\",\"causalToken\":\"token-other\"}");
            } catch (IOException e) {
              throw new IllegalStateException(e);
            }
            return json(200, ApiBodies.ORDERS).addHeader("Causal-Token", "token-2").build();
          }
        });
    client.runFirst("orders");
    assertThat(Files.readString(client.session)).contains("\"token-2,token-other\"");
  }

  private static MockResponse identified(String guest, String token) {
    return json(200, ApiBodies.ORDERS)
        .addHeader("Causal-Token", token)
        .addHeader("Grapevine-Guest", guest)
        .build();
  }

  private void answerWith(String guest, String token) {
    var answer = json(200, ApiBodies.ORDERS).addHeader("Causal-Token", token);
    if (guest != null) {
      answer.addHeader("Grapevine-Guest", guest);
    }
    client.first.enqueue(answer.build());
  }
}
