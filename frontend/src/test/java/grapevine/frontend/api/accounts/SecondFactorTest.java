package grapevine.frontend.api.accounts;

import static grapevine.frontend.fake.FakeCluster.PASSWORD;
import static grapevine.frontend.fake.Shop.done;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.common.Hash128;
import grapevine.common.release.FeatureLevel;
import grapevine.common.security.SecretBox;
import grapevine.frontend.fake.HttpAnswer;
import grapevine.frontend.fake.Person;
import grapevine.frontend.fake.Phone;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.frontend.fake.Takeaway;
import grapevine.frontend.secondfactor.AppSecret;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.access.RepeatRemovals;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.secondfactor.CountWrongCode;
import grapevine.ordering.secondfactor.UseCode;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** With a second factor, the password alone opens nothing, and its owner is never locked out. */
@NullMarked
class SecondFactorTest {
  private static final String FACTOR = "/v1/second-factor";
  private static final String NEEDED = "403 CODE_REQUIRED";
  private static final String WRONG = "403 CODE_WRONG";
  private static final String LOCKED = "429 TOO_MANY_ATTEMPTS";
  private static final String KEY = "Idempotency-Key";
  private static final long DAY_MILLIS = Duration.ofDays(1).toMillis();

  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();
  private Takeaway shop;
  private Phone phone;

  @BeforeEach
  void enrol() {
    shop = new Takeaway(frontEnd);
    phone = Phone.enrol(frontEnd, shop.owner());
  }

  @Test
  void a_login_needs_the_password_and_then_the_code() {
    assertThat(Person.guest(frontEnd).tryLogIn("owner", PASSWORD).refusal()).isEqualTo(NEEDED);
    assertThat(logIn(" ").refusal()).isEqualTo(NEEDED);
    assertThat(logIn(phone.wrongCode()).refusal()).isEqualTo(WRONG);
    assertThat(frontEnd.post("/v1/sessions", login("a guess", phone.code())).refusal())
        .isEqualTo("401 CREDENTIALS_WRONG");
    done(logIn(phone.code()));
  }

  @Test
  void every_other_question_for_the_password_needs_the_code_too() {
    Person owner = phone.owner();
    String password = "{'password':'" + PASSWORD + "'";
    String change = "{'password':'olives and oil','oldPassword':'" + PASSWORD + "'}";

    assertThat(owner.put("/v1/sessions", password + "}").refusal()).isEqualTo(NEEDED);
    assertThat(owner.put("/v1/password", change).refusal()).isEqualTo(NEEDED);
    assertThat(owner.post("/v1/erasures", password + "}").refusal()).isEqualTo(NEEDED);
    done(owner.put("/v1/sessions", password + ",'code':'" + phone.code() + "'}"));
  }

  @Test
  void the_apps_entry_is_named_after_the_restaurant_only_in_a_single_shop() {
    String name = shop.operator().get(shop.path()).text("name");

    done(shop.operator().put("/v1/settings", "{'business':'ONE_RESTAURANT'}"));
    assertThat(offeredEntry().getPath()).isEqualTo("/" + name + ":owner");
    done(shop.operator().put("/v1/settings", "{'business':'MARKETPLACE'}"));
    assertThat(offeredEntry().getPath()).isEqualTo("/127.0.0.1:owner");
  }

  private URI offeredEntry() {
    return URI.create(phone.owner().ask(FACTOR + "/secrets", "").text("uri"));
  }

  @Test
  void codes_are_read_as_people_type_them() {
    done(logIn(" " + phone.code().replaceFirst("...", "$0\u00a0") + " "));
    done(logIn(phone.recoveryCode(0).toLowerCase(Locale.ROOT).replace('-', ' ').replace('o', '0')));
  }

