package grapevine.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import grapevine.client.admin.ReplicaAdmin;
import grapevine.client.json.ApiResponse;
import grapevine.client.text.ClusterText;
import grapevine.client.text.Screen;
import grapevine.common.region.Region;
import grapevine.common.security.ClusterKey;
import grapevine.common.time.TestClock;
import grapevine.common.tls.ClusterTls;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/** The commands that show open data and the state of its providers. */
class OpenDataCommandsTest extends ClientTestBase {
  private static final String PLACE =
      """
      {"postcode":"DH1 3LE","latitude":54.767,"longitude":-1.573,"precision":"outcode","source":"osm",
      "fetchedAt":null,"degraded":true,"retired":true,"addresses":["1 Stockton\\u001bRoad"],
      "attributions":["OpenStreetMap contributors"]}\
      """;
  private static final String PROVIDERS =
      """
      {"name":"rm1","providers":[
      {"provider":"OVERPASS","state":"OPEN","sinceSuccessMillis":null,"lastError":"TIMEOUT",
      "lastErrorAt":"2026-11-22T12:00:00.000Z","callsToday":7,"attribution":"OpenStreetMap contributors"},
      {"provider":"FSA","state":"CLOSED","sinceSuccessMillis":1200,"lastError":null,"lastErrorAt":null,
      "callsToday":3,"attribution":"Food Standards Agency"}]}\
      """;

  @Test
  void a_postcode_is_shown_with_warnings_and_credits() throws Exception {
    for (String[] spelling : new String[][] {{"postcode", "DH1 3LE"}, {"postcode", "DH1", "3LE"}}) {
      client.respond(PLACE);
      assertThat(client.runFirst(spelling)).isZero();
      assertThat(client.first.takeRequest().getTarget()).isEqualTo("/v1/postcodes/DH1%203LE");
    }
    assertThat(client.out)
        .contains(
            "somewhere around 54.7670, -1.5730 (osm)",
            "no longer in use",
            "could not be fetched",
            "1 Stockton Road",
            "OpenStreetMap contributors")
        .doesNotContain("\u001b");
  }

  @Test
  void the_state_of_the_providers_is_shown() throws Exception {
    ClusterKey key = ClusterKey.of("00112233445566778899aabbccddeeff");
    client.respond(PROVIDERS);
    URI url = URI.create(ClientFixture.url(client.first));
    ApiResponse answer =
        new ReplicaAdmin(ClusterTls.plain(key), Duration.ofSeconds(10)).get(url, "/providers");
    var request = client.first.takeRequest();
    assertThat(request.getTarget()).isEqualTo("/providers");
    assertThat(request.getHeaders().get("Authorization")).isEqualTo(key.linkAuthorization());
    PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream(), true, UTF_8);
    Screen screen =
        new Screen(
            nowhere,
            nowhere,
            100,
            false,
            false,
            new AtomicReference<>(Region.byDefault()),
            new TestClock());
    assertThat(String.join("\n", ClusterText.providers(screen, answer)))
        .contains("TIMEOUT at 2026-11-22T12:00:00.000Z", "OPEN", "1200", "Food Standards Agency");
  }
}
