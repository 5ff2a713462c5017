package grapevine.menus;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * How one encoding spells the doubtful words of a file that is not in Unicode, so that the owner
 * can say whether it is the right one.
 */
@NullMarked
public record Spelling(String encoding, List<String> words) {
  private static final int WORDS_MAX = 20;

  /** A longer word is cut into pieces. */
  private static final Pattern WORD = Pattern.compile("[A-Za-z\\P{ASCII}]{1,40}");

  /** Takes one word for each character beyond ASCII. */
  static Spelling of(String encoding, String text) {
    Set<Integer> shown = new HashSet<>();
    List<String> words = new ArrayList<>();
    for (Matcher each = WORD.matcher(text); words.size() < WORDS_MAX && each.find(); ) {
      String word = each.group();
      if (shown.addAll(word.codePoints().filter(c -> c > 127).boxed().toList())) {
        words.add(word);
      }
    }
    return new Spelling(encoding, words);
  }

  /** False if only signs such as that of a currency are in doubt. */
  boolean hasLetters() {
    return words.stream().flatMapToInt(String::codePoints).anyMatch(Character::isLetter);
  }
}
