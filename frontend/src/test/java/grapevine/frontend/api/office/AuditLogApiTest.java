package grapevine.frontend.api.office;

import static grapevine.frontend.fake.Shop.done;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.frontend.fake.Basket;
import grapevine.frontend.fake.FakeCluster;
import grapevine.frontend.fake.HttpAnswer;
import grapevine.frontend.fake.Person;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.orders.OrderStatus;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The record of special rights. */
class AuditLogApiTest {
  private static final String REASON = "{'reason':'Zelda found a hair'}";
  private static final String ONE_LESS =
      "{'lines':[{'line':0,'quantity':1}],'reason':'Zelda rang'}";

  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();

  private Person operator;
  private Person owner;
  private Person credential;
  private Person guest;

  @BeforeEach
  void open() {
    frontEnd.cluster().raiseLevel();
    operator = Person.account(frontEnd, "boss", Role.OPERATOR);
    owner = Person.account(frontEnd, "owner", Role.RESTAURANT);
    frontEnd.cluster().give(FakeCluster.RESTAURANT, "owner");
    credential = Person.withCredential(frontEnd);
    guest = Person.guest(frontEnd);
  }

  @Test
  void what_operators_do_to_accounts_is_recorded_and_what_people_do_themselves_is_not() {
    guest.signUp("Cy", Role.COURIER);
    done(Person.guest(frontEnd).signUp("Self", Role.CUSTOMER).delete("/v1/accounts/Self"));
    done(guest.get("/v1/personal-data"));
    ask(Person.guest(frontEnd), "{}");
    assertThat(lines("")).isEmpty();
    long began = frontEnd.nowMillis();

    done(operator.put("/v1/accounts/Cy/approval", "{'approved':true}"));
    done(credential.put("/v1/accounts/Cy/approval", "{'approved':false}"));
    done(operator.post("/v1/links", "{'purpose':'RESET','account':'Cy'}"));
    done(operator.delete("/v1/accounts/Cy"));
    credential.signUp("Olga", Role.RESTAURANT);
    done(operator.put("/v1/restaurants/vine/owner", "{'account':'Olga'}"));
    done(operator.put("/v1/restaurants/vine/owner", "{'account':null}"));

    assertThat(lines(""))
        .containsExactly(
            "boss OWNER_REMOVED Olga",
            "boss RESTAURANT_GIVEN Olga",
            "CREDENTIAL ACCOUNT_CREATED Olga {'role':'RESTAURANT'}",
            "boss ACCOUNT_DELETED Cy",
            "boss RESET_LINK Cy",
            "CREDENTIAL APPROVAL_WITHDRAWN Cy",
            "boss COURIER_APPROVED Cy");
    JsonNode newest = page("").at("/items/0");
    assertThat(newest.at("/restaurant/name"))
        .isEqualTo(done(guest.get("/v1/restaurants/vine/profile")).path("name"));
    assertThat(Rfc3339.toMillis(newest.path("at").asText())).isBetween(began, frontEnd.nowMillis());
  }

  @Test
  void a_deed_that_is_repeated_or_refused_leaves_no_further_entry() {
    guest.signUp("Cy", Role.COURIER);
    String account = "{'name':'Olga','password':'correct horse','role':'RESTAURANT'}";
    for (int tries = 0; tries < 2; tries++) {
      done(operator.put("/v1/accounts/Cy/approval", "{'approved':true}"));
      done(operator.put("/v1/settings", "{'openToCouriers':false}"));
      done(operator.put("/v1/restaurants/vine/owner", "{'account':'owner'}"));
      done(operator.post("/v1/accounts", account, "account"));
      done(
          owner.post(
              "/v1/links", "{'purpose':'STAFF','restaurantId':'vine','job':'COOK'}", "link"));
    }
    assertThat(operator.post("/v1/accounts", account).refusal()).isEqualTo("409 NAME_TAKEN");
    assertThat(operator.post("/v1/links", "{'purpose':'OWNER','restaurantId':'vine'}").text("code"))
        .isEqualTo("LINK_GONE");
    frontEnd.cluster().loseMajority();
    assertThat(operator.delete("/v1/accounts/Cy").refusal()).isEqualTo("503 NO_MAJORITY");
    frontEnd.cluster().regainMajority();

    assertThat(lines(""))
        .containsExactly(
            "owner INVITATION {'job':'COOK','role':'CUSTOMER'}",
            "boss ACCOUNT_CREATED Olga {'role':'RESTAURANT'}",
            "boss SETTINGS {'changes':[{'setting':'openToCouriers','from':null,'to':false}]}",
            "boss COURIER_APPROVED Cy");
  }

