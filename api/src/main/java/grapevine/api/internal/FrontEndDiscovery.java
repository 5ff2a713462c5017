package grapevine.api.internal;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import okhttp3.HttpUrl;
import org.jspecify.annotations.NullMarked;

/**
 * Asks the cluster for its front ends, again and again, on a thread of its own. It sends no session
 * and reports no failure, because the user's own calls do that.
 */
@NullMarked
final class FrontEndDiscovery implements AutoCloseable {
  private static final Call CLUSTER = Call.get("/v1/cluster");
  private static final Duration ANSWER_MAX = Duration.ofSeconds(5);

  private final KnownFrontEnds frontEnds;
  private final FrontEndConnection connection =
      new FrontEndConnection(new CurrentSession(), ANSWER_MAX, FrontEndFailover.SILENT);
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(LiveStream::daemon);
  private HttpUrl lastAnswered;

  FrontEndDiscovery(KnownFrontEnds frontEnds) {
    this.frontEnds = frontEnds;
    lastAnswered = frontEnds.all().get(0);
  }

  void repeatEvery(Duration pause) {
    var unused =
        timer.scheduleWithFixedDelay(this::ask, 0, pause.toMillis(), TimeUnit.MILLISECONDS);
  }

  void ask() {
    for (HttpUrl url : frontEnds.startingAt(lastAnswered)) {
      if (!timer.isShutdown()
          && connection.attempt(url, CLUSTER, null) instanceof CallAttemptResult.Answered cluster) {
        learn(url, cluster.answer().json());
        lastAnswered = url;
        return;
      }
    }
  }

  private void learn(HttpUrl reachedAt, JsonNode cluster) {
    List<HttpUrl> listed =
        ListedAddresses.parse(cluster.path("frontEnds").findValuesAsText("url").stream());
    frontEnds.learn(ListedAddresses.checked(reachedAt, listed, frontEnds.all()));
  }

  @Override
  public void close() {
    timer.shutdownNow();
    connection.close();
  }
}
