package grapevine.common;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LastUsedTest {
  private final LastUsed.Weighed<String, String> kept = new LastUsed.Weighed<>(10, String::length);

  @Test
  void the_entries_not_used_for_longest_make_room_for_a_heavy_one() {
    kept.put("a", "123");
    kept.put("b", "123");
    kept.put("c", "123");
    kept.get("a");

    kept.put("d", "1234567");

    assertThat(Stream.of("a", "b", "c", "d").filter(key -> kept.get(key) != null))
        .containsExactly("a", "d");
  }

  @Test
  void a_replaced_entry_no_longer_counts() {
    kept.put("a", "12345");
    kept.put("b", "12345");
    kept.put("b", "54321");
    assertThat(kept.get("a")).isEqualTo("12345");
  }
}
