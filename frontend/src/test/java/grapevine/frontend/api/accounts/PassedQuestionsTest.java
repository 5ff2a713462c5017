package grapevine.frontend.api.accounts;

import static grapevine.frontend.fake.Shop.done;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.common.release.FeatureLevel;
import grapevine.frontend.fake.FakeCluster;
import grapevine.frontend.fake.HttpAnswer;
import grapevine.frontend.fake.Person;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.ordering.access.Grantor;
import grapevine.ordering.access.KeepAccess;
import grapevine.ordering.access.OldOperatorSearch;
import grapevine.ordering.access.RecordOldOperators;
import grapevine.ordering.access.RepeatRemovals;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.cluster.RaiseFeatureLevel;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * A question passes on to all that a questioned account has granted or kept. Only owners need a new
 * stored format, so these tests begin on the day after an upgrade.
 */
@NullMarked
class PassedQuestionsTest {
  private static final String ID = FakeCluster.RESTAURANT;
  private static final String PASSWORD = FakeCluster.PASSWORD;

  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd().withOldData();

  private Person site;

  @BeforeEach
  void open() {
    frontEnd.cluster().force(new RaiseFeatureLevel(FeatureLevel.FLOOR));
    site = Person.withCredential(frontEnd);
  }

  @Test
  void an_operator_made_by_a_thiefs_operator_is_asked_about_and_can_keep_nothing() {
    Person vera = operator(site, "vera");
    Person xena = operator(vera, "xena");
    Person yuri = operator(xena, "yuri");
    done(yuri.post("/v1/restaurants/" + ID + "/tablets", "{'name':'Laptop'}"));

    JsonNode changed =
        done(
            vera.put(
                "/v1/password", "{'oldPassword':'" + PASSWORD + "','password':'three new words'}"));

    assertThat(lines(changed.path("toCheck")))
        .containsExactlyInAnyOrder("xena NEW_PASSWORD", "yuri PASSED_ON");
    assertThat(keep(yuri, "xena").text("detail")).contains("Ask the operator vera");
    assertThat(keep(yuri, "yuri").status()).isEqualTo(403);
    assertThat(keep(xena, "xena").status()).isEqualTo(403);
    assertThat(keep(xena, "yuri").status()).isEqualTo(403);
    operator(yuri, "zeno");
    assertThat(questions(""))
        .containsExactlyInAnyOrder("xena NEW_PASSWORD", "yuri PASSED_ON", "zeno PASSED_ON");
    assertThat(questions("?restaurantId=" + ID)).containsExactly("Laptop PASSED_ON");
  }

  @Test
  void keeping_a_person_answers_what_they_passed_on_and_removing_them_does_not() {
    Person vera = operator(site, "vera");
    operator(operator(vera, "kept"), "friend");
    operator(operator(operator(vera, "xena"), "yuri"), "zeno");
    vera = vera.withSessionOf(vera.logOutEverywhere());

    done(keep(vera, "kept"));
    done(vera.delete("/v1/accounts/xena"));

    assertThat(questions("")).containsExactlyInAnyOrder("yuri DELETED_ACCOUNT", "zeno PASSED_ON");
  }

  @Test
  void a_question_goes_round_a_cycle_that_the_previous_release_has_allowed() {
    Person vera = operator(site, "vera");
    Person xena = operator(vera, "xena");
    operator(operator(xena, "yuri"), "zeno");
    frontEnd
        .cluster()
        .force(
            new KeepAccess(
                List.of(AccessQuestions.operator(idOf("xena"))),
                new Grantor(idOf("zeno"), "s-1", null)));

    done(xena.logOutEverywhere());

    assertThat(questions(""))
        .containsExactlyInAnyOrder("yuri LOGOUT_EVERYWHERE", "zeno PASSED_ON", "xena PASSED_ON");
    done(keep(vera, "yuri"));
    assertThat(questions("")).isEmpty();
  }

