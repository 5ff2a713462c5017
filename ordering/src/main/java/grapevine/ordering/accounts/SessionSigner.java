package grapevine.ordering.accounts;

import grapevine.common.Hash128;
import grapevine.common.Json;
import grapevine.common.JsonRefused;
import grapevine.common.security.ClusterKey;
import grapevine.common.security.KeyPurpose;
import grapevine.common.security.MacKey;
import grapevine.common.security.TokenRefusal;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.concurrent.TimeUnit;

/**
 * Signs and verifies the sessions that clients send. The text is base64url of the session and a
 * MAC. It is not encrypted, because it contains no secret. It does not show whether the session was
 * ended by logout. Safe for any number of threads.
 */
public final class SessionSigner {
  public static final int TEXT_LENGTH_MAX = 2048;
  public static final long LIFETIME_MILLIS = TimeUnit.HOURS.toMillis(12);

  private static final int MAC_BYTES = 32;
  private static final int LINK_BYTES = 16;

  private final MacKey key;

  /** The result of verifying a client's session. */
  public sealed interface Verdict {
    record Valid(Session session) implements Verdict {}

    record Refused(TokenRefusal refusal) implements Verdict {}
  }

  public SessionSigner(ClusterKey clusterKey) {
    key = clusterKey.keyFor(KeyPurpose.SESSION);
  }

  public String sign(Session session) {
    byte[] body = Json.bytes(session);
    byte[] signed = Arrays.copyOf(body, body.length + MAC_BYTES);
    System.arraycopy(macOf(body, body.length), 0, signed, body.length, MAC_BYTES);
    return Base64.getUrlEncoder().withoutPadding().encodeToString(signed);
  }

  /**
   * The secret of the link that this call makes. A retry gets the same one, and nobody can compute
   * it without the key. It is never the MAC of a session, because sessions begin with a brace.
   */
  public String linkSecret(Hash128 callId) {
    byte[] named = ("link/" + callId.hex()).getBytes(StandardCharsets.UTF_8);
    return HexFormat.of().formatHex(macOf(named, named.length), 0, LINK_BYTES);
  }

  public Verdict verify(String text, long nowMillis) {
    if (text.length() > TEXT_LENGTH_MAX) {
      return new Verdict.Refused(TokenRefusal.INVALID);
    }
    try {
      return verify(Base64.getUrlDecoder().decode(text), nowMillis);
    } catch (IllegalArgumentException | JsonRefused e) {
      return new Verdict.Refused(TokenRefusal.INVALID);
    }
  }

  // The MAC is checked first. Before that, the session is not even parsed.
  private Verdict verify(byte[] bytes, long nowMillis) {
    int length = bytes.length - MAC_BYTES;
    if (length <= 0) {
      return new Verdict.Refused(TokenRefusal.INVALID);
    }
    byte[] shown = Arrays.copyOfRange(bytes, length, bytes.length);
    if (!MessageDigest.isEqual(macOf(bytes, length), shown)) {
      return new Verdict.Refused(TokenRefusal.INVALID);
    }
    Session session = Json.readOwn(Arrays.copyOf(bytes, length), Session.class);
    return session.expiresAtMillis() <= nowMillis
        ? new Verdict.Refused(TokenRefusal.EXPIRED)
        : new Verdict.Valid(session);
  }

  private byte[] macOf(byte[] bytes, int length) {
    return Arrays.copyOf(key.mac(bytes, length), MAC_BYTES);
  }
}
