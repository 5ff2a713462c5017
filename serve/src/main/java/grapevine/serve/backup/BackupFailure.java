package grapevine.serve.backup;

import grapevine.database.DiskFullCheck;

/** A backup or a restore has failed. The message holds no secret. */
public final class BackupFailure extends Exception {
  private static final long serialVersionUID = 1;

  /** The causes that a caller can do something about. */
  enum Kind {
    LOCKED,
    WRONG_PASSWORD,
    DAMAGED,
    OTHER
  }

  private final Kind kind;

  /** The message names the cause, and then says what to do. */
  BackupFailure(Kind kind, String message) {
    super(message, null, false, false);
    this.kind = kind;
  }

  BackupFailure(String message) {
    this(Kind.OTHER, message);
  }

  /** For the exceptions of files and databases. */
  public static BackupFailure of(Exception e) {
    if (e instanceof BackupFailure failure) {
      return failure;
    }
    return new BackupFailure(
        DiskFullCheck.isMissingFor(e)
            ? "This machine's disk has no room for a copy of the database. Free some space."
            : "The files cannot be read or written (" + e + "). Check this machine's disk.");
  }

  Kind kind() {
    return kind;
  }

  public String reason() {
    return String.valueOf(getMessage());
  }
}
