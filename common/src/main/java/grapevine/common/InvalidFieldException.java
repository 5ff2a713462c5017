package grapevine.common;

/** Thrown by the constructor of a record for a wrong field, so that the client learns which. */
public final class InvalidFieldException extends IllegalArgumentException {
  private static final long serialVersionUID = 1;

  private final String field;

  /**
   * @param field its name in JSON
   * @param detail for the client
   */
  public InvalidFieldException(String field, String detail) {
    super(detail);
    this.field = field;
  }

  public String field() {
    return field;
  }
}
