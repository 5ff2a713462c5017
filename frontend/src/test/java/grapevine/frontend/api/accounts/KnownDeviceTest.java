package grapevine.frontend.api.accounts;

import static grapevine.frontend.fake.FakeCluster.PASSWORD;
import static grapevine.frontend.fake.Shop.done;
import static org.assertj.core.api.Assertions.assertThat;

import grapevine.frontend.fake.HttpAnswer;
import grapevine.frontend.fake.Person;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.frontend.fake.Takeaway;
import grapevine.ordering.accounts.Role;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A stranger's wrong passwords do not lock anybody out of a device where they have logged in. */
@NullMarked
class KnownDeviceTest {
  private static final String LOCKED = "429 TOO_MANY_ATTEMPTS";
  private static final String WRONG = "401 CREDENTIALS_WRONG";
  private static final String NEW_DEVICE = "none";
  private static final String NEW_PASSWORD = "olives and oil";
  private static final String CHANGE =
      "{'oldPassword':'%s','password':'%s'}".formatted(PASSWORD, NEW_PASSWORD);

  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();
  @RegisterExtension final RunningFrontEnd another = new RunningFrontEnd();
  private Person owner;
  private String session;
  private String laptop;

  @BeforeEach
  void logInOnce() {
    Person before = new Takeaway(frontEnd).owner();
    HttpAnswer login = logIn(frontEnd, "owner", PASSWORD, NEW_DEVICE);
    owner = before.withSessionOf(login);
    session = login.text("session");
    laptop = login.text("device");
  }

  @Test
  void the_owner_logs_in_again_after_a_logout_and_the_stranger_stays_locked_out() {
    done(owner.delete("/v1/sessions"));
    lockOut(frontEnd);

    assertThat(logIn(frontEnd, "owner", "a typo", laptop).refusal()).isEqualTo(WRONG);
    done(logIn(frontEnd, "OWNER", PASSWORD, laptop));
    assertThat(logIn(frontEnd, "owner", PASSWORD, NEW_DEVICE).refusal()).isEqualTo(LOCKED);
  }

  @Test
  void a_front_end_that_has_never_seen_the_device_knows_it_too() {
    another.bearer("owner", Role.RESTAURANT);
    lockOut(another);

    done(logIn(another, "owner", PASSWORD, laptop));
  }

  @Test
  void a_stranger_at_the_same_address_does_not_lock_it_out() {
    for (int n = 0; n < FailedLoginLimits.ADDRESS_MAX; n++) {
      assertThat(logIn(frontEnd, "name" + n, "a guess", NEW_DEVICE).refusal()).isEqualTo(WRONG);
    }

    assertThat(logIn(frontEnd, "owner", PASSWORD, NEW_DEVICE).refusal()).isEqualTo(LOCKED);
    done(logIn(frontEnd, "owner", PASSWORD, laptop));
  }

  @Test
  void a_stolen_device_has_ten_guesses_and_locks_no_other_out() {
    String phone = logIn(frontEnd, "owner", PASSWORD, NEW_DEVICE).text("device");
    for (int n = 0; n < FailedLoginLimits.NAME_MAX; n++) {
      assertThat(logIn(frontEnd, "owner", "guess " + n, laptop).refusal()).isEqualTo(WRONG);
    }

    assertThat(logIn(frontEnd, "owner", PASSWORD, laptop).refusal()).isEqualTo(LOCKED);
    // A renewal gives the device a new text, but no new guesses.
    String renewed = owner.put("/v1/sessions", "{}").text("device");
    assertThat(logIn(frontEnd, "owner", PASSWORD, renewed).refusal()).isEqualTo(LOCKED);
    done(logIn(frontEnd, "owner", PASSWORD, phone));
  }

  @Test
  void a_device_counts_only_for_the_accounts_that_have_logged_in_on_it() {
    frontEnd.bearer("kim", Role.CUSTOMER);
    String onlyKims = logIn(frontEnd, "kim", PASSWORD, NEW_DEVICE).text("device");
    String shared = logIn(frontEnd, "kim", PASSWORD, laptop).text("device");
    lockOut(frontEnd);

    assertThat(logIn(frontEnd, "owner", PASSWORD, onlyKims).refusal()).isEqualTo(LOCKED);
    done(logIn(frontEnd, "owner", PASSWORD, shared));
  }

  @Test
  void a_device_is_no_session_and_a_session_is_no_device() {
    lockOut(frontEnd);

    assertThat(frontEnd.get("/v1/orders", "Authorization", "Bearer " + laptop).refusal())
        .isEqualTo("401 SESSION_INVALID");
    assertThat(logIn(frontEnd, "owner", PASSWORD, session).refusal()).isEqualTo(LOCKED);
  }

  @Test
  void a_new_password_ends_all_devices_but_the_one_that_sets_it() {
    String phone = logIn(frontEnd, "owner", PASSWORD, NEW_DEVICE).text("device");
    String renewed = done(owner.put("/v1/password", CHANGE)).path("device").asText();
    lockOut(frontEnd);

    assertThat(logIn(frontEnd, "owner", NEW_PASSWORD, phone).refusal()).isEqualTo(LOCKED);
    assertThat(logIn(frontEnd, "owner", NEW_PASSWORD, laptop).refusal()).isEqualTo(LOCKED);
    done(logIn(frontEnd, "owner", NEW_PASSWORD, renewed));
  }

  @Test
  void the_owner_can_confirm_and_change_the_password_while_a_stranger_guesses() {
    lockOut(frontEnd);

    done(owner.put("/v1/sessions", "{'password':'" + PASSWORD + "'}"));
    done(owner.put("/v1/password", CHANGE));
  }

  private static void lockOut(RunningFrontEnd at) {
    for (int n = 0; n < FailedLoginLimits.NAME_MAX; n++) {
      assertThat(logIn(at, "owner", "guess " + n, NEW_DEVICE).refusal()).isEqualTo(WRONG);
    }
    assertThat(logIn(at, "owner", "one more", NEW_DEVICE).refusal()).isEqualTo(LOCKED);
  }

  private static HttpAnswer logIn(RunningFrontEnd at, String name, String password, String device) {
    String body = "{\"name\":\"%s\",\"password\":\"%s\"}".formatted(name, password);
    return at.post("/v1/sessions", body, "Grapevine-Device", device);
  }
}
