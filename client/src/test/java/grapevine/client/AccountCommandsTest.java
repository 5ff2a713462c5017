package grapevine.client;

import static grapevine.client.ClientFixture.json;
import static grapevine.client.ClientFixture.problem;
import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.security.ClusterKey;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import mockwebserver3.RecordedRequest;
import org.junit.jupiter.api.Test;

/** Creating accounts, logging in and out, and managing accounts as an operator. */
class AccountCommandsTest extends ClientTestBase {
  private static final String KEY = "a key for tests, long enough";
  private static final String ACCOUNT =
      "{\"id\":\"a-1\",\"name\":\"Ann\",\"role\":\"CUSTOMER\",\"customerId\":\"g-1\"}";
  private static final String LOGGED_IN =
      "{\"session\":\"secret-text\",\"expiresAt\":\"2026-11-22T20:00:00Z\",\"account\":"
          + ACCOUNT
          + "}";

  @Test
  void a_logout_without_a_login_says_so_and_asks_nobody() {
    assertThat(client.runFirst("logout")).isZero();
    assertThat(client.out + client.err).isEqualToIgnoringNewLines("You were not logged in.");
    assertThat(client.first.getRequestCount()).isZero();
  }

  @Test
  void a_login_is_stored_and_sent_until_logout() throws Exception {
    client.first.enqueue(json(201, LOGGED_IN).build());
    client.respond("{\"items\":[]}");
    assertThat(client.run(first(), "pass word\n", "login", "Ann")).isZero();
    assertThat(client.out).contains("Ann, customer").doesNotContain("secret-text", "message");
    RecordedRequest login = client.first.takeRequest();
    assertThat(login.getTarget()).isEqualTo("/v1/sessions");
    assertThat(login.getBody().utf8()).isEqualTo("{\"name\":\"Ann\",\"password\":\"pass word\"}");
    assertThat(client.first.takeRequest().getTarget()).isEqualTo("/v1/messages?unread=true");

    client.respond("{\"customerId\":\"g-1\",\"account\":" + ACCOUNT + ",\"restaurants\":[\"r\"]}");
    assertThat(client.runFirst("whoami")).isZero();
    assertThat(client.out).contains("Ann, customer", "Owns r");
    assertThat(authorization()).isEqualTo("Bearer secret-text");

    client.respond("{\"loggedOut\":true}");
    assertThat(client.runFirst("logout")).isZero();
    RecordedRequest logout = client.first.takeRequest();
    assertThat(logout.getMethod()).isEqualTo("DELETE");
    assertThat(logout.getHeaders().get("Authorization")).isEqualTo("Bearer secret-text");

    client.respond("{\"customerId\":\"g-1\",\"account\":null}");
    assertThat(client.runFirst("whoami")).isZero();
    assertThat(client.out).contains("A guest: g-1");
    assertThat(authorization()).isNull();
  }

  @Test
  void the_next_login_shows_the_device_of_the_last_one_also_after_a_logout() throws Exception {
    for (String shown : Arrays.asList(null, "known-text")) {
      client.first.enqueue(
          json(201, "{\"device\":\"known-text\"," + LOGGED_IN.substring(1)).build());
      client.respond("{\"items\":[]}");
      client.respond("{\"loggedOut\":true}");
      assertThat(client.run(first(), "pass word\n", "login", "Ann")).isZero();
      assertThat(client.runFirst("logout")).isZero();

      assertThat(client.first.takeRequest().getHeaders().get("Grapevine-Device")).isEqualTo(shown);
      assertThat(client.first.takeRequest().getHeaders().get("Grapevine-Device")).isNull();
      assertThat(client.first.takeRequest().getMethod()).isEqualTo("DELETE");
    }
  }

  @Test
  void a_login_shows_the_messages_that_waited() {
    client.first.enqueue(json(201, LOGGED_IN).build());
    client.respond("{\"items\":[{\"id\":\"m-1\",\"from\":\"Bob\",\"text\":\"Lunch?\"}]}");
    assertThat(client.run(first(), "pass word\n", "login", "Ann")).isZero();
    assertThat(client.out)
        .containsSubsequence("Ann, customer", "1 unread message", "Bob", "Lunch?");
  }

  @Test
  void a_login_succeeds_even_if_the_messages_cannot_be_loaded() {
    client.first.enqueue(json(201, LOGGED_IN).build());
    client.first.enqueue(problem(503, "OVERLOADED"));
    assertThat(client.run(first(), "pass word\n", "login", "Ann")).isZero();
    assertThat(client.out).contains("Ann, customer", "Your messages could not be loaded");
  }

  @Test
  void an_invalid_session_is_dropped_and_the_call_is_not_repeated_as_a_guest() throws Exception {
    logIn();
    client.first.enqueue(problem(401, "SESSION_INVALID"));
    assertThat(client.runFirst("whoami")).isEqualTo(4);
    assertThat(client.errText).contains("no longer logged in", "grapevine login NAME");
    assertThat(authorization()).isNotNull();
    assertThat(client.first.getRequestCount()).isEqualTo(2);
    client.respond("{\"customerId\":\"g-1\",\"account\":null}");
    client.runFirst("whoami");
    assertThat(authorization()).isNull();
  }

