package grapevine.frontend.api.mail;

import static grapevine.frontend.fake.Shop.done;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.common.region.Region;
import grapevine.common.region.Translator;
import grapevine.frontend.fake.FakeCluster;
import grapevine.frontend.fake.HttpAnswer;
import grapevine.frontend.fake.Person;
import grapevine.frontend.fake.Takeaway;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.mail.CheckMailRateLimit;
import grapevine.ordering.mail.ConfirmEmailAddress;
import grapevine.ordering.mail.HashedRecipient;
import grapevine.ordering.mail.Mail;
import grapevine.ordering.mail.MailSender.Outcome;
import grapevine.ordering.mail.MailSender.Status;
import grapevine.ordering.orders.ActorRole;
import grapevine.ordering.orders.OrderCommand;
import grapevine.ordering.orders.OrderCommandKind;
import grapevine.ordering.orders.OrderNumber;
import grapevine.ordering.orders.OrderStatus;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Who gets which mail, and what its links do. The sender has its tests in the module replica. */
class MailApiTest extends MailFixture {
  @Test
  void a_confirmation_has_the_vat_by_rate() {
    String vat =
        "{'number':'123456789','address':'1 Elvet','rates':[{'of':'ALL_DISHES','percent':13.5}]}";
    done(takeaway.owner().put(takeaway.path() + "/vat", vat));

    String order = takeaway.place(guest(ANN));

    JsonNode share = done(takeaway.owner().get("/v1/orders/" + order)).at("/vat/0");
    String gross = Translator.english(Region.byDefault()).money(share.path("grossPence").asLong());
    String tax = Translator.english(Region.byDefault()).money(share.path("vatPence").asLong());
    assertThat(next().text()).contains("Includes VAT at 13.5% on " + gross + ": " + tax);
  }

  @Test
  void a_guests_first_order_gets_its_confirmation_and_its_refusal_without_anybodys_words() {
    String order = takeaway.place(guest("Ann <Ann@Example.org>"));
    Mail placed = next();
    reject(order);
    Mail refused = next();

    assertThat(placed.to()).isEqualTo(ANN);
    assertThat(placed.from()).isEqualTo("orders@shop.example");
    assertThat(placed.subject()).isEqualTo("Your order " + OrderNumber.of(order) + " is placed");
    assertThat(placed.text()).contains("Dishes: \u00a320.00", "Tip: \u00a31.50", "at the door");
    assertThat(refused.text()).contains("was refused", "there is nothing to pay");
    for (Mail mail : List.of(placed, refused)) {
      assertThat(mail.fromName() + mail.text())
          .contains(mail.stopUrl())
          .doesNotContain(
              restaurantName(), "Leek pie", "No leeks", "Well done", "No flour", Takeaway.STREET);
    }
  }

  @Test
  void a_confirmed_address_gets_the_dishes_each_delay_and_the_reason_in_the_restaurants_name() {
    Person ann = guest(ANN);
    done(confirm(link(ann, ANN), null));
    String first = takeaway.place(ann);
    Mail placed = next();
    reject(first);

    assertThat(placed.fromName()).isEqualTo(restaurantName());
    assertThat(placed.text()).contains("1 \u00d7 Leek pie: \u00a320.00").doesNotContain("/confirm");
    assertThat(next().text()).contains("The reason given: No flour");
    String second = takeaway.place(ann);
    takeaway.owner().work(second, "accept");
    next();
    for (int hours = 1; hours <= 2; hours++) {
      delay(second, hours);
      assertThat(next().text()).contains("is delayed", "Your order should arrive on");
    }
  }

  @Test
  void the_operators_own_restaurant_is_named_to_an_unconfirmed_address() {
    takeaway.operator();
    frontEnd.cluster().give(takeaway.id(), "boss");
    takeaway.place(guest(ANN));

    assertThat(next().text()).contains(restaurantName(), "Leek pie").doesNotContain("No leeks");
  }

