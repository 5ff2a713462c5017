package grapevine.common.security;

import grapevine.common.Base64Url;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;

/**
 * Makes and verifies the ids of guests, who are customers without an account. A guest id is not
 * secret. A guest id's signature proves that this cluster issued the id to the client, so the
 * cluster sends only signed ids and accepts only verified ones. Guest ids never expire, so that
 * guests can always reach their orders.
 */
public final class GuestIdSigner {
  /** How the id of every guest begins. */
  public static final String PREFIX = "g-";

  public static final int TEXT_LENGTH_MAX = 128;

  private static final String CALLER_PREFIX = "t-";
  private static final int ID_BYTES = 16;
  private static final int MAC_BYTES = 16;
  private static final int NETWORK_BYTES = 8;

  private final ClusterKey clusterKey;
  private final MacKey signingKey;
  private final MacKey derivingKey;
  private final SecureRandom random = new SecureRandom();

  public GuestIdSigner(ClusterKey clusterKey) {
    this.clusterKey = clusterKey;
    signingKey = clusterKey.keyFor(KeyPurpose.GUEST_SIGNATURE);
    derivingKey = clusterKey.keyFor(KeyPurpose.GUEST_OF_KEY);
  }

  public String newGuest() {
    byte[] id = new byte[ID_BYTES];
    random.nextBytes(id);
    return guestId(id);
  }

  /**
   * The guest for a client's first write, derived from its key. A retry through any front end is
   * then the same guest.
   */
  public String guestOf(String idempotencyKey) {
    return guestId(derivingKey.mac(idempotencyKey));
  }

  /**
   * The customer who rings from this number. Without the cluster's key, nobody can test a guess of
   * the number against the id. It is never signed, so nobody can act as this customer.
   */
  public String callerOf(String number) {
    // Front ends that were invited earlier have no key for a new purpose. No idempotency key has a
    // space, so a client cannot get this MAC from guestOf.
    return CALLER_PREFIX
        + HexFormat.of().formatHex(derivingKey.mac("caller " + number), 0, ID_BYTES);
  }

  /** What an order stores of its internet address. The key outlasts a revoked kit. */
  public String networkOf(String address) {
    return HexFormat.of().formatHex(derivingKey.mac("network " + address), 0, NETWORK_BYTES);
  }

  /** Whether {@link #callerOf} can have made this id. */
  public static boolean isCaller(String customerId) {
    return customerId.startsWith(CALLER_PREFIX);
  }

  /** What the cluster stores of a PIN. Its key is the one that outlasts a revoked kit. */
  public String pinHashOf(String accountId, String digits) {
    return HexFormat.of().formatHex(derivingKey.mac("pin " + accountId + " " + digits));
  }

  public String sign(String guestId) {
    return guestId + "." + signatureOf(guestId);
  }

  /** Like {@link #verify}, but a key that was replaced a short time ago counts too. */
  public Optional<String> verifyWithGrace(String signed, long nowMillis) {
    return verify(signed)
        .or(
            () ->
                clusterKey.withThoseInGrace(nowMillis).stream()
                    .skip(1)
                    .flatMap(replaced -> new GuestIdSigner(replaced).verify(signed).stream())
                    .findFirst());
  }

  /** The guest id; empty if this cluster has not signed it. */
  public Optional<String> verify(String signed) {
    int dot = signed.lastIndexOf('.');
    if (dot < 0 || signed.length() > TEXT_LENGTH_MAX) {
      return Optional.empty();
    }
    // Only ids are ever signed, so the text before a valid signature needs no other check.
    String guestId = signed.substring(0, dot);
    byte[] expected = signatureOf(guestId).getBytes(StandardCharsets.UTF_8);
    byte[] shown = signed.substring(dot + 1).getBytes(StandardCharsets.UTF_8);
    return MessageDigest.isEqual(expected, shown) ? Optional.of(guestId) : Optional.empty();
  }

  private String signatureOf(String guestId) {
    byte[] mac = Arrays.copyOf(signingKey.mac(guestId), MAC_BYTES);
    return Base64Url.encode(mac);
  }

  private static String guestId(byte[] bytes) {
    return PREFIX + HexFormat.of().formatHex(bytes, 0, ID_BYTES);
  }
}