  @Test
  void the_tablet_of_a_manager_who_is_in_question_is_in_question() {
    done(site.post("/v1/accounts", account("olga", Role.RESTAURANT)));
    done(site.put("/v1/restaurants/" + ID + "/owner", "{'account':'olga'}"));
    Person olga = site.logIn("olga", PASSWORD);
    String secret =
        olga.post("/v1/links", "{'purpose':'STAFF','restaurantId':'" + ID + "','job':'MANAGER'}")
            .text("secret");
    done(
        Person.guest(frontEnd)
            .post(
                "/v1/links/use",
                "{'secret':'%s','name':'mia','password':'%s'}".formatted(secret, PASSWORD)));
    done(
        site.logIn("mia", PASSWORD)
            .post("/v1/restaurants/" + ID + "/tablets", "{'name':'Laptop'}"));

    assertThat(lines(done(olga.logOutEverywhere()).path("toCheck")))
        .containsExactly("mia LOGOUT_EVERYWHERE", "Laptop PASSED_ON");
  }

  @Test
  void an_owner_whom_a_questioned_operator_has_set_is_in_question_until_an_operator_keeps_them() {
    frontEnd.cluster().raiseLevel();
    Person vera = operator(site, "vera");
    Person xena = operator(vera, "xena");
    done(xena.post("/v1/accounts", account("olga", Role.RESTAURANT)));
    done(xena.put("/v1/restaurants/" + ID + "/owner", "{'account':'olga'}"));
    Person olga = site.logIn("olga", PASSWORD);
    done(olga.post("/v1/restaurants/" + ID + "/tablets", "{'name':'Laptop'}"));

    vera = vera.withSessionOf(vera.logOutEverywhere());
    assertThat(questions("")).containsExactly("xena LOGOUT_EVERYWHERE", "olga PASSED_ON");
    String kept =
        "{'restaurantId':'%s','entries':[{'kind':'OWNER','id':'%s'}]}".formatted(ID, idOf("olga"));
    done(vera.delete("/v1/accounts/xena"));
    done(olga.post("/v1/access/kept", kept));

    assertThat(questions("?restaurantId=" + ID))
        .containsExactly("olga DELETED_ACCOUNT", "Laptop PASSED_ON");
    done(vera.post("/v1/access/kept", kept));
    assertThat(questions("?restaurantId=" + ID)).isEmpty();
    assertThat(questions("")).isEmpty();
  }

  @Test
  void whoever_accepts_the_invitation_of_a_questioned_operator_is_in_question_at_once() {
    frontEnd.cluster().raiseLevel();
    Person vera = operator(site, "vera");
    String secret =
        done(operator(vera, "xena")
                .post("/v1/links", "{'purpose':'OWNER','restaurantId':'" + ID + "'}"))
            .path("secret")
            .asText();
    done(vera.logOutEverywhere());

    done(
        Person.guest(frontEnd)
            .post(
                "/v1/links/use",
                "{'secret':'%s','name':'olga','password':'%s'}".formatted(secret, PASSWORD)));

    assertThat(questions("")).containsExactly("xena LOGOUT_EVERYWHERE", "olga PASSED_ON");
  }

  @Test
  void on_that_day_it_is_not_recorded_who_has_set_an_owner() {
    Person vera = operator(site, "vera");
    done(vera.post("/v1/accounts", account("olga", Role.RESTAURANT)));
    done(vera.put("/v1/restaurants/" + ID + "/owner", "{'account':'olga'}"));

    done(site.delete("/v1/accounts/vera"));

    assertThat(questions("?restaurantId=" + ID)).isEmpty();
  }

  @Test
  void after_a_restore_the_operator_who_has_served_longest_can_answer() {
    frontEnd.cluster().isOnWaitingDay(Duration.ofHours(20));
    operator(operator(site, "vera"), "xena");
    frontEnd.cluster().force(new RepeatRemovals(List.of(), null, null, null));

    assertThat(keep(site.logIn("xena", PASSWORD), "vera").text("detail"))
        .contains("Ask the operator vera");
    done(keep(site.logIn("vera", PASSWORD), "xena"));

    assertThat(questions("")).isEmpty();
  }

  @Test
  void an_operator_from_before_grants_were_recorded_has_served_longer_than_all_that_are_listed() {
    frontEnd.cluster().isOnWaitingDay(Duration.ofHours(20));
    Person founder = Person.account(frontEnd, "founder", Role.OPERATOR);
    Person xena = operator(founder, "xena");
    founder = founder.withSessionOf(founder.logOutEverywhere());

    assertThat(keep(xena, "xena").text("detail")).contains("Ask the operator founder");
    done(keep(founder, "xena"));

    assertThat(questions("")).isEmpty();
  }

