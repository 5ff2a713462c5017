package grapevine.api;

import static grapevine.api.TwoFrontEnds.json;
import static grapevine.api.TwoFrontEnds.next;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import mockwebserver3.MockResponse;
import mockwebserver3.MockWebServer;
import mockwebserver3.RecordedRequest;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The library goes on with the right session, also when answers are lost. */
@NullMarked
class AccountSecurityTest {
  @RegisterExtension final TwoFrontEnds cluster = new TwoFrontEnds();

  @Test
  void the_retry_of_a_login_has_the_same_key() throws Exception {
    cluster.first.enqueue(TwoFrontEnds.lost());
    cluster.second.enqueue(session("old"));

    cluster.user.logIn("Ann", "pass word", "123456");

    assertThat(key(next(cluster.first))).isNotEqualTo("null").isEqualTo(key(next(cluster.second)));
    assertThat(cluster.user.isLoggedIn()).isTrue();
  }

  @Test
  void a_lost_login_does_not_hide_why_its_retry_is_refused() {
    cluster.first.enqueue(TwoFrontEnds.lost());
    cluster.second.enqueue(problem(403, "CODE_REQUIRED"));

    assertThatThrownBy(() -> cluster.user.logIn("Ann", "pass word"))
        .hasMessageContaining("(CODE_REQUIRED)");
  }

  @Test
  void a_new_password_that_is_called_again_has_its_first_key_and_keeps_the_new_session()
      throws Exception {
    logIn(cluster.user);
    for (MockWebServer server :
        List.of(cluster.first, cluster.second, cluster.first, cluster.second)) {
      server.enqueue(problem(504, "OUTCOME_UNKNOWN"));
    }
    AccountSecurity security = cluster.user.security();
    assertThatThrownBy(() -> security.changePassword("pass word", "other words", "123456"))
        .hasMessageContaining("OUTCOME_UNKNOWN");
    String firstKey = key(next(cluster.first));
    next(cluster.first);

    cluster.first.enqueue(session("new"));
    security.changePassword("pass word", "other words", "123456");

    RecordedRequest retry = next(cluster.first);
    assertThat(key(retry)).isEqualTo(firstKey);
    assertThat(retry.getHeaders().get("Authorization")).isEqualTo("Bearer old");
    assertThat(nextLoginOf(cluster.user)).isEqualTo("Bearer new");
  }

  @Test
  void a_retry_shows_the_ended_session_even_if_it_was_dropped_meanwhile() throws Exception {
    Grapevine[] user = new Grapevine[1];
    // The notice comes between the two attempts, as another thread's refused call could.
    user[0] =
        Grapevine.connect(
            ConnectionSettings.of(TwoFrontEnds.url(cluster.first), TwoFrontEnds.url(cluster.second))
                .withTimeout(TwoFrontEnds.PATIENCE)
                .withNotices(notice -> user[0].forgetSession()));
    try (Grapevine ann = user[0]) {
      logIn(ann);
      cluster.first.enqueue(problem(504, "OUTCOME_UNKNOWN"));
      cluster.second.enqueue(session("new"));

      ann.security().logOutEverywhereElse("pass word", null);

      assertThat(next(cluster.second).getHeaders().get("Authorization")).isEqualTo("Bearer old");
      assertThat(ann.isLoggedIn()).isTrue();
    }
  }

  @Test
  void a_program_with_the_ended_session_does_not_remove_the_new_one_from_their_file(
      @TempDir Path folder) throws Exception {
    ConnectionSettings settings =
        ConnectionSettings.of(TwoFrontEnds.url(cluster.first))
            .withTimeout(TwoFrontEnds.PATIENCE)
            .withSessionFile(folder.resolve("session.json"));
    try (Grapevine one = Grapevine.connect(settings)) {
      logIn(one);
      try (Grapevine other = Grapevine.connect(settings)) {
        cluster.first.enqueue(session("new"));
        other.send(Request.put("/v1/password"));
        next(cluster.first);
      }
      cluster.first.enqueue(problem(401, "SESSION_INVALID"));
      assertThatThrownBy(() -> one.order("o-77")).hasMessageContaining("SESSION_INVALID");
      next(cluster.first);
    }
    try (Grapevine later = Grapevine.connect(settings)) {
      assertThat(nextLoginOf(later)).isEqualTo("Bearer new");
    }
  }

  private void logIn(Grapevine user) throws InterruptedException {
    cluster.first.enqueue(session("old"));
    user.logIn("Ann", "pass word");
    next(cluster.first);
  }

  private String nextLoginOf(Grapevine user) throws InterruptedException {
    cluster.first.enqueue(json(200, TwoFrontEnds.ORDER).build());
    user.order("o-77");
    return String.valueOf(next(cluster.first).getHeaders().get("Authorization"));
  }

  private static MockResponse session(String token) {
    return json(200, "{\"session\":\"" + token + "\"}")
        .addHeader("Grapevine-Guest", "guest-1")
        .build();
  }

  private static MockResponse problem(int status, String code) {
    return json(status, "{\"code\":\"" + code + "\"}").build();
  }

  private static String key(RecordedRequest request) {
    return String.valueOf(request.getHeaders().get("Idempotency-Key"));
  }
}
