package grapevine.ordering.outbox;

/**
 * What an {@link Action} is to do. It holds no personal data: its performer reads what it needs.
 *
 * @param id comes from the call id of its cause, so the same cause gives the same action
 * @param receiver who is called. The actions of one receiver do not hold up those of another
 * @param subject what it is about, such as an order's id
 * @param detail anything else that its performer needs; null if there is nothing
 */
public record Task(String id, Kind kind, String receiver, String subject, String detail) {
  /** Each has one {@link ActionPerformer}. Their numbers are on disks, so a new one comes last. */
  public enum Kind {
    PAYMENT,
    RECONCILIATION,
    WEBHOOK,
    MAIL,
    PUSH
  }
}
