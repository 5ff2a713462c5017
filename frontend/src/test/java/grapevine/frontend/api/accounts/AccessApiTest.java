package grapevine.frontend.api.accounts;

import static grapevine.frontend.fake.Shop.done;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.common.migration.ReleasedLevel;
import grapevine.common.release.FeatureLevel;
import grapevine.frontend.fake.FakeCluster;
import grapevine.frontend.fake.HttpAnswer;
import grapevine.frontend.fake.Person;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.accounts.ChangePassword;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.accounts.SetStaffRole;
import grapevine.ordering.cluster.RaiseFeatureLevel;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Who has granted access, what ends it, and what the owner is asked. */
@NullMarked
class AccessApiTest {
  private static final String ID = FakeCluster.RESTAURANT;
  private static final String AT = "/v1/restaurants/" + ID;
  private static final String PASSWORD = FakeCluster.PASSWORD;
  private static final String HOOK = "https://till.example.org/orders";
  private static final String NEW_PASSWORD =
      "{'oldPassword':'" + PASSWORD + "','password':'battery staple'}";

  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd().withOldData();

  private Person site;
  private Person olga;

  @BeforeEach
  void open(TestInfo test) {
    boolean hasOldEntries = test.getDisplayName().contains("upgrade");
    frontEnd
        .cluster()
        .force(
            new RaiseFeatureLevel(
                hasOldEntries ? ReleasedLevel.LEVEL_11.number() : FeatureLevel.KNOWN));
    site = Person.withCredential(frontEnd);
    olga = owner("olga");
  }

  @Test
  void a_new_password_ends_the_pin_and_the_invitation_and_names_the_tablet_and_the_webhook() {
    done(setPin(olga));
    Person tablet = olga.withSessionOf(pair(olga, "Laptop"));
    String secret = invite(olga, "MANAGER").text("secret");
    done(addWebhook(olga));

    JsonNode changed = changePassword();

    assertThat(toCheck(changed))
        .containsExactly(
            "TABLET Laptop olga NEW_PASSWORD", "WEBHOOK " + HOOK + " olga NEW_PASSWORD");
    assertThat(toCheck()).isEqualTo(toCheck(changed));
    assertThat(kinds(olga)).containsExactly("OWNER", "TABLET", "WEBHOOK");
    assertThat(done(olga.get(AT + "/tablets")).at("/people/0/hasPin").asBoolean()).isFalse();
    assertThat(site.ask("/v1/links/look", "{'secret':'" + secret + "'}").text("code"))
        .isEqualTo("LINK_GONE");
    done(tablet.get(AT + "/orders"));
  }

  @Test
  void what_is_granted_after_an_ending_is_not_affected_by_it() {
    changePassword();

    done(setPin(olga));
    done(pair(olga, "Counter"));
    done(invite(olga, "COOK"));

    assertThat(kinds(olga)).containsExactly("OWNER", "TABLET", "PIN", "INVITATION");
    assertThat(toCheck()).isEmpty();
  }

  @Test
  void the_owner_is_asked_about_a_person_who_has_already_used_the_invitation() {
    employ("mia", "MANAGER");

    assertThat(toCheck(changePassword())).containsExactly("STAFF mia olga NEW_PASSWORD");
  }

  @Test
  void the_owner_is_asked_by_name_about_the_tablet_of_a_dismissed_manager() {
    done(pair(olga, "Counter"));
    Person laptop = olga.withSessionOf(pair(employ("mia", "MANAGER"), "Laptop"));

    assertThat(toCheck(done(olga.delete(AT + "/staff/mia"))))
        .containsExactly("TABLET Laptop mia DISMISSAL");
    done(laptop.get(AT + "/orders"));
  }

  @Test
  void a_role_that_allows_less_counts_as_a_dismissal_and_a_promotion_does_not() {
    Person mia = employ("mia", "COOK");
    done(setPin(mia));
    done(olga.put(AT + "/staff/mia", "{'job':'MANAGER'}"));
    done(pair(mia, "Laptop"));
    assertThat(kinds(olga)).contains("PIN");

    assertThat(toCheck(done(olga.put(AT + "/staff/mia", "{'job':'COOK'}"))))
        .containsExactly("TABLET Laptop mia DISMISSAL");
    assertThat(kinds(olga)).doesNotContain("PIN");
  }

