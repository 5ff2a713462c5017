package grapevine.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * If a module declares a library with test scope, Maven also removes it from the runtime class path
 * of the modules that it depends on. Tests see all libraries and never notice, but the packaged
 * program would fail.
 */
class DependencyScopesTest {
  private static final Pattern DEPENDENCY =
      Pattern.compile(
          "<dependency><groupId>([^<]+)</groupId><artifactId>([^<]+)</artifactId>(.*?)</dependency>");

  private record Dependency(boolean isOurs, String name, boolean isForTests) {}

  @Test
  void no_library_that_a_module_needs_is_only_for_tests() throws IOException {
    Map<String, List<Dependency>> modules = modules();
    assertThat(modules).containsKeys("common", "frontend", "replica", "client");
    modules.forEach(
        (module, dependencies) -> {
          TreeSet<String> missing = needed(module, modules);
          missing.retainAll(
              dependencies.stream().filter(Dependency::isForTests).map(Dependency::name).toList());
          assertThat(missing).as("what %s needs, and has only for tests", module).isEmpty();
        });
  }

  /** The libraries of all modules that this one uses. */
  private static TreeSet<String> needed(String module, Map<String, List<Dependency>> modules) {
    TreeSet<String> needed = new TreeSet<>();
    for (Dependency used : modules.getOrDefault(module, List.of())) {
      if (used.isOurs && !used.isForTests) {
        needed.addAll(needed(used.name, modules));
        modules.getOrDefault(used.name, List.of()).stream()
            .filter(library -> !library.isOurs && !library.isForTests)
            .forEach(library -> needed.add(library.name));
      }
    }
    return needed;
  }

  private static Map<String, List<Dependency>> modules() throws IOException {
    Map<String, List<Dependency>> modules = new TreeMap<>();
    try (Stream<Path> folders = Files.list(Path.of("..").toAbsolutePath().normalize())) {
      for (Path pom : folders.map(folder -> folder.resolve("pom.xml")).toList()) {
        if (Files.exists(pom)) {
          Matcher matcher = DEPENDENCY.matcher(Files.readString(pom));
          modules.put(
              pom.getParent().getFileName().toString(),
              matcher
                  .results()
                  .map(
                      found ->
                          new Dependency(
                              found.group(1).equals("grapevine"),
                              found.group(2),
                              found.group(3).contains("<scope>test</scope>")))
                  .toList());
        }
      }
    }
    return modules;
  }
}
