package grapevine.launcher;

/**
 * Ends the launcher with an exit code. The message is null if the reason has already been printed.
 */
final class LauncherException extends RuntimeException {
  static final int USAGE = 2;
  static final int INTERRUPTED = 130;
  private static final long serialVersionUID = 1;

  final int exitCode;

  LauncherException(String message) {
    this(1, message);
  }

  LauncherException(int exitCode, String message) {
    super(message);
    this.exitCode = exitCode;
  }
}
