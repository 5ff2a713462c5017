package grapevine.serve.backup;

import grapevine.common.region.Phrase;
import grapevine.common.upkeep.RestorePlan;
import grapevine.database.DiskFullCheck;
import java.util.Map;

/** A backup or a restore has failed. The message holds no secret. */
public final class BackupFailure extends Exception {
  private static final long serialVersionUID = 1;

  /** The causes that a caller can do something about. */
  enum Kind {
    LOCKED,
    /** The process that has made the lock is gone. */
    STALE_LOCK,
    WRONG_PASSWORD,
    DAMAGED,
    NEWER_RELEASE,
    MISSING,
    OTHER
  }

  private final Kind kind;
  private final transient Phrase phrase;

  /** The message names the cause, and then says what to do. */
  BackupFailure(Kind kind, Phrase message) {
    super(message.toString(), null, false, false);
    this.kind = kind;
    this.phrase = message;
  }

  BackupFailure(Kind kind, String message) {
    this(kind, Phrase.of(message));
  }

  BackupFailure(Phrase message) {
    this(Kind.OTHER, message);
  }

  BackupFailure(String message) {
    this(Kind.OTHER, message);
  }

  /** For the exceptions of files and databases. */
  public static BackupFailure of(Exception e) {
    if (e instanceof BackupFailure failure) {
      return failure;
    }
    return DiskFullCheck.isMissingFor(e)
        ? new BackupFailure(
            "This machine's disk has no room for a copy of the database. Free some space.")
        : ofFiles(e);
  }

  static BackupFailure ofFiles(Object error) {
    return new BackupFailure(
        Phrase.of(
            "The files cannot be read or written ({{error}}). Check this machine's disk.",
            Map.of("error", error)));
  }

  Kind kind() {
    return kind;
  }

  RestorePlan.Failure forPlan() {
    return switch (kind) {
      case DAMAGED -> RestorePlan.Failure.DAMAGED;
      case NEWER_RELEASE -> RestorePlan.Failure.NEWER_RELEASE;
      default -> RestorePlan.Failure.OTHER;
    };
  }

  public Phrase phrase() {
    return phrase;
  }

  public String reason() {
    return String.valueOf(getMessage());
  }
}
