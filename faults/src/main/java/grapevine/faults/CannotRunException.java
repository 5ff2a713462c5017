package grapevine.faults;

/** Thrown when a check cannot start or continue. The message says why, and how to fix it. */
final class CannotRunException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  CannotRunException(String message) {
    super(message, null, false, false);
  }
}
