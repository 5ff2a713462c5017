package grapevine.common;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.tika.detect.BOMDetector;
import org.apache.tika.detect.CompositeEncodingDetector;
import org.apache.tika.detect.EncodingDetector;
import org.apache.tika.detect.EncodingResult;
import org.apache.tika.io.TikaInputStream;
import org.apache.tika.metadata.Metadata;
import org.apache.tika.ml.chardetect.MojibusterEncodingDetector;
import org.apache.tika.ml.chardetect.StructuralEncodingRules;
import org.apache.tika.parser.ParseContext;
import org.jspecify.annotations.NullMarked;

/**
 * Turns a file that a person has saved into text, with Apache Tika's detector of encodings. In a
 * short file, Tika recognises Unicode and tells Latin letters from others, but it confuses similar
 * code pages. So the caller names the code pages that it expects. Thread-safe.
 */
@NullMarked
public final class TextDecoder {
  /** What "plain text" means to Windows in Western Europe and America. */
  public static final Charset WESTERN = Charset.forName("windows-1252");

  private static final Pattern OTHER_SCRIPT =
      Pattern.compile("[\\p{L}&&\\P{IsLatin}&&\\P{IsCommon}]");

  /** Tika reads only the first 16 KB, so whole blocks of ASCII at the start are skipped. */
  private static final int BLOCK_BYTES = 4_096;

  /** Judges a text by what the caller knows about such files. */
  public interface Check {
    boolean accepts(String text, boolean isBestGuess);
  }

  private TextDecoder() {}

  /**
   * The texts that the file can hold, without a byte order mark. A file in Unicode has one. Another
   * file has one for each code page that fits, in the given order. If there is none, the caller
   * should ask for a file in UTF-8.
   */
  public static List<String> readings(byte[] file, List<Charset> codePages) {
    return readings(file, codePages, (text, isBestGuess) -> true);
  }

  /** The same, but a text in a code page must also pass the check. */
  public static List<String> readings(byte[] file, List<Charset> codePages, Check check) {
    List<Charset> detected = detect(file);
    Optional<Charset> unicode =
        detected.stream().filter(it -> it.name().startsWith("UTF-")).findFirst();
    if (unicode.isPresent()) {
      return List.of(new String(file, unicode.get()).replaceFirst("^\\uFEFF", ""));
    }
    List<String> guesses = decode(file, detected);
    List<Boolean> scripts = guesses.stream().map(TextDecoder::isLatin).toList();
    if (scripts.isEmpty() && isDamagedUtf8(file)) {
      return List.of(new String(file, StandardCharsets.UTF_8));
    }
    return decode(file, codePages).stream()
        .filter(text -> scripts.isEmpty() || scripts.contains(isLatin(text)))
        .filter(text -> check.accepts(text, guesses.indexOf(text) == 0))
        .toList();
  }

  /** The encodings that Tika thinks possible. */
  private static List<Charset> detect(byte[] file) {
    int first = IntStream.range(0, file.length).filter(i -> file[i] <= 0).findFirst().orElse(-1);
    if (first < 0) {
      return List.of(StandardCharsets.UTF_8);
    }
    byte[] rest = Arrays.copyOfRange(file, first - first % BLOCK_BYTES, file.length);
    try (TikaInputStream in = TikaInputStream.get(rest)) {
      return Tika.DETECTOR.detect(in, new Metadata(), new ParseContext()).stream()
          .map(EncodingResult::getDecodeAs)
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Leaves out the encodings in which the bytes are not valid. */
  private static List<String> decode(byte[] file, List<Charset> charsets) {
    return charsets.stream()
        .map(charset -> new String(file, charset))
        .filter(text -> text.indexOf('\uFFFD') < 0)
        .distinct()
        .toList();
  }

  /**
   * In a code page, one damaged byte would turn every accent of the file into two wrong letters.
   */
  private static boolean isDamagedUtf8(byte[] file) {
    return StructuralEncodingRules.countUtf8Sequences(file)
        > StructuralEncodingRules.countUtf8Errors(file);
  }

  private static boolean isLatin(String text) {
    return !OTHER_SCRIPT.matcher(text).find();
  }

  /** A class of its own, so that a process whose files are plain ASCII does not load the model. */
  private static final class Tika {
    static final EncodingDetector DETECTOR = newDetector();

    private static EncodingDetector newDetector() {
      try {
        return new CompositeEncodingDetector(
            List.of(new BOMDetector(), new MojibusterEncodingDetector()));
      } catch (IOException e) {
        throw new UncheckedIOException("Tika's model of encodings is missing", e);
      }
    }
  }
}
