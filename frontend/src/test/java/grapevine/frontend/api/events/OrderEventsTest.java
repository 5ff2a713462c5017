package grapevine.frontend.api.events;

import static grapevine.frontend.fake.StreamedEvent.next;
import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.Hash128;
import grapevine.frontend.fake.Basket;
import grapevine.frontend.fake.FakeCluster;
import grapevine.frontend.fake.HttpAnswer;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.frontend.fake.StreamedEvent;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.IndexKeys;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.orders.OrderStatus;
import grapevine.protocol.CallId;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import okhttp3.Response;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

@Timeout(60)
class OrderEventsTest {
  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();

  private final List<Response> open = new ArrayList<>();
  private String guest;
  private String id;
  private String path;

  @BeforeEach
  void place() {
    HttpAnswer placed = frontEnd.post("/v1/orders", Basket.order(), "Idempotency-Key", "k1");
    guest = placed.header("Grapevine-Guest");
    id = placed.text("id");
    path = placed.header("Location") + "/events";
  }

  @AfterEach
  void hangUp() {
    open.forEach(Response::close);
  }

  @Test
  void a_stream_sends_the_order_and_every_change() throws IOException {
    Response stream = open("Grapevine-Guest", guest);
    assertThat(stream.header("Content-Type")).isEqualTo("text/event-stream");
    assertThat(next(stream).data().path("status").asText()).isEqualTo("PLACED");
    change(OrderStatus.ACCEPTED);
    StreamedEvent accepted = next(stream);
    assertThat(accepted.name()).isEqualTo("order");
    assertThat(accepted.data().path("id").asText()).isEqualTo(id);
    assertThat(accepted.data().path("status").asText()).isEqualTo("ACCEPTED");
    change(OrderStatus.PREPARING);
    assertThat(next(stream).data().path("status").asText()).isEqualTo("PREPARING");
  }

  @Test
  void a_stream_resumes_after_its_last_event() throws IOException {
    Response first = open("Grapevine-Guest", guest);
    String last = next(first).id();
    first.close();
    Response second = open("Grapevine-Guest", guest, "Last-Event-ID", last);
    assertThat(next(second).data().path("status").asText()).isEqualTo("PLACED");
    assertThat(frontEnd.get(path, "Grapevine-Guest", guest, "Last-Event-ID", "forged").refusal())
        .isEqualTo("400 TOKEN_INVALID");
  }

  @Test
  void an_unchanged_order_is_not_sent_again() throws IOException {
    Response stream = open("Grapevine-Guest", guest);
    next(stream);
    reportChange();
    reportChange();
    change(OrderStatus.ACCEPTED);
    assertThat(next(stream).data().path("status").asText()).isEqualTo("ACCEPTED");
  }

  @Test
  void the_restaurant_can_follow_the_order_too() throws IOException {
    String owner = frontEnd.bearer("owner", Role.RESTAURANT);
    frontEnd.cluster().give(FakeCluster.RESTAURANT, "owner");
    Response stream = open("Authorization", owner);
    assertThat(next(stream).data().path("id").asText()).isEqualTo(id);
  }

  @Test
  void another_customers_order_has_no_stream() {
    assertThat(frontEnd.get(path).refusal()).isEqualTo("404 ORDER_UNKNOWN");
  }

  @Test
  void a_customer_can_have_eight_streams() throws IOException {
    for (int i = 0; i < 8; i++) {
      next(open("Grapevine-Guest", guest));
    }
    assertThat(frontEnd.get(path, "Grapevine-Guest", guest).refusal())
        .isEqualTo("429 TOO_MANY_REQUESTS");
    open.get(0).close();
    frontEnd.advance(Duration.ofSeconds(6)); // Until the front end looks who has hung up.
    assertThat(open("Grapevine-Guest", guest).code()).isEqualTo(200);
  }

  @Test
  void replica_managers_report_changes_only_while_a_stream_is_open() throws IOException {
    assertThat(frontEnd.cluster().isWatched()).isFalse();
    Response stream = open("Grapevine-Guest", guest);
    next(stream);
    assertThat(frontEnd.cluster().isWatched()).isTrue();
  }

  @Test
  void a_head_request_opens_no_stream() {
    HttpAnswer answer =
        frontEnd.send(frontEnd.request(path, "Grapevine-Guest", guest).head().build());
    assertThat(answer.status()).isEqualTo(405);
    assertThat(answer.header("Allow")).isEqualTo("GET");
  }

  private void change(OrderStatus status) {
    frontEnd.cluster().move(id, status);
    reportChange();
  }

  private void reportChange() {
    Hash128 callId = DerivedIds.parseOrderId(id).orElseThrow();
    frontEnd
        .cluster()
        .reportChanges(List.of(IndexKeys.ofOrder(new CallId(callId.high(), callId.low()))));
  }

  private Response open(String... headers) throws IOException {
    Response stream = frontEnd.stream(path, headers);
    open.add(stream);
    return stream;
  }
}
