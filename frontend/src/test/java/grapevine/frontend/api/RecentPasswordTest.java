package grapevine.frontend.api;

import static grapevine.frontend.fake.Shop.done;
import static org.assertj.core.api.Assertions.assertThat;

import grapevine.frontend.fake.FakeCluster;
import grapevine.frontend.fake.HttpAnswer;
import grapevine.frontend.fake.Person;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.ordering.accounts.Role;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** When a session is asked for its password. {@code DeclaredRulesTest} tries every route. */
@NullMarked
class RecentPasswordTest {
  private static final String AT = "/v1/restaurants/" + FakeCluster.RESTAURANT;
  private static final String ASKED = "403 PASSWORD_REQUIRED";

  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();

  @Test
  void an_old_session_makes_no_operator_fetches_no_kit_and_redirects_nothing() {
    Person boss = oldOperator();

    assertThat(
            List.of(
                boss.post(
                    "/v1/accounts",
                    "{'name':'ghost','password':'correct horse','role':'OPERATOR'}"),
                boss.ask("/v1/office/backups/kit", "{}"),
                boss.put(AT + "/stripe-account", "{'account':'acct_1Thief'}"),
                boss.put("/v1/settings", "{'publicUrl':'https://thief.example'}"),
                boss.put("/v1/settings", "{'openToCouriers':true}"),
                boss.put("/v1/settings", "{'postcodeLookups':false,'retentionMonths':1}")))
        .map(HttpAnswer::refusal)
        .containsOnly(ASKED);
  }

  @Test
  void a_harmless_change_at_the_same_route_does_not_ask() {
    Person boss = oldOperator();
    Person.guest(frontEnd).signUp("Cy", Role.COURIER);

    done(
        boss.put(
            "/v1/settings",
            "{'postcodeLookups':false,'openToCouriers':false,'retentionMonths':0}"));
    done(boss.put(AT + "/profile", "{'phone':'0191 1'}"));
    done(boss.put(AT + "/drivers", "{'drivers':'OWN'}"));
    done(boss.put(AT + "/owner", "{'account':null}"));
    done(boss.put("/v1/accounts/Cy/approval", "{'approved':false}"));
    done(boss.get("/v1/personal-data"));
  }

  @Test
  void a_field_cannot_be_hidden_by_its_spelling() {
    Person boss = oldOperator();

    for (String body :
        List.of(
            "{'\\u006fpenToCouriers':true}",
            "\uFEFF{'openToCouriers':true}",
            "{'openToCouriers':true,'openToCouriers':false}",
            "{'openToCouriers\\u200b':true}",
            "{'OpenToCouriers':true}")) {
      assertThat(boss.put("/v1/settings", body).status()).as(body).isIn(400, 403);
    }
    assertThat(boss.ids("/v1/record")).isEmpty();
  }

  @Test
  void a_missing_value_does_not_turn_off_the_rule_for_managers() {
    Person boss = oldOperator();

    for (String body : List.of("{}", "{'requiredOfManagers':null}", "{'requiredOfManagers':''}")) {
      assertThat(boss.put(AT + "/second-factor", body).status()).as(body).isIn(400, 403);
    }
  }

  @Test
  void the_credential_and_guests_are_never_asked() {
    Person boss = oldOperator();

    done(
        boss.put(
            "/v1/settings",
            "{'retentionMonths':1}",
            "Grapevine-Credential",
            RunningFrontEnd.KEY.linkCredential()));
    assertThat(
            boss.put(
                    "/v1/settings", "{'retentionMonths':2}", "Grapevine-Credential", "0".repeat(64))
                .refusal())
        .isEqualTo(ASKED);
    done(Person.guest(frontEnd).put("/v1/email", "{'email':'ann@example.org'}"));
  }

  @Test
  void a_retry_after_the_ten_minutes_gets_the_first_answer_once_the_password_is_given() {
    Person boss = Person.account(frontEnd, "boss", Role.OPERATOR);
    String secret =
        done(boss.post("/v1/links", "{'purpose':'OPERATOR'}", "key")).path("secret").asText();
    frontEnd.advance(Duration.ofMinutes(10));

    HttpAnswer refused = boss.post("/v1/links", "{'purpose':'OPERATOR'}", "key");
    assertThat(refused.refusal()).isEqualTo(ASKED);
    assertThat(refused.text("detail")).contains("same idempotency key", "already done");
    assertThat(
            boss.withPassword().post("/v1/links", "{'purpose':'OPERATOR'}", "key").text("secret"))
        .isEqualTo(secret);
    assertThat(boss.ids("/v1/invitations")).hasSize(1);
  }

  @Test
  void a_password_that_was_given_while_the_clock_was_ahead_is_not_recent() {
    long now = frontEnd.nowMillis();
    frontEnd.setClock(now + Duration.ofHours(5).toMillis());
    Person boss = Person.account(frontEnd, "boss", Role.OPERATOR);
    frontEnd.setClock(now);

    assertThat(boss.put("/v1/settings", "{'retentionMonths':1}").refusal()).isEqualTo(ASKED);
  }

  private Person oldOperator() {
    Person boss = Person.account(frontEnd, "boss", Role.OPERATOR);
    frontEnd.skipMillis(Duration.ofHours(1).toMillis());
    return boss;
  }
}
