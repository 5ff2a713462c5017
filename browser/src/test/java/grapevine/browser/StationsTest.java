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

/**
 * Runs the stations' rules and the spooler in Node, through the evenings of schedules.js.
 *
 * <p>Every dish must be shown, printed and made once, no order may be ready before it is whole, and
 * no ticket may be empty.
 */
@NullMarked
class StationsTest {
  private static final List<String> SCRIPTS =
      List.of(
          "../shared/dish-steps.js",
          "../shared/stations.js",
          "../offline/expected.js",
          "../offline/queue-rules.js",
          "../printing/print-rules.js",
          "../printing/spooler.js");

  @TempDir private Path folder;

  @Test
  void every_dish_is_shown_printed_and_made_once_and_no_order_is_ready_before_it_is_whole()
      throws Exception {
    assertThat(violations(Integer.getInteger("grapevine.schedules", 40), code -> code)).isEmpty();
  }

  /** The first three are bugs that other kitchen systems had. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '@',
      quoteCharacter = '"',
      textBlock =
          """
          a dish is on no screen @ station !== undefined && @ false &&
          a ticket is empty @ isWork(order) && hasDishes(own) @ isWork(order)
          a dish is cooked twice @ order: onTicket(entry, kind, job.sent) @ order: entry.printed[kind] ? job.sent : onTicket(entry, kind, job.sent)
          a dish is on no ticket @ before.names?.indexOf(name) ?? index @ index
          a plate is made twice @ order.lines.filter(line => !line.isDone) @ order.lines
          a plate is made twice @ return withSteps(order, body.steps); @ return order;
          a plate is made twice @ command !== 'mark' || JSON @ true || JSON
          an order is ready before it is whole @ (names[place] = `${id}:${index}`) @ (names[place] = `${index}`)
          an order is ready before it is whole @ (isDone(step) ? step + 1 : step) @ step
          a removed dish is cooked @ (printed.quantities.some(Boolean) || hasDishes(order)) @ hasDishes(order)
          a ticket is empty @ hasEmptyJob(known, order) ? @ false ?
          a card lacks an allergy note @ line.note && !kept @ false && !kept
          """)
  void a_planted_bug_is_caught(String promise, String right, String wrong) throws Exception {
    assertThat(violations(8, code -> code.replace(right, wrong)))
        .anyMatch(line -> line.endsWith(promise));
  }

  private List<String> violations(int seeds, UnaryOperator<String> change) throws Exception {
    return NodeProgram.schedules("stations", SCRIPTS, change, folder).run(String.valueOf(seeds));
  }
}
