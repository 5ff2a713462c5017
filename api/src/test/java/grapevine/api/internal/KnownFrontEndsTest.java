package grapevine.api.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import okhttp3.HttpUrl;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Which of the front ends that a cluster names may get the session. Nothing is called. */
@NullMarked
class KnownFrontEndsTest {
  private static final String GIVEN = "https://shop.test/";
  private static final String ADDED = "https://two.shop.test/";

  private final KnownFrontEnds known = new KnownFrontEnds(List.of(HttpUrl.get(GIVEN)));

  @Test
  void the_session_goes_neither_to_plain_http_nor_to_this_machine_for_a_cluster_elsewhere() {
    assertThat(usable(GIVEN, "http://three.shop.test", "https://127.0.0.1:8081", "?", ADDED, GIVEN))
        .containsExactly(ADDED, GIVEN);
  }

  @Test
  void a_list_without_the_address_that_was_reached_is_not_used() {
    assertThat(usable(GIVEN, ADDED)).isEmpty();
    assertThat(usable("http://localhost:9000/", "http://127.0.0.1:8080/")).isEmpty();
  }

  @Test
  void a_loopback_address_leads_to_no_other_machine() {
    String tunnel = "http://127.0.0.1:8080/";
    assertThat(usable(tunnel, tunnel, "http://two.shop.test:8080/")).containsExactly(tunnel);
  }

  @Test
  void a_front_end_that_was_dropped_is_not_tried() {
    known.learn(Stream.of(HttpUrl.get(ADDED)));
    known.learn(Stream.empty());
    assertThat(known.startingAt(HttpUrl.get(ADDED))).containsExactly(HttpUrl.get(GIVEN));
  }

  @Test
  void at_most_sixteen_are_learnt() {
    known.learn(IntStream.range(0, 64).mapToObj(n -> HttpUrl.get("https://fe" + n + ".test")));
    assertThat(known.all()).hasSize(1 + 16);
  }

  private static List<String> usable(String reachedAt, String... listed) {
    return ListedAddresses.usableFrom(
            HttpUrl.get(reachedAt), ListedAddresses.parse(Stream.of(listed)))
        .map(HttpUrl::toString)
        .toList();
  }
}
