package grapevine.ordering.text;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * What an index must have of an item for a search to match it. A key is the hash of a short piece
 * of text, such as three letters of a name or four digits of a telephone number. So a search for
 * any part of a word or number has keys too. An item that has the keys is only a candidate, which
 * the search still has to check.
 *
 * <p>Keys are stored on disk. If the keys of a text ever change, the index has to be built again.
 *
 * @param words what each typed word needs. Empty if the search is too short to rule out any item
 */
@NullMarked
public record SearchKeys(List<Word> words) {
  public static final int KEY_BITS = 26;

  private static final int TEXT_PIECE_CHARS = 3;
  private static final int PHONE_PIECE_DIGITS = SearchTerm.PHONE_DIGITS_MIN;

  /** In a text, it gets the keys of a telephone number, so that one look-up serves for both. */
  private static final Pattern LONG_NUMBER = Pattern.compile("[0-9]{" + PHONE_PIECE_DIGITS + ",}");

  /** Keeps equal pieces of different fields apart. */
  private enum Field {
    TEXT,
    PHONE,
    WHOLE
  }

  /**
   * @param alternatives an item can match the word only if it has all keys of one of these
   */
  public record Word(List<List<Integer>> alternatives) {
    /**
     * @param itemsWith gives the items that have a key. Its results are not changed
     */
    public BitSet candidates(IntFunction<BitSet> itemsWith) {
      BitSet candidates = new BitSet();
      for (List<Integer> keys : alternatives) {
        BitSet left = (BitSet) itemsWith.apply(keys.get(0)).clone();
        for (int i = 1; i < keys.size() && !left.isEmpty(); i++) {
          left.and(itemsWith.apply(keys.get(i)));
        }
        candidates.or(left);
      }
      return candidates;
    }
  }

  /** A search for a value that counts only as a whole, such as an order's number. */
  public static SearchKeys forWhole(String value) {
    return new SearchKeys(List.of(new Word(List.of(List.of(ofWhole(value))))));
  }

  public static int ofWhole(String value) {
    return key(Field.WHOLE, value, 0, value.length());
  }

  /** Gives the keys of one word of an item's text. */
  static void addOfWord(String word, IntConsumer keys) {
    if (word.length() == 2) {
      keys.accept(ofWhole(word));
    }
    for (int i = 0; i + 2 <= word.length(); i++) {
      if (isRarePair(word, i)) {
        keys.accept(key(Field.TEXT, word, i, i + 2));
      }
    }
    addPieces(Field.TEXT, word, TEXT_PIECE_CHARS, keys);
    if (word.length() >= PHONE_PIECE_DIGITS) {
      LONG_NUMBER.matcher(word).results().forEach(number -> addOfPhone(number.group(), keys));
    }
  }

  static void addOfPhone(String digits, IntConsumer keys) {
    addPieces(Field.PHONE, digits, PHONE_PIECE_DIGITS, keys);
  }

  /** The keys of each text that contains this. Empty if it is too short to have any. */
  static List<Integer> ofPartOfWord(String part) {
    if (LONG_NUMBER.matcher(part).matches()) {
      return ofPartOfPhone(part);
    }
    List<Integer> keys = new ArrayList<>();
    if (part.length() == 2 && isRarePair(part, 0)) {
      keys.add(key(Field.TEXT, part, 0, 2));
    }
    addPieces(Field.TEXT, part, TEXT_PIECE_CHARS, keys::add);
    return keys;
  }

  /** The keys of each text that has this as a word of its own. It has two characters or more. */
  static List<Integer> ofWholeWord(String word) {
    return word.length() == 2 ? List.of(ofWhole(word)) : ofPartOfWord(word);
  }

  static List<Integer> ofPartOfPhone(String digits) {
    List<Integer> keys = new ArrayList<>();
    addOfPhone(digits, keys::add);
    return keys;
  }

  /**
   * Two digits can be a group of a telephone number, and two Chinese characters a whole name. Two
   * Latin letters are in so many texts that their key would rule out little.
   */
  private static boolean isRarePair(String word, int at) {
    return !isLatinLetter(word.charAt(at)) || !isLatinLetter(word.charAt(at + 1));
  }

  private static boolean isLatinLetter(char c) {
    return c >= 'a' && c <= 'z';
  }

  /** The last piece comes first, because the end of a number rules out more than its area code. */
  private static void addPieces(Field field, String text, int length, IntConsumer keys) {
    for (int end = text.length(); end >= length; end--) {
      keys.accept(key(field, text, end - length, end));
    }
  }

  /** Multiplicative hashing with the golden ratio, whose highest bits are the best mixed. */
  private static int key(Field field, String text, int from, int to) {
    long hash = field.name().hashCode();
    for (int i = from; i < to; i++) {
      hash = (Long.rotateLeft(hash, 23) ^ text.charAt(i)) * 0x9e3779b97f4a7c15L;
    }
    return (int) (hash >>> (Long.SIZE - KEY_BITS));
  }
}
