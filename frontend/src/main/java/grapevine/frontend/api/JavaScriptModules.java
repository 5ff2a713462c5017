package grapevine.frontend.api;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads a script and the modules that it imports, directly or indirectly. Scripts and modules are
 * paths below the folder {@code web}.
 */
public final class JavaScriptModules {
  private static final Pattern STATIC_IMPORT =
      Pattern.compile("^import [^;]*?'(\\.[^']+)';", Pattern.MULTILINE);
  private static final Pattern ANY_IMPORT = Pattern.compile("(?:from |import[ (])'(\\.[^']+)'");
  private static final Pattern TEXT =
      Pattern.compile("\\bt(?:Parts)?\\(\\s*'([^'\\\\]*+(?:\\\\.[^'\\\\]*+)*+)'");

  /** By script. The jar does not change, and has one script for each page. */
  private static final Map<String, Set<String>> TEXT_KEYS = new ConcurrentHashMap<>();

  private JavaScriptModules() {}

  /**
   * The scripts and the modules that they need before they start, so that a page can preload them
   * in parallel. Without preloading, the browser needs a round trip for each level of imports.
   */
  public static List<String> neededBy(String... scripts) {
    return Stream.of(scripts)
        .flatMap(script -> reach(script, STATIC_IMPORT).stream())
        .distinct()
        .toList();
  }

  /** The catalogue keys that a script uses, including those of modules that it loads later. */
  static Set<String> textKeysOf(String script) {
    return TEXT_KEYS.computeIfAbsent(script, JavaScriptModules::readTextKeys);
  }

  private static Set<String> readTextKeys(String script) {
    return reach(script, ANY_IMPORT).stream()
        .flatMap(module -> TEXT.matcher(WebPages.text(module)).results())
        .map(found -> found.group(1).replace("\\'", "'").replace("\\n", "\n"))
        .collect(Collectors.toSet());
  }

  private static List<String> reach(String script, Pattern imports) {
    List<String> found = new ArrayList<>(List.of(script));
    for (int next = 0; next < found.size(); next++) {
      URI module = URI.create(found.get(next));
      imports
          .matcher(WebPages.text(module.getPath()))
          .results()
          .map(imported -> module.resolve(imported.group(1)).getPath())
          .filter(path -> !found.contains(path))
          .forEachOrdered(found::add);
    }
    return found;
  }
}
