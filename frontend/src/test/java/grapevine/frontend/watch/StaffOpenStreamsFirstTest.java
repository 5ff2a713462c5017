package grapevine.frontend.watch;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.frontend.fake.Basket;
import grapevine.frontend.fake.FakeCluster;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.ordering.accounts.Role;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

@NullMarked
@Timeout(60)
class StaffOpenStreamsFirstTest {
  private static final String BOARD = "/v1/restaurants/" + FakeCluster.RESTAURANT + "/orders";

  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();

  /** It lets no virtual time pass, so a request whose call is not answered keeps its turn. */
  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  @Test
  void a_kitchen_does_not_wait_behind_guests_who_open_streams() throws Exception {
    String owner = frontEnd.bearer("owner", Role.RESTAURANT);
    frontEnd.cluster().give(FakeCluster.RESTAURANT, "owner");
    assertThat(frontEnd.get(BOARD, "Authorization", owner).status()).isEqualTo(200);
    String order = frontEnd.post("/v1/orders", Basket.order(), "Idempotency-Key", "k").text("id");

    Semaphore calls = frontEnd.cluster().stopAnswering();
    List<CompletableFuture<HttpResponse<InputStream>>> guests =
        Stream.generate(() -> send(request("/v1/orders/" + order + "/events")))
            .limit(StreamOpeningQueue.RUNNING_MAX)
            .toList();
    calls.acquire(StreamOpeningQueue.RUNNING_MAX);

    var unused = send(request(BOARD + "/events").header("Authorization", owner));

    assertThat(calls.tryAcquire(20, TimeUnit.SECONDS)).as("the kitchen has its turn").isTrue();
    assertThat(guests).noneMatch(CompletableFuture::isDone);
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create(frontEnd.url() + path));
  }

  private CompletableFuture<HttpResponse<InputStream>> send(HttpRequest.Builder request) {
    return client.sendAsync(request.build(), HttpResponse.BodyHandlers.ofInputStream());
  }
}
