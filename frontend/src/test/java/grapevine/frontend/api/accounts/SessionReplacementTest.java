package grapevine.frontend.api.accounts;

import static grapevine.frontend.fake.Shop.done;
import static org.assertj.core.api.Assertions.assertThat;

import grapevine.frontend.fake.FakeCluster;
import grapevine.frontend.fake.HttpAnswer;
import grapevine.frontend.fake.Person;
import grapevine.frontend.fake.Phone;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.frontend.fake.StreamedEvent;
import grapevine.frontend.fake.Takeaway;
import grapevine.ordering.accounts.LogOutEverywhere;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.accounts.Session;
import java.io.IOException;
import java.time.Duration;
import okhttp3.Response;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A new password, and logging out everywhere, end every session and give the caller a new one. */
@NullMarked
@Timeout(60)
class SessionReplacementTest {
  private static final String OLD = FakeCluster.PASSWORD;
  private static final String ENDED = "401 SESSION_INVALID";
  private static final String KEY = "the-first-key";

  enum Way {
    NEW_PASSWORD("olives and oil"),
    LOGOUT_EVERYWHERE(OLD);

    /** The password afterwards. */
    final String password;

    Way(String password) {
      this.password = password;
    }

    HttpAnswer send(Person by, String key) {
      return send(by, key, password);
    }

    HttpAnswer send(Person by, String key, String typed) {
      return this == NEW_PASSWORD
          ? by.put(
              "/v1/password",
              "{'oldPassword':'%s','password':'%s'}".formatted(OLD, typed),
              "Idempotency-Key",
              key)
          : by.post("/v1/sessions/others", "{'password':'" + typed + "'}", key);
    }
  }

  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();

  private Takeaway takeaway;
  private Person owner;

  @BeforeEach
  void logIn() {
    takeaway = new Takeaway(frontEnd);
    owner = takeaway.owner().logIn("owner", OLD);
  }

  @ParameterizedTest
  @EnumSource
  void a_copy_of_the_callers_session_ends_with_its_stream_and_its_renewals(Way way)
      throws IOException {
    Person copy = owner.withSessionOf(owner.put("/v1/sessions", "{}"));
    Person next;
    try (Response stream = copy.watch("orders:" + takeaway.id())) {
      StreamedEvent.next(stream);
      next = owner.withSessionOf(way.send(owner, KEY));
      StreamedEvent.requireEnd(stream);
    }

    for (Person ended : new Person[] {owner, copy, takeaway.owner()}) {
      assertThat(ended.get("/v1/orders").refusal()).isEqualTo(ENDED);
      assertThat(ended.put("/v1/sessions", "{}").refusal()).isEqualTo(ENDED);
    }
    done(next.get(takeaway.path() + "/takings"));
  }

  @ParameterizedTest
  @EnumSource
  void only_a_retry_with_the_same_session_key_and_password_gets_the_new_session(Way way) {
    done(way.send(owner, KEY));
    frontEnd.advance(Duration.ofSeconds(10));

    assertThat(way.send(owner, "another-key").refusal()).isEqualTo(ENDED);
    assertThat(way.send(takeaway.owner(), KEY).refusal()).isEqualTo(ENDED);
    assertThat(way.send(owner, KEY, "bread and butter").text("pointer")).isEqualTo("/password");
    done(owner.withSessionOf(way.send(owner, KEY)).get("/v1/orders"));
  }

  @ParameterizedTest
  @EnumSource
  void a_retry_after_a_later_change_gives_no_session(Way way) {
    Person next = owner.withSessionOf(way.send(owner, KEY));
    done(Way.LOGOUT_EVERYWHERE.send(next, "a-later-key", way.password));

    assertThat(way.send(owner, KEY).refusal()).isEqualTo(ENDED);
    assertThat(next.get("/v1/orders").refusal()).isEqualTo(ENDED);
  }

  @Test
  void a_retry_works_at_another_front_end_and_repeats_its_code_there() throws Exception {
    Phone phone = Phone.enrol(frontEnd, owner);
    String body =
        "{'oldPassword':'%s','password':'olives and oil','code':'%s'}".formatted(OLD, phone.code());
    done(phone.owner().put("/v1/password", body, "Idempotency-Key", KEY));

    frontEnd.replaceProcess();

    HttpAnswer retried = phone.owner().put("/v1/password", body, "Idempotency-Key", KEY);
    done(owner.withSessionOf(retried).get("/v1/orders"));
    assertThat(phone.owner().get("/v1/orders").refusal()).isEqualTo(ENDED);
  }

  @Test
  void only_a_retry_can_repeat_the_code() {
    Phone phone = Phone.enrol(frontEnd, owner);
    String path = "/v1/sessions/others";
    String body = "{'password':'%s','code':'%s'}".formatted(OLD, phone.code());
    assertThat(phone.owner().logOutEverywhere().refusal()).isEqualTo("403 CODE_REQUIRED");
    done(phone.owner().post(path, body, KEY));

    assertThat(Way.LOGOUT_EVERYWHERE.send(phone.owner(), KEY).refusal())
        .isEqualTo("403 CODE_REQUIRED");
    Person next = owner.withSessionOf(phone.owner().post(path, body, KEY));

    assertThat(next.post(path, body, "another-key").refusal()).isEqualTo("403 CODE_WRONG");
  }

  @Test
  void a_copied_session_cannot_log_out_everywhere_without_the_password() {
    assertThat(owner.post("/v1/sessions/others", "{}").status()).isEqualTo(400);
    assertThat(Way.LOGOUT_EVERYWHERE.send(owner, KEY, "a guess").text("pointer"))
        .isEqualTo("/password");

    done(takeaway.owner().get("/v1/orders"));
  }

  @Test
  void a_session_that_the_previous_release_has_kept_goes_on_until_the_next_change() {
    long now = frontEnd.nowMillis();
    Session kept =
        new Session("s-kept", "owner", "owner", Role.RESTAURANT, "owner", now, now + 60_000, null);
    String[] header = {"Authorization", frontEnd.bearer(kept)};
    frontEnd.cluster().force(new LogOutEverywhere("owner", kept.id(), null));
    done(frontEnd.get("/v1/orders", header));

    done(frontEnd.post("/v1/sessions/others", "{\"password\":\"" + OLD + "\"}", header));

    assertThat(frontEnd.get("/v1/orders", header).refusal()).isEqualTo(ENDED);
  }
}
