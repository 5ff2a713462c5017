package grapevine.frontend.bundles;

import static java.nio.charset.StandardCharsets.UTF_8;

import grapevine.common.Sha256;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A page's template, which names bundles in place of its source files, and those bundles. Adjacent
 * style sheets become one bundle. Each script becomes one, with all that it imports. What only
 * {@code import()} reaches goes into a last bundle, which the page loads when it first needs it.
 *
 * <p>A bundle is named after its page and its content, so browsers can keep it for ever, and every
 * front end of a release gives it the same name. Immutable.
 */
public final class BundledPage {
  static final String ASSETS = "/assets/";
  private static final String FOLDER = "bundles/";
  private static final String LOADER = "module-loader.js";

  private static final Pattern BUNDLE = Pattern.compile(FOLDER + "([a-z]+)-[0-9a-f]{16}\\.[a-z]+");
  private static final Pattern SHEET =
      Pattern.compile("<link rel=\"stylesheet\" href=\"/assets/([^\"]+)\">");
  private static final Pattern SHEETS = Pattern.compile(SHEET + "(?:\\s*" + SHEET + ")*");
  private static final Pattern SCRIPT =
      Pattern.compile("<script( type=\"module\"(?: async)?)? src=\"/assets/([^\"]+)\">");
  private static final Pattern TEXT =
      Pattern.compile("\\bt(?:Parts)?\\(\\s*'([^'\\\\]*+(?:\\\\.[^'\\\\]*+)*+)'");

  private final String name;
  private final String template;

  /** By path below {@code /assets/}. */
  private final Map<String, byte[]> files = new HashMap<>();

  private final Set<String> textKeys = new HashSet<>();

  /** The addresses of the module scripts' bundles, by source path, in the page's order. */
  private final Map<String, String> entries = new LinkedHashMap<>();

  /**
   * @param name the template's name without {@code .html}
   * @param sources reads a file of the folder {@code web}
   */
  public BundledPage(String name, UnaryOperator<String> sources) {
    this.name = name;
    ModuleGraph modules = new ModuleGraph(sources);
    String html = sources.apply(name + ".html");
    html = SHEETS.matcher(html).replaceAll(links -> joinSheets(links.group(), sources));
    html = SCRIPT.matcher(html).replaceAll(script -> joinScript(script, modules, sources));
    // This also replaces the addresses of preloads.
    for (Map.Entry<String, String> entry : entries.entrySet()) {
      html = html.replace(ASSETS + entry.getKey(), entry.getValue());
    }
    List<SourceLine> rest = modules.defineRest();
    if (!rest.isEmpty()) {
      // The loader and the service worker find the last bundle by this attribute.
      String later = addScript(rest);
      html =
          html.replaceFirst("<script type=\"module\"", "$0 data-later-src=\"" + later + "\"")
              .replace("{{laterScript}}", later);
    }
    this.template = html;
  }

  /** The name of the page that a path below {@code /assets/} would be a bundle of. */
  public static Optional<String> pageOf(String path) {
    return Optional.of(BUNDLE.matcher(path)).filter(Matcher::matches).map(found -> found.group(1));
  }

  public String template() {
    return template;
  }

  /** A bundle or its source map. */
  public Optional<byte[]> file(String path) {
    return Optional.ofNullable(files.get(path));
  }

  /** Whether a script of the page translates this key of the catalogue. */
  public boolean usesText(String key) {
    return textKeys.contains(key);
  }

  private String joinSheets(String links, UnaryOperator<String> sources) {
    List<SourceLine> lines =
        SHEET
            .matcher(links)
            .results()
            .flatMap(link -> codeOf(link.group(1), sources).stream())
            .toList();
    return "<link rel=\"stylesheet\" href=\"" + add(lines, textOf(lines), "css") + "\">";
  }

  private String joinScript(
      MatchResult script, ModuleGraph modules, UnaryOperator<String> sources) {
    String path = script.group(2);
    if (script.group(1) == null) {
      return "<script src=\"" + addScript(codeOf(path, sources)) + "\">";
    }
    List<SourceLine> lines =
        new ArrayList<>(entries.isEmpty() ? codeOf(LOADER, sources) : List.of());
    // An earlier script may be async, so the page's order alone would not make this one wait.
    entries
        .values()
        .forEach(bundle -> lines.add(new SourceLine(path, 0, "import '" + bundle + "';")));
    lines.addAll(modules.define(path));
    lines.add(new SourceLine(path, 0, "$modules.get('" + path + "');"));
    entries.put(path, addScript(lines));
    return script.group();
  }

  private String addScript(List<SourceLine> lines) {
    String text = textOf(lines);
    TEXT.matcher(text)
        .results()
        .forEach(found -> textKeys.add(found.group(1).replace("\\'", "'").replace("\\n", "\n")));
    return add(lines, text, "js");
  }

  /** Returns the bundle's address. */
  private String add(List<SourceLine> lines, String text, String extension) {
    String hash = HexFormat.of().formatHex(Sha256.newDigest().digest(text.getBytes(UTF_8)), 0, 8);
    String stem = FOLDER + name + "-" + hash;
    String comment = extension.equals("css") ? "/*# %s */\n" : "//# %s\n";
    String toMap = comment.formatted("sourceMappingURL=" + ASSETS + stem + ".map");
    files.put(stem + "." + extension, (text + toMap).getBytes(UTF_8));
    files.put(stem + ".map", SourceMap.of(lines).getBytes(UTF_8));
    return ASSETS + stem + "." + extension;
  }

  private static List<SourceLine> codeOf(String path, UnaryOperator<String> sources) {
    return SourceLine.codeOf(path, sources.apply(path));
  }

  private static String textOf(List<SourceLine> lines) {
    return lines.stream().map(SourceLine::text).collect(Collectors.joining("\n", "", "\n"));
  }
}
