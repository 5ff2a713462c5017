package grapevine.client.demo;

/** Thrown when one of the demo's checks fails, which ends the demo. */
public final class DemoFailed extends RuntimeException {
  private static final long serialVersionUID = 1L;

  DemoFailed(String message) {
    super(message);
  }

  static DemoFailed interrupted() {
    Thread.currentThread().interrupt();
    return new DemoFailed("It was interrupted.");
  }

  static void unless(boolean holds, String message) {
    if (!holds) {
      throw new DemoFailed(message);
    }
  }
}