  @Test
  void a_dismissal_and_a_new_password_are_recorded_once() {
    Person kim = Person.account(frontEnd, "kim", Role.CUSTOMER);
    HttpAnswer invited =
        owner.post("/v1/links", "{'purpose':'STAFF','restaurantId':'vine','job':'COOK'}");
    done(kim.post("/v1/links/use", "{'secret':'" + invited.text("secret") + "'}"));
    for (int tries = 0; tries < 2; tries++) {
      done(owner.put("/v1/restaurants/vine/staff/kim", "{'job':'MANAGER'}"));
    }
    for (int tries = 0; tries < 2; tries++) {
      done(owner.delete("/v1/restaurants/vine/staff/kim"));
    }
    done(owner.put("/v1/password", "{'oldPassword':'correct horse','password':'a better staple'}"));
    HttpAnswer reset = operator.post("/v1/links", "{'purpose':'RESET','account':'kim'}");
    done(
        guest.post(
            "/v1/links/use",
            "{'secret':'" + reset.text("secret") + "','password':'another staple'}"));

    assertThat(lines(""))
        .containsExactly(
            "kim PASSWORD_RESET",
            "boss RESET_LINK kim",
            "owner PASSWORD_CHANGED",
            "owner STAFF_REMOVED kim",
            "owner STAFF_JOB_SET kim {'job':'MANAGER'}",
            "owner INVITATION {'job':'COOK','role':'CUSTOMER'}");
  }

  @Test
  void a_stripe_account_changes_only_with_its_entry() {
    String path = "/v1/restaurants/vine/stripe-account";
    String before = operator.get("/v1/restaurants/vine/payments").text("account");
    frontEnd.cluster().loseMajority();
    assertThat(operator.put(path, "{'account':'acct_1Thief'}").refusal())
        .isEqualTo("503 NO_MAJORITY");
    assertThat(operator.get("/v1/restaurants/vine/payments").text("account")).isEqualTo(before);
    frontEnd.cluster().regainMajority();

    for (int tries = 0; tries < 2; tries++) {
      done(operator.put(path, "{'account':'acct_1Vine'}", "Idempotency-Key", "connect"));
    }

    assertThat(lines("")).containsExactly("boss STRIPE_ACCOUNT_SET {'stripeAccount':'acct_1Vine'}");
    assertThat(page("").at("/items/0/restaurant/id").asText()).isEqualTo("vine");
  }

  @Test
  void opening_data_or_redirecting_replies_is_recorded_and_the_opposite_needs_no_majority() {
    String at = "/v1/restaurants/vine";
    frontEnd.cluster().loseMajority();
    done(owner.put(at + "/drivers", "{'drivers':'OWN'}"));
    done(owner.put(at + "/profile", "{'phone':'0191 334 2000'}"));
    frontEnd.cluster().regainMajority();
    done(owner.put(at + "/drivers", "{'drivers':'OWN_FIRST'}"));
    done(owner.put(at + "/profile", "{'email':'vine@example.org'}"));

    assertThat(lines("")).containsExactly("owner REPLY_ADDRESS_SET", "owner DELIVERIES_OPENED");
  }

  @Test
  void a_webhook_that_is_turned_back_on_is_recorded_once() {
    String hook = "{'restaurantId':'vine','url':'https://till.example.com/orders'}";
    String id = done(owner.post("/v1/webhooks", hook, "hook")).findValue("id").asText();
    for (boolean on : List.of(false, true, true)) {
      done(owner.put("/v1/webhooks/" + id, "{'on':" + on + "}"));
    }

    assertThat(lines("?kind=WEBHOOK_TURNED_ON"))
        .containsExactly("owner WEBHOOK_TURNED_ON {'webhookId':'" + id + "'}");
  }

  @Test
  void on_the_waiting_day_the_new_entries_wait_and_the_changes_do_not() {
    frontEnd.cluster().isOnWaitingDay(Duration.ofHours(20));

    done(operator.put("/v1/restaurants/vine/stripe-account", "{'account':'acct_1Vine'}"));
    done(owner.put("/v1/pin", "{'pin':'402917'}"));

    assertThat(lines("")).isEmpty();
    assertThat(operator.get("/v1/record?kind=PIN_SET").text("code")).isEqualTo("UPGRADE_UNDER_WAY");
  }

