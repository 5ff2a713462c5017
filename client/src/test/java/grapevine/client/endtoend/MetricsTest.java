package grapevine.client.endtoend;

import static grapevine.client.endtoend.Polling.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Compares {@code GET /metrics} of real processes with {@code docs/metrics.md}. */
class MetricsTest {

  /** Missing before the first garbage collection, and different for each collector. */
  private static final String COLLECTIONS = "jvm_gc_";

  private static final Pattern DOCUMENTED =
      Pattern.compile("\\| `([\\w`, ]+)` \\| (\\w+) \\| ([\\w, ]*)\\|.*");
  private static final Pattern TYPE = Pattern.compile("# TYPE (\\w+) (\\w+)");

  @TempDir static Path folder;

  @RegisterExtension
  private static final RunningCluster cluster = new RunningCluster(() -> folder, 2, 1);

  @BeforeAll
  static void order() {
    String frontEnd = cluster.frontEnd(1);
    Customer customer = new Customer(folder.resolve("customer.json"));
    customer.order(frontEnd, customer.basket(frontEnd), "key-metrics", 2);
  }

  @Test
  void a_replica_manager_has_exactly_the_documented_metrics() throws Exception {
    assertThat(metricsOf(scrape(cluster.replica("rm1")))).isEqualTo(documented("Replica manager"));
  }

  @Test
  void a_front_end_has_exactly_the_documented_metrics() throws Exception {
    assertThat(metricsOf(scrape(cluster.frontEnd(1)))).isEqualTo(documented("Front end"));
  }

  /** Either replica manager or both may have stamped the order, depending on their gossip. */
  @Test
  void an_order_moves_the_counts_of_a_replica_manager() {
    await()
        .untilAsserted(
            () ->
                assertThat(scrape(cluster.replica("rm1")))
                    .contains("\ngrapevine_peer_lag_records{peer=\"rm2\"} 0.0\n")
                    .containsPattern("\ngrapevine_recent_rows [1-9]")
                    .contains("\ngrapevine_calls_total{kind=\"update\",outcome=\"done\"} 1.0\n")
                    .doesNotContain("\ngrapevine_commit_seconds_count 0\n")
                    .containsPattern("\ngrapevine_gossip_records_total\\{direction=\"\\w+\"} [1-9]")
                    .containsPattern("\ngrapevine_link_bytes_total\\{direction=\"received\"} [1-9]")
                    .contains("\ngrapevine_status 0.0\n")
                    .contains("\ngrapevine_diverged_total 0.0\n"));
  }

  /** The other one holds a standby copy, which is usually cancelled before it runs. */
  @Test
  void a_query_is_counted_by_the_replica_manager_that_answers_it() {
    await()
        .untilAsserted(
            () ->
                assertThat(scrape(cluster.replica("rm1")) + scrape(cluster.replica("rm2")))
                    .containsPattern(
                        "\ngrapevine_calls_total\\{kind=\"query\",outcome=\"done\"} [1-9]"));
  }

  @Test
  void an_order_moves_the_counts_of_a_front_end() {
    await()
        .untilAsserted(
            () ->
                assertThat(scrape(cluster.frontEnd(1)))
                    .contains(
                        "\ngrapevine_http_requests_total"
                            + "{code=\"none\",method=\"POST\",route=\"/v1/orders\",status=\"2xx\"} 1.0\n")
                    .contains(
                        "\ngrapevine_http_request_seconds_count{method=\"POST\",route=\"/v1/orders\"} 1\n")
                    .contains("\ngrapevine_calls_total{kind=\"update\",outcome=\"done\"} 1.0\n")
                    .contains("\ngrapevine_replica_status{replica=\"rm2\"} 0.0\n")
                    .contains("\ngrapevine_calls_in_flight 0.0\n"));
  }

