package grapevine.frontend.http;

import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import grapevine.common.metrics.ProcessMetrics;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** The endpoints and the contract must have the same operations. */
class RouterTest {
  private static final Endpoint ENDPOINT = request -> new CompletableFuture<>();

  private final Router router =
      new Router(
          new RequestMetrics(new ProcessMetrics()),
          Map.of("getMenu", new OpenApiRoute("GET", "/menu", List.of())));

  @Test
  void an_operation_needs_an_endpoint() {
    assertThatIllegalStateException()
        .isThrownBy(router::requireAllBound)
        .withMessageContaining("getMenu");
    router.bind("getMenu", ENDPOINT).requireAllBound();
  }

  @Test
  void an_endpoint_needs_an_operation_of_its_own() {
    assertThatIllegalStateException().isThrownBy(() -> router.bind("getDish", ENDPOINT));
    router.bind("getMenu", ENDPOINT);
    assertThatIllegalStateException().isThrownBy(() -> router.bind("getMenu", ENDPOINT));
  }
}
