package grapevine.database;

/**
 * Thrown when the data directory cannot be opened as requested; its files are left unchanged. The
 * message tells the operator what to do.
 */
public final class DatabaseRefusedException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final boolean isNewer;

  DatabaseRefusedException(String message) {
    this(message, null, false);
  }

  DatabaseRefusedException(String message, Throwable cause) {
    this(message, cause, false);
  }

  private DatabaseRefusedException(String message, Throwable cause, boolean isNewer) {
    super(message, cause);
    this.isNewer = isNewer;
  }

  static DatabaseRefusedException ofNewerRelease(String message) {
    return new DatabaseRefusedException(message, null, true);
  }

  /** Whether nothing is wrong with the data, but a newer release has written it. */
  public boolean isNewer() {
    return isNewer;
  }
}
