package grapevine.client.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.common.Json;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the program at the beginning of docs/api.md against the demo, and compares the answers with
 * those on the page. Quick tests start no processes, so this one interprets the few forms of shell
 * commands that the page uses, and fails at any other.
 */
@NullMarked
class ApiPageTest {
  private static final Path PAGE = Path.of("..", "docs", "api.md");
  private static final String VARIES = "…";

  /** Bounds the wait for an event, because a quiet stream sends two lines every ten seconds. */
  private static final int EVENT_LINES_MAX = 12;

  private static final Pattern BLOCK = Pattern.compile("(?s)```(\\w*)\n(.*?)```");

  /** A command ends with its line, unless that ends with a backslash or inside single quotes. */
  private static final Pattern COMMAND = Pattern.compile("(?:'[^']*'|\\\\\n|[^'\n])++");

  private static final Pattern WORD = Pattern.compile("'([^']*)'|\"([^\"]*)\"|([^\\s\\\\]+)");
  private static final Pattern VARIABLE = Pattern.compile("\\$([a-z]+)");
  private static final Pattern FROM_HEADER =
      Pattern.compile("\\$\\(header ([\\w-]+)(?: \\| cut -d/ -f([0-9]))?\\)");

  @TempDir static Path folder;

  @RegisterExtension
  private static final RunningCluster cluster = new RunningCluster(() -> folder, 1, 1);

  private final Map<String, String> variables = new TreeMap<>();
  private final List<String> requests = new ArrayList<>();
  private int answersChecked;
  private String streamedStatus = "";
  private @Nullable HttpResponse<String> answer;

  /** The answer whose headers curl has written to a file. */
  private @Nullable HttpResponse<String> saved;

  @AutoClose private @Nullable BufferedReader stream;

  @Test
  void the_program_gets_the_answers_that_the_page_shows() throws Exception {
    String page = Files.readString(PAGE);
    String program = page.substring(0, page.indexOf("\n## Permissions"));
    for (MatchResult block : BLOCK.matcher(program).results().toList()) {
      String text = block.group(2);
      switch (block.group(1)) {
        case "sh" -> runCommands(text);
        case "http" -> checkAnswer(expanded(text));
        case "text" -> checkEvent(expanded(text));
        default -> throw new AssertionError("Unknown kind of block: " + block.group());
      }
    }
    assertThat(requests)
        .containsSubsequence(
            "/v1/restaurants", "/v1/quotes", "/v1/orders", "/v1/events", "/v1/orders");
    assertThat(answersChecked).isGreaterThanOrEqualTo(requests.size());
  }

  private void runCommands(String block) throws Exception {
    for (String command : COMMAND.matcher(block).results().map(MatchResult::group).toList()) {
      if (command.startsWith("curl ")) {
        curl(command);
      } else if (!command.startsWith("header() ")) {
        assertThat(command).as("an assignment").matches("(?s)[a-z]+=.+");
        String[] parts = command.split("=", 2);
        variables.put(parts[0], valueOf(parts[1]));
      }
    }
  }

  private String valueOf(String expression) {
    Matcher header = FROM_HEADER.matcher(expression);
    if (header.matches()) {
      String value =
          Objects.requireNonNull(saved).headers().firstValue(header.group(1)).orElseThrow();
      String field = header.group(2);
      return field == null ? value : value.split("/", -1)[Integer.parseInt(field) - 1];
    }
    if (expression.equals("http://127.0.0.1:8080")) {
      return cluster.frontEnd(1);
    }
    if (expression.contains("/dev/urandom")) {
      return "0123456789abcdef0123456789abcdef";
    }
    assertThat(expression).as("a quoted text").matches("'[^']*'");
    return expression.substring(1, expression.length() - 1);
  }

  private void curl(String command) throws Exception {
    HttpRequest.Builder builder = HttpRequest.newBuilder();
    Iterator<String> words = WORD.matcher(command).results().skip(1).map(this::word).iterator();
    boolean savesHeaders = false;
    while (words.hasNext()) {
      String word = words.next();
      switch (word) {
        case "-i", "-sN", "&" -> {}
        case "-D" -> savesHeaders = words.next().equals("headers.txt");
        case "-d" -> builder.POST(HttpRequest.BodyPublishers.ofString(words.next()));
        case "-H" -> builder.headers(words.next().split(": ", 2));
        default -> {
          assertThat(word).as("a URL of the demo").startsWith(cluster.frontEnd(1) + "/");
          builder.uri(URI.create(word));
        }
      }
    }
    HttpRequest request = builder.build();
    requests.add(request.uri().getPath());
    if (command.endsWith("&")) {
      HttpResponse<InputStream> events =
          RunningCluster.HTTP.send(request, HttpResponse.BodyHandlers.ofInputStream());
      stream = new BufferedReader(new InputStreamReader(events.body(), StandardCharsets.UTF_8));
      assertThat(events.statusCode()).as(command).isEqualTo(200);
    } else {
      answer = RunningCluster.HTTP.send(request, HttpResponse.BodyHandlers.ofString());
      saved = savesHeaders ? answer : saved;
    }
  }

