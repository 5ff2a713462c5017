package grapevine.menus;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.common.region.Region;
import grapevine.common.region.Translator;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Parses a list of the allergens that a region's restaurants state. Customers may rely on the
 * allergen information, so an allergen list with any other entry counts as undeclared.
 */
final class Allergens {
  private static final String SEPARATORS = ",;/|&+•().、・。";
  private static final MenuWords WORDS = new MenuWords("allergens");

  /** Wheat counts as gluten where the region lists gluten. Gluten never counts as wheat. */
  private static final MenuWords GROUPS = new MenuWords("allergenGroups");

  /**
   * "Shellfish" may mean several allergens. It counts as all, so that none is said to be absent.
   */
  private static final MenuWords WIDER = new MenuWords("widerAllergens");

  private static final Pattern AND = Pattern.compile(" " + MenuWords.PHRASES.pattern("and") + " ");
  private static final Pattern CONTAINS =
      Pattern.compile(MenuWords.PHRASES.pattern("contains") + " ?:?");

  private Allergens() {}

  /** Null when they are not stated; empty only when the file says that there are none. */
  static List<String> read(String text, Region region) {
    List<String> entries = entries(text);
    if (entries.size() == 1 && MenuWords.PHRASES.means(entries.get(0), "none")) {
      return List.of();
    }
    List<String> allergens = new ArrayList<>();
    for (String entry : entries) {
      List<String> meant = named(entry, region);
      if (meant.isEmpty()) {
        return null;
      }
      meant.stream().filter(allergen -> !allergens.contains(allergen)).forEach(allergens::add);
    }
    return allergens.isEmpty() ? null : List.copyOf(allergens);
  }

  /** The same, and the findings get a list that was not understood. */
  static List<String> read(String text, ImportCollector findings, String where, Integer row) {
    List<String> allergens = read(text, findings.region);
    if (allergens == null && MenuTextCleaner.plain(text) != null) {
      findings.unreadAllergens(
          where, MenuTextCleaner.plain(text), whyUnread(text, findings.ownerTranslator), row);
    }
    return allergens;
  }

  /** Of the field that a dish or a choice has in JSON. */
  static List<String> read(JsonNode list, ImportCollector findings, String owner) {
    return read(joined(list), findings, findings.text("Allergens of {{dish}}", owner), null);
  }

  /** A member without a name, such as a bare id, stays in the list as a word that nobody knows. */
  static String joined(JsonNode list) {
    return LenientJson.list(list).stream()
        .map(
            member ->
                member.isContainerNode() && LenientJson.text(member, "name") == null
                    ? "?"
                    : LenientJson.joined(member))
        .collect(Collectors.joining(","));
  }

  /** Of a list that {@link #read} does not understand. */
  static String whyUnread(String text, Translator translator) {
    Region region = translator.region();
    return entries(text).stream()
        .filter(entry -> named(entry, region).isEmpty())
        .findFirst()
        .map(
            entry ->
                translator.text(
                    "\"{{entry}}\" is not one of the {{number}} allergens",
                    Map.of(
                        "entry",
                        MenuTextCleaner.shown(entry),
                        "number",
                        region.conventions().allergens().size())))
        .orElse(translator.text("it names no allergen"));
  }

  /** The region's allergens that a word means: its own, and that of its group. */
  static List<String> named(String written, Region region) {
    String word = CONTAINS.matcher(written).replaceAll("").strip();
    String otherNumber = word.endsWith("s") ? word.substring(0, word.length() - 1) : word + "s";
    return Stream.of(word, otherNumber)
        .flatMap(
            form -> Stream.of(WORDS.has(form) ? form : WORDS.meaning(form), WIDER.meaning(form)))
        .filter(Objects::nonNull)
        .flatMap(allergens -> Stream.of(allergens.split(" ", -1)))
        .flatMap(allergen -> Stream.of(allergen, GROUPS.meaning(allergen)))
        .filter(allergen -> allergen != null && region.conventions().allergens().contains(allergen))
        .distinct()
        .toList();
  }

  private static List<String> entries(String text) {
    String plain = MenuTextCleaner.plain(text);
    return plain == null
        ? List.of()
        : CellListSplitter.entries(
            AND.matcher(MenuWords.narrow(plain)).replaceAll(","), SEPARATORS);
  }
}
