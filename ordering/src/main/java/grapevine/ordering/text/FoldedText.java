package grapevine.ordering.text;

import java.text.Normalizer;
import java.util.Locale;
import java.util.regex.Pattern;

/** Normalizes text for comparison by removing differences in case, accents and kinds of dashes. */
public final class FoldedText {
  private static final Pattern ACCENTS = Pattern.compile("[\\u0300-\\u036f]+");

  private FoldedText() {}

  public static String of(String text) {
    String plain = text.toLowerCase(Locale.ROOT);
    // Saves the work for most texts: a city has a million dishes.
    if (TextCleaner.isPlainAscii(plain)) {
      return plain;
    }
    String apart = Normalizer.normalize(TextCleaner.narrow(text), Normalizer.Form.NFD);
    // Upper case first: some letters have two lower-case forms, or an upper-case form of two.
    String lower =
        ACCENTS.matcher(apart).replaceAll("").toUpperCase(Locale.ROOT).toLowerCase(Locale.ROOT);
    StringBuilder folded = new StringBuilder(lower.length());
    lower.codePoints().forEach(c -> append(folded, c));
    return Normalizer.normalize(folded, Normalizer.Form.NFC);
  }

  /** Letters whose stroke or second half is no accent to Unicode. */
  private static void append(StringBuilder folded, int c) {
    switch (c) {
      case '\u00f8' -> folded.append('o');
      case '\u0142' -> folded.append('l');
      case '\u0111', '\u00f0' -> folded.append('d');
      case '\u0131' -> folded.append('i');
      case '\u02bc' -> folded.append('\''); // the apostrophe that is a letter
      case '\u00e6' -> folded.append("ae");
      case '\u0153' -> folded.append("oe");
      default -> folded.appendCodePoint(c);
    }
  }
}
