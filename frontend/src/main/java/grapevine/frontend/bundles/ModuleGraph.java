package grapevine.frontend.bundles;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * The modules of one page. It defines each only once, so a bundle leaves out what an earlier bundle
 * of the page has. It refuses a missing export, as a browser would, and a cycle of imports.
 */
final class ModuleGraph {
  private final UnaryOperator<String> sources;
  private final Map<String, JavaScriptModule> defined = new HashMap<>();
  private final List<String> dynamicImports = new ArrayList<>();

  ModuleGraph(UnaryOperator<String> sources) {
    this.sources = sources;
  }

  /** The definitions of a module and of all that it needs before it can run. */
  List<SourceLine> define(String path) {
    List<SourceLine> lines = new ArrayList<>();
    define(path, new ArrayList<>(), lines);
    return lines;
  }

  /** The definitions of all other modules that {@code import()} can reach. */
  List<SourceLine> defineRest() {
    List<SourceLine> lines = new ArrayList<>();
    while (!dynamicImports.isEmpty()) {
      lines.addAll(define(dynamicImports.remove(0)));
    }
    return lines;
  }

  private JavaScriptModule define(String path, List<String> importers, List<SourceLine> lines) {
    JavaScriptModule known = defined.get(path);
    if (known != null) {
      return known;
    }
    JavaScriptModule module = new JavaScriptModule(path, sources.apply(path));
    importers.add(path);
    for (JavaScriptModule.Import each : module.imports()) {
      if (importers.contains(each.path())) {
        throw each.line()
            .refused("a cycle of imports: " + String.join(", ", importers) + ", " + each.path());
      }
      List<String> missing = new ArrayList<>(each.names());
      missing.removeAll(define(each.path(), importers, lines).exportedNames());
      if (!missing.isEmpty()) {
        throw each.line().refused(each.path() + " does not export " + String.join(", ", missing));
      }
    }
    importers.remove(path);
    defined.put(path, module);
    dynamicImports.addAll(module.dynamicImports());
    lines.addAll(module.definition());
    return module;
  }
}