  @Test
  void a_code_works_once_and_only_a_retry_with_the_same_key_repeats_it() {
    for (String code : List.of(phone.code(), phone.recoveryCode(0))) {
      done(logIn(code, KEY, "first"));

      assertThat(logIn(code).refusal()).isEqualTo(WRONG);
      assertThat(logIn(code, KEY, "second").text("detail")).contains("already used");
      assertThat(frontEnd.post("/v1/sessions", login("a guess", code), KEY, "first").status())
          .isEqualTo(401);
      frontEnd.skipMillis(CodeUse.RETRY_MILLIS / 2);
      done(logIn(code, KEY, "first"));
      frontEnd.skipMillis(CodeUse.RETRY_MILLIS / 2);
      assertThat(logIn(code, KEY, "first").refusal()).isEqualTo(WRONG);
    }
    assertThat(phone.owner().get(FACTOR).text("recoveryCodesLeft")).isEqualTo("9");
  }

  @Test
  void a_code_that_another_front_end_has_taken_is_refused() {
    SecretBox.Sealed sealed = phone.secret().seal("owner", RunningFrontEnd.KEY.secretBox());
    Hash128 id = UseCode.idOfAppCode(sealed, AppSecret.stepAt(frontEnd.nowMillis()));
    frontEnd.cluster().make(id.toCallId(), new UseCode(new Hash128(1, 2), frontEnd.nowMillis()));

    assertThat(logIn(phone.code()).text("detail")).contains("already used");
  }

  @Test
  void of_several_logins_that_race_with_one_code_only_one_wins() {
    String code = phone.code();
    List<CompletableFuture<HttpAnswer>> logins =
        IntStream.range(0, 4)
            .mapToObj(
                n ->
                    CompletableFuture.supplyAsync(
                        () -> logIn(code), task -> new Thread(task).start()))
            .toList();

    assertThat(logins)
        .map(login -> login.join().status())
        .containsExactlyInAnyOrder(201, 403, 403, 403);
  }

  @Test
  void no_session_leaves_unless_the_use_of_its_code_is_stored() {
    frontEnd.cluster().loseAcknowledgements();

    assertThat(logIn(phone.code()).refusal()).isEqualTo("504 OUTCOME_UNKNOWN");
  }

  @Test
  void a_login_needs_no_majority() {
    frontEnd.cluster().loseMajority();

    for (String code : List.of(phone.code(), phone.recoveryCode(0))) {
      done(logIn(code));
      assertThat(logIn(code).refusal()).isEqualTo(WRONG);
    }
    assertThat(logIn(phone.wrongCode()).refusal()).isEqualTo(WRONG);
  }

  @Test
  void a_phone_may_be_one_step_off_and_beyond_that_the_refusal_gives_the_servers_time() {
    done(logIn(phone.code(1)));
    done(logIn(phone.code(-1)));

    HttpAnswer refused = logIn(phone.code(3));
    assertThat(refused.text("detail")).containsSubsequence("Try again", "The server's clock says");
    assertThat(Rfc3339.toMillis(refused.text("serverTime")))
        .isBetween(frontEnd.nowMillis() - 2_000, frontEnd.nowMillis());
  }

  @Test
  void a_clock_that_was_far_ahead_locks_nobody_out() {
    long right = frontEnd.nowMillis();
    String onPhone = phone.code();
    frontEnd.setClock(right + 400 * DAY_MILLIS);
    assertThat(logIn(onPhone).refusal()).isEqualTo(WRONG);
    done(logIn(phone.recoveryCode(0)));
    done(logIn(phone.code()));

    frontEnd.setClock(right);
    done(logIn(onPhone));
  }

  @Test
  void a_thief_of_the_password_has_ten_guesses_a_day_and_locks_out_no_known_device() {
    frontEnd.setClock((frontEnd.nowMillis() / DAY_MILLIS + 1) * DAY_MILLIS);
    for (int guess = 0; guess < CountWrongCode.DAILY_MAX; guess++) {
      assertThat(logIn(phone.wrongCode()).refusal()).isEqualTo(WRONG);
      // The front end's own counts of failed logins end meanwhile.
      frontEnd.skipMillis(FailedLoginLimits.WINDOW_MILLIS);
    }

    assertThat(logIn(phone.code()).refusal()).isEqualTo(LOCKED);
    done(logIn(phone.code(), "Grapevine-Device", phone.enrolment().text("device")));
    done(logIn(phone.recoveryCode(0)));
    assertThat(logIn(phone.code(1)).refusal()).isEqualTo(LOCKED);
    frontEnd.setClock(frontEnd.nowMillis() + DAY_MILLIS);
    done(logIn(phone.code()));
  }

