package grapevine.protocol;

/**
 * A commit failed because the disk is full. Nothing was written and nothing is lost: the same
 * commit can be retried, and succeeds once disk space is free.
 */
public final class DiskFullException extends RuntimeException {
  private static final long serialVersionUID = 1;

  public DiskFullException(String message, Throwable cause) {
    super(message, cause);
  }
}
