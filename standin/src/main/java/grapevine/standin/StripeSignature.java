package grapevine.standin;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.HexFormat;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Signs events as Stripe does: HMAC-SHA256 of the time, a dot and the body. */
public final class StripeSignature {
  private static final String HMAC = "HmacSHA256";

  private StripeSignature() {}

  /** The value of the header {@code Stripe-Signature}. */
  public static String header(String secret, byte[] body, long nowMillis) {
    long seconds = nowMillis / 1_000;
    try {
      Mac mac = Mac.getInstance(HMAC);
      mac.init(new SecretKeySpec(secret.getBytes(StandardCharsets.UTF_8), HMAC));
      mac.update((seconds + ".").getBytes(StandardCharsets.UTF_8));
      return "t=" + seconds + ",v1=" + HexFormat.of().formatHex(mac.doFinal(body));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every JDK has " + HMAC, e);
    }
  }
}
