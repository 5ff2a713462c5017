package grapevine.common.region;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.common.Json;
import java.util.Comparator;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Puts a country's own words, such as "pickup", into the English catalogue. It never sees what
 * fills a placeholder, so people's texts stay as they are. The longest entry wins, which is how
 * "has collected" money escapes the entry for "collected" food.
 */
@NullMarked
final class Dialect {
  /** The keys are in lower case. */
  private final Map<String, String> words = new TreeMap<>();

  private final Pattern pattern;

  Dialect(Country country) {
    Json.resource(Dialect.class, country.dialect() + ".json", JsonNode.class)
        .properties()
        .forEach(entry -> words.put(lower(entry.getKey()), entry.getValue().asText()));
    if (country.postcode() != null) {
      String name = country.postcode().name();
      // "ZIP code" keeps its capitals inside a sentence, and "Postal code" does not.
      String inSentence = Character.isUpperCase(name.charAt(1)) ? name : lower(name);
      words.put("postcode", inSentence);
      words.put("postcodes", inSentence + "s");
    }
    String anyEntry =
        words.keySet().stream()
            .sorted(Comparator.comparingInt(String::length).reversed())
            .map(Pattern::quote)
            .collect(Collectors.joining("|"));
    // Whole words, outside placeholders, addresses and host names.
    pattern = Pattern.compile("(?i)(?<![\\w{/?])(?:" + anyEntry + ")(?!\\w|\\.\\w)");
  }

  String reword(String text) {
    return pattern.matcher(text).replaceAll(found -> Matcher.quoteReplacement(own(found.group())));
  }

  private String own(String found) {
    String own = Objects.requireNonNull(words.get(lower(found)));
    return Character.isUpperCase(found.charAt(0)) ? Translator.capitalised(own) : own;
  }

  private static String lower(String text) {
    return text.toLowerCase(Locale.ROOT);
  }
}
