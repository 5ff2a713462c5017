package grapevine.frontend.secondfactor;

import com.eatthepath.otp.TimeBasedOneTimePasswordGenerator;
import grapevine.common.security.SecretBox;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.security.InvalidKeyException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import javax.crypto.spec.SecretKeySpec;
import org.apache.commons.codec.binary.Base32;

/**
 * The secret that an account shares with an authenticator app. Its codes follow RFC 6238 with the
 * settings that every app knows: SHA-1, six digits, and a new code every 30 seconds.
 *
 * @param base32 in capitals, without spaces or padding
 */
public record AppSecret(String base32) {
  public static final long STEP_MILLIS = 30_000;

  /** A longer name in a script such as Chinese might not fit into the QR code. */
  private static final int SITE_CHARS_MAX = 35;

  /** RFC 4226 recommends 160 bits, and requires 128. */
  private static final int NEW_BYTES = 20;

  private static final Pattern AT_LEAST_128_BITS = Pattern.compile("[A-Z2-7]{26,128}");
  private static final SecureRandom RANDOM = new SecureRandom();
  private static final TimeBasedOneTimePasswordGenerator TOTP =
      new TimeBasedOneTimePasswordGenerator();

  public static AppSecret random() {
    byte[] bytes = new byte[NEW_BYTES];
    RANDOM.nextBytes(bytes);
    return new AppSecret(new Base32().encodeToString(bytes));
  }

  /** Empty unless the text is base32, and long enough. */
  public static Optional<AppSecret> parse(String typed) {
    return Optional.of(TypedCode.clean(typed).replace("=", ""))
        .filter(AT_LEAST_128_BITS.asMatchPredicate())
        .map(AppSecret::new);
  }

  /** Empty if the secret was sealed with a cluster key that this shop never had. */
  public static Optional<AppSecret> open(SecretBox.Sealed sealed, String accountId, SecretBox box) {
    return box.open(purpose(accountId), sealed).map(AppSecret::new);
  }

  public SecretBox.Sealed seal(String accountId, SecretBox box) {
    return box.seal(purpose(accountId), base32);
  }

  public static long stepAt(long millis) {
    return Math.floorDiv(millis, STEP_MILLIS);
  }

  public String codeAt(long step) {
    SecretKeySpec key = new SecretKeySpec(new Base32().decode(base32), TOTP.getAlgorithm());
    try {
      return TOTP.generateOneTimePasswordString(
          key, Instant.ofEpochMilli(step * STEP_MILLIS), Locale.ROOT);
    } catch (InvalidKeyException e) {
      throw new IllegalStateException("HMAC takes a key of any length", e);
    }
  }

  /** The steps from {@code first} to {@code last} that have this code. */
  public List<Long> stepsWith(TypedCode code, long first, long last) {
    byte[] typed = code.text().getBytes(StandardCharsets.UTF_8);
    return LongStream.rangeClosed(first, last)
        .filter(step -> MessageDigest.isEqual(typed, codeAt(step).getBytes(StandardCharsets.UTF_8)))
        .boxed()
        .toList();
  }

  /** What an app reads from a QR code. It shows the site and the name beside the codes. */
  public String uri(String site, String accountName) {
    String issuer = encoded(site.substring(0, Math.min(site.length(), SITE_CHARS_MAX)).strip());
    return "otpauth://totp/%s:%s?secret=%s&issuer=%s"
        .formatted(issuer, encoded(accountName), base32, issuer);
  }

  @Override
  public String toString() {
    return "the secret of a second factor";
  }

  // Apps split the label at its colon, even an encoded one, and show a plus sign as it is.
  private static String encoded(String text) {
    return URLEncoder.encode(text.replace(':', ' '), StandardCharsets.UTF_8).replace("+", "%20");
  }

  private static String purpose(String accountId) {
    return "second factor of " + accountId;
  }
}
