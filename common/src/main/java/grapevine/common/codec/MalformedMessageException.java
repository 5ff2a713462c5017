package grapevine.common.codec;

/**
 * Thrown when encoded bytes are truncated, corrupt or over a size limit. No part of the message has
 * been used.
 */
public final class MalformedMessageException extends Exception {
  private static final long serialVersionUID = 1;

  public MalformedMessageException(String message) {
    super(message);
  }
}