  @Test
  void after_a_restore_nobody_begins_until_the_old_operators_are_listed_and_in_question() {
    Person.account(frontEnd, "founder", Role.OPERATOR);
    operator(site, "xena");
    frontEnd.cluster().force(new RepeatRemovals(List.of(), null, null, null));
    frontEnd.cluster().raiseLevel();
    Person xena = site.logIn("xena", PASSWORD);
    assertThat(keep(xena, "xena").refusal()).isEqualTo("503 UPGRADE_UNDER_WAY");

    finish(OldOperatorSearch.START);

    assertThat(questions("")).containsExactlyInAnyOrder("founder RESTORE", "xena RESTORE");
    assertThat(keep(xena, "xena").text("detail")).contains("Ask the operator founder");
    done(keep(site.logIn("founder", PASSWORD), "xena"));
    finish(OldOperatorSearch.START);
    assertThat(questions("")).isEmpty();
  }

  @Test
  void the_search_finds_an_old_operator_whose_account_changes_meanwhile() {
    Person.account(frontEnd, "first", Role.OPERATOR);
    Person second = Person.account(frontEnd, "second", Role.OPERATOR);
    for (int i = 0; i < 250; i++) {
      Person.account(frontEnd, "customer" + i, Role.CUSTOMER);
    }
    frontEnd.cluster().raiseLevel();
    OldOperatorSearch.Step step = frontEnd.cluster().states().newest(OldOperatorSearch.START::step);
    assertThat(step.update()).isEmpty();

    done(second.logOutEverywhere());
    finish(step.next());

    assertThat(done(site.get("/v1/access")).findValuesAsText("name"))
        .containsExactlyInAnyOrder("first", "second");
  }

  @Test
  void a_new_cluster_needs_no_search() {
    frontEnd.cluster().force(new RaiseFeatureLevel(FeatureLevel.KNOWN, true, null, null));
    operator(site, "vera");
    frontEnd.cluster().force(new RepeatRemovals(List.of(), null, null, null));

    done(keep(site.logIn("vera", PASSWORD), "vera"));

    assertThat(questions("")).isEmpty();
  }

  @Test
  void the_email_address_is_named_on_that_day_but_no_question_is_stored() {
    Person ann = Person.guest(frontEnd).signUp("ann", Role.CUSTOMER);
    String address = "{'email':'ann@example.org'}";
    done(ann.put("/v1/email", address));

    HttpAnswer loggedOut = ann.logOutEverywhere();

    assertThat(lines(loggedOut.json().path("toCheck")))
        .containsExactly("ann@example.org LOGOUT_EVERYWHERE");
    ann = ann.withSessionOf(loggedOut);
    done(ann.post("/v1/email/kept", address));
    frontEnd.cluster().raiseLevel();
    assertThat(done(ann.get("/v1/email")).has("reasonToCheck")).isFalse();
  }

  private void finish(OldOperatorSearch search) {
    OldOperatorSearch.Step step = frontEnd.cluster().states().newest(search::step);
    step.update().ifPresent(frontEnd.cluster()::force);
    if (step.update().filter(RecordOldOperators::isLast).isEmpty()) {
      finish(step.next());
    }
  }

  private Person operator(Person by, String name) {
    frontEnd.advance(Duration.ofSeconds(1));
    done(by.post("/v1/accounts", account(name, Role.OPERATOR)));
    return site.logIn(name, PASSWORD);
  }

  private static String account(String name, Role role) {
    return "{'name':'%s','password':'%s','role':'%s'}".formatted(name, PASSWORD, role);
  }

  private HttpAnswer keep(Person by, String name) {
    return by.post(
        "/v1/access/kept", "{'entries':[{'kind':'OPERATOR','id':'" + idOf(name) + "'}]}");
  }

  private String idOf(String name) {
    return done(site.get("/v1/access"))
        .path("items")
        .valueStream()
        .filter(item -> item.path("name").asText().equals(name))
        .findFirst()
        .orElseThrow()
        .path("id")
        .asText();
  }

  private List<String> questions(String query) {
    return lines(done(site.get("/v1/access" + query)).path("items"));
  }

  private static List<String> lines(JsonNode entries) {
    return entries
        .valueStream()
        .filter(item -> !item.path("reasonsToCheck").isEmpty())
        .map(item -> item.path("name").asText() + " " + item.at("/reasonsToCheck/0").asText())
        .toList();
  }
}
