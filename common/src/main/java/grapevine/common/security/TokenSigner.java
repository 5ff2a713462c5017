package grapevine.common.security;

import grapevine.common.codec.ByteSink;
import grapevine.common.codec.ByteSource;
import grapevine.common.codec.MalformedMessageException;
import grapevine.common.codec.WireCodec;
import grapevine.protocol.Token;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Signs and verifies causal tokens as clients carry them (R4): base64url of version, cluster id,
 * expiry, token and a MAC over all of it. Tokens are signed but not encrypted, so a client can read
 * its own token. Thread-safe.
 */
public final class TokenSigner {
  public static final int TEXT_LENGTH_MAX = 8192;
  public static final long LIFETIME_MILLIS = TimeUnit.DAYS.toMillis(7);

  private static final int VERSION = 1;
  private static final int MAC_BYTES = 16;
  private static final int BODY_BYTES_MAX = TEXT_LENGTH_MAX;

  private final MacKey key;
  private final byte[] clusterId;
  private final Optional<TokenSigner> previous;

  /** The result of verifying a token. */
  public sealed interface Verdict {
    record Valid(Token token) implements Verdict {}

    record Refused(TokenRefusal refusal) implements Verdict {}
  }

  public TokenSigner(ClusterKey clusterKey) {
    key = clusterKey.keyFor(KeyPurpose.TOKEN);
    clusterId = clusterKey.clusterIdBytes();
    previous = clusterKey.previous().map(TokenSigner::new);
  }

  /**
   * @param nowMillis since the epoch; the token is good for {@link #LIFETIME_MILLIS} from then
   */
  public String sign(Token token, long nowMillis) {
    ByteSink sink = new ByteSink();
    sink.putByte(VERSION);
    sink.putRaw(clusterId);
    sink.putLong(nowMillis + LIFETIME_MILLIS);
    sink.putBytes(WireCodec.encode(token), BODY_BYTES_MAX);
    String text = key.sign(sink.toBytes(), MAC_BYTES);
    if (text.length() > TEXT_LENGTH_MAX) {
      throw new IllegalStateException(
          "a token of " + text.length() + " characters, but the limit is " + TEXT_LENGTH_MAX);
    }
    return text;
  }

  public Verdict verify(String text, long nowMillis) {
    Optional<byte[]> signed =
        text.length() > TEXT_LENGTH_MAX ? Optional.empty() : key.verify(text, MAC_BYTES);
    try {
      return signed.isEmpty()
          ? ofReplacedKey(text, nowMillis)
          : read(new ByteSource(signed.get()), nowMillis);
    } catch (IllegalArgumentException | MalformedMessageException e) {
      return new Verdict.Refused(TokenRefusal.INVALID);
    }
  }

  /**
   * A token of a key that was replaced is no error. But it may be forged, and could make an update
   * wait for ever, so it counts as empty.
   */
  private Verdict ofReplacedKey(String text, long nowMillis) {
    Verdict verdict =
        previous
            .map(signer -> signer.verify(text, nowMillis))
            .orElse(new Verdict.Refused(TokenRefusal.INVALID));
    return verdict instanceof Verdict.Valid ? new Verdict.Valid(Token.EMPTY) : verdict;
  }

  private Verdict read(ByteSource source, long nowMillis) throws MalformedMessageException {
    int version = source.readByte();
    byte[] cluster = source.readRaw(clusterId.length);
    if (version != VERSION || !Arrays.equals(cluster, clusterId)) {
      throw new MalformedMessageException("the token belongs to a different version or cluster");
    }
    if (source.readLong() <= nowMillis) {
      return new Verdict.Refused(TokenRefusal.EXPIRED);
    }
    byte[] body = source.readBytes(BODY_BYTES_MAX);
    source.requireEnd();
    return new Verdict.Valid(WireCodec.decodeToken(body));
  }
}
