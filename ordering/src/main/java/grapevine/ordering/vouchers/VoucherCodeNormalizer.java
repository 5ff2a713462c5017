package grapevine.ordering.vouchers;

import grapevine.common.InvalidFieldException;
import java.text.Normalizer;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** Converts the codes of issued vouchers to one spelling, in capital letters. */
public final class VoucherCodeNormalizer {
  private static final Pattern SPELLING = Pattern.compile("[A-Z0-9][A-Z0-9-]{2,31}");

  private static final Pattern OF_OFFER =
      Pattern.compile("[\\p{L}\\p{Nd}][\\p{L}\\p{M}\\p{Nd}-]{2,31}");

  private VoucherCodeNormalizer() {}

  /** Empty when no issued voucher can have this code. */
  public static Optional<String> parse(String typed) {
    return Optional.ofNullable(typed)
        .map(text -> text.strip().toUpperCase(Locale.ROOT))
        .filter(code -> SPELLING.matcher(code).matches());
  }

  /** A restaurant's own code may have the letters of any language. */
  public static String requireOfOffer(String typed) {
    String code = Normalizer.normalize(typed.strip().toUpperCase(Locale.ROOT), Normalizer.Form.NFC);
    if (!OF_OFFER.matcher(code).matches()) {
      throw new InvalidFieldException("code", "code must be 3 to 32 letters, digits and dashes");
    }
    return code;
  }

  public static String require(String typed) {
    return parse(typed)
        .orElseThrow(
            () ->
                new InvalidFieldException(
                    "code", "code must be 3 to 32 letters of A to Z, digits and dashes"));
  }
}