  @Test
  void the_link_shows_the_credit_notes() {
    String order = takeaway.place(guest(ANN));
    String secret = secretIn(next(), "order");
    frontEnd.cluster().move(order, OrderStatus.COMPLETED);
    String path = "/v1/orders/" + order;
    done(takeaway.owner().post(path + "/refunds", "{'pence':300,'reason':'Cold'}"));

    assertThat(done(look(secret)).path("creditNotes"))
        .hasSize(1)
        .isEqualTo(done(takeaway.owner().get(path + "/credit-notes")).path("items"));
  }

  @Test
  void the_link_shows_its_order_to_anybody_for_90_days_and_nothing_that_the_customer_wrote() {
    Person ann = Person.account(frontEnd, "ann", Role.CUSTOMER);
    done(ann.put(EMAIL, body(ANN)));
    String order = takeaway.place(ann);
    String secret = secretIn(next(), "order");
    String other = takeaway.place(ann);
    reject(order);

    JsonNode news = done(look(secret));

    assertThat(news.at("/receipt/status").asText()).isEqualTo("REJECTED");
    assertThat(news.toString())
        .contains("Leek pie", "No flour")
        .doesNotContain(Takeaway.STREET, Takeaway.PHONE, "Ada", "No leeks", "Gate 4711");
    assertThat(look(secret.replace(order, other)).refusal()).isEqualTo("410 LINK_GONE");
    assertThat(look("nothing").refusal()).isEqualTo("410 LINK_GONE");
    assertThat(stop(secret, true).refusal()).isEqualTo("410 LINK_GONE");
    frontEnd.skipMillis(Duration.ofDays(91).toMillis());
    assertThat(look(secret).refusal()).isEqualTo("410 LINK_GONE");
  }

  @Test
  void the_link_of_an_order_that_a_restore_has_lost_does_not_blame_the_link() {
    var answer = look(KEYS.orderSecret("0123456789abcdef0123456789abcdef"));

    assertThat(answer.refusal()).isEqualTo("410 LINK_GONE");
    assertThat(answer.text("detail")).contains("may be lost", "Call the restaurant");
  }

  @Test
  void a_mailbox_is_written_to_three_times_whoever_asks_and_the_next_one_is_told() {
    String first = takeaway.place(guest(ANN));
    next();
    link(Person.guest(frontEnd), "ann+2@example.org");
    link(Person.guest(frontEnd), "ann+3@example.org");
    Person fourth = guest(ANN);
    takeaway.place(fourth);

    assertThat(sent()).isEmpty();
    assertThat(keptBack(fourth)).isEqualTo("MAILBOX_LIMIT");
    reject(first);
    assertThat(next().subject()).endsWith("was refused");
    frontEnd.skipMillis(Duration.ofDays(2).toMillis());
    link(fourth, ANN);
    assertThat(keptBack(fourth)).isEmpty();
  }

  @Test
  void an_unconfirmed_address_gets_five_mails_however_often_the_order_is_delayed() {
    String order = takeaway.place(guest(ANN));
    takeaway.owner().work(order, "accept");
    next();
    for (int i = 0; i < 5; i++) {
      delay(order, 1 + i % 2);
      next();
    }
    delay(order, 3);

    assertThat(sent()).isEmpty();
  }

  @Test
  void a_person_reaches_five_strangers_and_new_guests_of_one_network_twenty() {
    Person one = Person.guest(frontEnd);
    IntStream.range(0, 6).forEach(i -> done(ask(one, i + "@example.org")));
    assertThat(keptBack(one)).isEqualTo("SENDER_LIMIT");
    sent();

    int reached = 0;
    for (int i = 10; i < 30; i++) {
      done(ask(Person.guest(frontEnd), i + "@example.org"));
      reached += sent().size();
    }
    assertThat(reached).isEqualTo(15);
  }

