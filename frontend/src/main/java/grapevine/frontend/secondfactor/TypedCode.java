package grapevine.frontend.secondfactor;

import java.text.Normalizer;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** An app's code or a recovery code, without the spaces, dashes and case that people add. */
public record TypedCode(String text) {
  private static final Pattern SEPARATORS = Pattern.compile("[\\s\\p{Z}\\p{Pd}\\p{Cf}]");
  private static final Pattern APP_CODE = Pattern.compile("[0-9]{6}");

  /** Empty if nothing was typed. */
  public static Optional<TypedCode> of(@Nullable String typed) {
    return Optional.ofNullable(typed)
        .map(TypedCode::clean)
        .filter(text -> !text.isEmpty())
        .map(TypedCode::new);
  }

  public boolean isFromApp() {
    return APP_CODE.matcher(text).matches();
  }

  @Override
  public String toString() {
    return "a code";
  }

  static String clean(String typed) {
    String plain = Normalizer.normalize(typed, Normalizer.Form.NFKC);
    return SEPARATORS.matcher(plain).replaceAll("").toUpperCase(Locale.ROOT);
  }
}
