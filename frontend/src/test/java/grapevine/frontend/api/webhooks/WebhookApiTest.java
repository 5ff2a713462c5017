package grapevine.frontend.api.webhooks;

import static grapevine.frontend.fake.Shop.done;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.common.Json;
import grapevine.frontend.contract.Contract;
import grapevine.frontend.fake.FakeOutbox;
import grapevine.frontend.fake.HttpAnswer;
import grapevine.frontend.fake.Person;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.frontend.fake.Shop;
import grapevine.frontend.fake.Takeaway;
import grapevine.ordering.IndexKeys;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.answer.WebhookBody;
import grapevine.ordering.orders.OrderNumber;
import grapevine.ordering.outbox.Action;
import grapevine.ordering.outbox.AttemptResult;
import grapevine.ordering.outbox.Task;
import grapevine.ordering.state.CommittedStateSource;
import grapevine.ordering.state.WorkListEntry;
import grapevine.ordering.state.WorkListRange;
import grapevine.ordering.webhooks.EventType;
import grapevine.ordering.webhooks.Webhook;
import grapevine.ordering.webhooks.WebhookSecrets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Registering webhooks, and what they are told. The sender has its tests in the module replica. */
@Timeout(60)
class WebhookApiTest {
  private static final String ALL = "/v1/webhooks";
  private static final String TILL = "https://till.example.com/orders?key=4711";

  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();
  private final List<Sent> sent = new ArrayList<>();
  private Takeaway takeaway;
  private Person owner;
  private FakeOutbox outbox;
  private AttemptResult answer = AttemptResult.done("Answered 200.");

  private record Sent(Task task, JsonNode body) {}

  @BeforeEach
  void open() {
    takeaway = new Takeaway(frontEnd);
    owner = takeaway.owner();
    outbox = frontEnd.cluster().outbox(Map.of(Task.Kind.WEBHOOK, this::receive));
  }

  @Test
  void only_the_call_that_registers_a_webhook_and_its_retry_get_the_secret() {
    JsonNode made = done(owner.post(ALL, wanted(TILL, ""), "k"));
    String secret = made.path("secret").asText();

    assertThat(secret)
        .isEqualTo(new WebhookSecrets(RunningFrontEnd.KEY).of(made.path("id").asText()));
    assertThat(done(owner.post(ALL, wanted(TILL, ""), "k"))).isEqualTo(made);
    assertThat(done(owner.post(ALL, wanted(TILL, ""))).path("secret").asText())
        .isNotEqualTo(secret);
    assertThat(listed()).hasSize(2).noneMatch(webhook -> webhook.has("secret"));
  }

  @Test
  void each_event_of_an_order_is_sent_once_to_each_webhook_that_wants_it() {
    String till = register("");
    String fleet =
        done(takeaway.operator().post(ALL, "{'url':'" + TILL + "','types':['order.accepted']}"))
            .path("id")
            .asText();
    String order = takeaway.accepted();
    outbox.run();
    Person cat = takeaway.courier("cat");
    cat.work(order, "claim");
    owner.work(order, "prepare", "ready");
    outbox.run();
    cat.work(order, "pick-up", "deliver");
    done(owner.post("/v1/orders/" + order + "/refunds", "{'pence':100,'reason':'Cold'}"));

    assertThat(typesOf(till))
        .containsExactlyInAnyOrder(
            "order.placed",
            "order.accepted",
            "order.claimed",
            "order.preparing",
            "order.ready",
            "order.out_for_delivery",
            "order.completed",
            "order.refund");
    assertThat(typesOf(fleet)).containsExactly("order.accepted");
    assertThat(sent).extracting(each -> each.task.id()).doesNotHaveDuplicates();
    List<WorkListEntry> left =
        outbox
            .states()
            .newest(state -> state.listed(WorkListRange.all(IndexKeys.ofUnannounced()), 1));
    assertThat(left).isEmpty();
  }

  @Test
  void the_body_is_the_order_as_the_api_shows_it_to_the_kitchen_now() {
    register(",'types':['order.placed']");
    String order = takeaway.accepted();
    takeaway.courier("cat").work(order, "claim");

    outbox.run();

    JsonNode body = sent.get(0).body;
    assertThat(body.path("data")).isEqualTo(done(owner.get("/v1/orders/" + order)));
    assertThat(body.path("timestamp")).isEqualTo(body.at("/data/placedAt"));
    assertThat(body.toString()).contains(Takeaway.STREET, "ACCEPTED").doesNotContain("Gate 4711");
  }

