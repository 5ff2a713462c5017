package grapevine.ordering.orders;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.ordering.Bounds;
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