  @Test
  void many_networks_reach_two_hundred_strangers_and_confirmed_addresses_still_get_their_mail() {
    Person ann = guest(ANN);
    done(confirm(link(ann, ANN), null));
    for (int i = 1; i < 200; i++) {
      HashedRecipient to = new HashedRecipient("g" + i, KEYS.hashes(i + "@example.org"), "n" + i);
      frontEnd
          .cluster()
          .force(new CheckMailRateLimit("t", "o" + i, "PLACED", to, frontEnd.nowMillis()));
    }

    assertThat(done(ask(Person.guest(frontEnd), "bob@example.org")).at("/keptBack/cause").asText())
        .isEqualTo("CLUSTER_LIMIT");
    takeaway.place(ann);
    assertThat(next().to()).isEqualTo(ANN);
  }

  @Test
  void the_stop_link_ends_all_mail_to_the_mailbox_until_it_is_allowed_again() {
    String order = takeaway.place(guest(ANN));
    String secret = secretIn(next(), "stop");
    done(stop(secret, true));
    reject(order);
    Person other = Person.guest(frontEnd);
    done(ask(other, "ann+x@example.org"));

    assertThat(sent()).isEmpty();
    assertThat(keptBack(other)).isEqualTo("STOPPED");
    done(stop(secret, false));
    assertThat(link(other, ANN)).isNotEmpty();
  }

  @Test
  void a_cluster_for_one_restaurant_writes_in_its_name_to_those_who_may_get_its_words() {
    done(settings("{'business':'MARKETPLACE'}"));
    assertThat(done(Person.guest(frontEnd).get("/v1/only-restaurant"))).isEmpty();
    done(settings("{'business':'ONE_RESTAURANT'}"));
    assertThat(Person.guest(frontEnd).get("/v1/only-restaurant").text("restaurantId"))
        .isEqualTo(takeaway.id());
    done(ask(Person.guest(frontEnd).signUp("Ann", Role.CUSTOMER), ANN));
    Mail unconfirmed = next();
    assertThat(unconfirmed.fromName()).isEqualTo("shop.example");
    done(confirm(secretIn(unconfirmed, "confirm"), FakeCluster.PASSWORD));

    reset("Ann");
    assertThat(next().fromName()).isEqualTo(restaurantName());
    frontEnd.cluster().give(takeaway.id(), "boss");
    done(ask(Person.guest(frontEnd), "bob@example.org"));
    assertThat(next().fromName()).isEqualTo(restaurantName());
  }

  @Test
  void the_restaurants_phone_is_on_the_orders_page_and_in_mails_to_a_confirmed_address() {
    String phone = "0191 498 0000";
    done(
        takeaway
            .owner()
            .put(
                takeaway.path() + "/profile",
                "{'name':'Oak','postcode':'DH1 3LE','cuisines':['pies'],'phone':'" + phone + "'}"));
    String order = takeaway.place(guest(ANN));
    Mail placed = next();
    assertThat(placed.text()).doesNotContain(phone);
    assertThat(look(secretIn(placed, "order")).text("phone")).isEqualTo(phone);

    done(confirm(secretIn(placed, "confirm"), null));
    reject(order);

    assertThat(next().text()).contains("Call the restaurant: " + phone);
  }

  @Test
  void an_order_that_nobody_answers_is_mailed_as_not_coming() {
    String order = placedByAnn();
    frontEnd.skipMillis(Duration.ofHours(1).toMillis());
    frontEnd.cluster().expire(order, "ann");

    assertThat(next().text())
        .contains("was not answered in time", "will not come", "nothing to pay");
  }

  @Test
  void a_cancellation_by_the_restaurant_is_mailed_with_its_reason() {
    String order = placedByAnn();
    takeaway.owner().work(order, "accept");
    done(takeaway.owner().post("/v1/orders/" + order + "/cancel", "{'reason':'No gas'}"));

    assertThat(next().text())
        .contains("was cancelled", "will not come", "The reason given: No gas");
  }

