package grapevine.frontend.http;

/**
 * The destination to which server-sent events are written. Only one write to the stream may run at
 * a time.
 */
public interface EventSink {
  /** Must be called once, before the first write. */
  void own(EventStream.Owner owner);

  /**
   * @param events whole events, as they are on the wire
   */
  void send(byte[] events);

  /** Sends a comment, so that the client and any proxy see that the stream is alive. */
  void sendKeepAlive();

  /** Whether a write is running. Until it has finished, nothing else may be written. */
  boolean isWriting();

  /** Closes the stream if the client has hung up. Otherwise only a later write would show that. */
  void closeIfLeft();

  /** Ends the response properly, or cuts it off if the client is not reading. */
  void close();
}
