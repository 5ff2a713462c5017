package grapevine.common.machine;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * What a front end or a command asks a machine of {@code serve} about problems and backups. The
 * machine's answer is the body of the public API's response.
 *
 * @param by the operator's account; null for the cluster's credential
 * @param backups only with {@link Kind#SET_BACKUPS} and {@link Kind#OLD_BACKUPS_DELETED}
 * @param pingUrl only with {@link Kind#SET_PING}; null stops the pings
 * @param language the tag of the reader's language; null, and then not written, for English
 */
public record OfficeCall(
    Kind kind,
    @Nullable String by,
    @Nullable BackupEdit backups,
    @Nullable String pingUrl,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String language) {
  public static final String PATH = "/machine/office";

  public enum Kind {
    PROBLEMS,
    SET_PING,
    BACKUPS,
    SET_BACKUPS,
    DECLINE_BACKUPS,
    OLD_BACKUPS_DELETED,
    KIT,
    REVOKE_KIT,
    OPERATORS,
    DRILL
  }

  /**
   * A destination as an operator types it.
   *
   * @param secret null or blank to keep the stored one
   */
  public record BackupEdit(
      @Nullable String destination,
      @Nullable String accessKeyId,
      @Nullable String secret,
      @Nullable String region,
      @Nullable Integer keepDays) {
    @Override
    public String toString() {
      return "a destination for backups";
    }
  }

  public static OfficeCall of(Kind kind) {
    return new OfficeCall(kind, null, null, null, null);
  }
}
