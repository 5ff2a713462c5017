package grapevine.menus;

import com.ibm.icu.text.UnicodeSet;
import com.ibm.icu.util.LocaleData;
import com.ibm.icu.util.ULocale;
import grapevine.common.TextDecoder;
import grapevine.common.region.Region;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The text of a menu file, which is in Unicode or as the region's spreadsheets save it. */
@NullMarked
final class MenuText {
  private static final MenuWords CODE_PAGES_BY_LANGUAGE = new MenuWords("charsets");

  /** Menus everywhere borrow words from these languages. */
  private static final List<String> MENU_LANGUAGES = List.of("de", "es", "fr", "it", "pt");

  /** A code page of the Mac or of DOS, read as one of Windows, leaves these inside words. */
  private static final Pattern BROKEN_WORD =
      Pattern.compile("[a-z][ŠŽŸŒÕ]|[A-Za-z][ŠŽŸŒˆ‰‡†‹‚ƒ„§¤¿³¹]+[a-z]");

  private MenuText() {}

  static String of(byte[] file, Region region) {
    List<String> texts = readings(file, region);
    if (isBinary(texts.isEmpty() ? new String(file, StandardCharsets.ISO_8859_1) : texts.get(0))) {
      throw new FileRejectedException(FileRejectionReason.NOT_A_MENU);
    }
    if (texts.isEmpty()) {
      throw new FileRejectedException(FileRejectionReason.ENCODING_UNKNOWN);
    }
    return texts.get(0);
  }

  /** In the encoding of one of the file's {@link #spellings}. */
  static String in(String encoding, byte[] file, Region region) {
    if (spellings(file, region).stream().noneMatch(it -> it.encoding().equals(encoding))) {
      throw new FileRejectedException(FileRejectionReason.ENCODING_UNKNOWN);
    }
    return new String(file, Charset.forName(encoding));
  }

  /** The first is the one that {@link #of} guesses. Empty if no word is in doubt. */
  static List<Spelling> spellings(byte[] file, Region region) {
    List<Spelling> spellings = new ArrayList<>();
    for (String text : readings(file, region)) {
      codePages(region).stream()
          .filter(codePage -> new String(file, codePage).equals(text))
          .findFirst()
          .filter(codePage -> !isBinary(text))
          .ifPresent(codePage -> spellings.add(Spelling.of(codePage.name(), text)));
    }
    return spellings.stream().anyMatch(Spelling::hasLetters) ? spellings : List.of();
  }

  private static List<String> readings(byte[] file, Region region) {
    return TextDecoder.readings(
        file,
        codePages(region),
        (text, isBestGuess) ->
            !BROKEN_WORD.matcher(text).find() && (isBestGuess || hasUsualLetters(text, region)));
  }

  /** The region's own comes first. Everywhere, some computers are set to a Western language. */
  private static List<Charset> codePages(Region region) {
    Stream<Charset> own =
        Stream.of(region.language() + "_" + region.country(), region.language())
            .map(CODE_PAGES_BY_LANGUAGE::meaning)
            .filter(Objects::nonNull)
            .limit(1)
            .map(Charset::forName);
    return Stream.concat(own, Stream.of(TextDecoder.WESTERN)).toList();
  }

  /** Tika is unsure about the few accents of a menu, so we ask whether they belong in one. */
  private static boolean hasUsualLetters(String text, Region region) {
    UnicodeSet unusual = new UnicodeSet("[[:Latin:]-[ºª]]");
    Stream.concat(Stream.of(region.language(), "en"), MENU_LANGUAGES.stream())
        .forEach(
            language ->
                unusual.removeAll(
                    LocaleData.getExemplarSet(new ULocale(language), UnicodeSet.CASE_INSENSITIVE)));
    return unusual.containsNone(text);
  }

  /** Pictures, PDFs and old spreadsheets are full of control characters; a text has hardly any. */
  private static boolean isBinary(String text) {
    // A terminal's colours and links are written with the escape and the bell.
    return text.chars().filter(c -> c < ' ' && "\n\r\t\033\007".indexOf(c) < 0).count()
        > text.length() / 50;
  }
}
