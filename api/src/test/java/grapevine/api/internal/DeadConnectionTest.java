package grapevine.api.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import mockwebserver3.Dispatcher;
import mockwebserver3.MockResponse;
import mockwebserver3.MockWebServer;
import mockwebserver3.RecordedRequest;
import okhttp3.Interceptor;
import okhttp3.OkHttpClient;
import okhttp3.Protocol;
import okhttp3.Response;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An HTTP/2 connection on which a call has timed out may be dead, so it is not used again. */
class DeadConnectionTest {
  private static final List<Protocol> HTTP_2 = List.of(Protocol.H2_PRIOR_KNOWLEDGE);

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void the_call_after_a_timeout_takes_a_new_connection(boolean isSharedWithStream)
      throws Exception {
    Connections answers = new Connections();
    FrontEndConnection connection =
        new FrontEndConnection(
            new OkHttpClient.Builder()
                .protocols(HTTP_2)
                .addInterceptor(DeadConnectionTest::timeOutAtOnce),
            new CurrentSession(),
            Duration.ofMinutes(1),
            FrontEndFailover.SILENT);
    try (MockWebServer server = new MockWebServer()) {
      server.setProtocols(HTTP_2);
      server.setDispatcher(answers);
      server.start();
      Response stream =
          connection.stream(server.url("/"), Call.get("/stream"), null, false).execute();
      if (!isSharedWithStream) {
        stream.close();
      }
      assertThat(connection.attempt(server.url("/"), Call.get("/silent"), null))
          .isInstanceOf(CallAttemptResult.NotApplied.class);
      assertThat(connection.attempt(server.url("/"), Call.get("/read"), null))
          .isInstanceOf(CallAttemptResult.Answered.class);
      assertThat(answers.byPath.get("/read")).isNotEqualTo(answers.byPath.get("/stream"));
      stream.close();
    } finally {
      connection.close();
    }
  }

  /** Only the call that gets no answer has a short timeout, so a slow machine changes nothing. */
  private static Response timeOutAtOnce(Interceptor.Chain chain) throws IOException {
    boolean isSilent = chain.request().url().encodedPath().equals("/silent");
    return (isSilent ? chain.withReadTimeout(1, TimeUnit.MILLISECONDS) : chain)
        .proceed(chain.request());
  }

  /** Notes the connection of each path, and never answers /silent. */
  private static final class Connections extends Dispatcher {
    private final CountDownLatch closed = new CountDownLatch(1);
    private final Map<String, Integer> byPath = new ConcurrentHashMap<>();

    @Override
    public MockResponse dispatch(RecordedRequest request) throws InterruptedException {
      byPath.put(request.getTarget(), request.getConnectionIndex());
      if (request.getTarget().equals("/silent")) {
        closed.await();
      }
      return new MockResponse.Builder().body("{}").build();
    }

    @Override
    public void close() {
      closed.countDown();
    }
  }
}
