package grapevine.client.command;

/**
 * The arguments are wrong. The client prints the message with the command's name, and ends with 2.
 */
final class UsageException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  UsageException(String message) {
    super(message, null, false, false);
  }
}
