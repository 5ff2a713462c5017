package grapevine.api;

import static grapevine.api.TwoFrontEnds.ORDER;
import static grapevine.api.TwoFrontEnds.followed;
import static grapevine.api.TwoFrontEnds.json;
import static grapevine.api.TwoFrontEnds.lost;
import static grapevine.api.TwoFrontEnds.next;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import mockwebserver3.Dispatcher;
import mockwebserver3.MockResponse;
import mockwebserver3.RecordedRequest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The library's guarantees, in the order in which {@link Grapevine} lists them. */
class PromisesTest {
  @RegisterExtension private final TwoFrontEnds cluster = new TwoFrontEnds();

  @Test
  void the_next_front_end_is_asked_when_one_is_down() throws Exception {
    cluster.first.close();
    cluster.second.enqueue(json(200, ORDER).build());
    assertThat(cluster.user.order("o-77").number()).isEqualTo("KD 471");
    assertThat(cluster.notices).containsExactly("No answer; trying another server");
  }

  @Test
  void a_retry_never_orders_twice() throws Exception {
    Quote quote = cluster.quoted();
    // OkHttp itself tries again, so the first front end must lose every attempt.
    cluster.first.setDispatcher(
        new Dispatcher() {
          @Override
          public MockResponse dispatch(RecordedRequest request) {
            return lost();
          }
        });

    cluster.second.enqueue(json(201, ORDER).build());
    assertThat(cluster.user.place(quote).id()).isEqualTo("o-77");

    RecordedRequest unanswered = next(cluster.first);
    RecordedRequest repeated = next(cluster.second);
    assertThat(repeated.getHeaders().get("Idempotency-Key"))
        .isNotBlank()
        .isEqualTo(unanswered.getHeaders().get("Idempotency-Key"));
    assertThat(repeated.getHeaders().get("Grapevine-Guest")).isEqualTo("guest-1");
    assertThat(repeated.getBody()).isEqualTo(unanswered.getBody());
  }

  @Test
  void a_program_that_places_the_same_quote_again_does_not_order_twice() throws Exception {
    Quote quote = cluster.quoted();
    AtomicBoolean isBack = new AtomicBoolean();
    Set<String> keys = ConcurrentHashMap.newKeySet();
    Dispatcher answers =
        new Dispatcher() {
          @Override
          public MockResponse dispatch(RecordedRequest request) {
            keys.add(request.getHeaders().get("Idempotency-Key"));
            return isBack.get() ? json(200, ORDER).build() : lost();
          }
        };
    cluster.first.setDispatcher(answers);
    cluster.second.setDispatcher(answers);
    GrapevineException unknown =
        catchThrowableOfType(GrapevineException.class, () -> cluster.user.place(quote));
    assertThat(unknown.code()).isEqualTo("OUTCOME_UNKNOWN");
    assertThat(unknown.isRetryable()).isTrue();
    assertThat(unknown.key()).contains(quote.key());

    isBack.set(true);
    assertThat(cluster.user.place(quote).id()).isEqualTo("o-77");
    assertThat(keys).hasSize(1);
  }

  @Test
  void another_quote_of_the_same_basket_is_another_order() throws Exception {
    Quote monday = cluster.quoted();
    Quote tuesday = cluster.quoted();
    assertThat(monday.key()).isNotEqualTo(tuesday.key());
  }

  @Test
  void own_writes_are_seen_at_another_front_end() throws Exception {
    Quote quote = cluster.quoted();
    cluster.first.enqueue(json(201, ORDER).addHeader("Causal-Token", "token-of-order").build());
    cluster.user.place(quote);
    cluster.first.close();

    cluster.second.enqueue(json(200, ORDER).build());
    cluster.user.order("o-77");
    assertThat(next(cluster.second).getHeaders().get("Causal-Token")).isEqualTo("token-of-order");
  }

  @Test
  void a_stream_goes_on_at_the_next_front_end_after_the_last_event() throws Exception {
    cluster.first.enqueue(followed("event-1", "PLACED"));
    cluster.second.enqueue(followed("event-2", "ACCEPTED"));
    LinkedBlockingQueue<OrderStatus> seen = new LinkedBlockingQueue<>();
    Subscription subscription = cluster.user.follow("o-77", now -> seen.add(now.status()));
    assertThat(poll(seen)).isEqualTo(OrderStatus.PLACED);
    assertThat(poll(seen)).isEqualTo(OrderStatus.ACCEPTED);
    subscription.close();
    assertThat(next(cluster.second).getHeaders().get("Last-Event-ID")).isEqualTo("event-1");
  }

  @Test
  void after_an_event_no_front_end_answers_with_older_data() throws Exception {
    cluster.first.enqueue(followed("event-1", "ACCEPTED"));
    cluster.user.waitFor("o-77", now -> true, TwoFrontEnds.PATIENCE);
    next(cluster.first);
    cluster.first.enqueue(json(200, ORDER).build());
    cluster.user.order("o-77");
    assertThat(next(cluster.first).getHeaders().get("Causal-Token")).isEqualTo("event-1");
  }

  private static <T> T poll(LinkedBlockingQueue<T> seen) throws InterruptedException {
    return seen.poll(TwoFrontEnds.PATIENCE.toSeconds(), TimeUnit.SECONDS);
  }
}
