package grapevine.ordering.text;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The text that a user has typed to find a person, a place or an order: words, a phone number or a
 * postcode.
 */
public final class SearchTerm {
  /** Fewer digits can be anything. */
  public static final int PHONE_DIGITS_MIN = 4;

  /** Japanese keyboards type a long vowel mark, which counts as a letter, for a dash. */
  private static final Pattern LETTERS = Pattern.compile("[\\p{L}&&[^\u30fc]]+");

  private static final Pattern SEPARATORS = Pattern.compile("[ ;\u3012-]");
  private static final Pattern UNHEARD = Pattern.compile("['.,]");

  /** Words of addresses, each with its short form. */
  private static final List<List<String>> SHORTENED =
      Stream.of(
              ("road rd,street st,saint st,avenue ave,lane ln,drive dr,close cl,court ct,"
                      + "crescent cres,place pl,square sq,terrace terr,gardens gdns")
                  .split(",", -1))
          .map(pair -> List.of(pair.split(" ", -1)))
          .toList();

  private final List<String> words;
  private final List<String> phones;

  /** Such as "ext" or "or". The digits count as a phone number only if it has these words too. */
  private final List<String> wordsInPhone;

  private final String postcode;

  public SearchTerm(String typed) {
    String heard = heard(typed);
    this.words = List.of(heard.split(" "));
    this.phones = phones(TextCleaner.narrow(typed));
    this.wordsInPhone = LETTERS.matcher(heard).results().map(MatchResult::group).toList();
    this.postcode = compact(heard);
  }

  /**
   * Whether something with this text, phone and postcode is meant.
   *
   * @param phone as its owner wrote it; null if there is none
   * @param place a postcode in canonical spelling; null if there is none
   */
  public boolean matches(String text, String phone, String place) {
    if (phone != null && matchesPhone(phone)) {
      return true;
    }
    if (place != null && partsOf(place).anyMatch(postcode::equals)) {
      return true;
    }
    String heard = heard(text);
    return words.stream()
        .allMatch(
            word -> heard.contains(word) || isHalfOf(place, word) || hasOtherForm(heard, word));
  }

  /** The keys that everything has which this term {@link #matches}. */
  public SearchKeys keys() {
    List<SearchKeys.Word> needed = new ArrayList<>();
    for (String word : words) {
      List<Integer> own = SearchKeys.ofPartOfWord(word);
      if (!own.isEmpty()) {
        List<List<Integer>> alternatives = new ArrayList<>(List.of(own));
        formsOf(word).map(SearchKeys::ofWholeWord).forEach(alternatives::add);
        // A telephone number or a postcode that matches makes up for every word.
        phones.stream().map(SearchKeys::ofPartOfPhone).forEach(alternatives::add);
        alternatives.add(List.of(SearchKeys.ofWhole(postcode)));
        needed.add(new SearchKeys.Word(alternatives));
      }
    }
    return new SearchKeys(needed);
  }

  /**
   * Gives the keys of something, perhaps repeatedly. The parameters are those of {@link #matches}.
   */
  public static void addKeysOf(String text, String phone, String place, IntConsumer keys) {
    for (String word : heard(place == null ? text : text + " " + place).split(" ", -1)) {
      SearchKeys.addOfWord(word, keys);
    }
    if (phone != null) {
      SearchKeys.addOfPhone(digits(phone), keys);
    }
    if (place != null) {
      partsOf(place).mapToInt(SearchKeys::ofWhole).forEach(keys);
    }
  }

  private boolean matchesPhone(String phone) {
    return phones.stream().anyMatch(digits(phone)::contains)
        && wordsInPhone.stream().allMatch(heard(phone)::contains);
  }

  private static Stream<String> partsOf(String place) {
    return Stream.of(place.split(", ", -1)).map(part -> compact(heard(part)));
  }

  /** Whole words only: "road" does not find the "rd" in "Richard". */
  private static boolean hasOtherForm(String heard, String word) {
    return formsOf(word).anyMatch(form -> (" " + heard + " ").contains(" " + form + " "));
  }

  private static Stream<String> formsOf(String word) {
    return SHORTENED.stream().filter(forms -> forms.contains(word)).flatMap(List::stream);
  }

  /** Whole halves only: LS1 is not LS16. */
  private static boolean isHalfOf(String place, String word) {
    return place != null && List.of(heard(place).split("[ -]", -1)).contains(word);
  }

  private static String compact(String postcode) {
    return SEPARATORS.matcher(postcode).replaceAll("");
  }

  /**
   * With and without the first zero, because a stored number can have the code of the country in
   * its place. The front end has taken that code out of what was typed.
   */
  private static List<String> phones(String typed) {
    String digits = digits(typed);
    String national = digits.startsWith("0") ? digits.substring(1) : digits;
    return Stream.of(digits, national).filter(each -> each.length() >= PHONE_DIGITS_MIN).toList();
  }

  /** As 0 to 9, because Arabic, Persian and Indian keyboards have digits of their own. */
  private static String digits(String phone) {
    StringBuilder digits = new StringBuilder();
    phone
        .codePoints()
        .filter(Character::isDigit)
        .forEach(c -> digits.append(Character.digit(c, 10)));
    return digits.toString();
  }

  /** Nobody hears an apostrophe on the phone. */
  private static String heard(String text) {
    return UNHEARD.matcher(FoldedText.of(text)).replaceAll("").strip();
  }
}
