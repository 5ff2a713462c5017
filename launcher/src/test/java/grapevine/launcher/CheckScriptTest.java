package grapevine.launcher;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** {@code scripts/check.sh} picks the right checks, and its table of tests stays complete. */
@NullMarked
class CheckScriptTest {
  private static final Path PROJECT = Path.of("..");
  private static final String WEB = "frontend/src/main/resources/web/";

  /** These record pictures or times on request, and check nothing. */
  private static final List<String> RECORDERS =
      List.of("CounterSpeedTest", "FirstDishesTest", "MovingPictureTest");

  @Test
  void a_class_selects_its_module_and_all_that_depend_on_it() throws Exception {
    assertThat(plan("stripe/src/main/java/grapevine/stripe/StripeProvider.java"))
        .contains("format: benchmark browser client frontend replica serve stripe\n")
        .contains("slow tests: benchmark client frontend replica serve stripe\n");
    assertThat(plan("api/pom.xml")).contains("slow tests: api benchmark client serve\n");
  }

  @Test
  void a_page_selects_its_browser_tests_and_the_linters_but_no_module() throws Exception {
    assertThat(plan(WEB + "offers/offer-form.js"))
        .contains("slow tests: none", "OffersPageTest", "LintersTest#eslint", "WebPagesTest")
        .doesNotContain("KitchenBoardTest");
  }

  @Test
  void a_document_selects_the_tests_that_read_it() throws Exception {
    assertThat(plan("docs/terminal.md")).contains("slow tests: none", "ExitCodesTest");
  }

  @Test
  void a_file_means_the_same_however_its_path_is_written() throws Exception {
    String absolute = PROJECT.toRealPath().resolve("api/pom.xml").toString();

    assertThat(planAt(absolute)).isEqualTo(plan("docs/../api/pom.xml"));
    assertThat(planAt("pom.xml")).isEqualTo(plan("launcher/pom.xml"));
  }

  @Test
  void a_test_selects_itself_and_a_fixture_of_the_browser_selects_its_users() throws Exception {
    String tests = "browser/src/test/java/grapevine/browser/";
    assertThat(plan(tests + "YenTest.java")).contains("format: browser\n", "none", "YenTest");
    assertThat(plan(tests + "Nginx.java")).contains("NginxTest").doesNotContain("YenTest");
  }

  @Test
  void every_browser_test_can_be_selected_and_every_listed_test_exists() throws IOException {
    List<String> listed =
        rows().flatMap(row -> row.stream().skip(1)).map(it -> it.replaceAll("#.*", "")).toList();
    List<String> modules =
        List.of("api", "browser", "client", "common", "frontend", "launcher", "serve", "simulator");
    List<String> existing = modules.stream().flatMap(CheckScriptTest::testsOf).toList();

    assertThat(testsOf("browser").filter(test -> !RECORDERS.contains(test))).isSubsetOf(listed);
    assertThat(listed).isSubsetOf(existing);
  }

  @Test
  void every_page_has_a_browser_test() throws IOException {
    List<String> inBrowser =
        testsOf("browser").filter(test -> !test.equals("StyleSheetsTest")).toList();
    List<String> patterns =
        rows()
            .filter(row -> row.stream().anyMatch(inBrowser::contains))
            .map(row -> row.get(0).replace(".", "\\.").replace("*", ".*"))
            .toList();

    assertThat(files(WEB).map(file -> "web/" + PROJECT.resolve(WEB).relativize(file)))
        .as("Add the page to scripts/tests-by-file.txt")
        .allMatch(page -> patterns.stream().anyMatch(page::matches));
  }

  private static String plan(String file) throws Exception {
    return planAt("../" + file);
  }

  private static String planAt(String path) throws Exception {
    Process script =
        new ProcessBuilder("../scripts/check.sh", "--dry-run", path)
            .redirectErrorStream(true)
            .start();
    String output = new String(script.getInputStream().readAllBytes(), UTF_8);
    assertThat(script.waitFor()).as(output).isZero();
    return output;
  }

  private static Stream<List<String>> rows() throws IOException {
    return Files.readAllLines(PROJECT.resolve("scripts/tests-by-file.txt")).stream()
        .filter(line -> !line.startsWith("#"))
        .map(line -> List.of(line.split(" ")));
  }

  private static Stream<String> testsOf(String module) {
    return files(module + "/src/test/java")
        .map(file -> file.getFileName().toString().replace(".java", ""))
        .filter(name -> name.endsWith("Test"));
  }

  private static Stream<Path> files(String folder) {
    try (Stream<Path> files = Files.walk(PROJECT.resolve(folder))) {
      return files.filter(Files::isRegularFile).toList().stream();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
