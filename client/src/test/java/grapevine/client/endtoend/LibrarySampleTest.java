package grapevine.client.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Runs the client library's sample project, which users copy. */
class LibrarySampleTest {
  private static final Path LIBRARY = Path.of("../api");
  private static final Path SAMPLE = LIBRARY.resolve("sample/src/main/java/sample/OrderLunch.java");

  @TempDir static Path folder;

  /** With more replica managers, the sample would wait ten seconds: see {@link LibraryTest}. */
  @RegisterExtension
  private static final RunningCluster cluster = new RunningCluster(() -> folder, 1, 2);

  @Test
  void the_sample_orders_lunch() throws Exception {
    Path classes = folder.resolve("sample");
    int errors =
        ToolProvider.getSystemJavaCompiler()
            .run(null, null, null, "-proc:none", "-d", classes.toString(), SAMPLE.toString());
    assertThat(errors).isZero();
    String printed;
    URL[] urls = {classes.toUri().toURL()};
    try (URLClassLoader loader = new URLClassLoader(urls, getClass().getClassLoader())) {
      printed = printed(loader.loadClass("sample.OrderLunch"));
    }
    assertThat(printed).matches("\\S.* has your order [DFHKMRWX]{2} [0-9]{3}\\s+");
  }

  private static String printed(Class<?> program) throws Exception {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    PrintStream before = System.out;
    System.setOut(new PrintStream(bytes, true, StandardCharsets.UTF_8));
    try {
      String[] frontEnds = {cluster.frontEnd(1), cluster.frontEnd(2)};
      program.getMethod("main", String[].class).invoke(null, (Object) frontEnds);
    } finally {
      System.setOut(before);
    }
    return bytes.toString(StandardCharsets.UTF_8);
  }

  @Test
  void the_example_in_the_readme_is_the_samples() throws IOException {
    String readme = Files.readString(LIBRARY.resolve("README.md"));
    String example = readme.split("```java\n", -1)[1].split("```", -1)[0];
    String indented =
        Arrays.stream(example.split("\n", -1))
            .map(line -> line.isEmpty() ? "" : "    " + line)
            .reduce("", (text, line) -> text + line + "\n")
            .strip();
    assertThat(Files.readString(SAMPLE)).contains(indented);
  }
}
