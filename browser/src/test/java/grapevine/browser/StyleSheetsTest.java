package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * A page's style sheet may adjust a shared CSS class in a context, but must not reuse the class
 * name for something else.
 */
class StyleSheetsTest {
  private static final Path WEB = Path.of("../frontend/src/main/resources/web");
  private static final Path SHARED = WEB.resolve("grapevine.css");

  /** A rule outside any media query whose selector is one class. */
  private static final Pattern DEFINITION =
      Pattern.compile("(?m)^(?:\\S[^{\\n]*, )?(\\.[\\w-]+)(?=,| \\{)");

  private static final Pattern ANY_CLASS = Pattern.compile("(\\.[a-z][\\w-]*)(?=[^{};]*\\{)");

  @Test
  void no_page_defines_a_class_that_the_shared_sheet_styles() throws IOException {
    List<String> shared = classes(ANY_CLASS, SHARED);
    assertThat(shared).contains(".panel", ".sheet");
    List<Path> sheets;
    try (Stream<Path> files = Files.walk(WEB)) {
      sheets = files.filter(file -> file.toString().endsWith(".css")).toList();
    }
    assertThat(sheets)
        .filteredOn(sheet -> !sheet.equals(SHARED))
        .isNotEmpty()
        .allSatisfy(
            sheet ->
                assertThat(classes(DEFINITION, sheet))
                    .filteredOn(shared::contains)
                    .as("%s", sheet)
                    .isEmpty());
  }

  private static List<String> classes(Pattern pattern, Path sheet) throws IOException {
    return pattern.matcher(Files.readString(sheet)).results().map(it -> it.group(1)).toList();
  }
}