  @Test
  void nothing_is_sent_of_earlier_orders_or_to_the_webhooks_of_other_restaurants() {
    String earlier = takeaway.place(Person.guest(frontEnd));
    String till = register("");
    done(owner.post(ALL, wanted(TILL, "").replace(takeaway.id(), new Shop(frontEnd).id())));
    owner.work(earlier, "accept");
    // The same basket, whose price the front end remembers.
    takeaway.place(Person.guest(frontEnd));

    assertThat(typesOf(till)).containsExactly("order.placed");
    assertThat(sent).hasSize(1);
  }

  @Test
  void a_new_owner_stops_the_webhooks_and_can_only_remove_them() {
    String till = register("");
    String order = takeaway.accepted();
    outbox.run();
    Person former = owner;
    owner = Person.account(frontEnd, "next", Role.RESTAURANT);
    frontEnd.cluster().give(takeaway.id(), "next");
    owner.work(order, "prepare");
    takeaway.place(Person.guest(frontEnd));

    assertThat(typesOf(till)).containsExactly("order.placed", "order.accepted");
    assertThat(listed().at("/0/state").asText()).isEqualTo("OWNER_CHANGED");
    assertThat(listed().at("/0/url").asText()).isEqualTo("https://till.example.com");
    String path = ALL + "/" + till;
    assertThat(former.get(path + "/deliveries").refusal()).isEqualTo("403 NOT_ALLOWED");
    assertThat(owner.put(path, "{'on':true}").refusal()).isEqualTo("409 WEBHOOK_OFF");
    assertThat(owner.post(path + "/test", "").refusal()).isEqualTo("409 WEBHOOK_OFF");
    assertThat(done(owner.delete(path)).path("items")).isEmpty();
  }

  @Test
  void a_webhook_that_is_off_gets_nothing_until_it_is_switched_on() {
    String till = register("");
    done(owner.put(ALL + "/" + till, "{'on':false}"));
    String order = takeaway.place(Person.guest(frontEnd));
    assertThat(typesOf(till)).isEmpty();

    done(owner.put(ALL + "/" + till, "{'on':true}"));
    owner.work(order, "accept");
    done(owner.post(ALL + "/" + till + "/test", ""));

    assertThat(typesOf(till)).containsExactlyInAnyOrder("order.accepted", "webhook.test");
  }

  @Test
  void the_last_hundred_deliveries_are_shown_and_one_is_sent_again_with_its_id() {
    String path = ALL + "/" + register("");
    for (int i = 0; i < 100; i++) {
      done(owner.post(path + "/test", ""));
    }
    outbox.run();
    long againAt = frontEnd.nowMillis() + 3_600_000;
    answer = AttemptResult.failed("Answered 500.", againAt);
    String order = takeaway.place(Person.guest(frontEnd));
    outbox.run();

    JsonNode items = done(owner.get(path + "/deliveries")).path("items");
    assertThat(items).hasSize(100);
    assertThat(
            Stream.of("orderNumber", "state", "tries", "nextTryAt", "note")
                .map(field -> items.get(0).path(field).asText()))
        .containsExactly(
            OrderNumber.of(order), "WAITING", "1", Rfc3339.ofMillis(againAt), "Answered 500.");

    sent.clear();
    answer = AttemptResult.done("Answered 200.");
    List<String> ids = List.of(items.at("/0/id").asText(), items.at("/1/id").asText());
    ids.forEach(id -> done(owner.post(path + "/deliveries/" + id + "/resend", "")));
    outbox.run();
    assertThat(sent).extracting(each -> each.task.id()).containsExactlyInAnyOrderElementsOf(ids);
    assertThat(
            owner
                .post(ALL + "/" + register("") + "/deliveries/" + ids.get(0) + "/resend", "")
                .refusal())
        .isEqualTo("404 WEBHOOK_UNKNOWN");
  }

