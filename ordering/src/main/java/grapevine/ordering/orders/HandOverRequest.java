package grapevine.ordering.orders;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.common.Hash128;
import grapevine.common.Json;
import grapevine.ordering.Bounds;
import grapevine.ordering.payments.PaymentMethod;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The body of a request to hand an order over, and the pure function that records it. Without
 * fields, it has the same hash as an empty body.
 *
 * @param payments null if nobody has said how the customer paid
 * @param tipPence the part of the payments that is a tip; null for none
 * @param shown null if the client has not said what it showed
 */
@NullMarked
@JsonInclude(JsonInclude.Include.NON_NULL)
public record HandOverRequest(
    @Nullable List<PaymentPart> payments, @Nullable Long tipPence, @Nullable Shown shown) {
  public HandOverRequest {
    payments = payments == null ? null : PaymentPart.recorded(payments);
    tipPence = tipPence == null || tipPence == 0 ? null : tipPence;
    if (tipPence != null) {
      Bounds.number("tipPence", tipPence, 1, Bounds.SCALED_PENCE);
      if (payments != null && tipPence > PaymentPart.sum(payments)) {
        throw new IllegalArgumentException("tipPence must be a part of the payments");
      }
    }
  }

  /**
   * Whether money has changed hands that this order does not have. Such a hand-over is recorded
   * even if the order has ended since the screen showed it. Without {@code shown}, this holds only
   * for a completed order, because the caller gets a refusal for an order in any other status.
   */
  public boolean bringsMoneyTo(Order order) {
    if (shown == null && !order.isCompleted()) {
      return false;
    }
    if (payments != null) {
      return !order.paidAtDoor().containsAll(payments)
          || (!payments.isEmpty() && !order.wasEverCompleted());
    }
    if (order.wasEverCompleted()) {
      return order.isCompleted() && tipPence != null && tipPence > order.tipPence();
    }
    return tipPence != null
        || (shown != null && Objects.requireNonNullElse(shown.toCollectPence(), 0L) > 0);
  }

  /**
   * The same for a retry, also if a manager sends it for a removed tablet. Other money under the
   * same key is another tap.
   */
  public long tapId(String orderId, String idempotencyKey) {
    String money = Json.text(new HandOverRequest(payments, tipPence, null));
    return Hash128.ofText("grapevine/hand-over/1", orderId, idempotencyKey, money).high();
  }

  /**
   * Whether it takes money for an order that another tap has handed over, although the order has
   * such payments already. The customer may have paid twice (T6).
   *
   * @param tapIds the taps of the order's hand-overs; empty if they are not known
   */
  public boolean takesPaymentTwice(Order order, List<Long> tapIds, long tapId) {
    boolean takesWhatWasShown =
        payments == null
            && shown != null
            && Objects.requireNonNullElse(shown.toCollectPence(), 0L) > 0;
    return !tapIds.isEmpty()
        && !tapIds.contains(tapId)
        && (shown != null || order.isCompleted())
        && (statesMoney() || takesWhatWasShown)
        && !bringsMoneyTo(order);
  }

  /** Whether staff say that they have taken a payment or a tip. */
  public boolean statesMoney() {
    return tipPence != null || (payments != null && !payments.isEmpty());
  }

  /** Whether it would replace a payment that an earlier hand-over has recorded (T6). */
  public boolean contradicts(Order order) {
    return bringsMoneyTo(order)
        && order.wasEverCompleted()
        && order.paidAtDoor().stream().anyMatch(paid -> paid.method() != null);
  }

  /**
   * The update that completes the order. It is never refused, because the food has left.
   *
   * @param kind COLLECT or DELIVER
   */
  public OrderCommand command(Order order, OrderCommandKind kind, ActorRole by, long atMillis) {

    Shown screen = Objects.requireNonNullElse(shown, Shown.UNKNOWN);
    long tip = Objects.requireNonNullElse(tipPence, 0L);
    long shownPence = Objects.requireNonNullElse(screen.toCollectPence(), order.toCollectPence());
    List<PaymentPart> paid =
        payments == null ? PaymentPart.assumed(order.paymentMethod(), shownPence + tip) : payments;
    // What was due on a screen that is out of date is known only as it was shown.
    long duePence =
        shownPence == order.toCollectPence() && !order.isCompleted()
            ? order.balance().duePence()
            : shownPence;
    HandOver taken =
        HandOver.of(
            paid, payments != null, tip, duePence, order.paymentMethod(), order.cashRounding());
    boolean isPaidOnline =
        shownPence == 0 && paid.isEmpty() && order.paymentMethod() == PaymentMethod.ONLINE;
    return new OrderCommand(
        order.id(),
        null,
        by,
        kind,
        null,
        atMillis,
        null,
        null,
        kind == OrderCommandKind.DELIVER ? order.courier() : null,
        isPaidOnline ? true : null,
        null,
        new OrderCommand.Closing(screen.amendmentIdsOf(order), null, taken));
  }
}
