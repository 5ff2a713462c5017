package grapevine.frontend.api.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.frontend.fake.RunningFrontEnd;
import java.time.Duration;
import okhttp3.Response;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A real shop tells the public only what fail-over needs. */
@NullMarked
class ClusterVisibilityTest {
  private static final String[] KEY = {
    "Grapevine-Credential", RunningFrontEnd.KEY.linkCredential()
  };
  private static final String TRACE = "X-Grapevine-Trace";

  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();

  @Test
  void the_public_gets_the_front_ends_and_the_statuses_and_nothing_else() {
    frontEnd.cluster().dropDemo();
    JsonNode cluster = frontEnd.get("/v1/cluster").json();
    assertThat(cluster.fieldNames())
        .toIterable()
        .containsExactly("level", "answeredBy", "frontEnds", "replicaManagers");
    assertThat(cluster.at("/frontEnds/0"))
        .hasToString("{\"name\":\"fe1\",\"url\":\"" + frontEnd.url() + "\"}");
    assertThat(cluster.at("/replicaManagers/0"))
        .hasToString("{\"name\":\"rm1\",\"status\":\"ACTIVE\"}");
    for (String path : new String[] {"steps", "events", "token", "orders/o-1"}) {
      assertThat(frontEnd.get("/v1/cluster/" + path).code()).as(path).isEqualTo("LOGIN_REQUIRED");
    }
    assertThat(frontEnd.post("/v1/cluster/test-orders", "{}", "Idempotency-Key", "test").code())
        .isEqualTo("LOGIN_REQUIRED");
    assertThat(frontEnd.get("/v1/settings", TRACE, "true").header(TRACE)).isNull();
  }

  @Test
  void only_the_right_credential_or_an_operators_session_shows_everything() throws Exception {
    frontEnd.cluster().dropDemo();
    String operator = logIn("Boss", "OPERATOR");
    assertSeesEverything(true, KEY);
    assertSeesEverything(true, "Authorization", operator);
    assertSeesEverything(false, "Authorization", logIn("Ann", "CUSTOMER"));
    assertSeesEverything(false, "Authorization", "Bearer nonsense");
    assertSeesEverything(false, KEY[0], "wrong");
    assertThat(frontEnd.get("/v1/settings", TRACE, "true", "Authorization", operator).header(TRACE))
        .contains("rm");
    try (Response stream = frontEnd.stream("/v1/cluster/events", "Authorization", operator)) {
      assertThat(stream.code()).isEqualTo(200);
    }
  }

  @Test
  void a_demo_that_becomes_a_real_shop_hides_the_details_within_a_minute() {
    assertSeesEverything(true);
    frontEnd.cluster().dropDemo();
    frontEnd.advance(Duration.ofMinutes(1));
    assertSeesEverything(false);
  }

  private void assertSeesEverything(boolean isExpected, String... headers) {
    assertThat(frontEnd.get("/v1/cluster", headers).json().has("machines")).isEqualTo(isExpected);
    assertThat(frontEnd.get("/v1/cluster/token", headers).status())
        .isEqualTo(isExpected ? 200 : 401);
  }

  private String logIn(String name, String role) {
    String login = "{\"name\":\"" + name + "\",\"password\":\"invented words for a test\"";
    String account = login + ",\"role\":\"" + role + "\"}";
    assertThat(
            frontEnd
                .post("/v1/accounts", account, "Idempotency-Key", name, KEY[0], KEY[1])
                .status())
        .isEqualTo(201);
    return "Bearer " + frontEnd.post("/v1/sessions", login + "}").text("session");
  }
}