  /** As in a shell, single quotes keep variables from being expanded. */
  private String word(MatchResult word) {
    return word.group(1) != null
        ? word.group(1)
        : expanded(word.group(2) != null ? word.group(2) : word.group(3));
  }

  private String expanded(String text) {
    return VARIABLE
        .matcher(text)
        .replaceAll(
            name ->
                Matcher.quoteReplacement(
                    Objects.requireNonNull(variables.get(name.group(1)), name.group())));
  }

  private void checkAnswer(String shown) throws IOException {
    HttpResponse<String> real = Objects.requireNonNull(answer);
    String where = real.request().method() + " " + real.uri().getPath();
    String[] headAndBody = shown.split("\n\n", 2);
    List<String> head = headAndBody[0].lines().toList();
    assertThat(head.get(0))
        .as("%s answered %s", where, real.body())
        .startsWith("HTTP/1.1 " + real.statusCode() + " ");
    for (String line : head.subList(1, head.size())) {
      String[] header = line.split(": ", 2);
      checkText(
          where + " " + header[0], header[1], real.headers().firstValue(header[0]).orElse(""));
    }
    checkJson(
        where + " ", Json.mapper().readTree(headAndBody[1]), Json.mapper().readTree(real.body()));
    answersChecked++;
  }

  private void checkEvent(String shown) throws IOException {
    Map<String, String> real = nextEventWithNewStatus();
    for (String line : shown.lines().toList()) {
      String[] field = line.split(": ", 2);
      String value = real.getOrDefault(field[0], "");
      if (field[0].equals("data")) {
        checkJson("event ", Json.mapper().readTree(field[1]), Json.mapper().readTree(value));
      } else {
        checkText("event " + field[0], field[1], value);
      }
    }
    answersChecked++;
  }

  /** The page leaves out events that change other fields of the order, such as {@code settled}. */
  private Map<String, String> nextEventWithNewStatus() throws IOException {
    String before = streamedStatus;
    Map<String, String> event;
    do {
      event = nextEvent();
      String data = event.getOrDefault("data", "");
      streamedStatus = Json.mapper().readTree(data).findPath("status").asText();
    } while (streamedStatus.equals(before));
    return event;
  }

  private Map<String, String> nextEvent() throws IOException {
    Map<String, String> fields = new TreeMap<>();
    for (int i = 0; i < EVENT_LINES_MAX; i++) {
      String line = Objects.requireNonNull(stream).readLine();
      assertThat(line).as("the next line of the stream").isNotNull();
      String[] field = line.split(": ", 2);
      if (field.length == 2) {
        fields.put(field[0], field[1]);
      } else if (fields.containsKey("data")) {
        return fields;
      }
    }
    throw new AssertionError("The stream sends only comments");
  }

  /** The page may leave out fields, and the end of a list that it does not show as empty. */
  private static void checkJson(String where, JsonNode shown, JsonNode real) {
    assertThat(real.getNodeType()).as("%s is %s", where, real).isEqualTo(shown.getNodeType());
    if (shown.isObject()) {
      for (Map.Entry<String, JsonNode> field : shown.properties()) {
        checkJson(where + "/" + field.getKey(), field.getValue(), real.path(field.getKey()));
      }
    } else if (shown.isArray() && !shown.isEmpty()) {
      for (int i = 0; i < shown.size(); i++) {
        checkJson(where + "/" + i, shown.get(i), real.path(i));
      }
    } else if (shown.isTextual()) {
      checkText(where, shown.asText(), real.asText());
    } else {
      assertThat(real.toString()).as(where).isEqualTo(shown.toString());
    }
  }

  private static void checkText(String where, String shown, String real) {
    if (shown.equals(VARIES)) {
      assertThat(real).as(where).isNotEmpty();
    } else {
      assertThat(real).as(where).isEqualTo(shown);
    }
  }
}
