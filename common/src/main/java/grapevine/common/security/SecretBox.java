package grapevine.common.security;

import grapevine.common.Base64Url;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.Optional;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Encrypts the secrets that the cluster stores, with AES-256-GCM. The nonce is a MAC of the secret,
 * so a repeated request makes an equal operation, and different secrets never share a nonce.
 * Thread-safe.
 */
@NullMarked
public final class SecretBox {
  private static final int NONCE_BYTES = 12;
  private static final int TAG_BYTES = 16;

  private final String clusterId;
  private final SecretKeySpec key;
  private final MacKey nonces;
  private final Optional<SecretBox> previous;

  /**
   * An encrypted secret, as it is stored.
   *
   * @param clusterId names the cluster key that it was sealed with
   * @param text the nonce and the encrypted secret; empty if the reader may not have them
   */
  public record Sealed(String clusterId, String text) {
    public Sealed withheld() {
      return new Sealed(clusterId, "");
    }

    @Override
    public String toString() {
      return "a secret of cluster " + clusterId;
    }
  }

  /**
   * @param previous opens what was sealed before the cluster key was replaced
   */
  SecretBox(String clusterId, MacKey root, Optional<SecretBox> previous) {
    this.previous = previous;
    this.clusterId = clusterId;
    key = new SecretKeySpec(root.mac("encryption"), "AES");
    nonces = new MacKey(root.mac("nonces"));
  }

  /**
   * @param purpose what the secret is for. It opens only for the same purpose
   */
  public Sealed seal(String purpose, String secret) {
    byte[] nonce = Arrays.copyOf(nonces.mac(purpose + "\0" + secret), NONCE_BYTES);
    try {
      byte[] encrypted = cipher(Cipher.ENCRYPT_MODE, nonce, purpose).doFinal(utf8(secret));
      byte[] both = Arrays.copyOf(nonce, NONCE_BYTES + encrypted.length);
      System.arraycopy(encrypted, 0, both, NONCE_BYTES, encrypted.length);
      return new Sealed(clusterId, Base64Url.encode(both));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java runtime has AES-GCM", e);
    }
  }

  /** Empty if it was sealed with another cluster key or for another purpose, or was changed. */
  public Optional<String> open(String purpose, Sealed sealed) {
    byte[] both = Base64Url.decode(sealed.text()).orElse(new byte[0]);
    if (both.length < NONCE_BYTES + TAG_BYTES) {
      return Optional.empty();
    }
    try {
      byte[] secret =
          cipher(Cipher.DECRYPT_MODE, Arrays.copyOf(both, NONCE_BYTES), purpose)
              .doFinal(both, NONCE_BYTES, both.length - NONCE_BYTES);
      return Optional.of(new String(secret, StandardCharsets.UTF_8));
    } catch (AEADBadTagException e) {
      return previous.flatMap(box -> box.open(purpose, sealed));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java runtime has AES-GCM", e);
    }
  }

  /** Whether a cluster key that was replaced opens it. */
  public boolean isExposed(String purpose, @Nullable Sealed sealed) {
    return sealed != null && previous.flatMap(box -> box.open(purpose, sealed)).isPresent();
  }

  /** False after a restore with another cluster key. It also works for a withheld secret. */
  public boolean hasKeyOf(Sealed sealed) {
    return clusterId.equals(sealed.clusterId());
  }

  private Cipher cipher(int mode, byte[] nonce, String purpose) throws GeneralSecurityException {
    Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
    cipher.init(mode, key, new GCMParameterSpec(TAG_BYTES * Byte.SIZE, nonce));
    cipher.updateAAD(utf8(purpose));
    return cipher;
  }

  private static byte[] utf8(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
