package grapevine.common.region;

import grapevine.common.InvalidFieldException;
import grapevine.common.Placeholders;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/**
 * A text that is written before its reader's language is known. It can be sent as JSON.
 *
 * @param key the English wording, which is translated if the catalogue has it
 * @param values for placeholders, as they are
 * @param parts for placeholders whose values are translated too
 */
@NullMarked
public record Phrase(String key, Map<String, String> values, Map<String, Phrase> parts) {
  /** Refuses what a person has typed. Its message is the phrase in English. */
  public static final class Refusal extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    private final transient Phrase phrase;

    public Refusal(Phrase phrase) {
      super(phrase.toString());
      this.phrase = phrase;
    }

    public Refusal(String key, Map<String, ?> values) {
      this(of(key, values));
    }
  }

  public static Phrase of(String key) {
    return of(key, Map.of());
  }

  /** Values that are phrases become its parts. */
  public static Phrase of(String key, Map<String, ?> all) {
    Map<String, String> values = new TreeMap<>();
    Map<String, Phrase> parts = new TreeMap<>();
    all.forEach(
        (name, value) -> {
          if (value instanceof Phrase part) {
            parts.put(name, part);
          } else {
            values.put(name, value.toString());
          }
        });
    return new Phrase(key, values, parts);
  }

  /** The message of an exception that has no phrase counts as a key. */
  public static Phrase of(Exception e) {
    if (e instanceof InvalidFieldException invalid) {
      return of(invalid.key(), invalid.values());
    }
    return e instanceof Refusal refusal ? refusal.phrase : of(String.valueOf(e.getMessage()));
  }

  /** With another sentence after it. */
  public Phrase then(Phrase next) {
    return of("{{first}} {{next}}", Map.of("first", this, "next", next));
  }

  public String in(Language language) {
    Map<String, String> all = new HashMap<>(values);
    parts.forEach((name, part) -> all.put(name, part.in(language)));
    return language.text(key, all);
  }

  /** In English. It reads no catalogue. */
  @Override
  public String toString() {
    Map<String, Object> all = new HashMap<>(values);
    all.putAll(parts);
    return Placeholders.fill(key, all);
  }
}
