package grapevine.ordering.accounts;

import grapevine.common.Hash128;
import grapevine.common.InvalidJsonException;
import grapevine.common.Json;
import grapevine.common.security.ClusterKey;
import grapevine.common.security.KeyPurpose;
import grapevine.common.security.MacKey;
import grapevine.common.security.TokenRefusal;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Signs and verifies the sessions that clients send. A session token is the base64url encoding of
 * the session and a MAC. A session token is not encrypted, because it contains no secret. A session
 * token does not show whether the session was ended by logout. Thread-safe.
 */
public final class SessionSigner {
  public static final int TEXT_LENGTH_MAX = 2048;
  public static final long LIFETIME_MILLIS = TimeUnit.HOURS.toMillis(12);

  /** The clocks of two front ends may differ by this much. */
  private static final long CLOCK_ERROR_MILLIS = TimeUnit.DAYS.toMillis(1);

  private static final int MAC_BYTES = 32;
  private static final int LINK_BYTES = 16;

  private final MacKey key;
  private final Optional<SessionSigner> ofPreviousKey;

  /** The result of verifying a client's session. */
  public sealed interface Verdict {
    record Valid(Session session) implements Verdict {}

    record Refused(TokenRefusal refusal) implements Verdict {}
  }

  public SessionSigner(ClusterKey clusterKey) {
    key = clusterKey.keyFor(KeyPurpose.SESSION);
    ofPreviousKey = clusterKey.previous().map(SessionSigner::new);
  }

  public String sign(Session session) {
    return key.sign(Json.bytes(session), MAC_BYTES);
  }

  /** It is never taken for a session, because it is a JSON array and a session is an object. */
  public String sign(KnownDevice device) {
    return key.sign(Json.bytes(device.logins()), MAC_BYTES);
  }

  /** Has no logins unless this key has signed the text as a device. */
  public KnownDevice deviceOf(String text) {
    return key.verify(text, MAC_BYTES)
        .filter(body -> body[0] == '[')
        .map(body -> new KnownDevice(List.of(Json.readOwn(body, KnownDevice.Login[].class))))
        .orElse(KnownDevice.NONE);
  }

  /**
   * The secret of the link that this call makes. A retry gets the same one, and nobody can compute
   * it without the key. It is never the MAC of a session, because sessions begin with a brace.
   */
  public String linkSecret(Hash128 callId) {
    return HexFormat.of().formatHex(key.mac("link/" + callId.hex()), 0, LINK_BYTES);
  }

  /** Empty unless this is a tablet's session that was valid until the kit was revoked. */
  public Optional<Session> ofTabletBeforeRevocation(String text, long nowMillis) {
    return ofPreviousKey.flatMap(
        previous ->
            previous.verify(text, nowMillis) instanceof Verdict.Valid valid
                ? Optional.of(valid.session()).filter(it -> Tablet.isId(it.accountId()))
                : previous.ofTabletBeforeRevocation(text, nowMillis));
  }

  /** A front end whose clock was far ahead has made it. A tablet's session never expires anyway. */
  private static boolean isFromFuture(Session session, long nowMillis) {
    return session.expiresAtMillis() > nowMillis + LIFETIME_MILLIS + CLOCK_ERROR_MILLIS
        && !Tablet.isId(session.accountId());
  }

  public Verdict verify(String text, long nowMillis) {
    Optional<byte[]> body =
        text.length() > TEXT_LENGTH_MAX ? Optional.empty() : key.verify(text, MAC_BYTES);
    if (body.isEmpty()) {
      return new Verdict.Refused(TokenRefusal.INVALID);
    }
    try {
      Session session = Json.readOwn(body.get(), Session.class);
      return session.expiresAtMillis() <= nowMillis || isFromFuture(session, nowMillis)
          ? new Verdict.Refused(TokenRefusal.EXPIRED)
          : new Verdict.Valid(session);
    } catch (InvalidJsonException e) {
      return new Verdict.Refused(TokenRefusal.INVALID);
    }
  }
}
