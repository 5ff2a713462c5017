package grapevine.frontend.fake;

import static grapevine.frontend.fake.Shop.done;

import grapevine.frontend.http.AccessSettings;
import grapevine.ordering.cluster.ChangeSettings;
import grapevine.ordering.cluster.StripeMode;
import grapevine.ordering.connections.Connections;
import grapevine.ordering.connections.SetStripeConnection;
import grapevine.ordering.connections.StripeConnection;
import grapevine.ordering.outbox.ActionPerformer;
import grapevine.ordering.outbox.Task;
import grapevine.ordering.payments.CheckoutParameters;
import grapevine.ordering.payments.InMemoryPaymentProvider;
import grapevine.ordering.payments.Payment;
import grapevine.ordering.payments.PaymentMethod;
import grapevine.ordering.payments.PaymentPerformer;
import grapevine.ordering.payments.PaymentProvider;
import grapevine.ordering.payments.ProviderStatus;
import grapevine.ordering.payments.Reconciler;
import grapevine.ordering.payments.RecordProviderStatus;
import grapevine.ordering.payments.RefreshPayment;
import grapevine.ordering.payments.Refund;
import grapevine.ordering.payments.SyncPaymentWithOrder;
import grapevine.stripe.StripeEvents;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** The demo's restaurant with online payments switched on, the real outbox and a model provider. */
public final class OnlinePayments {
  public static final String SECRET = "whsec_test";

  /** For a front end that takes the events that {@link #send} signs. */
  public static final AccessSettings ACCESS =
      new AccessSettings(Optional.empty(), List.of(), false, new StripeEvents(List.of(SECRET)));

  private final RunningFrontEnd frontEnd;
  private final InMemoryPaymentProvider provider;
  private final FakeOutbox outbox;

  public OnlinePayments(RunningFrontEnd frontEnd) {
    this(frontEnd, UnaryOperator.identity());
  }

  /**
   * @param between stands between the outbox and the provider
   */
  public OnlinePayments(RunningFrontEnd frontEnd, UnaryOperator<PaymentProvider> between) {
    this(frontEnd, between, Map.of());
  }

  /**
   * @param others perform the tasks that are not about payments, such as mails
   */
  public OnlinePayments(
      RunningFrontEnd frontEnd,
      UnaryOperator<PaymentProvider> between,
      Map<Task.Kind, ActionPerformer> others) {
    this.frontEnd = frontEnd;
    provider = new InMemoryPaymentProvider(frontEnd::nowMillis);
    frontEnd.cluster().raiseLevel();
    frontEnd.cluster().force(new ChangeSettings(null, null, null, null, true, null, null, null));
    PaymentProvider called = between.apply(provider);
    Map<Task.Kind, ActionPerformer> performers = new HashMap<>(others);
    performers.put(Task.Kind.PAYMENT, new PaymentPerformer(called));
    performers.put(Task.Kind.RECONCILIATION, new Reconciler(called));
    outbox = frontEnd.cluster().outbox(performers);
  }

  /** The body of an order for 2035 pence. */
  public static String order(PaymentMethod method) {
    return Basket.order("\"paymentMethod\":\"" + method + "\"");
  }

  public InMemoryPaymentProvider provider() {
    return provider;
  }

  /** As if an operator had pasted a key of this mode in the office. */
  public void connectKey(StripeMode mode) {
    StripeConnection stripe =
        new StripeConnection(
            RunningFrontEnd.KEY.secretBox().seal(StripeConnection.KEY_PURPOSE, "a key"),
            null,
            null,
            mode == StripeMode.LIVE,
            List.of());
    long revision = outbox.states().newest(Connections::in).stripeRevision();
    frontEnd.cluster().force(new SetStripeConnection(revision, stripe, false));
    provider.switchTo(mode);
  }

  /** Does all that is due. Returns how often the provider was turned to. */
  public int run() {
    return outbox.run().size();
  }

  /** Returns the id of an order whose page is open. */
  public String waiting(Person customer) {
    String id = done(customer.post("/v1/orders", order(PaymentMethod.ONLINE))).path("id").asText();
    run();
    return id;
  }

  /** Returns the id of an order whose money is held. */
  public String held(Person customer) {
    String id = waiting(customer);
    provider.pay(statement(id).checkoutId());
    ask(id);
    return id;
  }

  /** Lets the cluster learn what has happened at the provider. */
  public void ask(String orderId) {
    frontEnd.cluster().force(new RefreshPayment(orderId, frontEnd.nowMillis()));
    run();
  }

  /**
   * As after a restore, Stripe reports a payment of 20.00 with a refund of 1.00 that nobody knows.
   */
  public static void surprise(RunningFrontEnd frontEnd, String orderId) {
    long now = frontEnd.nowMillis();
    FakeCluster cluster = frontEnd.cluster();
    Long before =
        cluster
            .states()
            .newest(state -> state.fact(Payment.key(orderId), Payment.class))
            .map(Payment::decidedFor)
            .orElse(null);
    CheckoutParameters checkout =
        new CheckoutParameters(orderId, "acct_1", 2000, "Vine", "/", 0, 0);
    cluster.force(new SyncPaymentWithOrder(FakeCluster.RESTAURANT, checkout, before, 0, null, now));
    List<ProviderStatus.Refunded> lost =
        List.of(new ProviderStatus.Refunded("auto-1", 100, Refund.State.DONE, now));
    ProviderStatus taken = ProviderStatus.taken("cs_1", "pi_1", 2000, lost, List.of());
    cluster.force(new RecordProviderStatus(orderId, taken, List.of(), false, now));
  }

  public ProviderStatus statement(String orderId) {
    return provider.statementsOf(orderId).get(0);
  }

  public Payment book(String orderId) {
    return outbox
        .states()
        .newest(state -> state.fact(Payment.key(orderId), Payment.class))
        .orElseThrow();
  }

  /** Sends an event as Stripe does. */
  public static HttpAnswer send(RunningFrontEnd frontEnd, String event, String secret) {
    long seconds = frontEnd.nowMillis() / 1_000;
    try {
      Mac mac = Mac.getInstance("HmacSHA256");
      mac.init(new SecretKeySpec(secret.getBytes(StandardCharsets.UTF_8), "HmacSHA256"));
      byte[] signature = mac.doFinal((seconds + "." + event).getBytes(StandardCharsets.UTF_8));
      return frontEnd.post(
          "/v1/stripe/events",
          event,
          "Stripe-Signature",
          "t=" + seconds + ",v1=" + HexFormat.of().formatHex(signature));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }
}