  @Test
  void a_secret_that_was_never_confirmed_changes_nothing() {
    String next = phone.owner().ask(FACTOR + "/secrets", "").text("secret");
    Phone unconfirmed = new Phone(frontEnd, new AppSecret(next), phone.enrolment());

    assertThat(enrol(phone.owner(), next, unconfirmed.wrongCode(), "k").refusal()).isEqualTo(WRONG);
    done(logIn(phone.code()));
  }

  @Test
  void a_new_secret_ends_the_old_codes_and_all_sessions() {
    Phone next = Phone.enrol(frontEnd, phone.owner());

    assertThat(phone.owner().get(FACTOR).refusal()).isEqualTo("401 SESSION_INVALID");
    assertThat(logIn(phone.code()).refusal()).isEqualTo(WRONG);
    assertThat(logIn(phone.recoveryCode(0)).refusal()).isEqualTo(WRONG);
    done(logIn(next.code()));
  }

  @Test
  void a_lost_answer_to_an_enrolment_is_given_again_only_for_its_key_and_for_ten_minutes() {
    Person kim = Person.account(frontEnd, "kim", Role.CUSTOMER);
    AppSecret secret = AppSecret.random();
    String code = secret.codeAt(AppSecret.stepAt(frontEnd.nowMillis()));
    JsonNode first = done(enrol(kim, secret.base32(), code, "k"));

    assertThat(done(enrol(kim, secret.base32(), code, "k"))).isEqualTo(first);
    assertThat(enrol(kim, secret.base32(), code, "other").status()).isEqualTo(401);
    assertThat(
            frontEnd.post("/v1/sessions", login(PASSWORD, code).replace("owner", "kim")).refusal())
        .isEqualTo(WRONG);
    frontEnd.skipMillis(CodeUse.RETRY_MILLIS);
    assertThat(enrol(kim, secret.base32(), code, "k").status()).isEqualTo(401);
  }

  @Test
  void new_recovery_codes_end_the_old_ones() {
    JsonNode fresh = done(phone.owner().post(FACTOR + "/recovery-codes", "", "k"));

    assertThat(done(phone.owner().post(FACTOR + "/recovery-codes", "", "k"))).isEqualTo(fresh);
    assertThat(logIn(phone.recoveryCode(0)).refusal()).isEqualTo(WRONG);
    done(logIn(fresh.at("/recoveryCodes/9").asText()));
  }

  @Test
  void a_restore_brings_back_no_recovery_code() {
    frontEnd.cluster().force(new RepeatRemovals(List.of(), null, null, null));

    assertThat(logIn(phone.recoveryCode(0)).text("detail")).contains("ends all recovery codes");
    Person owner = Person.guest(frontEnd).withSessionOf(logIn(phone.code()));
    assertThat(owner.get(FACTOR).text("recoveryCodesLeft")).isEqualTo("0");
    done(logIn(done(owner.post(FACTOR + "/recovery-codes", "")).at("/recoveryCodes/0").asText()));
  }

  @Test
  void after_a_restore_every_way_to_get_a_session_gives_one_that_works() {
    Person kim = Person.account(frontEnd, "kim", Role.CUSTOMER);
    frontEnd.cluster().force(new RepeatRemovals(List.of(), null, null, "mark"));
    frontEnd.skipMillis(5_000);
    assertThat(kim.get(FACTOR).refusal()).isEqualTo("401 SESSION_INVALID");

    kim = Person.guest(frontEnd).logIn("kim", PASSWORD);
    String change = "{'oldPassword':'%s','password':'%1$s'}".formatted(PASSWORD);
    kim = kim.withSessionOf(kim.put("/v1/password", change));
    AppSecret secret = AppSecret.random();
    String code = secret.codeAt(AppSecret.stepAt(frontEnd.nowMillis()));
    kim = kim.withSessionOf(enrol(kim, secret.base32(), code, "k"));

    done(kim.get(FACTOR));
  }

