package grapevine.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** No dependency has a known security vulnerability. The test needs no network. */
class KnownFaultsTest {
  private record Fault(String library, String from, String fixed, String advisory) {
    boolean isIn(String version) {
      return compare(version, from) >= 0 && compare(version, fixed) < 0;
    }
  }

  @Test
  void no_library_has_a_known_fault() throws IOException {
    List<String> jars = jars();
    List<String> found = new ArrayList<>();
    List<String> unused = new ArrayList<>();
    for (Fault fault : faults()) {
      String folder = "/" + fault.library.replace('.', '/').replace(':', '/') + "/";
      List<String> versions =
          jars.stream()
              .filter(jar -> jar.contains(folder))
              .map(jar -> jar.substring(jar.indexOf(folder) + folder.length()).split("/", 2)[0])
              .toList();
      if (versions.isEmpty()) {
        unused.add(fault.library);
      }
      versions.stream()
          .filter(fault::isIn)
          .forEach(
              version ->
                  found.add(
                      fault.library
                          + " "
                          + version
                          + " has "
                          + fault.advisory
                          + ": take "
                          + fault.fixed));
    }
    assertThat(found).isEmpty();
    assertThat(unused).as("libraries in the list that nobody uses").isEmpty();
  }

  @Test
  void versions_are_compared_as_numbers() {
    Fault fault = new Fault("a:b", "2.9.0", "2.21.4", "X-1");
    assertThat(Stream.of("2.9.0", "2.10", "2.21.3.1", "2.21.3").allMatch(fault::isIn)).isTrue();
    assertThat(Stream.of("2.8.9", "2.21.4", "2.21.10", "2.22").noneMatch(fault::isIn)).isTrue();
  }

  private static List<Fault> faults() throws IOException {
    try (InputStream list = KnownFaultsTest.class.getResourceAsStream("/known-faults.txt")) {
      return new String(list.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .filter(line -> !line.startsWith("#"))
          .map(line -> line.split(" +"))
          .map(words -> new Fault(words[0], words[1], words[2], words[3]))
          .toList();
    }
  }

  private static List<String> jars() {
    return Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
        .map(path -> path.replace(File.separatorChar, '/'))
        .toList();
  }

  private static int compare(String one, String other) {
    String[] these = one.split("\\.");
    String[] those = other.split("\\.");
    for (int i = 0; i < Math.max(these.length, those.length); i++) {
      int difference = Integer.compare(number(these, i), number(those, i));
      if (difference != 0) {
        return difference;
      }
    }
    return 0;
  }

  private static int number(String[] parts, int index) {
    return index < parts.length ? Integer.parseInt(parts[index]) : 0;
  }
}
