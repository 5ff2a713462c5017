package grapevine.replica.webhook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import grapevine.common.Hash128;
import grapevine.common.Json;
import grapevine.common.time.HostClock;
import grapevine.common.time.ThreadScheduler;
import grapevine.ordering.Operation;
import grapevine.ordering.outbox.OutboxSettings;
import grapevine.ordering.webhooks.SetAddressAllowlist;
import grapevine.ordering.webhooks.Webhook;
import grapevine.ordering.webhooks.WebhookSecrets;
import grapevine.protocol.CallId;
import grapevine.protocol.CallOutcome;
import grapevine.protocol.Payload;
import grapevine.protocol.ReplicaCall;
import grapevine.protocol.Token;
import grapevine.protocol.Update;
import grapevine.replica.TestCluster;
import grapevine.replica.TestFrontEnd;
import grapevine.replica.outside.SsrfSafeHttpClient;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import mockwebserver3.MockResponse;
import mockwebserver3.RecordedRequest;
import okhttp3.OkHttpClient;
import okio.AsyncTimeout;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three replica managers send webhooks to a till. */
@Tag("slow")
class WebhooksInClusterTest {
  private static final CallId FIRST = new CallId(1, 1);

  @TempDir Path directory;
  private final Till till = new Till();
  private final CountDownLatch end = new CountDownLatch(1);
  private TestCluster cluster;
  private TestFrontEnd link;
  private long calls = 1_000_000;

  @BeforeEach
  void start() {
    // The library that verifies signatures reads the real clock.
    cluster =
        new TestCluster(directory)
            .withSchedulers(ThreadScheduler::new)
            .withOutside(this::clientOf)
            .start("rm1", "rm2", "rm3");
    link = cluster.link("rm1");
    force(new CallId(9, 9), new SetAddressAllowlist(till.exception()));
    force(FIRST, till.webhook(FIRST, "/first", TestCluster.KEY));
  }

  @AfterEach
  void stop() {
    end.countDown();
    cluster.close();
    till.close();
  }

  @Test
  void another_member_sends_the_same_id_when_the_sender_ends_before_the_answer() {
    till.answer(request -> till.requests.size() == 1 ? afterTheTest() : Till.status(200).build());
    place(new CallId(2, 2));
    await().until(() -> !till.requests.isEmpty());
    RecordedRequest first = till.requests.get(0);

    cluster.stop(first.getHeaders().get("Member"));

    await().until(() -> till.requests.size() > 1);
    RecordedRequest second = till.requests.get(1);
    assertThat(second.getHeaders().get("Member")).isNotEqualTo(first.getHeaders().get("Member"));
    assertThat(second.getHeaders().get("webhook-id"))
        .isEqualTo(first.getHeaders().get("webhook-id"));
    String secret = new WebhookSecrets(TestCluster.KEY).of(Webhook.idOf(Hash128.of(FIRST)));
    assertThat(Till.verified(second, secret).path("type").asText()).isEqualTo("order.placed");
  }

  @Test
  void a_receiver_that_does_not_answer_holds_up_neither_another_nor_an_order() {
    CallId slow = new CallId(3, 3);
    force(slow, till.webhook(slow, "/slow", TestCluster.KEY));
    till.answer(
        request -> request.getTarget().equals("/slow") ? afterTheTest() : Till.status(200).build());
    // More than all members together send to one receiver at once.
    int orders = 3 * OutboxSettings.STANDARD.ofReceiverMax() + 2;

    IntStream.range(0, orders).forEach(i -> place(new CallId(100 + i, i)));

    await().until(() -> idsAt("/first") == orders && idsAt("/slow") > 0);
    assertThat(idsAt("/slow")).isLessThan(orders);
  }

  /** Its calls name the member, and have no time limit. So only an answer or a stop ends one. */
  private SsrfSafeHttpClient clientOf(String member) {
    return till.client(
        new OkHttpClient.Builder()
            .addInterceptor(
                chain -> {
                  ((AsyncTimeout) chain.call().timeout()).exit();
                  return chain
                      .withReadTimeout(0, TimeUnit.SECONDS)
                      .proceed(chain.request().newBuilder().header("Member", member).build());
                }));
  }

  private MockResponse afterTheTest() throws InterruptedException {
    end.await();
    return Till.status(200).build();
  }

  private long idsAt(String path) {
    return till.requests.stream()
        .filter(request -> request.getTarget().equals(path))
        .map(request -> request.getHeaders().get("webhook-id"))
        .distinct()
        .count();
  }

  private void force(CallId id, Operation operation) {
    await()
        .until(
            () ->
                link.call(
                            new ReplicaCall.ForcedCall(
                                ++calls, update(id, operation), TestFrontEnd.DEADLINE_TICKS))
                        .outcome()
                    == CallOutcome.DONE);
  }

  private void place(CallId id) {
    Update order = update(id, Till.order(id, HostClock.SYSTEM.millis()));
    assertThat(
            link.call(new ReplicaCall.UpdateCall(++calls, order, TestFrontEnd.DEADLINE_TICKS))
                .outcome())
        .isEqualTo(CallOutcome.DONE);
  }

  private static Update update(CallId id, Operation operation) {
    return new Update(id, Token.EMPTY, 1, 7, Payload.of(Json.bytes(operation)));
  }
}
