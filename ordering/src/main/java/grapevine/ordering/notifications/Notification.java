package grapevine.ordering.notifications;

import grapevine.common.Hash128;
import grapevine.ordering.Bounds;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.OrderPayment;
import grapevine.ordering.outbox.Task;
import grapevine.ordering.payments.Refund;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;

/**
 * One notification to one person, as stored in an outbox task. A stored notification contains only
 * ids.
 *
 * @param subscriptionId null for an email
 * @param atMillis when it happened, or for an order for later when it is due
 */
public record Notification(
    String person,
    String subscriptionId,
    String orderId,
    NotificationType occasion,
    long atMillis) {
  /** Of the ids of its tasks. */
  public static final String PREFIX = "tell_";

  /** All mail goes to one server. */
  public static final String MAIL_SERVER = "mail";

  public Notification {
    Bounds.required("person", person, Bounds.ID_CHARS);
    Bounds.optional("subscriptionId", subscriptionId, Bounds.ID_CHARS);
    DerivedIds.requireOrderId(orderId);
    Bounds.present("occasion", occasion);
  }

  public static boolean isIn(Task task) {
    return task.id().startsWith(PREFIX);
  }

  public static Notification in(Task task) {
    String[] parts = task.detail().split(" ", 3);
    return new Notification(
        parts[2],
        task.kind() == Task.Kind.PUSH ? task.receiver() : null,
        task.subject(),
        NotificationType.valueOf(parts[0]),
        Long.parseLong(parts[1]));
  }

  /**
   * The refunds that this notification is about, as far as they are still made, or still unpaid.
   */
  public List<OrderPayment.Refunded> refundsOf(Order order) {
    String at = Rfc3339.ofMillis(atMillis);
    boolean isFailure = occasion == NotificationType.REFUND_FAILED;
    return Stream.ofNullable(order.payment())
        .flatMap(payment -> payment.refunds().stream())
        .filter(refund -> refund.at().equals(at) && isUnpaid(refund) == isFailure)
        .toList();
  }

  /** A refund that has failed or was cancelled in a surprise shows as STOPPED. */
  private static boolean isUnpaid(OrderPayment.Refunded refund) {
    return refund.state() == Refund.State.FAILED || refund.state() == Refund.State.STOPPED;
  }

  /** A kitchen or a courier is told when there is something to do, and a customer at once. */
  long dueAtMillis(long nowMillis) {
    return occasion == NotificationType.NEW_ORDER || occasion == NotificationType.OFFER
        ? atMillis
        : nowMillis;
  }

  /** The same message always has the same id, which can serve as that of an email. */
  public Task task() {
    String detail = occasion + " " + atMillis + " " + person;
    String receiver = subscriptionId == null ? MAIL_SERVER : subscriptionId;
    byte[] parts = (receiver + "/" + orderId + "/" + detail).getBytes(StandardCharsets.UTF_8);
    return new Task(
        PREFIX + Hash128.of("grapevine/telling/1", parts).base32(),
        subscriptionId == null ? Task.Kind.MAIL : Task.Kind.PUSH,
        receiver,
        orderId,
        detail);
  }
}