  @Test
  void too_many_failed_logins_are_reported_without_a_retry() throws Exception {
    client.first.enqueue(problem(429, "TOO_MANY_ATTEMPTS"));
    assertThat(client.run(first(), "wrong\n", "login", "Ann")).isEqualTo(1);
    assertThat(client.errText).contains("TOO_MANY_ATTEMPTS", "Some detail.");
    assertThat(client.first.getRequestCount()).isEqualTo(1);
  }

  @Test
  void an_account_is_created_with_a_password_from_a_file_and_a_role() throws Exception {
    Path password = Files.writeString(folder.resolve("password"), "from a file\nnot this\n");
    Path key = Files.writeString(folder.resolve("key"), KEY);
    giveIdentity();
    client.first.enqueue(json(201, ACCOUNT).build());
    int exitCode =
        client.runFirst(
            "account",
            "create",
            "Ann",
            "--role",
            "operator",
            "--password-file",
            password.toString(),
            "--cluster-key",
            key.toString(),
            "--key",
            "k1");
    assertThat(exitCode).isZero();
    assertThat(client.out).contains("Created: Ann", "grapevine login \"Ann\"");
    client.first.takeRequest();
    RecordedRequest create = client.first.takeRequest();
    assertThat(create.getTarget()).isEqualTo("/v1/accounts");
    assertThat(create.getHeaders().get("Idempotency-Key")).isEqualTo("k1");
    assertThat(create.getHeaders().get("Grapevine-Guest")).isEqualTo("guest-1");
    assertThat(create.getHeaders().get("Grapevine-Credential"))
        .isEqualTo(ClusterKey.of(KEY).linkCredential());
    assertThat(create.getBody().utf8())
        .isEqualTo("{\"name\":\"Ann\",\"password\":\"from a file\",\"role\":\"OPERATOR\"}");
  }

  @Test
  void accounts_are_listed_deleted_and_given_restaurants() throws Exception {
    client.first.enqueue(
        json(
                200,
                "{\"items\":[{\"name\":\"Ann\",\"role\":\"COURIER\",\"createdAt\":\"2026\","
                    + "\"deleted\":true}],\"nextCursor\":\"c1\"}")
            .addHeader("Grapevine-Guest", "guest-1")
            .build());
    assertThat(client.runFirst("account", "list", "a*", "--limit", "5")).isZero();
    assertThat(client.out).contains("Ann", "courier", "deleted", "--cursor c1");
    assertThat(client.first.takeRequest().getTarget()).isEqualTo("/v1/accounts?name=a*&limit=5");

    client.respond("{\"name\":\"Ann Lee\",\"deleted\":true}");
    assertThat(client.runFirst("account", "delete", "Ann Lee")).isZero();
    RecordedRequest delete = client.first.takeRequest();
    assertThat(delete.getMethod() + " " + delete.getTarget())
        .isEqualTo("DELETE /v1/accounts/Ann%20Lee");

    client.respond("{\"restaurantId\":\"r\",\"owner\":" + ACCOUNT + "}");
    assertThat(client.runFirst("account", "own", "r", "Ann")).isZero();
    assertThat(client.out).contains("Owner: Ann");
    RecordedRequest own = client.first.takeRequest();
    assertThat(own.getMethod() + " " + own.getTarget()).isEqualTo("PUT /v1/restaurants/r/owner");
    assertThat(own.getBody().utf8()).isEqualTo("{\"account\":\"Ann\"}");
  }

  @Test
  void wrong_arguments_are_reported_before_anything_is_sent() throws Exception {
    assertThat(client.runFirst("account")).isEqualTo(2);
    assertThat(client.runFirst("account", "create", "Ann", "--role", "king")).isEqualTo(2);
    assertThat(client.runFirst("account", "own", "r")).isEqualTo(2);
    assertThat(client.runFirst("login", "Ann", "--password-file", "none")).isEqualTo(2);
    assertThat(client.runFirst("login", "Ann")).as("no input").isEqualTo(2);
    assertThat(client.first.getRequestCount()).isZero();
  }

  private void logIn() throws Exception {
    client.first.enqueue(json(201, LOGGED_IN).build());
    client.run(first(), "pass word\n", "login", "Ann", "--json");
    client.first.takeRequest();
  }

  private void giveIdentity() {
    client.first.enqueue(
        json(200, "{\"items\":[]}").addHeader("Grapevine-Guest", "guest-1").build());
  }

  private String first() {
    return ClientFixture.url(client.first);
  }

  private String authorization() throws InterruptedException {
    return client.first.takeRequest().getHeaders().get("Authorization");
  }
}
