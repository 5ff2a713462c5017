package grapevine.common;

import com.ibm.icu.text.IDNA;
import java.net.IDN;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * Converts host names to ASCII as browsers do (UTS 46, non-transitional). The JDK follows IDNA
 * 2003, which respells ß and ς, and so arrives at somebody else's domain.
 */
@NullMarked
public final class HostNames {
  private static final int OPTIONS =
      IDNA.NONTRANSITIONAL_TO_ASCII | IDNA.USE_STD3_RULES | IDNA.CHECK_BIDI | IDNA.CHECK_CONTEXTJ;

  /** Names such as my--shop exist, and browsers open them. */
  private static final Set<IDNA.Error> TOLERATED = Set.of(IDNA.Error.HYPHEN_3_4);

  private HostNames() {}

  /** In lower case. Empty if the text is no host name. */
  public static Optional<String> toAscii(String typed) {
    if (typed.chars().allMatch(c -> c < 0x80)) {
      return checked(typed);
    }
    IDNA.Info info = new IDNA.Info();
    String ascii =
        IDNA.getUTS46Instance(OPTIONS).nameToASCII(typed, new StringBuilder(), info).toString();
    return TOLERATED.containsAll(info.getErrors()) ? Optional.of(ascii) : Optional.empty();
  }

  /** For text that may hold a host name, in which a final Σ becomes σ, and not ς as in a word. */
  public static String toLowerCase(String text) {
    return text.replace('Σ', 'σ').toLowerCase(Locale.ROOT);
  }

  /** ICU would also refuse some names that begin with xn--, which stored addresses may have. */
  private static Optional<String> checked(String ascii) {
    try {
      return Optional.of(IDN.toASCII(toLowerCase(ascii), IDN.USE_STD3_ASCII_RULES));
    } catch (IllegalArgumentException noHost) {
      return Optional.empty();
    }
  }
}
