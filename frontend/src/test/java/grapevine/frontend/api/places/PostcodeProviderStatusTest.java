package grapevine.frontend.api.places;

import static grapevine.frontend.api.places.PostcodeProviderStatus.failureIn;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.common.Json;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** When the replica managers' reports mean that the postcode provider fails. */
@NullMarked
class PostcodeProviderStatusTest {
  private static final long NOW = Instant.parse("2026-12-01T12:00:00Z").toEpochMilli();

  @Test
  void a_failure_counts_until_any_member_has_a_later_success() {
    assertThat(failureIn(List.of(failed(2_000), succeeded(3_000)), NOW)).contains("SERVER_ERROR");
    assertThat(failureIn(List.of(failed(2_000), succeeded(1_000)), NOW)).isEmpty();
    assertThat(failureIn(List.of(succeeded(1_000), failed(2_000)), NOW)).isEmpty();
  }

  @Test
  void an_old_failure_says_nothing_about_a_new_lookup() {
    assertThat(failureIn(List.of(failed(3_600_000)), NOW)).isEmpty();
  }

  private static JsonNode failed(long agoMillis) {
    Instant at = Instant.ofEpochMilli(NOW - agoMillis);
    return page("\"lastError\":\"SERVER_ERROR\",\"lastErrorAt\":\"" + at + "\"");
  }

  private static JsonNode succeeded(long agoMillis) {
    return page("\"sinceSuccessMillis\":" + agoMillis);
  }

  private static JsonNode page(String fields) {
    return Json.read(
        "{\"providers\":[{\"provider\":\"POSTCODES_IO\"," + fields + "}]}", JsonNode.class);
  }
}
