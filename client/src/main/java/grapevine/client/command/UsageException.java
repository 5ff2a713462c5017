package grapevine.client.command;

import java.util.function.Supplier;

/**
 * Thrown when a command's arguments are invalid. The client prints the command's name and the
 * message, and exits with code 2.
 */
final class UsageException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  UsageException(String message) {
    super(message, null, false, false);
  }

  /** Reads an argument. If the reader refuses it, its message is that of the usage error. */
  static <T> T ifRefused(Supplier<T> reader) {
    try {
      return reader.get();
    } catch (IllegalArgumentException e) {
      throw new UsageException(e.getMessage());
    }
  }
}
