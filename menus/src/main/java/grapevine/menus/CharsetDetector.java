package grapevine.menus;

import grapevine.common.region.Region;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Detects the character encoding of a menu file from its bytes. The detector accepts only encodings
 * that the bytes prove, and the one in which the region's spreadsheets save, because statistical
 * detectors mistook short Chinese and Korean menus for Western ones.
 */
final class CharsetDetector {
  private static final Charset WINDOWS_1252 = Charset.forName("windows-1252");

  /** Enough to see whether every other byte is zero. */
  private static final int SAMPLE_BYTES = 2_000;

  private static final char REPLACEMENT = '\uFFFD';

  /** No Western word has so many accents in a row, but "Борщ со сметаной" and "酸辣湯" do. */
  private static final int FOREIGN_RUN = 5;

  /** By chance, up to so many times more bytes of a Chinese text fit UTF-8 than do not. */
  private static final int BROKEN_PART = 2;

  private static final Pattern OTHER_SCRIPT = Pattern.compile("[\\p{L}&&\\P{IsLatin}]");

  /** A Western "é" that is read as a Greek or Cyrillic letter stands inside a Latin word. */
  private static final Pattern MIXED_SCRIPTS =
      Pattern.compile("(?<=[a-zA-Z])" + OTHER_SCRIPT + "|" + OTHER_SCRIPT + "(?=[a-z])");

  private static final MenuWords BY_LANGUAGE = new MenuWords("charsets");

  private CharsetDetector() {}

  static String decode(byte[] file, Region region) {
    if (startsWith(file, 0xEF, 0xBB, 0xBF)) {
      return new String(file, 3, file.length - 3, StandardCharsets.UTF_8);
    }
    if (startsWith(file, 0xFF, 0xFE)) {
      return new String(file, 2, file.length - 2, StandardCharsets.UTF_16LE);
    }
    if (startsWith(file, 0xFE, 0xFF)) {
      return new String(file, 2, file.length - 2, StandardCharsets.UTF_16BE);
    }
    int zerosAtEvenPlaces = zeros(file, 0);
    int zerosAtOddPlaces = zeros(file, 1);
    int most = Math.max(zerosAtEvenPlaces, zerosAtOddPlaces);
    if (most > Math.min(file.length, SAMPLE_BYTES) / 4) {
      boolean isBigEndian = zerosAtEvenPlaces > zerosAtOddPlaces;
      return new String(file, isBigEndian ? StandardCharsets.UTF_16BE : StandardCharsets.UTF_16LE);
    }
    if (isBinary(file)) {
      throw new FileRejectedException(FileRejectionReason.NOT_A_MENU);
    }
    String utf8 = new String(file, StandardCharsets.UTF_8);
    if (Arrays.equals(utf8.getBytes(StandardCharsets.UTF_8), file)) {
      return utf8; // Any replacement character was in the file: that is whole UTF-8, too.
    }
    long broken = utf8.chars().filter(c -> c == REPLACEMENT).count();
    long whole = utf8.chars().filter(c -> c >= 0x80 && c != REPLACEMENT).count();
    // A few bytes may have been damaged on the way. In other encodings, few fit.
    return broken < whole
        ? regional(file, region).filter(any -> broken * BROKEN_PART > whole).orElse(utf8)
        : regional(file, region).orElseGet(() -> western(file));
  }

  /** Empty if the bytes do not fit, or come from a computer that is set to a Western language. */
  private static Optional<String> regional(byte[] file, Region region) {
    return Stream.of(region.language() + "_" + region.country(), region.language())
        .map(BY_LANGUAGE::meaning)
        .filter(Objects::nonNull)
        .findFirst()
        .map(charset -> new String(file, Charset.forName(charset)))
        .filter(text -> text.indexOf(REPLACEMENT) < 0)
        .filter(text -> 2 * count(MIXED_SCRIPTS, text) <= count(OTHER_SCRIPT, text));
  }

  private static long count(Pattern pattern, String text) {
    return pattern.matcher(text).results().count();
  }

  /** Pictures, PDFs and old spreadsheets are full of control characters; a text has hardly any. */
  private static boolean isBinary(byte[] file) {
    int controls = 0;
    for (byte b : file) {
      // A terminal's colours and links are written with the escape and the bell.
      controls += b >= 0 && b < ' ' && "\n\r\t\033\007".indexOf(b) < 0 ? 1 : 0;
    }
    return controls > file.length / 50;
  }

  private static String western(byte[] file) {
    String text = new String(file, WINDOWS_1252);
    int others = 0; // in a row, that are not ASCII
    int letters = 0;
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c == REPLACEMENT) {
        throw new FileRejectedException(
            FileRejectionReason.ENCODING_UNKNOWN); // a byte that Windows-1252 does not have
      }
      others = c < 0x80 ? 0 : others + 1;
      letters = c < 0x80 ? 0 : letters + (Character.isLetter(c) ? 1 : 0);
      if (others >= FOREIGN_RUN && letters > 1) {
        throw new FileRejectedException(FileRejectionReason.ENCODING_UNKNOWN);
      }
    }
    return text;
  }

  private static int zeros(byte[] file, int first) {
    int zeros = 0;
    for (int i = first; i < Math.min(file.length, SAMPLE_BYTES); i += 2) {
      zeros += file[i] == 0 ? 1 : 0;
    }
    return zeros;
  }

  private static boolean startsWith(byte[] file, int... start) {
    if (file.length < start.length) {
      return false;
    }
    for (int i = 0; i < start.length; i++) {
      if ((file[i] & 0xFF) != start[i]) {
        return false;
      }
    }
    return true;
  }
}
