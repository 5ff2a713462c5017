package grapevine.common;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class RecentResultsTest {
  private final List<Integer> computed = new ArrayList<>();
  private final RecentResults<Integer, String> texts =
      new RecentResults<>(
          2,
          number -> {
            computed.add(number);
            return number.toString();
          });

  @Test
  void a_recent_result_is_not_computed_again() {
    assertThat(Stream.of(0, -1, 0, -1).map(texts::of)).containsExactly("0", "-1", "0", "-1");
    assertThat(computed).containsExactly(0, -1);
  }

  @Test
  void inputs_that_share_a_slot_displace_each_other_and_get_their_own_results() {
    assertThat(Stream.of(1, 3, 1).map(texts::of)).containsExactly("1", "3", "1");
    assertThat(computed).containsExactly(1, 3, 1);
  }
}
