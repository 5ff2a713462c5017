package grapevine.api.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import mockwebserver3.Dispatcher;
import mockwebserver3.MockResponse;
import mockwebserver3.MockWebServer;
import mockwebserver3.RecordedRequest;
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
    FrontEndConnection connection =
        new FrontEndConnection(
            new OkHttpClient.Builder().protocols(HTTP_2),
            new CurrentSession(),
            Duration.ofSeconds(2),
            FrontEnds.SILENT);
    try (MockWebServer server = new MockWebServer()) {
      server.setProtocols(HTTP_2);
      server.setDispatcher(new FirstConnectionFallsSilent());
      server.start();
      Response stream = connection.stream(server.url("/"), Call.get("/stream"), null).execute();
      if (!isSharedWithStream) {
        stream.close();
      }
      assertThat(connection.attempt(server.url("/"), Call.get("/read")))
          .isInstanceOf(Attempt.NotTaken.class);
      assertThat(connection.attempt(server.url("/"), Call.get("/read")))
          .isInstanceOf(Attempt.Answered.class);
      stream.close();
    } finally {
      connection.close();
    }
  }

  /** Answers the first request, and later only those on other connections. */
  private static final class FirstConnectionFallsSilent extends Dispatcher {
    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile Integer first;

    @Override
    public MockResponse dispatch(RecordedRequest request) throws InterruptedException {
      if (first == null) {
        first = request.getConnectionIndex();
      } else if (first == request.getConnectionIndex()) {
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