  @Test
  void a_failed_delivery_is_mailed_with_its_reason() {
    String order = placedByAnn();
    Person courier = takeaway.courier("cat");
    takeaway.owner().work(order, "accept", "prepare", "ready");
    courier.work(order, "claim", "pick-up");
    done(courier.post("/v1/orders/" + order + "/fail", "{'reason':'Nobody in'}"));

    assertThat(next().text())
        .contains("could not be delivered", "The reason given: Nobody in")
        .doesNotContain("Your order should");
  }

  @Test
  void a_refusal_that_loses_to_the_kitchen_is_taken_back_by_mail() {
    String order = placedByAnn();
    concurrently(order, OrderCommandKind.REJECT);
    assertThat(next().subject()).endsWith("was refused");
    concurrently(order, OrderCommandKind.PREPARE);

    assertThat(next().text())
        .contains("goes ahead after all", "had already started", "at the door");
  }

  @Test
  void a_mail_is_tried_again_under_its_id_until_its_news_is_stale() {
    answer = new Outcome(Status.NOT_NOW, "451 later");
    String order = takeaway.place(guest(ANN));
    String id = next().id();
    frontEnd.advance(Duration.ofSeconds(6));
    assertThat(next().id()).isEqualTo(id);
    assertThat(mails().at("/0/note").asText()).isEqualTo("451 later");

    answer = Outcome.TAKEN;
    reject(order);
    frontEnd.advance(Duration.ofSeconds(31));

    assertThat(next().subject()).endsWith("was refused");
    assertThat(mails().findValuesAsText("state")).containsExactlyInAnyOrder("DONE", "GIVEN_UP");
  }

  @Test
  void a_mail_that_is_over_twelve_hours_late_is_dropped_and_the_operator_is_told_why() {
    done(ask(guest(ANN), ANN));
    frontEnd.skipMillis(Duration.ofHours(13).toMillis());

    assertThat(sent()).isEmpty();
    assertThat(mails().at("/0/note").asText()).contains("over twelve hours late");
    assertThat(droppedAsLateSince(frontEnd.nowMillis() - 60_000)).isEqualTo(1);
    assertThat(droppedAsLateSince(frontEnd.nowMillis() + 60_000)).isZero();
  }

  @Test
  void a_refused_address_is_not_tried_again_and_its_person_is_told() {
    answer = new Outcome(Status.NO_MAILBOX, "550 unknown");
    Person ann = guest(ANN);
    takeaway.place(ann);
    next();
    frontEnd.advance(Duration.ofSeconds(6));

    assertThat(sent()).isEmpty();
    assertThat(keptBack(ann)).isEqualTo("NO_MAILBOX");
  }

  @Test
  void the_operator_sees_at_once_why_a_test_has_failed_and_sees_no_address() {
    answer = new Outcome(Status.NOT_NOW, "Connection refused");
    done(takeaway.operator().post("/v1/mails/test", body(ANN)));

    assertThat(next().to()).isEqualTo(ANN);
    assertThat(mails().toString())
        .contains("TEST", "GIVEN_UP", "Connection refused")
        .doesNotContain(ANN);
  }

  @Test
  void nothing_is_sent_while_mail_is_off_and_it_needs_the_public_address() {
    Person ann = guest(ANN);
    done(settings("{'mailFrom':'','publicUrl':''}"));
    takeaway.place(ann);

    assertThat(sent()).isEmpty();
    assertThat(done(ann.get(EMAIL)).path("mailIsOn").asBoolean()).isFalse();
    assertThat(ask(ann, ANN).refusal()).isEqualTo("409 MAIL_OFF");
    assertThat(settings("{'mailFrom':'a@shop.example'}").text("detail")).contains("public URL");
    assertThat(ann.put(EMAIL, body("ann.example.org")).text("pointer")).isEqualTo("/email");
    assertThat(done(ann.delete(EMAIL)).has("email")).isFalse();
  }

