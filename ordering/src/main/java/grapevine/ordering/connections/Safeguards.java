package grapevine.ordering.connections;

import grapevine.common.security.SecretBox.Sealed;
import grapevine.ordering.Bounds;
import org.jspecify.annotations.Nullable;

/**
 * Where the shop sends its backups, and its pings while it is healthy.
 *
 * @param revision counts the changes, so that one that is based on an older state can be refused
 * @param declined whether an operator has chosen to do without backups
 */
public record Safeguards(
    long revision, @Nullable Backups backups, boolean declined, @Nullable String pingUrl) {
  public static final Safeguards NONE = new Safeguards(0, null, false, null);

  /**
   * @param destination as restic names a repository
   * @param secret S3's secret key or the SFTP password, sealed for {@link #secretPurpose}
   * @param kitSaved whether an operator has fetched the emergency kit for this destination
   */
  public record Backups(
      String destination,
      @Nullable String accessKeyId,
      @Nullable Sealed secret,
      @Nullable String region,
      int keepDays,
      boolean kitSaved) {
    public Backups {
      Bounds.required("destination", destination, Bounds.NOTE_CHARS);
    }

    /** It names the destination, so a stored secret cannot be sent to any other. */
    public static String secretPurpose(String destination) {
      return "backup secret for " + destination;
    }

    public Backups withKitSaved(boolean isSaved) {
      return new Backups(destination, accessKeyId, secret, region, keepDays, isSaved);
    }
  }

  public Safeguards {
    Bounds.optional("pingUrl", pingUrl, Bounds.NOTE_CHARS);
  }

  /**
   * @param other null declines backups
   */
  public Safeguards withBackups(@Nullable Backups other) {
    return new Safeguards(revision + 1, other, other == null, pingUrl);
  }

  Safeguards withSecretWithheld() {
    if (backups == null || backups.secret == null) {
      return this;
    }
    Backups shown =
        new Backups(
            backups.destination,
            backups.accessKeyId,
            backups.secret.withheld(),
            backups.region,
            backups.keepDays,
            backups.kitSaved);
    return new Safeguards(revision, shown, declined, pingUrl);
  }

  public Safeguards withPingUrl(@Nullable String other) {
    return new Safeguards(revision + 1, backups, declined, other);
  }
}
