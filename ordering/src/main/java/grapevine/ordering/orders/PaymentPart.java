package grapevine.ordering.orders;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.ordering.Bounds;
import grapevine.ordering.books.ReportedPaymentMethod;
import grapevine.ordering.books.Transfer;
import grapevine.ordering.payments.PaymentMethod;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * One of an order's payments.
 *
 * @param method null if nobody has said how it was paid at the door
 */
@NullMarked
@JsonInclude(JsonInclude.Include.NON_NULL)
public record PaymentPart(@Nullable PaymentMethod method, long pence) {
  private static final int RECORDED_MAX = 20;

  /** Checks the payments that staff or drivers record. */
  public static List<PaymentPart> recorded(List<PaymentPart> payments) {
    List<PaymentPart> all = Bounds.list("payments", payments, RECORDED_MAX);
    for (PaymentPart part : all) {
      if (part.method == null || part.method == PaymentMethod.ONLINE) {
        throw new IllegalArgumentException("method must be CASH or CARD_AT_DOOR");
      }
      Bounds.number("pence", part.pence, 1, Bounds.SCALED_PENCE);
    }
    return all;
  }

  static PaymentPart of(Transfer transfer) {
    boolean isStated = transfer.method() != ReportedPaymentMethod.AT_DOOR;
    return new PaymentPart(
        isStated ? PaymentMethod.valueOf(transfer.method().name()) : null, transfer.pence());
  }

  /**
   * @param method null if nobody has said how
   */
  public static ReportedPaymentMethod wayOf(@Nullable PaymentMethod method) {
    return method == null
        ? ReportedPaymentMethod.AT_DOOR
        : ReportedPaymentMethod.valueOf(method.name());
  }

  /** What a customer is taken to pay in person for an order with this method. None is 0. */
  public static List<PaymentPart> assumed(@Nullable PaymentMethod method, long pence) {
    return pence <= 0
        ? List.of()
        : List.of(new PaymentPart(method == PaymentMethod.ONLINE ? null : method, pence));
  }

  public ReportedPaymentMethod way() {
    return wayOf(method);
  }

  public static long sum(List<PaymentPart> payments) {
    return payments.stream().mapToLong(PaymentPart::pence).sum();
  }

  public static long sum(List<PaymentPart> payments, PaymentMethod method) {
    return sum(payments.stream().filter(part -> part.method == method).toList());
  }

  /** The method by which most was paid, for readers who know only one. */
  public static PaymentMethod mainMethod(List<PaymentPart> recorded) {
    return sum(recorded, PaymentMethod.CASH) >= sum(recorded, PaymentMethod.CARD_AT_DOOR)
        ? PaymentMethod.CASH
        : PaymentMethod.CARD_AT_DOOR;
  }
}