  @Test
  void there_are_at_most_ten_and_a_removed_one_makes_room() {
    List<String> ids = Stream.generate(() -> register("")).limit(Webhook.COUNT_MAX).toList();
    assertThat(owner.post(ALL, wanted(TILL, "")).refusal()).isEqualTo("409 WEBHOOKS_FULL");

    done(owner.delete(ALL + "/" + ids.get(0)));
    done(owner.delete(ALL + "/" + ids.get(0)));

    assertThat(owner.get(ALL + "/" + ids.get(0) + "/deliveries").refusal())
        .isEqualTo("404 WEBHOOK_UNKNOWN");
    register("");
    assertThat(listed()).hasSize(Webhook.COUNT_MAX);
  }

  @Test
  void a_private_or_plain_address_needs_an_operators_exception() {
    String plain = "http://10.0.0.5:8080/orders";
    HttpAnswer refused = owner.post(ALL, wanted(plain, ""));
    assertThat(refused.refusal()).isEqualTo("400 FIELD_INVALID");
    assertThat(refused.text("detail")).contains("ask an operator to allow 10.0.0.5:8080");
    assertThat(owner.speaking("es").post(ALL, wanted("http://till.example", "")).text("detail"))
        .isEqualTo("Usa https o pide a un operador que permita till.example:80.");

    Person operator = takeaway.operator();
    assertThat(
            operator
                .put("/v1/address-exceptions", "{'addresses':['a.lan:1','b.lan']}")
                .text("pointer"))
        .isEqualTo("/addresses/1");
    JsonNode saved =
        done(
            operator.put(
                "/v1/address-exceptions", "{'addresses':[' 10.0.0.5:8080','Till.LAN:80']}"));

    assertThat(saved.path("addresses").toString()).isEqualTo("[\"10.0.0.5:8080\",\"till.lan:80\"]");
    done(owner.post(ALL, wanted(plain, "")));
    assertThat(owner.post(ALL, wanted(plain.replace("8080", "8081"), "")).status()).isEqualTo(400);
  }

  @Test
  void a_till_gets_the_orders_breakdown_and_its_vat_by_rate() {
    String vat =
        "{'number':'123456789','address':'1 Elvet','rates':[{'of':'ALL_DISHES','percent':13.5}]}";
    done(owner.put(takeaway.path() + "/vat", vat));
    String till = register("");

    JsonNode order = done(owner.get("/v1/orders/" + takeaway.place(Person.guest(frontEnd))));

    assertThat(typesOf(till)).containsExactly("order.placed");
    JsonNode data = sent.get(0).body.path("data");
    assertThat(data.at("/vat/0/percent").asText()).isEqualTo("13.5");
    assertThat(data.at("/breakdown/currency").asText()).isEqualTo("GBP");
    assertThat(data.path("vat").toString()).isEqualTo(order.path("vat").toString());
    assertThat(data.path("breakdown").toString()).isEqualTo(order.path("breakdown").toString());
  }

  @Test
  void the_contract_names_every_type() {
    assertThat(frontEnd.get("/openapi.json").json().at("/components/schemas/WebhookEventType/enum"))
        .extracting(JsonNode::asText)
        .containsExactlyElementsOf(
            Stream.of(EventType.values())
                .filter(EventType::isForWebhooks)
                .map(EventType::text)
                .toList());
  }

  private AttemptResult receive(Action action, CommittedStateSource states, long nowMillis) {
    WebhookBody body = states.newest(state -> WebhookBody.of(action, state)).orElseThrow();
    sent.add(new Sent(action.task(), Json.read(Json.bytes(body), JsonNode.class)));
    assertThat(Contract.shipped().violationsOfWebhook(sent.get(sent.size() - 1).body)).isEmpty();
    return answer;
  }

  private List<String> typesOf(String webhook) {
    outbox.run();
    return sent.stream()
        .filter(each -> each.task.receiver().equals(webhook))
        .map(each -> each.body.path("type").asText())
        .toList();
  }

  private String register(String moreFields) {
    return done(owner.post(ALL, wanted(TILL, moreFields))).path("id").asText();
  }

  private String wanted(String url, String moreFields) {
    return "{'restaurantId':'%s','url':'%s'%s}".formatted(takeaway.id(), url, moreFields);
  }

  private JsonNode listed() {
    return done(owner.get(ALL + "?restaurantId=" + takeaway.id())).path("items");
  }
}
