package grapevine.client.dialogue;

import grapevine.ordering.text.SearchWords;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Finds the word that somebody has probably misspelt. All words are folded. */
@NullMarked
final class NearMiss {
  /** A shorter word is one letter away from too many others. */
  private static final int CHARS_MIN = 4;

  private static final int CHARS_FOR_TWO_MISTAKES = 7;

  private NearMiss() {}

  static List<String> words(String text) {
    return SearchWords.of(text).words().stream().map(SearchWords.Word::folded).toList();
  }

  /** The first of the known words that are closest, if it is close enough. */
  static Optional<String> closest(String typed, Collection<String> known) {
    int allowed = typed.length() < CHARS_MIN ? 0 : typed.length() < CHARS_FOR_TWO_MISTAKES ? 1 : 2;
    return known.stream()
        .filter(word -> Math.abs(word.length() - typed.length()) <= allowed)
        .filter(word -> mistakes(typed, word) <= allowed)
        .min(Comparator.comparingInt(word -> mistakes(typed, word)));
  }

  /** Counts letters that are wrong, missing or extra, and neighbours that are swapped. */
  private static int mistakes(String a, String b) {
    int[][] counts = new int[a.length() + 1][b.length() + 1];
    for (int i = 0; i <= a.length(); i++) {
      for (int j = 0; j <= b.length(); j++) {
        if (i == 0 || j == 0) {
          counts[i][j] = i + j;
          continue;
        }
        int replaced = counts[i - 1][j - 1] + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
        counts[i][j] = Math.min(replaced, 1 + Math.min(counts[i - 1][j], counts[i][j - 1]));
        if (i > 1
            && j > 1
            && a.charAt(i - 1) == b.charAt(j - 2)
            && a.charAt(i - 2) == b.charAt(j - 1)) {
          counts[i][j] = Math.min(counts[i][j], counts[i - 2][j - 2] + 1);
        }
      }
    }
    return counts[a.length()][b.length()];
  }
}