  @Test
  void the_owner_is_asked_about_the_tablet_of_a_deleted_account() {
    done(pair(employ("mia", "MANAGER"), "Laptop"));

    assertThat(toCheck(done(site.delete("/v1/accounts/mia"))))
        .containsExactly("TABLET Laptop mia DISMISSAL DELETED_ACCOUNT");
  }

  @Test
  void a_new_owner_is_asked_about_all_staff_and_tablets_and_the_rest_ends_for_good() {
    done(pair(employ("mia", "MANAGER"), "Laptop"));
    done(invite(olga, "COOK"));
    done(addWebhook(olga));
    signUp("nora", Role.RESTAURANT);

    assertThat(toCheck(done(site.put(AT + "/owner", "{'account':'nora'}"))))
        .containsExactly("STAFF mia olga NEW_OWNER", "TABLET Laptop mia NEW_OWNER");
    done(site.put(AT + "/owner", "{'account':'olga'}"));
    assertThat(kinds(olga)).containsExactly("OWNER", "STAFF", "TABLET");
  }

  @Test
  void whoever_keeps_an_entry_answers_for_it_from_then_on() {
    Person mia = employ("mia", "MANAGER");
    String kept = keeping("TABLET", pair(mia, "Laptop").text("id"));
    assertThat(toCheck(done(mia.put("/v1/password", NEW_PASSWORD))))
        .containsExactly("TABLET Laptop mia NEW_PASSWORD");
    assertThat(mia.logIn("mia", "battery staple").post("/v1/access/kept", kept).status())
        .isEqualTo(403);

    done(olga.post("/v1/access/kept", kept));
    JsonNode again = done(olga.post("/v1/access/kept", kept));

    assertThat(again.findValuesAsText("keptBy")).containsExactly("olga");
    assertThat(toCheck(done(olga.delete(AT + "/staff/mia")))).isEmpty();
    assertThat(toCheck(changePassword())).containsExactly("TABLET Laptop mia NEW_PASSWORD");
  }

  @Test
  void keeping_cannot_revive_an_entry_or_reach_that_of_another_restaurant() {
    String invitation = invite(olga, "COOK").text("id");
    String tablet = pair(olga, "Counter").text("id");
    changePassword();

    done(olga.post("/v1/access/kept", keeping("INVITATION", invitation)));
    done(site.post("/v1/access/kept", "{'entries':[{'kind':'TABLET','id':'" + tablet + "'}]}"));

    assertThat(kinds(olga)).doesNotContain("INVITATION");
    assertThat(toCheck()).hasSize(1);
  }

  @Test
  void the_list_says_who_granted_each_entry_and_hides_the_owners_entries_from_managers() {
    Person mia = employ("mia", "MANAGER");
    long before = frontEnd.nowMillis();
    done(setPin(mia));
    done(invite(olga, "COOK"));
    done(addWebhook(olga));

    JsonNode items = done(olga.get("/v1/access?restaurantId=" + ID)).path("items");

    assertThat(items.findValuesAsText("grantedBy")).containsExactly("olga", "mia", "olga", "olga");
    assertThat(Rfc3339.toMillis(items.at("/2/grantedAt").asText()))
        .isBetween(before, frontEnd.nowMillis());
    assertThat(kinds(mia)).containsExactly("OWNER", "STAFF", "PIN");
    assertThat(employ("kim", "COOK").get("/v1/access?restaurantId=" + ID).status()).isEqualTo(403);
    assertThat(olga.get("/v1/access").status()).isEqualTo(403);
  }

  @Test
  void an_operator_is_asked_about_the_operators_and_webhooks_of_a_deleted_colleague() {
    Person boss = signUp("boss", Role.OPERATOR);
    done(boss.post("/v1/accounts", account("ghost", Role.OPERATOR)));
    done(boss.post("/v1/webhooks", "{'url':'" + HOOK + "'}"));

    assertThat(toCheck(done(site.delete("/v1/accounts/boss"))))
        .containsExactly(
            "OPERATOR ghost boss DELETED_ACCOUNT", "WEBHOOK " + HOOK + " boss DELETED_ACCOUNT");
  }

