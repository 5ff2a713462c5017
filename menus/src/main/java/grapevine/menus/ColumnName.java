package grapevine.menus;

import java.text.Normalizer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A column name, normalised for case and punctuation: "ItemName", "item_name" and "ITEM-NAME (EN)"
 * are the same name. Words of other languages are translated, so "Artikelnaam" is "item".
 *
 * @param written the original name; null if the column has none
 * @param words in lower case, without the language
 * @param key the words, joined
 * @param bare the key without a remark in brackets: "category" for "Category (optional)"
 * @param language the language that the name mentions, as written; or null
 * @param isTranslated whether the name has words of a language other than English
 */
record ColumnName(
    String written,
    List<String> words,
    String key,
    String bare,
    String language,
    boolean isTranslated) {
  static final ColumnName NONE = new ColumnName(null, List.of(), "", "", null, false);

  /** Longer texts are sentences, not names. */
  private static final int LONGEST = 200;

  private static final Pattern BETWEEN =
      Pattern.compile(
          "[^\\p{L}\\p{M}\\p{N}\\p{Sc}#%]+|(?<=\\p{Ll})(?=\\p{Lu})|(?<=\\p{Lu})(?=\\p{Lu}\\p{Ll}{2})|(?=\\p{Sc})|(?<=\\p{Sc})");
  private static final Pattern REMARK = Pattern.compile("(?<=.)[(\\[*:?].*");
  private static final Set<String> ENGLISH = Set.of("en", "eng", "english", "engb", "enus");
  private static final Set<String> REGIONS =
      Set.of(
          "gb", "uk", "us", "ie", "cn", "tw", "hk", "br", "ca", "at", "ch", "be", "mx", "hans",
          "hant");
  private static final Set<String> LANGUAGES = languages();

  /** Not all codes: "id", "no" and "in" mean something else in a column's name. */
  private static Set<String> languages() {
    Set<String> languages = new HashSet<>(ENGLISH);
    languages.addAll(
        List.of(
            "ar bg bn cn cs cy da de el es fa fi fr ga gd gu he hi hu it ja jp ko lt nl pa pl pt ro ru sk sv ta th tr ur vi zh"
                .split(" ", -1)));
    for (String code : Locale.getISOLanguages()) {
      languages.add(
          Locale.forLanguageTag(code).getDisplayLanguage(Locale.ENGLISH).toLowerCase(Locale.ROOT));
    }
    languages.addAll(
        List.of("cymraeg", "deutsch", "español", "français", "italiano", "polski", "中文"));
    return languages;
  }

  static ColumnName of(String written) {
    if (written == null || written.length() > LONGEST) {
      return new ColumnName(written, List.of(), "", "", null, false);
    }
    String plain = Normalizer.normalize(written, Normalizer.Form.NFKC);
    List<String> words = words(plain);
    String language = takeLanguage(words);
    List<String> bare = words(REMARK.matcher(plain).replaceFirst(""));
    takeLanguage(bare);
    List<String> english = inEnglish(words);
    return new ColumnName(
        written,
        english,
        String.join("", english),
        String.join("", inEnglish(bare)),
        language,
        !english.equals(words));
  }

  private static List<String> inEnglish(List<String> words) {
    String whole = MenuWords.COLUMNS.meaning(String.join("", words));
    return whole != null
        ? List.of(whole)
        : words.stream()
            .map(word -> Objects.requireNonNullElse(MenuWords.COLUMNS.meaning(word), word))
            .toList();
  }

  private static List<String> words(String text) {
    return BETWEEN
        .splitAsStream(text)
        .filter(word -> !word.isEmpty())
        .map(word -> word.toLowerCase(Locale.ROOT))
        .collect(Collectors.toCollection(ArrayList::new));
  }

  /** Removes the language from the end of the words, or from their start, and returns it. */
  private static String takeLanguage(List<String> words) {
    int last = words.size() - 1;
    if (last > 1
        && LANGUAGES.contains(words.get(last - 1))
        && (REGIONS.contains(words.get(last)) || words.get(last).equals(words.get(last - 1)))) {
      words.remove(last--);
    }
    if (last < 1) {
      return null;
    }
    if (LANGUAGES.contains(words.get(last))) {
      String language = words.remove(last);
      if (last > 1 && words.get(last - 1).equals("in")) {
        words.remove(last - 1);
      }
      return language;
    }
    return LANGUAGES.contains(words.get(0)) ? words.remove(0) : null;
  }

  /**
   * Whether it is this name, with or without a remark. The name is given joined and in lower case.
   */
  boolean is(String name) {
    return bare.startsWith(name)
        && (bare.length() == name.length() || ENGLISH.contains(bare.substring(name.length())));
  }

  /** Whether it is in a language of which we know only the main words. */
  boolean isInFurtherLanguage() {
    return isTranslated
        && Stream.concat(Stream.of(written), words(written).stream())
            .anyMatch(word -> MenuWords.FURTHER_COLUMNS.meaning(word) != null);
  }

  /** Whether a file's readers would rather have another column of this name. */
  boolean isForeign(String theirLanguage) {
    if (theirLanguage.equals("en")) {
      return language == null ? isTranslated : !ENGLISH.contains(language);
    }
    return language != null && !namesLanguage(language, theirLanguage);
  }

  /** As "el", "ell", "Greek" and "Ελληνικά" do for the tag el. */
  static boolean namesLanguage(String word, String tag) {
    Locale locale = Locale.forLanguageTag(tag);
    return Stream.of(
            locale.getLanguage(),
            locale.getISO3Language(),
            locale.getDisplayLanguage(Locale.ENGLISH),
            locale.getDisplayLanguage(locale))
        .anyMatch(word::equalsIgnoreCase);
  }

  /** The words count too, because "priceWithTax" has no spaces. */
  boolean isWithTax() {
    return !words.isEmpty()
        && (ParsedPrice.saysWithTax(written) || ParsedPrice.saysWithTax(String.join(" ", words)));
  }

  boolean isWithoutTax() {
    return !words.isEmpty()
        && (ParsedPrice.saysWithoutTax(written)
            || ParsedPrice.saysWithoutTax(String.join(" ", words)));
  }

  /** Whether it says that its prices treat tax as those of the shop do. */
  boolean hasRightTax(Currencies currencies) {
    return currencies.isTaxAdded ? isWithoutTax() : isWithTax();
  }

  boolean hasWrongTax(Currencies currencies) {
    return currencies.isTaxAdded ? isWithTax() : isWithoutTax();
  }

  /** The name without "excl. VAT". */
  ColumnName withoutTaxMark() {
    return of(
        ParsedPrice.withoutTaxMark(
            ParsedPrice.saysWithoutTax(written) ? written : String.join(" ", words)));
  }

  /** Another currency that it names, or null. */
  String currency(Currencies currencies) {
    return currencies.named(
        String.join(" ", words).replaceFirst("^(price|cost)(?=\\p{L}{3})", "price "));
  }
}
