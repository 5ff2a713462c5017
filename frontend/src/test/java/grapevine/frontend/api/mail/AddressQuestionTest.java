package grapevine.frontend.api.mail;

import static grapevine.frontend.fake.Shop.done;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.frontend.fake.FakeCluster;
import grapevine.frontend.fake.HttpAnswer;
import grapevine.frontend.fake.Person;
import grapevine.ordering.accounts.ChangePassword;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.mail.ConfirmEmailAddress;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * After a new password, a person is asked about their email address, which a thief may have set.
 */
@NullMarked
class AddressQuestionTest extends MailFixture {
  private static final String OLD = FakeCluster.PASSWORD;
  private static final String NEW = "three new words";
  private static final String THIEF = "thief@example.org";

  private Person ann;
  private String accountId;

  @BeforeEach
  void signUp() {
    ann = Person.guest(frontEnd).signUp("Ann", Role.CUSTOMER);
    accountId = done(ann.get("/v1/sessions")).at("/account/id").asText();
  }

  @Test
  void a_new_password_names_the_thiefs_address_and_stops_its_reset_links_until_it_is_removed() {
    done(confirm(link(ann, THIEF), OLD));

    assertThat(named(changePassword())).isEqualTo(THIEF + " NEW_PASSWORD");

    assertNoResetLink();
    assertThat(ann.logIn("Ann", NEW).get(EMAIL).text("reasonToCheck")).isEqualTo("NEW_PASSWORD");
    done(ann.delete(EMAIL));
    assertWarned(THIEF);
    reset(THIEF);
    assertThat(sent()).isEmpty();
  }

  @Test
  void a_kept_address_gets_reset_links_again() {
    done(confirm(link(ann, ANN), OLD));
    HttpAnswer loggedOut = ann.logOutEverywhere();
    ann = ann.withSessionOf(loggedOut);
    assertThat(named(loggedOut.json())).isEqualTo(ANN + " LOGOUT_EVERYWHERE");
    assertNoResetLink();

    assertThat(keep(THIEF).text("pointer")).isEqualTo("/email");
    assertThat(done(keep(" Ann@Example.org")).has("reasonToCheck")).isFalse();

    done(resetByMail());
  }

  @Test
  void keeping_needs_a_recent_password() {
    done(confirm(link(ann, THIEF), OLD));
    changePassword();
    frontEnd.advance(Duration.ofMinutes(10));

    assertThat(keep(THIEF).text("code")).isEqualTo("PASSWORD_REQUIRED");
  }

  @Test
  void an_open_confirmation_link_does_not_get_the_account_back() {
    String open = link(ann, THIEF);

    assertThat(named(changePassword())).startsWith(THIEF);

    assertThat(confirm(open, OLD).text("pointer")).isEqualTo("/password");
    // Its password was checked just before the change.
    frontEnd.cluster().force(new ConfirmEmailAddress(accountId, KEYS.hashes(THIEF), 1));
    assertNoResetLink();
  }

  @Test
  void a_session_that_has_just_ended_cannot_keep_the_address() {
    done(confirm(link(ann, THIEF), OLD));
    changePassword();
    ChangePassword again = new ChangePassword(accountId, FakeCluster.hashOf(NEW), 1, null);
    frontEnd.cluster().beforeNextDecision(() -> frontEnd.cluster().force(again));

    assertThat(keep(THIEF).text("detail")).contains("has just ended");
    assertNoResetLink();
  }

  @Test
  void a_thiefs_confirmation_does_not_outlast_the_answer_behind_another_address() {
    done(confirm(link(ann, THIEF), OLD));
    done(ann.put(EMAIL, body(ANN)));
    changePassword();
    done(keep(ANN));

    assertThat(done(ann.put(EMAIL, body(THIEF))).path("confirmed").asBoolean()).isFalse();
  }

  @Test
  void an_address_that_is_entered_after_the_new_password_is_not_in_question() {
    assertThat(changePassword().path("toCheck")).isEmpty();

    done(confirm(link(ann, ANN), NEW));

    assertThat(done(ann.get(EMAIL)).has("reasonToCheck")).isFalse();
    done(resetByMail());
  }

  @Test
  void a_reset_by_mail_leaves_the_question_open_but_locks_no_forgetful_person_out() {
    done(confirm(link(ann, ANN), OLD));

    assertThat(named(done(resetByMail()))).isEqualTo(ANN + " NEW_PASSWORD");

    assertThat(ann.logIn("Ann", NEW).get(EMAIL).text("reasonToCheck")).isEqualTo("NEW_PASSWORD");
    done(resetByMail());
  }

  @Test
  void an_operators_link_takes_the_account_back_from_a_thief_who_has_reset_it_by_mail() {
    done(confirm(link(ann, THIEF), OLD));
    done(resetByMail());
    String given =
        takeaway.operator().post("/v1/links", "{'purpose':'RESET','account':'Ann'}").text("secret");

    assertThat(named(done(use(given)))).startsWith(THIEF);

    assertNoResetLink();
  }

  private JsonNode changePassword() {
    HttpAnswer changed =
        ann.put("/v1/password", "{'oldPassword':'%s','password':'%s'}".formatted(OLD, NEW));
    ann = ann.withSessionOf(changed);
    return changed.json();
  }

  private HttpAnswer keep(String email) {
    return ann.post(EMAIL + "/kept", body(email));
  }

  private HttpAnswer resetByMail() {
    reset("Ann");
    return use(secretIn(next(), "join"));
  }

  private HttpAnswer use(String secret) {
    return Person.guest(frontEnd)
        .post("/v1/links/use", "{'secret':'%s','password':'%s'}".formatted(secret, NEW));
  }

  private void assertNoResetLink() {
    reset("Ann");
    assertThat(next().text()).contains("we send no reset links here").doesNotContain("/join");
  }

  private static String named(JsonNode answer) {
    assertThat(answer.at("/toCheck/0/kind").asText()).isEqualTo("EMAIL_ADDRESS");
    return answer.at("/toCheck/0/name").asText()
        + " "
        + answer.at("/toCheck/0/reasonsToCheck/0").asText();
  }
}
