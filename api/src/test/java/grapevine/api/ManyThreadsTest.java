package grapevine.api;

import static grapevine.api.TwoFrontEnds.ORDER;
import static grapevine.api.TwoFrontEnds.json;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import mockwebserver3.Dispatcher;
import mockwebserver3.MockResponse;
import mockwebserver3.RecordedRequest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Threads that share a client share one session, and each thread still reads its own writes. */
class ManyThreadsTest {
  private static final int THREADS = 20;
  private static final int TOKENS_MAX = 8;

  @RegisterExtension private final TwoFrontEnds cluster = new TwoFrontEnds();

  @Test
  void after_writes_at_the_same_time_a_read_sees_them_all() throws Exception {
    TokenTracker book = new TokenTracker();
    cluster.first.setDispatcher(book);
    ExecutorService threads = Executors.newFixedThreadPool(THREADS);
    List<Future<String>> writes = new ArrayList<>();
    for (int i = 0; i < THREADS; i++) {
      writes.add(threads.submit(() -> cluster.user.send(Request.post("/v1/notices"))));
    }
    for (Future<String> write : writes) {
      write.get(TwoFrontEnds.PATIENCE.toSeconds(), TimeUnit.SECONDS);
    }
    threads.shutdown();
    cluster.user.order("o-77");
    assertThat(book.seenByLastRead).hasSize(THREADS);
    assertThat(book.guests).hasSize(1);
  }

  /** A front end that knows which writes each of its tokens covers. */
  private static final class TokenTracker extends Dispatcher {
    private final ConcurrentHashMap<String, Set<Integer>> writesOfToken = new ConcurrentHashMap<>();
    private final AtomicInteger answers = new AtomicInteger();
    private final CountDownLatch allWritesAreHere = new CountDownLatch(THREADS);
    private final Set<String> guests = ConcurrentHashMap.newKeySet();
    private volatile Set<Integer> seenByLastRead = Set.of();

    @Override
    public MockResponse dispatch(RecordedRequest request) throws InterruptedException {
      int answer = answers.incrementAndGet();
      String sent = request.getHeaders().get("Causal-Token");
      List<String> tokens = sent == null ? List.of() : List.of(sent.split(",", -1));
      if (tokens.size() > TOKENS_MAX) {
        return json(400, "{\"code\":\"TOKEN_INVALID\"}").build();
      }
      Set<Integer> seen = ConcurrentHashMap.newKeySet();
      tokens.forEach(token -> seen.addAll(writesOfToken.get(token)));
      if ("POST".equals(request.getMethod())) {
        guests.add(request.getHeaders().get("Grapevine-Guest"));
        seen.add(answer);
        allWritesAreHere.countDown();
        allWritesAreHere.await();
      } else {
        seenByLastRead = seen;
      }
      writesOfToken.put("token-" + answer, seen);
      MockResponse.Builder reply = json(200, ORDER).addHeader("Causal-Token", "token-" + answer);
      return request.getHeaders().get("Grapevine-Guest") == null
          ? reply.addHeader("Grapevine-Guest", "guest-" + answer).build()
          : reply.build();
    }
  }
}
