package grapevine.api.internal;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import mockwebserver3.Dispatcher;
import mockwebserver3.MockResponse;
import mockwebserver3.MockWebServer;
import mockwebserver3.RecordedRequest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A stream of watches and two fake front ends. The test decides when each pause ends. */
class LiveStreamTest {
  private static final Duration PATIENCE =
      Duration.ofSeconds(20); // less than the silence that ends a stream
  private static final String BOTH = "/v1/events?watch=offers&watch=claimed";

  private final MockWebServer first = new MockWebServer();
  private final MockWebServer second = new MockWebServer();
  private final BlockingQueue<JsonNode> offers = new LinkedBlockingQueue<>();
  private final BlockingQueue<JsonNode> claimed = new LinkedBlockingQueue<>();
  private final BlockingQueue<Duration> pauses = new LinkedBlockingQueue<>();
  private final BlockingQueue<RuntimeException> ends = new LinkedBlockingQueue<>();
  private final BlockingQueue<Boolean> connections = new LinkedBlockingQueue<>();
  private final Semaphore goOn = new Semaphore(0);
  private final Map<String, MockResponse> atFirst = new ConcurrentHashMap<>();
  private LiveStream stream;

  @BeforeEach
  void start() throws IOException {
    first.setDispatcher(
        new Dispatcher() {
          @Override
          public MockResponse dispatch(RecordedRequest request) {
            return atFirst.getOrDefault(request.getTarget(), problem(404, "NOT_FOUND").build());
          }
        });
    first.start();
    second.start();
  }

  @AfterEach
  void stop() {
    stream.close();
    first.close();
    second.close();
  }

  @Test
  void several_watches_share_one_stream() throws Exception {
    atFirst.put(BOTH, staysOpen(list("offers", "a") + list("claimed", "b")));
    watchBoth();
    assertThat(firstId(offers)).isEqualTo("a");
    assertThat(firstId(claimed)).isEqualTo("b");
    assertThat(first.getRequestCount()).isEqualTo(1);
  }

  @Test
  void the_watcher_hears_once_that_no_front_end_answers_and_then_that_one_does() throws Exception {
    atFirst.put(BOTH, problem(503, "OVERLOADED").build());
    second.enqueue(problem(503, "OVERLOADED").build());
    second.enqueue(staysOpen(list("offers", "a")));
    watchBoth();
    next(pauses);
    assertThat(connections).as("the second front end was not tried yet").isEmpty();
    goOn.release(3);
    assertThat(firstId(offers)).isEqualTo("a");
    assertThat(connections).containsExactly(false, true);
  }

  @Test
  void an_unknown_order_ends_the_stream() throws Exception {
    String body = "{\"code\":\"ORDER_UNKNOWN\",\"watch\":\"order:x\"}";
    atFirst.put("/v1/events?watch=order%3Ax", problem(404, "").body(body).build());
    watch(WatchTarget.order("x", offers::add));
    assertThat(next(ends)).hasMessageStartingWith("ORDER_UNKNOWN");
    assertThat(first.getRequestCount()).isEqualTo(1);
  }

  @Test
  void a_busy_front_end_is_left_alone_for_as_long_as_it_asks() throws Exception {
    atFirst.put(BOTH, problem(503, "OVERLOADED").addHeader("Retry-After", "7").build());
    watchBoth();
    assertThat(next(pauses)).isBetween(Duration.ofSeconds(7), Duration.ofSeconds(8));
  }

  @Test
  void a_change_that_does_not_fit_leads_to_a_new_connection_and_the_whole_list() throws Exception {
    String change = "event: order\ndata: {\"watch\":\"offers\",\"after\":\"x\",\"order\":{}}\n\n";
    atFirst.put(BOTH, staysOpen(list("offers", "a") + change));
    second.enqueue(staysOpen(list("offers", "b")));
    goOn.release();
    watchBoth();
    assertThat(firstId(offers)).isEqualTo("a");
    assertThat(firstId(offers)).isEqualTo("b");
  }

  @Test
  void an_event_may_hold_a_thousand_long_orders() throws Exception {
    String order = "{\"note\":\"" + "n".repeat(10_000) + "\"}";
    String items = (order + ",").repeat(999) + order;
    String event = "event: list\ndata: {\"watch\":\"offers\",\"items\":[" + items + "]}\n\n";
    atFirst.put(BOTH, events(event).build());
    watchBoth();
    assertThat(next(offers).path("items").size()).isEqualTo(1_000);
  }