  @Test
  void logging_out_everywhere_ends_the_other_sessions_and_the_pin() {
    Person elsewhere = olga.logIn("olga", PASSWORD);
    done(setPin(elsewhere));
    done(pair(elsewhere, "Laptop"));

    assertThat(toCheck(goOnWith(olga.logOutEverywhere())))
        .containsExactly("TABLET Laptop olga LOGOUT_EVERYWHERE");

    assertThat(elsewhere.get(AT + "/orders").status()).isEqualTo(401);
    assertThat(kinds(olga)).doesNotContain("PIN");
    done(olga.logIn("olga", PASSWORD).get(AT + "/orders"));
  }

  @Test
  void a_session_that_has_just_ended_can_neither_grant_nor_keep_nor_end_the_others() {
    String kept = keeping("TABLET", pair(olga, "Laptop").text("id"));
    String id = done(olga.get("/v1/sessions")).at("/account/id").asText();
    List<Function<Person, HttpAnswer>> tries =
        List.of(
            thief -> pair(thief, "Another"),
            thief -> thief.post("/v1/access/kept", kept),
            Person::logOutEverywhere);
    for (int turn = 0; turn < tries.size(); turn++) {
      Person thief = olga.logIn("olga", PASSWORD);
      ChangePassword change = new ChangePassword(id, FakeCluster.hashOf(PASSWORD), turn, null);
      frontEnd.cluster().beforeNextDecision(() -> frontEnd.cluster().force(change));

      assertThat(tries.get(turn).apply(thief).text("detail")).contains("has just ended");
    }
    olga = olga.logIn("olga", PASSWORD);
    assertThat(toCheck()).containsExactly("TABLET Laptop olga NEW_PASSWORD");
  }

  @Test
  void a_manager_who_has_just_been_dismissed_pairs_nothing() {
    Person mia = employ("mia", "MANAGER");
    String id = done(mia.get("/v1/sessions")).at("/account/id").asText();
    frontEnd
        .cluster()
        .beforeNextDecision(() -> frontEnd.cluster().force(new SetStaffRole(ID, id, null)));

    assertThat(pair(mia, "Laptop").status()).isEqualTo(403);
    assertThat(kinds(olga)).containsExactly("OWNER");
  }

  @Test
  void a_session_needs_the_password_after_ten_minutes_and_a_renewal_without_it_does_not_count() {
    employ("kim", "COOK");
    Person page = pageOf("olga");
    frontEnd.advance(Duration.ofMinutes(9));
    done(setPin(page));
    frontEnd.advance(Duration.ofMinutes(1));
    page = page.withSessionOf(page.put("/v1/sessions", "{'reauthentication':false}"));

    assertThat(grants(page)).map(it -> it.text("code")).containsOnly("PASSWORD_REQUIRED");
    assertThat(page.put("/v1/sessions", "{'password':'a guess'}").text("pointer"))
        .isEqualTo("/password");
    assertThat(
            grants(page.withSessionOf(page.put("/v1/sessions", "{'password':'" + PASSWORD + "'}"))))
        .allMatch(it -> it.status() < 300);
    assertThat(setPin(olga).text("code")).isEqualTo("PASSWORD_REQUIRED");
  }

  @Test
  void removing_access_never_needs_the_password() {
    employ("kim", "COOK");
    String tablet = pair(olga, "Counter").text("id");
    Person page = pageOf("olga");
    frontEnd.advance(Duration.ofHours(1));

    done(page.delete(AT + "/staff/kim"));
    done(page.delete(AT + "/tablets/" + tablet));
  }

  @Test
  void a_tablet_with_the_name_of_an_account_cannot_try_its_password() {
    Person tablet = olga.withSessionOf(pair(olga, "olga"));

    assertThat(tablet.put("/v1/sessions", "{'password':'" + PASSWORD + "'}").status())
        .isEqualTo(403);
    assertThat(tablet.logOutEverywhere().status()).isEqualTo(403);
  }