  @Test
  void a_reset_link_does_not_skip_the_code() {
    String secret =
        shop.operator().post("/v1/links", "{'purpose':'RESET','account':'owner'}").text("secret");
    String use = "{'secret':'" + secret + "','password':'olives and oil','code':'%s'}";
    Person holder = Person.guest(frontEnd);
    String code = phone.code();

    assertThat(holder.post("/v1/links/use", use.formatted("")).refusal()).isEqualTo(NEEDED);
    assertThat(holder.post("/v1/links/use", use.formatted(phone.wrongCode())).refusal())
        .isEqualTo(WRONG);
    done(holder.post("/v1/links/use", use.formatted(code), "k"));
    done(holder.post("/v1/links/use", use.formatted(code), "k"));
    assertThat(holder.post("/v1/links/use", use.formatted(phone.code(1))).refusal())
        .isEqualTo("410 LINK_GONE");
    assertThat(holder.tryLogIn("owner", "olives and oil").refusal()).isEqualTo(NEEDED);
  }

  @Test
  void one_recovery_code_is_enough_to_reset_the_password_and_get_in() {
    String secret =
        shop.operator().post("/v1/links", "{'purpose':'RESET','account':'owner'}").text("secret");
    String use =
        "{'secret':'" + secret + "','password':'%s','code':'" + phone.recoveryCode(0) + "'}";
    Person holder = Person.guest(frontEnd);

    for (int attempt = 0; attempt < 2; attempt++) {
      HttpAnswer reset = holder.post("/v1/links/use", use.formatted("olives and oil"), "k");
      String bearer = "Bearer " + done(reset).at("/login/session").asText();
      assertThat(frontEnd.get(FACTOR, "Authorization", bearer).text("recoveryCodesLeft"))
          .isEqualTo("9");
    }
    assertThat(
            done(holder.post("/v1/links/use", use.formatted("another password"), "k")).has("login"))
        .isFalse();
  }

  @Test
  void only_an_operator_or_the_credential_resets_it_which_ends_the_sessions() {
    String path = "/v1/accounts/OWNER/second-factor";
    assertThat(phone.owner().delete(path).refusal()).isEqualTo("403 NOT_ALLOWED");
    assertThat(
            shop.operator()
                .get("/v1/accounts?name=owner")
                .json()
                .at("/items/0/secondFactor")
                .asBoolean())
        .isTrue();

    done(Person.withCredential(frontEnd).delete(path));

    assertThat(phone.owner().get(FACTOR).refusal()).isEqualTo("401 SESSION_INVALID");
    done(Person.guest(frontEnd).tryLogIn("owner", PASSWORD));
  }

  @Test
  void the_audit_log_has_every_change_and_no_name() {
    Person owner = Phone.enrol(frontEnd, phone.owner()).owner();
    done(owner.post(FACTOR + "/recovery-codes", ""));
    done(owner.put(shop.path() + "/second-factor", "{'requiredOfManagers':true}"));
    done(owner.delete(FACTOR));
    Phone.enrol(frontEnd, owner);
    for (int twice = 0; twice < 2; twice++) {
      done(shop.operator().delete("/v1/accounts/OWNER/second-factor"));
    }

    List<String> kinds =
        done(shop.operator().get("/v1/record"))
            .path("items")
            .valueStream()
            .map(item -> item.path("kind").asText())
            .toList();
    assertThat(kinds)
        .containsOnlyOnce(
            "SECOND_FACTOR_REPLACED",
            "RECOVERY_CODES_REPLACED",
            "SECOND_FACTOR_RULE_SET",
            "SECOND_FACTOR_REMOVED",
            "SECOND_FACTOR_RESET")
        .contains("SECOND_FACTOR_ENROLLED");
    assertThat(stored()).doesNotContain("\"accountId\":\"OWNER\"");
  }

