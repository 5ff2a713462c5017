package grapevine.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import grapevine.client.command.RootCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

/** Checks that every command has --json, help, examples and colour options. */
class EveryCommandTest {
  /**
   * Commands without JSON: dialogues, the demo and its tools are for people, completion prints a
   * script, api prints nothing else, and groups only contain other commands.
   */
  private static final Set<String> WITHOUT_JSON =
      Set.of(
          "grapevine",
          "grapevine order",
          "grapevine kitchen",
          "grapevine courier",
          "grapevine demo",
          "grapevine cluster watch",
          "grapevine cluster slow",
          "grapevine api",
          "grapevine completion",
          "grapevine account",
          "grapevine second-factor",
          "grapevine dish",
          "grapevine favourite",
          "grapevine restaurant",
          "grapevine offer",
          "grapevine message",
          "grapevine notice");

  /** Commands that call no front end: groups, local commands and calls to a replica manager. */
  private static final Pattern WITHOUT_FRONT_END =
      Pattern.compile(
          "grapevine( (account|second-factor|dish|favourite|restaurant|offer|message|notice|demo|completion|credential|cluster .+))?");

  private static final CommandLine ROOT = RootCommand.commandLine(new RootCommand(null));
  private static final Map<String, CommandLine> BY_NAME =
      walk(ROOT).stream()
          .collect(Collectors.toMap(line -> line.getCommandSpec().qualifiedName(), line -> line));

  private static final Pattern WORD = Pattern.compile("\"([^\"]*)\"|'([^']*)'|(\\S+)");

  static Stream<String> commands() {
    return BY_NAME.keySet().stream().sorted();
  }

  @ParameterizedTest
  @MethodSource("commands")
  void every_command_has_json_or_is_a_listed_exception(String name) {
    boolean has = BY_NAME.get(name).getCommandSpec().findOption("--json") != null;
    assertThat(has).as(name + " has --json").isNotEqualTo(WITHOUT_JSON.contains(name));
  }

  @ParameterizedTest
  @MethodSource("commands")
  void every_command_can_be_without_colours_and_explains_itself(String name) {
    CommandLine line = BY_NAME.get(name);
    assertThat(line.getCommandSpec().findOption("--no-color")).isNotNull();
    assertThat(line.getCommandSpec().usageMessage().description()).isNotEmpty();
  }

  /** Only this test runs the client, so the others need no fake front ends. */
  @Nested
  class Help extends ClientTestBase {
    @ParameterizedTest
    @MethodSource("grapevine.client.EveryCommandTest#commands")
    void help_has_examples_and_fits_80_columns(String name) {
      String[] args = (name + " --help").substring("grapevine ".length()).split(" ", -1);
      assertThat(client.runBare(args)).isZero();
      assertThat(client.out).containsPattern("Examples?:").contains(name);
      assertThat(client.out.lines()).allMatch(line -> line.length() <= 80);
      if (!WITHOUT_FRONT_END.matcher(name).matches()) {
        assertThat(client.out).contains("--front-end");
      }
    }
  }

  /** The client itself must accept every example in its help. */
  @ParameterizedTest
  @MethodSource("commands")
  void every_example_is_a_command_line(String name) {
    List<String> examples = examples(BY_NAME.get(name));
    assertThat(examples).as("examples of " + name).isNotEmpty();
    for (String example : examples) {
      String[] words = words(example).toArray(String[]::new);
      assertThatCode(() -> ROOT.parseArgs(words)).as(example).doesNotThrowAnyException();
    }
  }

  private static List<String> examples(CommandLine line) {
    String footer = String.join("\n", line.getCommandSpec().usageMessage().footer());
    String joined = footer.replace("\\\n", " ");
    List<String> examples = new ArrayList<>();
    for (String text : joined.split("\n", -1)) {
      Matcher found =
          Pattern.compile("(?:^  grapevine ([^>]*)|\\(grapevine ([^)]*))").matcher(text);
      while (found.find()) {
        examples.add(found.group(1) != null ? found.group(1) : found.group(2));
      }
    }
    return examples;
  }

  private static List<String> words(String text) {
    List<String> words = new ArrayList<>();
    Matcher found = WORD.matcher(text);
    while (found.find()) {
      words.add(
          found.group(1) != null
              ? found.group(1)
              : found.group(2) != null ? found.group(2) : found.group(3));
    }
    // "./grapevine providers" is short for "cluster providers"
    return words.get(0).equals("providers")
        ? Stream.concat(Stream.of("cluster"), words.stream()).toList()
        : words;
  }

  private static List<CommandLine> walk(CommandLine line) {
    List<CommandLine> all = new ArrayList<>(List.of(line));
    line.getSubcommands().values().stream().distinct().forEach(sub -> all.addAll(walk(sub)));
    return all;
  }
}
