package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the queue of the staff's pages in Node, under the seeded schedules of schedules.js. */
@NullMarked
class TapQueueTest {
  @TempDir private Path folder;

  @Test
  void every_tap_that_was_shown_is_sent_in_its_turn_or_kept() throws Exception {
    assertThat(violations(Integer.getInteger("grapevine.schedules", 300), code -> code)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '@',
      quoteCharacter = '"',
      textBlock =
          """
          a tap is lost @ status === 401 || @ ""
          a tap is lost @ isOpen || retryable || @ ""
          refused money is forgotten @ movesMoney(tap) ? 'keep' : 'drop' @ 'drop'
          an order waits for another @ failure && !failure.status @ failure; this.#placing += failure ? places : 0
          an undone tap is sent @ await storage.get(id) @ this.#lanes.get(id)
          a tap leaves while it can be undone @ !lacksOrder && !isHeld(tap, now) @ !lacksOrder
          the taps of an order change places @ [...(tap.isContinuation ? lane : released(lane, tap.at)).taps, tap] @ [tap, ...lane.taps]
          a move stays in a page that closes @ nextIn(released(lane, millis), @ nextIn(lane,
          a move stays in a page that closes @ isSender && tap.command !== PLACE @ false
          """)
  void a_planted_bug_is_caught(String promise, String right, String wrong) throws Exception {
    assertThat(violations(40, code -> code.replace(right, wrong)))
        .anyMatch(line -> line.endsWith(promise));
  }

  private List<String> violations(int seeds, UnaryOperator<String> change) throws Exception {
    return NodeProgram.schedules(
            "offline", List.of("queue-rules.js", "tap-queue.js"), change, folder)
        .run(String.valueOf(seeds));
  }
}
