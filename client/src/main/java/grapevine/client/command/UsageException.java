package grapevine.client.command;

import java.util.function.Supplier;

/**
 * The arguments are wrong. The client prints the message with the command's name, and ends with 2.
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