  @Test
  void an_answer_cannot_quote_the_links_to_a_restaurant_that_is_not_the_operators() {
    done(takeaway.owner().put(takeaway.path() + "/profile", body("oak@example.net")));
    String order = takeaway.place(guest(ANN));
    Mail placed = next();
    assertThat(placed.replyTo()).isNull();
    assertThat(placed.text()).doesNotContain("oak@example.net");

    done(confirm(secretIn(placed, "confirm"), null));
    reject(order);

    Mail refused = next();
    assertThat(refused.replyTo()).isNull();
    assertThat(refused.text()).contains("Write to the restaurant: oak@example.net");
  }

  @Test
  void
      an_answer_to_a_mail_about_an_order_goes_to_the_operators_restaurant_while_it_has_an_address() {
    String profile = takeaway.path() + "/profile";
    assertThat(takeaway.owner().put(profile, body("oak.example.net")).text("pointer"))
        .isEqualTo("/email");
    assertThat(takeaway.owner().put(profile, body("Oak <Oak@Example.net>")).text("email"))
        .isEqualTo("oak@example.net");
    done(takeaway.owner().put(profile, "{'phone':'0191 498 0000'}"));
    takeaway.operator();
    frontEnd.cluster().give(takeaway.id(), "boss");
    Person ann = guest(ANN);

    takeaway.place(ann);
    assertThat(next().replyTo()).isEqualTo("oak@example.net");
    done(ask(ann, ANN));
    assertThat(next().replyTo()).isNull();
    done(takeaway.operator().put(profile, body("")));
    takeaway.place(ann);
    assertThat(next().replyTo()).isNull();
  }

  private Person guest(String email) {
    Person guest = Person.guest(frontEnd);
    done(guest.put(EMAIL, body(email)));
    return guest;
  }

  /** Ann's address is confirmed, and she has had the order's first mail. */
  private String placedByAnn() {
    Person ann = Person.account(frontEnd, "ann", Role.CUSTOMER);
    done(ann.put(EMAIL, body(ANN)));
    frontEnd
        .cluster()
        .force(new ConfirmEmailAddress("ann", KEYS.hashes(ANN), frontEnd.nowMillis()));
    String order = takeaway.place(ann);
    next();
    return order;
  }

  /** As from a front end that has not seen the order's other steps. */
  private void concurrently(String order, OrderCommandKind kind) {
    frontEnd
        .cluster()
        .make(
            new OrderCommand(order, "ann", ActorRole.RESTAURANT, kind, null, frontEnd.nowMillis()));
  }

  private HttpAnswer stop(String secret, boolean isStopped) {
    return Person.guest(frontEnd)
        .post("/v1/mail-links/stop", "{'secret':'%s','stopped':%s}".formatted(secret, isStopped));
  }

  private HttpAnswer look(String secret) {
    return Person.guest(frontEnd).ask("/v1/mail-links/order", "{'secret':'" + secret + "'}");
  }

  private void reject(String order) {
    done(takeaway.owner().post("/v1/orders/" + order + "/reject", "{'reason':'No flour'}"));
  }

  private void delay(String order, int hours) {
    frontEnd.advance(Duration.ofSeconds(1));
    String at = Rfc3339.ofMillis(frontEnd.nowMillis() + Duration.ofHours(hours).toMillis());
    done(takeaway.owner().post("/v1/orders/" + order + "/delay", "{'readyAt':'" + at + "'}"));
  }

  private String restaurantName() {
    return takeaway.operator().get(takeaway.path()).text("name");
  }

  private static String keptBack(Person person) {
    return done(person.get(EMAIL)).at("/keptBack/cause").asText();
  }

  private JsonNode mails() {
    return done(takeaway.operator().get("/v1/mails")).path("items");
  }
}
