package grapevine.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import grapevine.common.Hash128;
import grapevine.common.Json;
import grapevine.common.time.TestClock;
import grapevine.ordering.Answer;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.Operation;
import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.OrderQuery;
import grapevine.ordering.orders.PlaceOrder;
import grapevine.ordering.payments.InMemoryPaymentProvider;
import grapevine.ordering.payments.PaymentProvider;
import grapevine.ordering.payments.RefreshPayment;
import grapevine.protocol.CallId;
import grapevine.protocol.CallOutcome;
import grapevine.protocol.Payload;
import grapevine.protocol.ReplicaCall;
import grapevine.protocol.ReplicaReply;
import grapevine.protocol.Token;
import grapevine.protocol.Update;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Between real processes' parts: one member calls the provider, and another takes over. */
class OutboxTest {
  private static final String[] NAMES = {"rm1", "rm2", "rm3"};
  private static final CallId ORDER = new CallId(1, 1);
  private static final String ORDER_ID = DerivedIds.orderId(Hash128.of(ORDER));

  @TempDir Path directory;
  private final InMemoryPaymentProvider provider =
      new InMemoryPaymentProvider(TestClock::nowMillis);
  private final AtomicReference<String> firstCaller = new AtomicReference<>();

  @Test
  void an_online_order_gets_its_page_and_its_hold_although_only_one_member_has_the_key() {
    try (TestCluster cluster =
        new TestCluster(directory)
            .withPayments(name -> name.equals("rm2") ? Optional.of(provider) : Optional.empty())
            .start(NAMES)) {
      TestFrontEnd link = cluster.link("rm1");
      place(link);
      await().until(() -> order(link).payment().url() != null);
      assertThat(cluster.get("rm2", "/metrics").body())
          .contains("grapevine_actions_total{ending=\"later\",kind=\"payment\"} 1.0");

      assertThat(provider.pay(provider.statementsOf(ORDER_ID).get(0).checkoutId())).isTrue();
      Update ask = update(new CallId(2, 2), new RefreshPayment(ORDER_ID, TestClock.nowMillis()));
      link.call(new ReplicaCall.ForcedCall(1_000_001, ask, TestFrontEnd.DEADLINE_TICKS));

      await().until(() -> order(link).status().equals("PLACED"));
      assertThat(provider.ledger()).hasSize(1);
    }
  }

  @Test
  @Tag("slow")
  void another_member_takes_over_when_the_taker_ends_before_it_has_heard_the_provider() {
    try (TestCluster cluster =
        new TestCluster(directory)
            .withPayments(name -> Optional.of(silentAtFirst(name)))
            .start(NAMES)) {
      place(cluster.link("rm1"));
      await().until(() -> firstCaller.get() != null);

      cluster.stop(firstCaller.get());

      TestFrontEnd link = cluster.link(firstCaller.get().equals("rm1") ? "rm2" : "rm1");
      await().until(() -> order(link).payment().url() != null);
      assertThat(provider.ledger()).hasSize(1);
    }
  }

  /** The first call of all has its effect, and is not answered while its caller runs. */
  private PaymentProvider silentAtFirst(String member) {
    return (PaymentProvider)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {PaymentProvider.class},
            (proxy, method, arguments) -> {
              Object answer = method.invoke(provider, arguments);
              if (!method.getName().equals("mode") && firstCaller.compareAndSet(null, member)) {
                try {
                  new CountDownLatch(1).await();
                } catch (InterruptedException closed) {
                  throw new PaymentProvider.Failure("No answer.", false);
                }
              }
              return answer;
            });
  }

  private static void place(TestFrontEnd link) {
    PlaceOrder order =
        new SoupOrder(ORDER_ID, TestFrontEnd.CUSTOMER, TestClock.nowMillis()).paidOnline();
    ReplicaCall call =
        new ReplicaCall.UpdateCall(1_000_000, update(ORDER, order), TestFrontEnd.DEADLINE_TICKS);
    assertThat(link.call(call).outcome()).isEqualTo(CallOutcome.DONE);
  }

  private static Update update(CallId callId, Operation operation) {
    return new Update(callId, Token.EMPTY, 1, 7, Payload.of(Json.bytes(operation)));
  }

  /** Waits until this member has it. */
  private static Order order(TestFrontEnd link) {
    ReplicaReply.QueryReply reply =
        await().until(() -> link.read(ORDER, Token.EMPTY), TestFrontEnd::isFound);
    return ((OrderQuery.FoundOrder) Json.read(reply.answer().bytes(), Answer.class)).order();
  }
}
