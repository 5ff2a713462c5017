package grapevine.menus;

import grapevine.menus.ImportReport.Kind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Parses the diets that a menu file declares for a dish, such as vegan. A declared diet is never
 * used to infer a further diet or an allergen.
 */
final class Diets {
  static final List<String> KNOWN = List.of("vegetarian", "vegan", "halal", "kosher");

  private static final MenuWords WORDS = new MenuWords("diets");

  /** The denials and conditions of other languages than English. */
  private static final Pattern NOT = MenuWords.PHRASES.pattern("not");

  private static final Pattern ON_REQUEST = MenuWords.PHRASES.pattern("onRequest");

  /** As English menus use them. They count only in a column for diets, or in brackets in a name. */
  static final Map<String, String> LETTERS =
      Map.of("v", "vegetarian", "vg", "vegan", "ve", "vegan", "vgn", "vegan");

  /** Other letters that stand beside those without a comma, as in "V GF". */
  private static final Set<String> OTHER_LETTERS =
      Set.of("gf", "df", "nf", "ng", "ngci", "lf", "n", "h", "k", "vo", "vgo", "veo", "gfo", "dfo");

  /** These hold for the rest of a list: "not suitable for vegetarians, vegans". */
  private static final Pattern DENIAL =
      Pattern.compile(
          "\\b(not|no|unsuitable|except|can be|may be|ask (for|about))\\b.*\\b(vegetarian|veggie|vegan|halal|kosher|v\\b|vg\\b|ve\\b)");

  /** These hold for all that is joined to them: "vegetarian and vegan on request". */
  private static final Pattern CONDITION =
      Pattern.compile(
          "\\b(request|options?|available|ask|possible|alternatives?|versions?|if|without)\\b");

  private static final Pattern ONLY_CONDITION =
      Pattern.compile("\\(?((available )?(on|upon|by) request|if .*|without .*)\\)?");

  /**
   * The diets found in a text.
   *
   * @param unread the entries that match no known diet
   */
  record ParsedDiets(List<String> diets, List<String> unread) {}

  private Diets() {}

  /** Of a cell or field for diets. The findings get what was not understood. */
  static List<String> read(String text, ImportCollector findings, String where, Integer row) {
    return read(text, LETTERS, findings, where, row);
  }

  static List<String> read(
      String text,
      Map<String, String> letters,
      ImportCollector findings,
      String where,
      Integer row) {
    ParsedDiets stated = read(text, letters);
    if (!stated.unread().isEmpty() && !stated.unread().equals(List.of("none"))) {
      findings.unused(
          Kind.VALUE, findings.labelled(where, String.join(", ", stated.unread())), row);
    }
    return stated.diets();
  }

  /** In the file's order. "Vegan on request" is not vegan, so only whole entries count. */
  static ParsedDiets read(String text, Map<String, String> letters) {
    Set<String> diets = new LinkedHashSet<>();
    List<String> unread = new ArrayList<>();
    String lines = text == null ? "" : text.replaceAll("[\n、，・]", ",").replace('_', ' ');
    String plain =
        Objects.requireNonNullElse(MenuTextCleaner.plain(lines), "").toLowerCase(Locale.ROOT);
    for (String clause : plain.split("[;|•]", -1)) {
      List<String> groups =
          Arrays.stream(clause.split(",", -1))
              .map(String::strip)
              .filter(group -> !group.isEmpty())
              .toList();
      boolean isDenied = false;
      for (int i = 0; i < groups.size(); i++) {
        String group = groups.get(i);
        isDenied |=
            group.length() > ImportLimits.SHOWN_CHARS
                || DENIAL.matcher(group).find()
                || NOT.matcher(group).find();
        boolean isConditional =
            CONDITION.matcher(group).find()
                || ON_REQUEST.matcher(group).find()
                || (i + 1 < groups.size() && ON_REQUEST.matcher(groups.get(i + 1)).lookingAt())
                || (i + 1 < groups.size() && ONLY_CONDITION.matcher(groups.get(i + 1)).matches());
        if (isDenied || isConditional) {
          unread.add(group);
        } else {
          CellListSplitter.entries(group, "/&+")
              .forEach(entry -> entry(entry, letters, diets, unread));
        }
      }
    }
    return new ParsedDiets(List.copyOf(diets), unread);
  }

  private static void entry(
      String entry, Map<String, String> letters, Set<String> diets, List<String> unread) {
    String listed = entry.startsWith("suitable for ") ? entry.substring(13) : entry;
    List<String> words = CellListSplitter.entries(listed, " ()[].-");
    if (!words.stream()
        .allMatch(word -> named(word, letters) != null || OTHER_LETTERS.contains(word))) {
      unread.add(entry);
      return;
    }
    // In "Vegan (V)" the letter is the word's short form, and no second diet.
    boolean hasWord = words.stream().anyMatch(word -> named(word, Map.of()) != null);
    for (String word : words) {
      String diet = named(word, hasWord ? Map.of() : letters);
      if (diet != null) {
        diets.add(diet);
      } else if (!letters.containsKey(word)) {
        unread.add(word);
      }
    }
  }

  static boolean isOtherMark(String word) {
    return OTHER_LETTERS.contains(word);
  }

  /** The diet that one word means, or null. */
  static String named(String word, Map<String, String> letters) {
    String one = word.endsWith("s") ? word.substring(0, word.length() - 1) : word;
    return KNOWN.contains(one) ? one : letters.getOrDefault(word, WORDS.meaning(word));
  }
}