  @Test
  void a_line_without_end_is_reported_and_not_read_again_and_again() throws Exception {
    atFirst.put(BOTH, events("n".repeat((int) ServerEvent.LINE_BYTES_MAX + 2)).build());
    watchBoth();
    assertThat(next(ends)).hasMessageContaining("An event is longer than");
  }

  @Test
  void a_stream_that_ends_goes_on_at_the_next_front_end_after_the_last_event() throws Exception {
    atFirst.put(BOTH, events("id: t-1\n" + list("offers", "a")).build());
    second.enqueue(staysOpen(": still here\n\nid: t-2\n" + list("offers", "b")));
    goOn.release();

    watchBoth();

    assertThat(firstId(offers)).isEqualTo("a");
    assertThat(firstId(offers)).isEqualTo("b");
    assertThat(stream.isOver()).isFalse();
    RecordedRequest asked = first.takeRequest();
    assertThat(asked.getHeaders().get("Accept")).isEqualTo("text/event-stream");
    assertThat(asked.getHeaders().get("Last-Event-ID")).isNull();
    assertThat(second.takeRequest().getHeaders().get("Last-Event-ID")).isEqualTo("t-1");
  }

  @Test
  void a_refused_stream_ends_and_is_not_tried_again() throws Exception {
    atFirst.put(BOTH, problem(403, "NOT_ALLOWED").build());

    watchBoth();

    assertThat(next(ends)).hasMessageStartingWith("NOT_ALLOWED");
    assertThat(pauses).isEmpty();
    assertThat(first.getRequestCount()).isEqualTo(1);
    assertThat(second.getRequestCount()).isZero();
  }

  @Test
  void no_events_arrive_after_the_stream_was_closed() throws Exception {
    // One small write, so that all events are in the client's buffer when the first is read.
    atFirst.put(BOTH, staysOpen(list("offers", "a") + list("offers", "late").repeat(10)));
    BlockingQueue<Thread> callers = new LinkedBlockingQueue<>();
    CompletableFuture<Void> closed = new CompletableFuture<>();
    Consumer<JsonNode> watcher =
        page -> {
          callers.add(Thread.currentThread());
          closed.join();
        };
    watch(WatchTarget.offers(watcher), WatchTarget.claimed(claimed::add));
    Thread reader = next(callers);

    stream.close();
    closed.complete(null);
    reader.join(PATIENCE.toMillis());

    assertThat(stream.isOver()).isTrue();
    assertThat(callers).as("late events").isEmpty();
    assertThat(ends).as("closing is no end to report").isEmpty();
  }

  private void watchBoth() {
    watch(WatchTarget.offers(offers::add), WatchTarget.claimed(claimed::add));
  }

  private void watch(WatchTarget... watches) {
    CurrentSession session = new CurrentSession();
    stream =
        new LiveStream(
            new KnownFrontEnds(List.of(first.url("/"), second.url("/"))),
            new FrontEndConnection(session, PATIENCE, FrontEndFailover.SILENT),
            session,
            EventStreamSubscription.of(List.of(watches)),
            refusal -> false,
            frontEnd -> {},
            duration -> {
              pauses.add(duration);
              goOn.acquire();
            },
            connections::add,
            ends::add);
  }

  private static String list(String watch, String id) {
    return "event: list\ndata: {\"watch\":\"%s\",\"items\":[{\"id\":\"%s\"}],\"more\":false}\n\n"
        .formatted(watch, id);
  }

  private static MockResponse.Builder events(String text) {
    return new MockResponse.Builder().addHeader("Content-Type", "text/event-stream").body(text);
  }

  /** Announces more than it sends, so that the client goes on waiting. */
  private static MockResponse staysOpen(String text) {
    return events(text).setHeader("Content-Length", text.length() + 1).build();
  }

  private static MockResponse.Builder problem(int status, String code) {
    return new MockResponse.Builder().code(status).body("{\"code\":\"" + code + "\"}");
  }

  private static String firstId(BlockingQueue<JsonNode> pages) throws InterruptedException {
    return next(pages).at("/items/0/id").asText();
  }

  private static <T> T next(BlockingQueue<T> queue) throws InterruptedException {
    T next = queue.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    assertThat(next).isNotNull();
    return next;
  }
}
