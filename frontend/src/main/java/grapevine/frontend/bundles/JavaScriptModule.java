package grapevine.frontend.bundles;

import java.net.URI;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * An ES module, rewritten as a function that returns its exports, for {@code module-loader.js}. It
 * knows only the forms of import and export that {@code eslint.config.js} allows. With those, and
 * without cycles, the function behaves as the module does.
 */
final class JavaScriptModule {
  private static final Pattern FROM =
      Pattern.compile("(import|export) \\{([^}]*)} from '(\\.[^']+)';");
  private static final Pattern DECLARATION =
      Pattern.compile("export ((?:const|class|function|async function) ([\\w$]+).*)");
  private static final Pattern DYNAMIC_IMPORT = Pattern.compile("\\bimport\\('(\\.[^']+)'\\)");

  private final String path;
  private final List<Import> imports = new ArrayList<>();
  private final List<String> dynamicImports = new ArrayList<>();

  /** The expression for each exported name. */
  private final Map<String, String> exports = new LinkedHashMap<>();

  /** Imports run first, wherever they stand. */
  private final List<SourceLine> head = new ArrayList<>();

  private final List<SourceLine> body = new ArrayList<>();

  /** The names are those that the other module exports. */
  record Import(SourceLine line, String path, List<String> names) {}

  JavaScriptModule(String path, String source) {
    this.path = path;
    Iterator<SourceLine> lines = SourceLine.codeOf(path, source).iterator();
    while (lines.hasNext()) {
      SourceLine line = lines.next();
      if (line.text().startsWith("import {") || line.text().startsWith("export {")) {
        while (!line.text().contains(";") && lines.hasNext()) {
          line = line.with(line.text() + lines.next().text());
        }
        addImport(line);
      } else if (line.text().startsWith("import ") || line.text().startsWith("export ")) {
        addDeclaration(line);
      } else {
        addCode(line);
      }
    }
  }

  List<Import> imports() {
    return imports;
  }

  List<String> dynamicImports() {
    return dynamicImports;
  }

  Set<String> exportedNames() {
    return exports.keySet();
  }

  List<SourceLine> definition() {
    SourceLine start = new SourceLine(path, 0, "");
    List<SourceLine> lines = new ArrayList<>();
    // The parentheses make browsers compile the function at once, instead of reading it twice.
    lines.add(start.with("$modules.define('" + path + "', (function () {"));
    lines.addAll(head);
    lines.addAll(body);
    lines.add(
        start.with(
            exports.entrySet().stream()
                .map(it -> property(it.getKey(), it.getValue()))
                .collect(Collectors.joining(", ", "return {", "}; }));"))));
    return lines;
  }

  private void addImport(SourceLine line) {
    Matcher from = matched(FROM, line);
    String other = resolve(from.group(3));
    String module = "$modules.get('" + other + "')";
    List<String> names = new ArrayList<>();
    List<String> constants = new ArrayList<>();
    for (String specifier : from.group(2).strip().split(",", 0)) {
      String[] words = specifier.strip().split(" as ", 2);
      String theirs = words[0];
      String ours = words[words.length - 1];
      names.add(theirs);
      if (from.group(1).equals("import")) {
        constants.add(property(theirs, ours));
      } else {
        exports.put(ours, module + "." + theirs);
      }
    }
    imports.add(new Import(line, other, names));
    head.add(line.with("const {" + String.join(", ", constants) + "} = " + module + ";"));
  }

  private void addDeclaration(SourceLine line) {
    Matcher declaration = matched(DECLARATION, line);
    exports.put(declaration.group(2), declaration.group(2));
    addCode(line.with(declaration.group(1)));
  }

  private void addCode(SourceLine line) {
    boolean mayImport = line.text().contains("import(");
    body.add(
        mayImport ? line.with(DYNAMIC_IMPORT.matcher(line.text()).replaceAll(this::load)) : line);
  }

  private String load(MatchResult dynamicImport) {
    String other = resolve(dynamicImport.group(1));
    dynamicImports.add(other);
    return Matcher.quoteReplacement("$modules.load('" + other + "')");
  }

  private String resolve(String relativePath) {
    return URI.create(path).resolve(relativePath).getPath();
  }

  private static Matcher matched(Pattern form, SourceLine line) {
    Matcher matcher = form.matcher(line.text().strip());
    if (!matcher.matches()) {
      throw line.refused(
          "write import {a, b as c} from './file.js'; or export const, function or class");
    }
    return matcher;
  }

  private static String property(String name, String value) {
    return name.equals(value) ? name : name + ": " + value;
  }
}
