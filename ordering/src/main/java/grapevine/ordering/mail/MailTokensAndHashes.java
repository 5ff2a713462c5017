package grapevine.ordering.mail;

import grapevine.common.security.ClusterKey;
import grapevine.common.security.MacKey;
import grapevine.ordering.Bounds;
import grapevine.ordering.accounts.OneTimeLink;
import grapevine.ordering.text.EmailParser;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;

/**
 * Derives the secrets in email links, and the hashes of addresses, from the cluster key. As a
 * result, logs and backups contain no secrets, and cannot be used to test guessed email addresses.
 * Thread-safe.
 */
public final class MailTokensAndHashes {
  private static final int BYTES = 16;

  private final ClusterKey clusterKey;
  private final MacKey permanentKey;
  private final MacKey linkKey;

  public MailTokensAndHashes(ClusterKey clusterKey) {
    this.clusterKey = clusterKey;
    permanentKey = clusterKey.mailKey();
    linkKey = clusterKey.mailLinkKey();
  }

  /**
   * The keyed hashes that facts store in place of an email address.
   *
   * @param address the hash of exactly this address
   * @param mailbox the same for all spellings that reach one mailbox
   */
  public record Hashes(String address, String mailbox) {
    public Hashes {
      Bounds.required("address", address, Bounds.ID_CHARS);
      Bounds.required("mailbox", mailbox, Bounds.ID_CHARS);
    }
  }

  public Hashes hashes(String address) {
    return new Hashes(
        mac(permanentKey, "address", address),
        mac(permanentKey, "mailbox", EmailParser.mailbox(address)));
  }

  public String network(String network) {
    return mac(permanentKey, "network", network);
  }

  /** The secret of the {@link OneTimeLink} that this task mails. */
  public String resetSecret(String taskId) {
    return mac(linkKey, "reset", taskId);
  }

  /** Shows one order, and allows nothing else. */
  public String orderSecret(String orderId) {
    return orderId + "." + mac(linkKey, "order", orderId);
  }

  /** A customer can still follow an order that was open when the cluster key was replaced. */
  public boolean isOrderSecret(String shown, long nowMillis) {
    return clusterKey.withThoseInGrace(nowMillis).stream()
        .anyMatch(key -> isSame(new MailTokensAndHashes(key).orderSecret(subjectOf(shown)), shown));
  }

  /** It outlasts the cluster key, because every old mail must let its reader unsubscribe. */
  public String stopSecret(String mailbox) {
    return mailbox + "." + mac(permanentKey, "stop", mailbox);
  }

  /** Works only while the person has this address. */
  public String confirmSecret(String personId, String address) {
    return personId + "." + mac(linkKey, "confirm", personId + " " + address);
  }

  /** What a secret says that it is about. Only {@link #isSame} shows whether that is true. */
  public static String subjectOf(String secret) {
    return secret.substring(0, Math.max(0, secret.lastIndexOf('.')));
  }

  /** Compares in constant time. */
  public static boolean isSame(String expected, String shown) {
    return MessageDigest.isEqual(
        expected.getBytes(StandardCharsets.UTF_8), shown.getBytes(StandardCharsets.UTF_8));
  }

  private static String mac(MacKey key, String purpose, String subject) {
    return HexFormat.of().formatHex(key.mac(purpose + "/" + subject), 0, BYTES);
  }
}
