package grapevine.benchmark.evening;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.benchmark.report.NumberFormatter;
import grapevine.common.Json;
import grapevine.common.region.Region;
import grapevine.ordering.BusinessDay;
import grapevine.ordering.accounts.SessionSigner;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/** Times the first reading of a quarter's takings after a start, when nothing is cached yet. */
@NullMarked
final class TakingsRun {
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  /**
   * @param requests more than one if the cluster has refused some for their time
   */
  record Result(long orders, long totalPence, double seconds, int requests) {
    @Override
    public String toString() {
      return String.format(
          Locale.ROOT,
          "the takings of %s orders took %.1f s and %d request(s)",
          NumberFormatter.count(orders),
          seconds,
          requests);
    }
  }

  private TakingsRun() {}

  /** Reads the first restaurant's, and repeats a refused request as the pages do. */
  static Result measure(SyntheticCountry country, Cluster cluster) throws IOException {
    SyntheticCountry.Restaurant restaurant = country.restaurants.get(0);
    BusinessDay today = BusinessDay.at(System.currentTimeMillis(), Region.byDefault().zone());
    String url =
        "%s/v1/restaurants/%s/takings?from=%s&to=%s"
            .formatted(
                cluster.frontEnds().get(0),
                restaurant.id(),
                today.plus(-OrderHistoryGenerator.HISTORY_DAYS - 2).date(),
                today.date());
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(url))
            .header(
                "Authorization",
                StreamSubscribers.bearer(restaurant.owner(), new SessionSigner(cluster.key())))
            .timeout(PATIENCE)
            .build();
    HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    long began = System.nanoTime();
    for (int requests = 1; ; requests++) {
      HttpResponse<byte[]> answer = send(client, request);
      long nanos = System.nanoTime() - began;
      JsonNode body = Json.read(answer.body(), JsonNode.class);
      if (answer.statusCode() == 200) {
        return new Result(
            body.path("orders").asLong(), body.path("totalPence").asLong(), nanos / 1e9, requests);
      }
      if (answer.statusCode() < 500 || nanos > PATIENCE.toNanos()) {
        throw new IOException("the takings cannot be read: " + body);
      }
    }
  }

  private static HttpResponse<byte[]> send(HttpClient client, HttpRequest request)
      throws IOException {
    try {
      return client.send(request, HttpResponse.BodyHandlers.ofByteArray());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
  }
}
