package grapevine.serve.backup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.charset.Charset;
import java.text.Normalizer;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Undoes what editors and word processors do to a text when they save it. */
final class SavedText {
  /** What "plain text" means to older programs on Windows, on a Mac, and as "MS-DOS format". */
  private static final List<Charset> LEGACY =
      Stream.of("windows-1252", "x-MacRoman", "IBM850").map(Charset::forName).toList();

  /** Parts of the text can be seen in these formats, but they would be misread. */
  private static final Pattern DOCUMENT =
      Pattern.compile(
          "\\A(PK\\x03\\x04|\\xd0\\xcf\\x11\\xe0|\\x89PNG|%PDF-|bplist)"
              + "|(?i:\\A\\s*<(!doctype|\\?xml|html|head|meta|body|div|p|pre|span)[\\s>])"
              + "|(?im:^Content-(Transfer-Encoding: *(quoted-printable|base64)|Type: *text/html))");

  /** The small letters of Western Europe, and the punctuation of word processors. */
  private static final Pattern USUAL =
      Pattern.compile("[\u00df-\u00f6\u00f8-\u00fc\u00a0\u2013\u2014\u2019\u201c\u201d]");

  private SavedText() {}

  /**
   * The texts that the file can hold, the most likely first. Only a file that is not in Unicode has
   * more than one.
   *
   * @throws IllegalArgumentException with a message for people
   */
  static List<String> decode(byte[] file) {
    List<String> texts = inEachCharset(file).map(text -> text.replaceAll("\\p{Cf}", "")).toList();
    String text = texts.get(0);
    if (DOCUMENT.matcher(text).find() || DOCUMENT.matcher(new String(file, ISO_8859_1)).find()) {
      throw new IllegalArgumentException(
          "This is a document or an email, not a text file. Open it and save it as plain text, or copy its lines from 'Destination' to 'Backup password' into a new file.");
    }
    return text.startsWith("{\\rtf")
        ? List.of(RichText.plain(text).replaceAll("\\p{Cf}", ""))
        : texts;
  }

  /**
   * The text as it was before a word processor improved it.
   *
   * @param longDash what was typed for an em dash: usually two hyphens, but sometimes one
   */
  static String asTyped(String text, String longDash) {
    return Normalizer.normalize(reopened(text), Normalizer.Form.NFC)
        .replace("\u2014", longDash)
        .replaceAll("[\\p{Pd}\u2212]", "-")
        .replaceAll("[\u2018-\u201b]", "'")
        .replaceAll("\u00ab\\h?|\\h?\u00bb|[\u201c-\u201f]", "\"")
        .replace("\u2026", "...")
        .replaceAll("\\h", " ");
  }

  private static Stream<String> inEachCharset(byte[] file) {
    long even = zeros(file, 0);
    long odd = zeros(file, 1);
    if (Math.max(even, odd) > file.length / 4) {
      return Stream.of(new String(file, even > odd ? UTF_16BE : UTF_16LE));
    }
    String utf8 = new String(file, UTF_8);
    long broken = utf8.chars().filter(c -> c == '\ufffd').count();
    // In other encodings, hardly any bytes fit UTF-8. A few that do not are only damage.
    if (2 * broken <= utf8.chars().filter(c -> c > 0x7f).count()) {
      return Stream.of(utf8);
    }
    return LEGACY.stream()
        .map(charset -> new String(file, charset))
        .sorted(Comparator.comparingLong(text -> -USUAL.matcher(text).results().count()));
  }

  private static long zeros(byte[] file, int parity) {
    return IntStream.range(0, file.length).filter(i -> i % 2 == parity && file[i] == 0).count();
  }

  /** A program that takes UTF-8 for its own encoding shows, and saves, two characters for one. */
  private static String reopened(String text) {
    return LEGACY.stream()
        .filter(charset -> charset.newEncoder().canEncode(text))
        .map(charset -> new String(text.getBytes(charset), UTF_8))
        .filter(mended -> mended.indexOf('\ufffd') < 0)
        .findFirst()
        .orElse(text);
  }
}