  @Test
  void a_manager_who_must_have_one_works_as_a_cook_until_it_is_set_up() {
    done(shop.operator().put(shop.path() + "/second-factor", "{'requiredOfManagers':true}"));
    String invitation = "{'purpose':'STAFF','restaurantId':'" + shop.id() + "','job':'MANAGER'}";
    String secret = phone.owner().post("/v1/links", invitation).text("secret");
    Person manager = Person.account(frontEnd, "max", Role.CUSTOMER);
    done(manager.post("/v1/links/use", "{'secret':'" + secret + "'}"));

    done(manager.get(shop.path() + "/orders"));
    assertThat(manager.get(FACTOR).text("required")).isEqualTo("true");
    assertThat(manager.get("/v1/sessions").json().at("/secondFactorMissingAt/0").asText())
        .isEqualTo(shop.id());
    assertThat(manager.get(shop.path() + "/takings").refusal())
        .isEqualTo("403 SECOND_FACTOR_REQUIRED");
    assertThat(manager.post(shop.path() + "/tablets", "{'name':'Till'}").refusal())
        .isEqualTo("403 SECOND_FACTOR_REQUIRED");
    Person enrolled = Phone.enrol(frontEnd, manager).owner();
    done(enrolled.get(shop.path() + "/takings"));
    assertThat(enrolled.get(shop.path() + "/staff").json().at("/items/0/secondFactor").asBoolean())
        .isTrue();
    assertThat(
            enrolled.put(shop.path() + "/second-factor", "{'requiredOfManagers':false}").refusal())
        .isEqualTo("403 NOT_ALLOWED");
    done(enrolled.delete(FACTOR));
    assertThat(enrolled.get(shop.path() + "/takings").refusal())
        .isEqualTo("403 SECOND_FACTOR_REQUIRED");
  }

  @Test
  void nothing_stored_shows_a_secret_and_a_deleted_account_keeps_none() {
    String sealed = phone.secret().seal("owner", RunningFrontEnd.KEY.secretBox()).text();
    String recovery = phone.recoveryCode(0);
    done(logIn(recovery));
    assertThat(stored())
        .contains(sealed)
        .doesNotContain(phone.secret().base32(), recovery, recovery.replace("-", ""));

    done(shop.operator().delete("/v1/accounts/owner"));

    assertThat(stored()).doesNotContain(sealed);
  }

  @Test
  void nobody_can_set_one_up_on_the_waiting_day() {
    frontEnd.cluster().hasLevel(FeatureLevel.FLOOR);
    frontEnd.cluster().isOnWaitingDay(Duration.ofHours(5));

    assertThat(shop.operator().ask(FACTOR + "/secrets", "").refusal())
        .isEqualTo("503 UPGRADE_UNDER_WAY");
    assertThat(enrol(shop.operator(), phone.secret().base32(), phone.code(), "k").refusal())
        .isEqualTo("503 UPGRADE_UNDER_WAY");
    done(Person.guest(frontEnd).tryLogIn("boss", PASSWORD));
  }

  private String stored() {
    return frontEnd.cluster().rows().stream()
        .map(row -> new String(row.body().bytes(), StandardCharsets.UTF_8))
        .collect(Collectors.joining());
  }

  private static HttpAnswer enrol(Person person, String secret, String code, String key) {
    return person.put(FACTOR, "{'secret':'%s','code':'%s'}".formatted(secret, code), KEY, key);
  }

  private HttpAnswer logIn(String code, String... headers) {
    return frontEnd.post("/v1/sessions", login(PASSWORD, code), headers);
  }

  private static String login(String password, String code) {
    return "{\"name\":\"owner\",\"password\":\"%s\",\"code\":\"%s\"}".formatted(password, code);
  }
}
