package grapevine.frontend;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.link.LinkMessage;
import grapevine.frontend.fake.Basket;
import grapevine.frontend.fake.HttpAnswer;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.frontend.fake.StreamedEvent;
import grapevine.frontend.fake.TestAuthority;
import grapevine.protocol.VectorTimestamp;
import java.io.IOException;
import java.nio.file.Path;
import okhttp3.Protocol;
import okhttp3.Response;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The API and the pages over https. The client also checks the contract. */
class HttpsApiTest {
  @TempDir Path directory;
  private final TestAuthority authority = new TestAuthority();

  @RegisterExtension
  final RunningFrontEnd frontEnd = new RunningFrontEnd(authority, () -> directory);

  @Test
  void an_order_is_placed_and_followed() throws IOException {
    HttpAnswer placed = frontEnd.post("/v1/orders", Basket.order(), "Idempotency-Key", "k1");
    assertThat(placed.status()).isEqualTo(201);
    assertThat(placed.headers().values("Set-Cookie"))
        .hasSize(2)
        .allMatch(cookie -> cookie.endsWith("; Secure"));
    String events = placed.header("Location") + "/events";
    try (Response stream =
        frontEnd.stream(events, "Grapevine-Guest", placed.header("Grapevine-Guest"))) {
      assertThat(stream.protocol()).isEqualTo(Protocol.HTTP_2);
      assertThat(StreamedEvent.next(stream).data().path("status").asText()).isEqualTo("PLACED");
    }
  }

  @Test
  void pages_are_served_and_those_of_other_front_ends_may_read_answers() throws IOException {
    assertThat(frontEnd.url()).startsWith("https://127.0.0.1:");
    try (Response page = frontEnd.stream("/", "Accept", "text/html")) {
      assertThat(page.body().string()).contains("<html");
    }
    String other = "https://fe2.example";
    frontEnd
        .cluster()
        .hearFrontEnd(new LinkMessage.FrontEndReport("fe2", other, VectorTimestamp.ZERO));
    assertThat(frontEnd.get("/v1/cluster", "Origin", other).header("Access-Control-Allow-Origin"))
        .isEqualTo(other);
  }
}