  @Test
  void refunds_and_corrections_are_recorded_without_their_reasons() {
    String id = completed();
    String path = "/v1/orders/" + id;
    for (int tries = 0; tries < 2; tries++) {
      done(owner.post(path + "/refunds", "{'pence':35,'reason':'Zelda waited'}", "refund"));
    }
    assertThat(owner.post(path + "/refunds", "{'pence':9999,'reason':'Cold'}").refusal())
        .isEqualTo("409 REFUND_TOO_LARGE");
    for (int tries = 0; tries < 2; tries++) {
      done(operator.post(path + "/shorten", ONE_LESS, "shorten"));
    }
    for (int tries = 0; tries < 2; tries++) {
      done(operator.post(path + "/cancel", REASON, "cancel"));
    }

    assertThat(lines(""))
        .containsExactly(
            "boss ORDER_CANCELLED",
            "boss ORDER_SHORTENED {'lines':[{'line':0,'quantity':1}]}",
            "owner REFUND {'pence':35}");
    JsonNode order = done(guest.get(path));
    assertThat(page("").findValues("order"))
        .extracting(it -> it.path("number"))
        .containsOnly(order.path("number"));
    assertThat(order.path("status").asText()).isEqualTo("CANCELLED");
    assertThat(order.path("events").findValuesAsText("reason"))
        .filteredOn(it -> it.startsWith("Zelda"))
        .hasSize(3);

    ask(guest, "{}");
    erase();
    assertThat(stored()).doesNotContain("Zelda");
    assertThat(lines("")).hasSize(3);
  }

  @Test
  void a_correction_and_an_export_wait_for_a_majority_that_can_record_them() {
    String id = completed();
    frontEnd.cluster().loseMajority();

    assertThat(operator.post("/v1/orders/" + id + "/cancel", REASON).refusal())
        .isEqualTo("503 NO_MAJORITY");
    assertThat(operator.post("/v1/orders/" + id + "/shorten", ONE_LESS).refusal())
        .isEqualTo("503 NO_MAJORITY");
    assertThat(operator.get("/v1/personal-data?order=" + id).refusal())
        .isEqualTo("503 NO_MAJORITY");
    assertThat(done(guest.get("/v1/personal-data")).at("/orders/0/status").asText())
        .isEqualTo("COMPLETED");
  }

  @Test
  void an_export_whose_entry_is_open_is_refused_like_any_read() {
    String id = completed();
    frontEnd.cluster().leaveDecisionsOpen();

    assertThat(operator.get("/v1/personal-data?order=" + id).refusal())
        .isEqualTo("503 NO_MAJORITY");
  }

  @Test
  void each_changed_setting_has_its_old_and_new_value_but_no_mailbox() {
    done(operator.put("/v1/settings", "{'postcodeLookups':true,'publicUrl':'https://a.example'}"));
    done(
        operator.put(
            "/v1/settings",
            "{'postcodeLookups':false,'publicUrl':'https://a.example','mailFrom':'zelda@b.example'}"));
    done(operator.put("/v1/settings", "{'mailFrom':''}"));
    done(operator.put("/v1/settings", "{'mailFrom':''}"));
    done(operator.put("/v1/address-exceptions", "{'addresses':['till.lan:8080']}"));

    assertThat(page("").findValues("changes").stream().map(AuditLogApiTest::json))
        .containsExactly(
            "[{'setting':'addressExceptions','from':[],'to':['till.lan:8080']}]",
            "[{'setting':'mailFrom','from':'@b.example','to':null}]",
            "[{'setting':'postcodeLookups','from':true,'to':false},"
                + "{'setting':'mailFrom','from':null,'to':'@b.example'}]",
            "[{'setting':'postcodeLookups','from':null,'to':true},"
                + "{'setting':'publicUrl','from':null,'to':'https://a.example'}]");
  }

  @Test
  void an_erasure_leaves_the_entries_and_takes_the_names_of_both_sides() {
    Person zelda = credential.signUp("Zelda", Role.OPERATOR);
    guest.signUp("Yorick", Role.COURIER);
    done(zelda.put("/v1/accounts/Yorick/approval", "{'approved':true}"));
    frontEnd.whileTimeStands(
        () ->
            List.of(
                done(zelda.get("/v1/personal-data?account=Yorick")),
                done(zelda.get("/v1/personal-data?account=yorick"))));
    String first = ask(zelda, "{'account':'Yorick'}");
    String second = ask(operator, "{'account':'Zelda'}");
    List<String> ids = operator.ids("/v1/record");

    erase();

    assertThat(operator.ids("/v1/record")).isEqualTo(ids);
    assertThat(lines(""))
        .containsExactly(
            "boss ERASURE nameless {'erasureId':'" + second + "'}",
            "nameless ERASURE nameless {'erasureId':'" + first + "'}",
            "nameless EXPORT nameless",
            "nameless COURIER_APPROVED nameless",
            "CREDENTIAL ACCOUNT_CREATED nameless {'role':'OPERATOR'}");
    assertThat(stored()).doesNotContainIgnoringCase("Zelda", "Yorick");
  }

