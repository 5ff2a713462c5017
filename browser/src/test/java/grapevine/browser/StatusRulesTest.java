package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the kitchen's status line says first. The rules are pure, so they run in Node. */
@NullMarked
class StatusRulesTest {
  private static final Path RULES =
      Path.of("../frontend/src/main/resources/web/status/status-rules.js");

  private static final Map<String, String> PARTS =
      Map.of(
          "cut", "stream: {state: 'waiting'}, connection: {cause: 'none', text: 'No connection'}",
          "unsent", "unsent: {text: '4 orders not sent yet', logIn: '', refused: []}",
          "refused", "unsent: {text: '', logIn: '', refused: ['Order AB 123 is not recorded']}",
          "printer",
              "printer: {fault: {text: 'No paper'}, waiting: {count: 0}, givenUp: {count: 0}}",
          "ringing", "alarm: {fresh: [{number: 'AB 123', dishes: 'Pie'}], changed: [], waiting: 1}",
          "waiting", "alarm: {fresh: [], changed: [], waiting: 1, board: '#/inbox'}",
          "blocked", "sound: {isOn: true, isBlocked: true}",
          "unasked", "sound: {isOn: null}",
          "paused", "closed: {paused: 'UNANSWERED'}",
          "closed", "closed: {}");

  @TempDir private Path folder;

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          an outage is one status, whatever follows from it | cut unsent blocked closed | offline sound
          a new order comes before everything | ringing refused printer cut | calling refused printer-warning offline
          an order that waits comes before the printer | waiting printer | calling printer-warning
          an order that cannot be accepted does not hide the outage | waiting cut | offline calling
          a pause comes before the question about sound | paused unasked | closed alarm
          a closed shop does not | closed unasked | alarm closed
          unsent orders have their own status while there is a connection | unsent | unsent
          """)
  void the_most_urgent_comes_first(String rule, String parts, String expected) throws Exception {
    String state =
        Stream.of(parts.split(" "))
            .map(part -> Objects.requireNonNull(PARTS.get(part)))
            .collect(Collectors.joining(", ", "{", "}"));
    String rules =
        Files.readString(RULES)
            .replace("import {t} from '../shared/i18n.js';", "const t = key => key;");
    Files.writeString(
        folder.resolve("rules.mjs"),
        "%s console.log(statusesOf(%s).map(({id}) => id).join(' '));".formatted(rules, state));

    assertThat(new NodeProgram(folder, "rules.mjs").run("")).as(rule).isEqualTo(List.of(expected));
  }
}
