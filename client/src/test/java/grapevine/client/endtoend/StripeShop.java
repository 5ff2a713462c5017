package grapevine.client.endtoend;

import static grapevine.client.endtoend.Polling.await;
import static grapevine.frontend.fake.Shop.done;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.common.Json;
import grapevine.frontend.fake.FakeCluster;
import grapevine.frontend.fake.FakeOutbox;
import grapevine.frontend.fake.HttpAnswer;
import grapevine.frontend.fake.OnlinePayments;
import grapevine.frontend.fake.Person;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.outbox.Task;
import grapevine.ordering.payments.PaymentMethod;
import grapevine.ordering.payments.PaymentPerformer;
import grapevine.ordering.payments.Reconciler;
import grapevine.standin.Payment;
import grapevine.standin.StripeStandIn;
import grapevine.stripe.StripeCredentials;
import grapevine.stripe.StripeProvider;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import mockwebserver3.Dispatcher;
import mockwebserver3.MockResponse;
import mockwebserver3.MockWebServer;
import mockwebserver3.RecordedRequest;

/**
 * A demo restaurant with the real outbox, Stripe's library and the Stripe stand-in, all in the
 * front end's virtual time. The stand-in's events are queued until the test delivers them.
 */
final class StripeShop implements AutoCloseable {
  static final long PENCE = 2035;
  private static final String KEY = "sk_live_standin_shop";

  private final RunningFrontEnd frontEnd;
  private final StripeStandIn stripe;
  private final MockWebServer relay = new MockWebServer();
  private final Queue<Event> arrived = new ConcurrentLinkedQueue<>();
  private final FakeOutbox outbox;
  private final Person customer;

  /** Signed by the stand-in. */
  record Event(String body, String signature) {}

  /**
   * @param frontEnd takes the events if it has {@link OnlinePayments#ACCESS}
   */
  StripeShop(RunningFrontEnd frontEnd) throws IOException {
    this.frontEnd = frontEnd;
    stripe = new StripeStandIn(0, KEY, OnlinePayments.SECRET, null, frontEnd::nowMillis);
    relay.setDispatcher(
        new Dispatcher() {
          @Override
          public MockResponse dispatch(RecordedRequest request) {
            arrived.add(
                new Event(request.getBody().utf8(), request.getHeaders().get("Stripe-Signature")));
            return new MockResponse.Builder().build();
          }
        });
    relay.start(InetAddress.getLoopbackAddress(), 0);
    stripe.events().sendTo(List.of(relay.url("/").uri()));
    var provider =
        new StripeProvider(
            new StripeCredentials(KEY, stripe.url()), RunningFrontEnd.KEY.clusterId());
    frontEnd.cluster().raiseLevel();
    outbox =
        frontEnd
            .cluster()
            .outbox(
                Map.of(
                    Task.Kind.PAYMENT, new PaymentPerformer(provider),
                    Task.Kind.RECONCILIATION, new Reconciler(provider)));
    customer = Person.guest(frontEnd);
    done(operator().put("/v1/settings", "{'onlinePayments':true}"));
    owner();
    frontEnd.cluster().give(FakeCluster.RESTAURANT, "owner");
  }

  StripeStandIn stripe() {
    return stripe;
  }

  Person customer() {
    return customer;
  }

  /** A new session each time, because tests move the clock by days. */
  Person owner() {
    return Person.account(frontEnd, "owner", Role.RESTAURANT);
  }

  Person operator() {
    return Person.withCredential(frontEnd);
  }

  /** Returns the id of an order that waits for its payment. */
  String waiting() {
    return waiting(OnlinePayments.order(PaymentMethod.ONLINE));
  }

  String waiting(String body) {
    String id = done(customer.post("/v1/orders", body)).path("id").asText();
    run();
    return id;
  }

  String held() {
    String id = waiting();
    stripe.ledger().pay(id);
    deliverAll();
    return id;
  }

  String taken() {
    String id = held();
    cook(id);
    deliverAll();
    return id;
  }

  void cook(String id) {
    owner().work(id, "accept", "prepare", "ready");
    run();
  }

  /** Lets the outbox do all that is due. */
  void run() {
    outbox.run();
  }

  void pass(Duration time) {
    frontEnd.setClock(frontEnd.nowMillis() + time.toMillis());
    run();
  }

  /** Takes the events that Stripe has sent so far, the oldest first. */
  List<Event> events() {
    await().pollInterval(Duration.ofMillis(2)).until(() -> stripe.events().counts().waiting() == 0);
    List<Event> all = new ArrayList<>(arrived);
    arrived.clear();
    // The ids differ only in the number at their end.
    all.sort(
        Comparator.comparing(
            event -> Json.read(event.body(), JsonNode.class).path("id").asText(),
            Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder())));
    return all;
  }

  HttpAnswer deliver(Event event) {
    return frontEnd.post("/v1/stripe/events", event.body(), "Stripe-Signature", event.signature());
  }

  void deliverAll() {
    events().forEach(event -> done(deliver(event)));
    run();
  }

  /** What the order's page does when the customer comes back from Stripe. */
  void comeBack(String id) {
    done(customer.ask("/v1/orders/" + id + "/payment/check", "{}"));
  }

  JsonNode order(String id) {
    return done(customer.get("/v1/orders/" + id));
  }

  /** Such as "READY TAKEN, paid, collect 0". */
  static String money(JsonNode order) {
    return "%s %s, %s, collect %d"
        .formatted(
            order.path("status").asText(),
            order.at("/payment/online").asText(),
            order.path("paid").asBoolean() ? "paid" : "not paid",
            order.path("toCollectPence").asLong());
  }

  String money(String id) {
    return money(order(id));
  }

  List<String> board() {
    return owner().ids("/v1/restaurants/vine/orders");
  }

  /** Stripe's only payment of this order. */
  Payment payment(String id) {
    List<Payment> all = stripe.ledger().paymentsOf(id);
    assertThat(all).hasSize(1);
    return all.get(0);
  }

  /** The kinds of the cases that the owner sees. The operator must see the same. */
  List<String> cases() {
    JsonNode own = done(owner().get("/v1/restaurants/vine/money-cases"));
    assertThat(done(operator().get("/v1/office/money-cases"))).isEqualTo(own);
    return own.findValuesAsText("kind");
  }

  /** Lets a comparison that is due run to its end, and returns the kinds of its differences. */
  List<String> finishComparison() {
    for (int tries = 0; tries < 20; tries++) {
      pass(Duration.ofSeconds(5));
      JsonNode account = done(operator().get("/v1/office/comparisons")).at("/items/0");
      if (account.has("nextAt")) {
        return account.required("last").findValuesAsText("kind");
      }
    }
    throw new AssertionError("the comparison does not end");
  }

  @Override
  public void close() {
    stripe.close();
    relay.close();
  }
}
