package grapevine.client.text;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.api.GrapevineException;
import grapevine.client.admin.ReplicaAdmin;
import grapevine.common.region.Region;
import grapevine.common.time.TestClock;
import grapevine.frontend.http.ProblemCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** The terminal's errors name commands and their options, whatever the server has written. */
@NullMarked
class ProblemAdviceTest {
  private static final String ROUTE = "(?<!grapevine api )\\b(GET|POST|PUT|DELETE) /";
  private static final String HEADER_OR_FIELD =
      "(?i:bearer|header|idempotency.key|causal-token)|Grapevine-|'[a-z][a-zA-Z]+'";

  /** Only a request that was written by hand gets these. The library mends a token or a guest. */
  private static final String ABOUT_HTTP =
      "BAD_REQUEST|METHOD_NOT_ALLOWED|HEADERS_TOO_LARGE|IDEMPOTENCY_KEY_.*|TOKEN_.*|GUEST_INVALID";

  private final Screen screen =
      new Screen(
          System.out,
          System.err,
          1_000,
          false,
          false,
          new AtomicReference<>(Region.byDefault()),
          new TestClock());

  @Test
  void no_advice_of_an_error_code_names_a_route_a_header_or_a_field() {
    assertThat(ProblemCode.values())
        .filteredOn(code -> !code.name().matches(ABOUT_HTTP))
        .allSatisfy(
            code ->
                assertThat(shown(code.name(), code.remedy()))
                    .doesNotContainPattern(ROUTE)
                    .doesNotContainPattern(HEADER_OR_FIELD));
  }

  @Test
  void no_other_text_of_the_server_shows_a_route_or_the_credentials_header() throws IOException {
    Pattern sentenceWithRoute =
        Pattern.compile(
            "\"[^\"\\n]*\\w ((GET|POST|PUT|DELETE) /v1/|Grapevine-Credential)[^\"\\n]*\"");
    List<String> texts = new ArrayList<>();
    for (String module : List.of("frontend", "ordering")) {
      try (Stream<Path> files = Files.walk(Path.of("..", module, "src/main/java"))) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          sentenceWithRoute
              .matcher(Files.readString(file))
              .results()
              .forEach(found -> texts.add(found.group()));
        }
      }
    }
    assertThat(texts)
        .isNotEmpty()
        .allSatisfy(
            text ->
                assertThat(shown("ANY", text))
                    .doesNotContainPattern(ROUTE)
                    .doesNotContain("Grapevine-"));
  }

  @Test
  void a_missing_login_names_the_command() {
    assertThat(shown("LOGIN_REQUIRED", ProblemCode.LOGIN_REQUIRED.remedy()))
        .endsWith(
            "(LOGIN_REQUIRED) You need an account for this, so log in first: grapevine login NAME");
  }

  @Test
  void advice_names_no_option_that_the_command_lacks() {
    Stream<String> ownCodes = Stream.of("UNREACHABLE", "NOT_AN_ANSWER", ReplicaAdmin.UNREACHABLE);
    assertThat(Stream.concat(Stream.of(ProblemCode.values()).map(Enum::name), ownCodes))
        .allSatisfy(
            code ->
                // A sentence that names a command may name the options of that one.
                assertThat(shown(code, "").replaceAll("(grapevine|launch\\.sh) [^.]*|--help", ""))
                    .doesNotContain("--"));
  }

  private String shown(String code, String detail) {
    GrapevineException problem = new GrapevineException(400, code, "Title", detail);
    return String.join(" ", ProblemText.lines(screen, problem, option -> false));
  }
}
