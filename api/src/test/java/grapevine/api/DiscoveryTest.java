package grapevine.api;

import static grapevine.api.TwoFrontEnds.json;
import static grapevine.api.TwoFrontEnds.next;
import static grapevine.api.TwoFrontEnds.url;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import mockwebserver3.MockResponse;
import mockwebserver3.RecordedRequest;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A client that was given one front end, and learns of another. */
@NullMarked
class DiscoveryTest {
  @RegisterExtension final TwoFrontEnds servers = new TwoFrontEnds();

  @Test
  void a_client_goes_on_at_an_added_front_end_when_the_given_one_fails(@TempDir Path folder)
      throws Exception {
    String cluster =
        "{\"frontEnds\":[{\"url\":\"%s\"},{\"url\":\"%s\"}]}"
            .formatted(url(servers.first), url(servers.second));
    MockResponse failure = json(503, "{}").build();
    servers.first.enqueue(json(200, cluster).build());
    servers.second.enqueue(json(200, "{}").addHeader("Grapevine-Guest", "new").build());
    servers.first.enqueue(json(200, "{}").build());
    servers.first.enqueue(failure);
    servers.first.enqueue(failure);
    servers.second.enqueue(json(200, cluster).build());
    servers.second.enqueue(json(200, cluster).build());
    Path session = Files.writeString(folder.resolve("session"), "{\"login\":\"secret\"}");

    try (Grapevine user =
        Grapevine.connect(
            ConnectionSettings.of(url(servers.first)).withSessionFile(session).withDiscovery())) {
      RecordedRequest check = next(servers.second);
      assertThat(check.getHeaders().get("Authorization")).isNull();
      RecordedRequest poll = next(servers.second);
      assertThat(poll.getTarget()).isEqualTo("/v1/cluster");
      assertThat(poll.getHeaders().get("Authorization")).isNull();

      assertThat(user.exchange(Request.get("/v1/orders")).status()).isEqualTo(200);
      assertThat(next(servers.second).getHeaders().get("Authorization")).isEqualTo("Bearer secret");
      assertThat(user.frontEnds()).containsExactly(url(servers.first), url(servers.second));
    }
  }
}
