package grapevine.common.region;

import grapevine.common.Placeholders;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the {@link Phrase} that the stored note of an email or a webhook call was written from. The
 * outbox keeps that note ({@code Action.note}) as plain English in the replicated state, a released
 * format, so this is the only way to translate it. Everywhere else, pass the phrase itself on.
 */
@NullMarked
public final class PhraseParser {
  /** A key with fewer fixed characters, such as "{{label}}: {{text}}", fits unrelated texts. */
  private static final int FIXED_CHARS_MIN = 10;

  /** The most specific key comes first. */
  private static final List<Template> TEMPLATES =
      Language.english().texts().keySet().stream()
          .map(key -> new Template(key, Placeholders.around(key), Placeholders.names(key)))
          .filter(it -> !it.names.isEmpty() && it.fixedChars() >= FIXED_CHARS_MIN)
          .sorted(Comparator.comparingInt(Template::fixedChars).reversed())
          .toList();

  /**
   * @param fixed the texts before, between and after the placeholders
   */
  private record Template(String key, List<String> fixed, List<String> names) {
    int fixedChars() {
      return fixed.stream().mapToInt(String::length).sum();
    }

    Optional<Phrase> match(String text) {
      if (!text.startsWith(fixed.get(0)) || !text.endsWith(fixed.get(names.size()))) {
        return Optional.empty();
      }
      Map<String, String> values = new TreeMap<>();
      int from = fixed.get(0).length();
      for (int i = 0; i < names.size(); i++) {
        String next = fixed.get(i + 1);
        int to = i == names.size() - 1 ? text.length() - next.length() : text.indexOf(next, from);
        if (to <= from) {
          return Optional.empty();
        }
        values.put(names.get(i), text.substring(from, to));
        from = to + next.length();
      }
      Map<String, Object> parsed = new TreeMap<>();
      // A single word is a name or a number, even if the catalogue happens to have it.
      values.forEach((name, value) -> parsed.put(name, value.contains(" ") ? parse(value) : value));
      return Optional.of(Phrase.of(key, parsed));
    }
  }

  private PhraseParser() {}

  /** A text that fits no key stays as it is in every language. */
  public static Phrase parse(String english) {
    return Language.english().texts().containsKey(english)
        ? Phrase.of(english)
        : TEMPLATES.stream()
            .flatMap(template -> template.match(english).stream())
            .findFirst()
            .orElseGet(() -> Phrase.of(english));
  }
}
