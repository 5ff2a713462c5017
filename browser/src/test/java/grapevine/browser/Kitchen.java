package grapevine.browser;

/** A test helper that acts as a restaurant's owner through the API. */
final class Kitchen {
  private static final String NAME = "Stack Yard";

  private final String frontEnd;
  private final String[] session;

  private Kitchen(String frontEnd, String[] session) {
    this.frontEnd = frontEnd;
    this.session = session;
  }

  /** The owner of the restaurant where {@link Customer} orders. */
  static Kitchen open(String frontEnd) {
    Workers.owner(frontEnd, NAME);
    return new Kitchen(frontEnd, Workers.session(frontEnd, NAME));
  }

  /** Sends one of the restaurant's commands, such as accept. */
  void does(String command, String orderId) {
    Workers.move(frontEnd, orderId, command, session);
  }

  void writes(String text, String orderId) {
    Workers.write(frontEnd, orderId, text, session);
  }
}