  @Test
  void entries_from_before_the_upgrade_keep_working_and_follow_the_table() {
    Person page = pageOf("olga");
    Person tablet = olga.withSessionOf(pair(employ("mia", "MANAGER"), "Laptop"));
    done(setPin(olga));
    done(invite(olga, "COOK"));
    done(addWebhook(olga));
    frontEnd.advance(Duration.ofHours(1));
    frontEnd.cluster().raiseLevel();
    assertThat(kinds(olga))
        .containsExactly("OWNER", "STAFF", "TABLET", "PIN", "INVITATION", "WEBHOOK");
    assertThat(toCheck()).isEmpty();

    page = page.withSessionOf(page.put("/v1/sessions", "{'reauthentication':true}"));
    assertThat(setPin(page).text("code")).isEqualTo("PASSWORD_REQUIRED");
    assertThat(toCheck(done(olga.delete(AT + "/staff/mia"))))
        .containsExactly("TABLET Laptop ? DISMISSAL");
    assertThat(toCheck(changePassword())).containsExactly("WEBHOOK " + HOOK + " ? NEW_PASSWORD");
    assertThat(kinds(olga)).containsExactly("OWNER", "TABLET", "WEBHOOK");
    done(tablet.get(AT + "/orders"));
  }

  private Person pageOf(String name) {
    String login = "{'name':'%s','password':'%s'}";
    return site.withSessionOf(
        Person.guest(frontEnd).ask("/v1/sessions", login.formatted(name, PASSWORD)));
  }

  private static List<HttpAnswer> grants(Person by) {
    return List.of(
        setPin(by),
        pair(by, "Counter"),
        invite(by, "COOK"),
        addWebhook(by),
        by.put(AT + "/staff/kim", "{'job':'MANAGER'}"));
  }

  private JsonNode changePassword() {
    return goOnWith(olga.put("/v1/password", NEW_PASSWORD));
  }

  private JsonNode goOnWith(HttpAnswer newSession) {
    olga = olga.withSessionOf(newSession);
    return newSession.json();
  }

  private Person owner(String name) {
    Person owner = signUp(name, Role.RESTAURANT);
    done(site.put(AT + "/owner", "{'account':'" + name + "'}"));
    return owner;
  }

  private Person signUp(String name, Role role) {
    done(site.post("/v1/accounts", account(name, role)));
    return site.logIn(name, PASSWORD);
  }

  private static String account(String name, Role role) {
    return "{'name':'%s','password':'%s','role':'%s'}".formatted(name, PASSWORD, role);
  }

  private Person employ(String name, String job) {
    String use = "{'secret':'%s','name':'%s','password':'%s'}";
    done(
        Person.guest(frontEnd)
            .post(
                "/v1/links/use", use.formatted(invite(olga, job).text("secret"), name, PASSWORD)));
    return site.logIn(name, PASSWORD);
  }

  private static HttpAnswer setPin(Person by) {
    return by.put("/v1/pin", "{'pin':'402917'}");
  }

  private static HttpAnswer pair(Person by, String name) {
    return by.post(AT + "/tablets", "{'name':'" + name + "'}");
  }

  private static HttpAnswer invite(Person by, String job) {
    return by.post(
        "/v1/links", "{'purpose':'STAFF','restaurantId':'%s','job':'%s'}".formatted(ID, job));
  }

  private static HttpAnswer addWebhook(Person by) {
    return by.post("/v1/webhooks", "{'restaurantId':'%s','url':'%s'}".formatted(ID, HOOK));
  }

  private static String keeping(String kind, String id) {
    return "{'restaurantId':'%s','entries':[{'kind':'%s','id':'%s'}]}".formatted(ID, kind, id);
  }

  private static List<String> kinds(Person viewer) {
    return done(viewer.get("/v1/access?restaurantId=" + ID)).path("items").findValuesAsText("kind");
  }

  private List<String> toCheck() {
    return lines(done(olga.get("/v1/access?restaurantId=" + ID)).path("items"));
  }

  private static List<String> toCheck(JsonNode answer) {
    return lines(answer.required("toCheck"));
  }

  /** Each entry that needs a check, as its kind, its name, who granted it, and the reasons. */
  private static List<String> lines(JsonNode entries) {
    return entries
        .valueStream()
        .filter(it -> !it.path("reasonsToCheck").isEmpty())
        .map(
            it ->
                "%s %s %s %s"
                    .formatted(
                        it.path("kind").asText(),
                        it.path("name").asText(),
                        it.path("grantedBy").asText("?"),
                        String.join(
                            " ",
                            it.path("reasonsToCheck")
                                .valueStream()
                                .map(JsonNode::asText)
                                .toList())))
        .toList();
  }
}
