package grapevine.common;

import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Fills in placeholders such as {{name}}. Reads no catalogue and no locale data. */
public final class Placeholders {
  private static final Pattern PLACEHOLDER = Pattern.compile("\\{\\{(\\w+)}}");

  private Placeholders() {}

  /** The names of a text's placeholders, in their order. */
  public static List<String> names(String text) {
    return PLACEHOLDER.matcher(text).results().map(found -> found.group(1)).toList();
  }

  /** The parts of a text before, between and after its placeholders. */
  public static List<String> around(String text) {
    return List.of(PLACEHOLDER.split(text, -1));
  }

  /** A placeholder without a value stays as it is. */
  public static String fill(String text, Map<String, ?> values) {
    return PLACEHOLDER
        .matcher(text)
        .replaceAll(
            found -> {
              Object value = values.get(found.group(1));
              return Matcher.quoteReplacement(value == null ? found.group() : value.toString());
            });
  }
}