  @Test
  void retention_records_its_own_runs() {
    completed();
    done(credential.put("/v1/settings", "{'retentionMonths':1}"));
    frontEnd.setClock(frontEnd.nowMillis() + Duration.ofDays(40).toMillis());
    operator = credential;

    erase();

    String id = credential.ids("/v1/erasures").get(0);
    assertThat(lines(""))
        .containsExactly(
            "CLUSTER RETENTION {'erasureId':'" + id + "','months':1}",
            "CREDENTIAL SETTINGS {'changes':[{'setting':'retentionMonths','from':null,'to':1}]}");
    assertThat(credential.ids("/v1/office/orders?days=366&q=erased")).isEmpty();
    assertThat(credential.ids("/v1/office/orders?days=366")).hasSize(1);
  }

  @Test
  void pages_have_every_entry_once_also_of_one_kind() {
    guest.signUp("Cy", Role.COURIER);
    for (int turn = 0; turn < 7; turn++) {
      done(operator.put("/v1/accounts/Cy/approval", "{'approved':" + (turn % 2 == 0) + "}"));
    }

    assertThat(inPagesOfTwo("")).hasSize(7).isEqualTo(operator.ids("/v1/record"));
    assertThat(inPagesOfTwo("&kind=COURIER_APPROVED")).hasSize(4).doesNotHaveDuplicates();
    assertThat(lines("?kind=APPROVAL_WITHDRAWN"))
        .hasSize(3)
        .containsOnly("boss APPROVAL_WITHDRAWN Cy");
    assertThat(operator.get("/v1/record?kind=SPYING").text("detail")).contains("REFUND");
    assertThat(operator.get("/v1/record?cursor=x").status()).isEqualTo(400);
    assertThat(owner.get("/v1/record").refusal()).isEqualTo("403 NOT_ALLOWED");
  }

  private String completed() {
    String id = done(guest.post("/v1/orders", Basket.order())).path("id").asText();
    frontEnd.cluster().move(id, OrderStatus.COMPLETED);
    return id;
  }

  private static String ask(Person person, String wish) {
    HttpAnswer asked = person.post("/v1/erasures", wish);
    assertThat(asked.status()).as(asked.json().toString()).isEqualTo(202);
    return asked.text("id");
  }

  /** Each account's erasure waits for its sessions. */
  private void erase() {
    for (int waits = 0; waits < 4; waits++) {
      frontEnd.cluster().erase();
      frontEnd.skipMillis(11_000);
    }
    assertThat(done(operator.get("/v1/erasures")).findValuesAsText("stage"))
        .containsOnly("COMPLETE");
  }

  private String stored() {
    return frontEnd.cluster().rows().stream()
        .map(row -> new String(row.body().bytes(), StandardCharsets.UTF_8))
        .collect(Collectors.joining());
  }

  private List<String> inPagesOfTwo(String filter) {
    List<String> ids = new ArrayList<>();
    String cursor = "";
    while (cursor != null) {
      JsonNode page = page("?limit=2" + filter + cursor);
      page.path("items").forEach(item -> ids.add(item.path("id").asText()));
      cursor = page.hasNonNull("nextCursor") ? "&cursor=" + page.path("nextCursor").asText() : null;
    }
    return ids;
  }

  /** Who, what, to whom, and the details. */
  private List<String> lines(String query) {
    List<String> lines = new ArrayList<>();
    for (JsonNode entry : page(query).path("items")) {
      lines.add(
          Stream.of(
                  entry.at("/by/id").isMissingNode()
                      ? entry.at("/by/kind").asText()
                      : nameIn(entry.path("by")),
                  entry.path("kind").asText(),
                  entry.has("account") ? nameIn(entry.path("account")) : "",
                  entry.path("details").isEmpty() ? "" : json(entry.path("details")))
              .filter(part -> !part.isEmpty())
              .collect(Collectors.joining(" ")));
    }
    return lines;
  }

  private static String nameIn(JsonNode account) {
    return account.path("name").asText("nameless");
  }

  private JsonNode page(String query) {
    return done(operator.get("/v1/record" + query));
  }

  private static String json(JsonNode value) {
    return value.toString().replace('"', '\'');
  }
}