  @Test
  void metrics_need_the_clusters_key() {
    for (String process : new String[] {cluster.replica("rm1"), cluster.frontEnd(1)}) {
      HttpResponse<String> refused = PlainHttp.send(request(process));
      assertThat(refused.statusCode()).isEqualTo(401);
      assertThat(refused.headers().firstValue("WWW-Authenticate")).contains("Bearer");
      assertThat(refused.body()).doesNotContain("grapevine_");
      assertThat(
              PlainHttp.send(request(process).header("Authorization", "Bearer wrong")).statusCode())
          .isEqualTo(401);
    }
  }

  @Test
  void a_problem_is_counted_by_its_code_and_never_by_its_path() {
    String frontEnd = cluster.frontEnd(1);
    PlainHttp.get(frontEnd + "/v1/private-word");
    PlainHttp.get(frontEnd + "/v1/restaurants?postcode=nowhere");

    // The answer can arrive before it is counted.
    await()
        .untilAsserted(
            () ->
                assertThat(scrape(frontEnd))
                    .contains(
                        "{code=\"NOT_FOUND\",method=\"none\",route=\"none\",status=\"4xx\"} 1.0\n")
                    .contains(
                        "{code=\"POSTCODE_INVALID\",method=\"GET\",route=\"/v1/restaurants\",status=\"4xx\"} 1.0\n")
                    .doesNotContain("private-word"));
  }

  private String scrape(String process) {
    HttpResponse<String> answer =
        PlainHttp.send(
            request(process).header("Authorization", RunningCluster.KEY.linkAuthorization()));
    assertThat(answer.statusCode()).isEqualTo(200);
    assertThat(answer.headers().firstValue("Content-Type").orElseThrow())
        .startsWith("text/plain; version=0.0.4");
    return answer.body();
  }

  private static HttpRequest.Builder request(String process) {
    return PlainHttp.request(process + "/metrics");
  }

  /** The metrics with type and labels, without the separate maximum of each histogram. */
  private static Map<String, String> metricsOf(String scrape) {
    TreeMap<String, String> types = new TreeMap<>();
    Matcher matcher = TYPE.matcher(scrape);
    while (matcher.find()) {
      if (!matcher.group(1).startsWith(COLLECTIONS)) {
        types.put(matcher.group(1), matcher.group(2));
      }
    }
    types
        .keySet()
        .removeIf(
            name ->
                name.endsWith("_max")
                    && "histogram".equals(types.get(name.substring(0, name.length() - 4))));
    types.replaceAll((name, type) -> type + " " + labels(scrape, name, type));
    return types;
  }

  /** The labels of a metric, without the bounds of histogram buckets. */
  private static String labels(String scrape, String name, String type) {
    String sample = type.equals("histogram") ? name + "_count" : name;
    Matcher matcher = Pattern.compile("\n" + sample + "(\\{.*})? ").matcher(scrape);
    assertThat(matcher.find()).as(name).isTrue();
    return matcher.group(1) == null
        ? "[]"
        : Pattern.compile("(\\w+)=\"")
            .matcher(matcher.group(1))
            .results()
            .map(found -> found.group(1))
            .sorted()
            .toList()
            .toString();
  }

  private static Map<String, String> documented(String role) throws IOException {
    TreeMap<String, String> types = new TreeMap<>();
    String section = "";
    for (String line : Files.readAllLines(Path.of("..", "docs", "metrics.md"))) {
      section = line.startsWith("## ") ? line.substring(3) : section;
      Matcher row = DOCUMENTED.matcher(line);
      boolean isMeant = section.equals("Every process") || section.equals(role);
      if (isMeant && row.matches() && !row.group(1).startsWith(COLLECTIONS)) {
        String[] labels = row.group(3).isBlank() ? new String[0] : row.group(3).trim().split(", ");
        Arrays.sort(labels);
        for (String name : row.group(1).split("`, `", -1)) {
          types.put(name, row.group(2) + " " + Arrays.toString(labels));
        }
      }
    }
    assertThat(types).isNotEmpty();
    return types;
  }
}
