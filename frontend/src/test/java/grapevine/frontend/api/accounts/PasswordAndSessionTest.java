package grapevine.frontend.api.accounts;

import static grapevine.frontend.fake.Shop.done;
import static org.assertj.core.api.Assertions.assertThat;

import grapevine.frontend.fake.FakeCluster;
import grapevine.frontend.fake.HttpAnswer;
import grapevine.frontend.fake.Person;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.frontend.fake.StreamedEvent;
import grapevine.frontend.fake.Takeaway;
import grapevine.ordering.accounts.ChangePassword;
import grapevine.ordering.accounts.StaffRole;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import okhttp3.Response;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Changing and resetting a password, and renewing a session. */
@Timeout(60)
class PasswordAndSessionTest {
  private static final String OLD = FakeCluster.PASSWORD;
  private static final String NEW = "olives and oil";
  private static final String ENDED = "401 SESSION_INVALID";

  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();
  private Takeaway takeaway;
  private Person tablet;
  private Person phone;

  @BeforeEach
  void logInTwice() {
    takeaway = new Takeaway(frontEnd);
    tablet = takeaway.owner();
    phone = tablet.logIn("owner", OLD);
  }

  @Test
  void only_the_new_password_logs_in_after_a_change() {
    done(change(phone, OLD, NEW));
    assertThat(phone.tryLogIn("owner", OLD).refusal()).isEqualTo("401 CREDENTIALS_WRONG");
    done(phone.logIn("owner", NEW).get("/v1/orders"));
  }

  @Test
  void an_open_tablet_does_not_let_anybody_guess_its_password() {
    for (int n = 0; n < FailedLoginLimits.NAME_MAX; n++) {
      assertThat(change(tablet, "guess " + n, NEW).text("pointer")).isEqualTo("/oldPassword");
    }
    assertThat(change(tablet, OLD, NEW).refusal()).isEqualTo("429 TOO_MANY_ATTEMPTS");
  }

  @Test
  void a_reset_ends_all_sessions_and_all_other_resets() {
    String first = resetLink();
    String second = resetLink();

    done(reset(first, NEW));

    assertThat(tablet.get("/v1/orders").refusal()).isEqualTo(ENDED);
    assertThat(phone.get("/v1/orders").refusal()).isEqualTo(ENDED);
    assertThat(reset(second, "bread and butter").refusal()).isEqualTo("410 LINK_GONE");
    assertThat(phone.logIn("owner", NEW).get(takeaway.path() + "/takings").status()).isEqualTo(200);
  }

  @Test
  void after_a_reset_the_wrong_guesses_before_it_keep_nobody_out() {
    for (int n = 0; n < FailedLoginLimits.NAME_MAX; n++) {
      assertThat(phone.tryLogIn("owner", "guess " + n).status()).isEqualTo(401);
    }
    done(reset(resetLink(), NEW));
    done(phone.tryLogIn("owner", NEW));
  }

  @ParameterizedTest
  @ValueSource(strings = {"password", "Liverpool", "12345678", "00000000"})
  void a_common_password_is_refused_wherever_one_is_chosen(String common) {
    Person guest = Person.guest(frontEnd);
    String account = "'name':'Kim','password':'" + common + "'";
    assertThat(
            List.of(
                guest.post("/v1/accounts", "{" + account + "}"),
                guest.post(
                    "/v1/links/use",
                    "{'secret':'" + takeaway.invite(StaffRole.COOK) + "'," + account + "}"),
                reset(resetLink(), common),
                change(phone, OLD, common)))
        .allSatisfy(
            answer -> {
              assertThat(answer.refusal()).isEqualTo("400 FIELD_INVALID");
              assertThat(answer.text("pointer")).isEqualTo("/password");
              assertThat(answer.text("detail")).contains("most common").contains("Choose another");
            });
  }

  @Test
  void an_account_that_has_a_common_password_still_logs_in_and_can_change_it() {
    frontEnd.cluster().force(new ChangePassword("owner", FakeCluster.hashOf("password1"), 0, null));
    done(change(phone.logIn("owner", "password1"), "password1", NEW));
  }

  @Test
  void a_renewed_session_and_its_stream_outlive_the_first_twelve_hours() throws IOException {
    try (Response stream = tablet.watch("orders:" + takeaway.id())) {
      StreamedEvent.next(stream);
      frontEnd.setClock(frontEnd.nowMillis() + Duration.ofHours(11).toMillis());
      Person renewed = tablet.withSessionOf(tablet.put("/v1/sessions", "{}"));
      frontEnd.setClock(frontEnd.nowMillis() + Duration.ofHours(2).toMillis());
      frontEnd.advance(Duration.ofSeconds(2));

      String id = takeaway.place(Person.guest(frontEnd));

      assertThat(StreamedEvent.next(stream).data().at("/order/id").asText()).isEqualTo(id);
      assertThat(renewed.get("/v1/orders").status()).isEqualTo(200);
      assertThat(tablet.get("/v1/orders").refusal()).isEqualTo("401 SESSION_EXPIRED");
      frontEnd.setClock(frontEnd.nowMillis() + Duration.ofHours(10).toMillis());
      StreamedEvent.requireEnd(stream);
    }
  }

  @Test
  void a_logout_ends_a_session_with_its_renewals() {
    Person renewed = phone.withSessionOf(phone.put("/v1/sessions", "{}"));
    done(phone.delete("/v1/sessions"));
    assertThat(renewed.get("/v1/orders").refusal()).isEqualTo(ENDED);
  }

  private static HttpAnswer change(Person who, String from, String to) {
    return who.put("/v1/password", "{'oldPassword':'%s','password':'%s'}".formatted(from, to));
  }

  private String resetLink() {
    return done(takeaway.operator().post("/v1/links", "{'purpose':'RESET','account':'Owner'}"))
        .path("secret")
        .asText();
  }

  private HttpAnswer reset(String secret, String password) {
    return Person.guest(frontEnd)
        .post("/v1/links/use", "{'secret':'%s','password':'%s'}".formatted(secret, password));
  }
}
