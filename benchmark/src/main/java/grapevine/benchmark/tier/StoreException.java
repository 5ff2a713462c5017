package grapevine.benchmark.tier;

/** Thrown when the order store fails. The order may or may not have been stored. */
final class StoreException extends RuntimeException {
  private static final long serialVersionUID = 1;

  StoreException(String message) {
    super(message);
  }

  StoreException(String message, Throwable cause) {
    super(message, cause);
  }
}
