package grapevine.frontend.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonView;
import grapevine.common.Hash128;
import grapevine.common.Json;
import grapevine.common.metrics.ProcessMetrics;
import grapevine.common.release.FeatureLevel;
import grapevine.common.security.ClusterKey;
import grapevine.common.security.GuestIdSigner;
import grapevine.common.security.TokenSigner;
import grapevine.common.time.VirtualTime;
import grapevine.frontend.cluster.FrontEndLoop;
import grapevine.frontend.fake.FakeCluster;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.frontend.http.AccessSettings;
import grapevine.frontend.http.AdmissionControl;
import grapevine.frontend.http.ApiServer;
import grapevine.frontend.http.CorsPolicy;
import grapevine.frontend.http.OpenApiRoute;
import grapevine.frontend.http.Reply;
import grapevine.frontend.http.RequestMetrics;
import grapevine.frontend.http.Router;
import grapevine.frontend.metrics.FrontEndMetrics;
import grapevine.frontend.watch.WatchedOrders;
import grapevine.ordering.Operation;
import grapevine.ordering.accounts.SessionSigner;
import grapevine.ordering.cluster.RaiseFeatureLevel;
import grapevine.protocol.FrontEndSettings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.Response;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * What a request for a feature of this release's level gets while the cluster is at the floor
 * (R26). The feature is made up, so that the test outlives each release's own gates.
 */
@NullMarked
class WaitingDayTest {
  private static final List<String> REPLICAS = List.of("rm1", "rm2", "rm3");
  private static final String UPGRADING = "UPGRADE_UNDER_WAY";

  private final VirtualTime time = new VirtualTime();
  private final FakeCluster cluster = new FakeCluster(REPLICAS, time::millis);
  private final RequestMetrics requests = new RequestMetrics(new ProcessMetrics());
  private final ApiServer server = new ApiServer("127.0.0.1", 0, AccessSettings.PLAIN, requests);
  private final FrontEndSettings settings = FrontEndSettings.standard(REPLICAS, 2);
  private final FrontEndLoop loop =
      new FrontEndLoop(
          "fe1",
          "http://127.0.0.1",
          settings,
          cluster,
          Runnable::run,
          new FrontEndMetrics(new ProcessMetrics(), settings),
          time.scheduler());
  private volatile Function<ApiCallContext, CompletableFuture<?>> feature =
      call -> call.whenOn(FeatureLevel.KNOWN);

  private record Outcome(int status, String code, String retryAfter, long millis) {}

  private record NewOperation() implements Operation {
    @Override
    public int level() {
      return FeatureLevel.KNOWN;
    }
  }

  record NewAnswer(int old, @JsonView(FeatureLevel.Level13.class) int added) {}

  @BeforeEach
  void start() throws Exception {
    cluster.force(new RaiseFeatureLevel(FeatureLevel.FLOOR));
    loop.start();
    time.runDue();
    AdmissionControl admission = new AdmissionControl(time);
    ClusterKey key = RunningFrontEnd.KEY;
    ClusterEndpointWrapper calls =
        new ClusterEndpointWrapper(
            loop,
            new Authenticator(new GuestIdSigner(key), new SessionSigner(key), time::millis),
            new SessionChecks(time::millis),
            new OperatorPermissions(key),
            new CausalTokens(new TokenSigner(key), time::millis),
            admission,
            new WatchedOrders(),
            false);
    Router router = new Router(requests, OpenApiRoute.ALL);
    router.bind(
        "getSettings",
        request -> {
          CompletableFuture<Reply> reply =
              calls.answer(
                  request,
                  call -> feature.apply(call).thenApply(done -> Reply.json(200, Map.of())));
          time.advanceUntil(reply::isDone, Duration.ofMinutes(1));
          return reply;
        });
    server.bind();
    server.start(router, admission, CorsPolicy.NONE, time);
  }

  @AfterEach
  void stop() throws Exception {
    server.stop();
    loop.close();
  }

  @Test
  void it_is_refused_at_once_with_the_longest_wait_that_clients_can_read() throws IOException {
    cluster.isOnWaitingDay(Duration.ofHours(23));

    Outcome refused = request();

    assertThat(refused.status).isEqualTo(503);
    assertThat(refused.code).isEqualTo(UPGRADING);
    assertThat(refused.retryAfter).isEqualTo("9999");
    assertThat(refused.millis).as("virtual time").isLessThan(1_000);
  }

  @Test
  void near_the_end_of_the_day_it_is_told_the_rest() throws IOException {
    cluster.isOnWaitingDay(Duration.ofMillis(599_500));

    assertThat(request().retryAfter).isEqualTo("600");
  }

  @Test
  void an_update_is_refused_by_its_own_level() throws IOException {
    cluster.isOnWaitingDay(Duration.ofHours(23));
    Hash128 id = new Hash128(1, 2);

    feature = call -> call.update(id, id, new NewOperation());
    assertThat(request().code).isEqualTo(UPGRADING);
    feature = call -> call.force(id, id, new NewOperation());
    assertThat(request().code).isEqualTo(UPGRADING);
  }

  @Test
  void a_feature_of_the_floor_works_all_day() throws IOException {
    cluster.isOnWaitingDay(Duration.ofHours(23));
    feature = call -> call.whenOn(FeatureLevel.FLOOR);

    assertThat(request().status).isEqualTo(200);
  }

  @Test
  void without_a_hold_it_waits_while_the_cluster_agrees_on_its_level() throws IOException {
    cluster.hasLevel(FeatureLevel.FLOOR);
    var unused =
        loop.after(Duration.ofSeconds(7))
            .thenRun(() -> cluster.tellRelease("rm1", FeatureLevel.KNOWN));

    assertThat(request().status).isEqualTo(200);
  }

  @Test
  void it_waits_for_eight_seconds_at_most() throws IOException {
    cluster.hasLevel(FeatureLevel.FLOOR);

    Outcome refused = request();

    assertThat(refused.code).isEqualTo(UPGRADING);
    assertThat(refused.retryAfter).isNotBlank();
    assertThat(refused.millis).isBetween(8_000L, 8_100L);
  }

  @Test
  void a_new_field_of_an_answer_is_left_out_at_the_floor() {
    assertThat(answerAt(FeatureLevel.FLOOR)).isEqualTo("{\"old\":1}");
    assertThat(answerAt(FeatureLevel.KNOWN)).isEqualTo("{\"old\":1,\"added\":2}");
  }

  private static String answerAt(int level) {
    return new String(
        Json.bytes(new NewAnswer(1, 2), FeatureLevel.viewOf(level)), StandardCharsets.UTF_8);
  }

  private Outcome request() throws IOException {
    long beganMillis = time.millis();
    String url = "http://127.0.0.1:" + server.port() + "/v1/settings";
    try (Response response =
        new OkHttpClient().newCall(new Request.Builder().url(url).build()).execute()) {
      String code = Json.mapper().readTree(response.body().string()).path("code").asText();
      return new Outcome(
          response.code(),
          code,
          response.headers().values("Retry-After").stream().findFirst().orElse(""),
          time.millis() - beganMillis);
    }
  }
}
