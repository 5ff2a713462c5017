package grapevine.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.api.internal.LiveStream;
import grapevine.client.api.GrapevineApi;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import mockwebserver3.MockResponse;
import mockwebserver3.RecordedRequest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

class LiveStreamTest {
  private static final Duration PATIENCE = Duration.ofSeconds(10);

  @TempDir Path folder;
  @RegisterExtension private final ClientFixture client = new ClientFixture(() -> folder);
  private final LinkedBlockingQueue<JsonNode> seen = new LinkedBlockingQueue<>();

  @Test
  void a_stream_that_ends_goes_on_at_the_next_front_end_after_the_last_event() throws Exception {
    client.first.enqueue(events("id: t-1\n" + order("PLACED")));
    client.second.enqueue(events(": still here\n\nid: t-2\n" + order("ACCEPTED")));
    try (LiveStream stream = follow()) {
      assertThat(next()).isEqualTo("PLACED");
      assertThat(next()).isEqualTo("ACCEPTED");
      assertThat(stream.isOver()).isFalse();
    }
    RecordedRequest asked = client.first.takeRequest();
    assertThat(asked.getTarget()).isEqualTo("/v1/events?watch=order%3Ao-7");
    assertThat(asked.getHeaders().get("Accept")).isEqualTo("text/event-stream");
    assertThat(asked.getHeaders().get("Last-Event-ID")).isNull();
    assertThat(client.second.takeRequest().getHeaders().get("Last-Event-ID")).isEqualTo("t-1");
  }

  @Test
  void a_refused_stream_is_not_retried() throws Exception {
    client.first.enqueue(new MockResponse.Builder().code(403).body("{}").build());
    try (LiveStream stream = follow()) {
      await().atMost(PATIENCE).until(stream::isOver);
    }
    assertThat(client.first.getRequestCount()).isEqualTo(1);
    assertThat(client.second.getRequestCount()).isZero();
  }

  @Test
  void the_end_is_reported_unless_the_stream_was_closed() throws Exception {
    client.first.enqueue(new MockResponse.Builder().code(403).body("{}").build());
    CountDownLatch ended = new CountDownLatch(1);
    try (LiveStream stream = api().followInbox("r-1", seen::add, ended::countDown)) {
      assertThat(ended.await(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();
      await().atMost(PATIENCE).until(stream::isOver);
    }
    client.first.enqueue(events(ApiBodies.listEvent("orders:r-1", ApiBodies.ORDER)));
    CountDownLatch closed = new CountDownLatch(1);
    LiveStream stream = api().followInbox("r-1", seen::add, closed::countDown);
    await().atMost(PATIENCE).until(() -> !seen.isEmpty());
    stream.close();
    await().atMost(PATIENCE).until(stream::isOver);
    assertThat(closed.getCount()).isEqualTo(1);
  }

  @Test
  void no_events_arrive_after_the_stream_was_closed() throws Exception {
    client.first.enqueue(events(order("PLACED") + order("ACCEPTED").repeat(10)));
    CompletableFuture<Void> closed = new CompletableFuture<>();
    Consumer<JsonNode> watcher =
        order -> {
          seen.add(order);
          closed.join(); // the other events wait in the client's buffer meanwhile
        };
    LiveStream stream = api().follow("o-7", watcher);
    assertThat(next()).isEqualTo("PLACED");
    stream.close();
    closed.complete(null);
    await().atMost(PATIENCE).until(stream::isOver);
    assertThat(seen).isEmpty();
  }

  private static String order(String status) {
    return ApiBodies.listEvent("order:o-7", "{\"status\":\"" + status + "\"}");
  }

  private LiveStream follow() {
    return api().follow("o-7", seen::add);
  }

  private GrapevineApi api() {
    return client.api(PATIENCE, client.first, client.second);
  }

  private String next() throws InterruptedException {
    return seen.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS).path("status").asText();
  }

  private static MockResponse events(String text) {
    return new MockResponse.Builder()
        .addHeader("Content-Type", "text/event-stream")
        .body(text)
        .build();
  }
}
