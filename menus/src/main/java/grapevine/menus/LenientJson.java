package grapevine.menus;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import grapevine.common.Json;
import grapevine.common.region.Region;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;

/**
 * Reads fields leniently from third-party JSON. A field that is missing or has the wrong type
 * counts as empty.
 */
final class LenientJson {
  /** Web pages have JSON that browsers accept, with raw line ends, comments and commas too many. */
  private static final ObjectReader LENIENT =
      Json.mapper()
          .readerFor(JsonNode.class)
          .without(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          .with(JsonReadFeature.ALLOW_UNESCAPED_CONTROL_CHARS)
          .with(JsonReadFeature.ALLOW_TRAILING_COMMA)
          .with(JsonReadFeature.ALLOW_JAVA_COMMENTS)
          .with(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS);

  private static final List<String> STATES_ON =
      List.of("active", "available", "is_available", "visible", "published", "enabled");
  private static final List<String> STATES_OFF =
      List.of("hidden", "archived", "unavailable", "inactive", "draft", "sold_out");

  private LenientJson() {}

  /** Null when the text is not JSON. */
  static JsonNode tree(String json, JsonNodeFactory nodes) {
    try {
      return LENIENT.with(nodes).readValue(json);
    } catch (JsonProcessingException notJson) {
      return null;
    }
  }

  /** Takes almost no memory, unlike a tree. Counts up to the first error. */
  static long countTokens(String json) {
    long count = 0;
    try (JsonParser tokens = LENIENT.createParser(json)) {
      while (tokens.nextToken() != null) {
        count++;
      }
    } catch (IOException notJson) {
      return count;
    }
    return count;
  }

  static String text(JsonNode node, String name) {
    return MenuTextCleaner.plain(raw(node.path(name)));
  }

  /** A number is as good as a text: one file has the id 7, another "7". */
  static String raw(JsonNode value) {
    return value.isValueNode() && !value.isNull() ? value.asText() : null;
  }

  static ParsedPrice amount(JsonNode value, Currencies currencies) {
    if (value.isNumber()) {
      // 1e999 is a number in JSON, but none that fits.
      return Double.isFinite(value.doubleValue())
          ? ParsedPrice.of(value.decimalValue(), currencies)
          : ParsedPrice.UNCLEAR;
    }
    return ParsedPrice.read(raw(value), currencies);
  }

  /** In the minor unit. Uber Eats counts in hundredths of any currency, even of the yen. */
  static ParsedPrice hundredths(JsonNode value, Currencies currencies) {
    ParsedPrice amount = amount(value, currencies);
    return amount.kind() == ParsedPrice.Kind.BARE && currencies.digits() != 2
        ? ParsedPrice.of(amount.value().scaleByPowerOfTen(currencies.digits() - 2), currencies)
        : amount;
  }

  /** The members of a list; a single value counts as a list of one. */
  static List<JsonNode> list(JsonNode value) {
    List<JsonNode> members = new ArrayList<>();
    if (value.isArray()) {
      value.forEach(members::add);
    } else if (!value.isMissingNode() && !value.isNull()) {
      members.add(value);
    }
    return members;
  }

  /** A list of words as one text, as it would stand in a cell. */
  static String joined(JsonNode value) {
    StringJoiner joined = new StringJoiner(",");
    for (JsonNode member : list(value)) {
      String word = raw(member.isObject() ? member.path("name") : member);
      if (word != null) {
        joined.add(word);
      }
    }
    return joined.toString();
  }

  static boolean isOnMenu(JsonNode node) {
    for (String state : STATES_ON) {
      if (AvailabilityParser.isNo(raw(node.path(state)))) {
        return false;
      }
    }
    for (String state : STATES_OFF) {
      if (AvailabilityParser.isYes(raw(node.path(state)))) {
        return false;
      }
    }
    return !AvailabilityParser.isOff(raw(node.path("status")));
  }

  /** In the region's language if there is any, else in English, else in the first language. */
  static String translated(JsonNode text, Region region) {
    JsonNode languages = text.path("translations").isObject() ? text.path("translations") : text;
    if (!languages.isObject()) {
      return MenuTextCleaner.plain(raw(languages));
    }
    String own = region.language();
    List<String> preferred = List.of(own + "-" + region.country().toLowerCase(Locale.ROOT), own);
    String best = null;
    int bestRank = Integer.MAX_VALUE;
    for (Map.Entry<String, JsonNode> language : languages.properties()) {
      String code = language.getKey().toLowerCase(Locale.ROOT).replace('_', '-');
      int exact = preferred.indexOf(code);
      int rank = exact >= 0 ? exact : code.startsWith(own) ? 2 : code.startsWith("en") ? 3 : 4;
      String translation = MenuTextCleaner.plain(raw(language.getValue()));
      if (translation != null && rank < bestRank) {
        best = language.getKey();
        bestRank = rank;
      }
    }
    return best == null ? null : text(languages, best);
  }
}
