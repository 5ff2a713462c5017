package grapevine.ordering.orders;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonView;
import grapevine.common.release.FeatureLevel;
import grapevine.ordering.Money;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.payments.Payment;
import grapevine.ordering.payments.PaymentMethod;
import grapevine.ordering.payments.ProviderStatus;
import grapevine.ordering.payments.Refund;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * An order's payment status and refunds, as API v1 shows them.
 *
 * @param method null if nobody has said how it is paid at the door
 * @param online where the money stands at the provider; null if the order was never to be paid
 *     there
 * @param onlinePence how much of the price is held or taken there
 * @param takenPence what the card was charged, before any refund
 * @param url the provider's page, while the customer can pay there
 * @param payBy when the order ends if it is still unpaid; null if it is not waiting for that
 * @param openedAt when an order that was to be paid online reached the kitchen
 * @param dispute as in {@link ProviderStatus}
 * @param handedOverAsPaid true if all who completed the order saw it as paid online; else null
 * @param collectedPence what was paid at once at the counter, or was collected at the door before a
 *     correction or a late merge changed the amount due; else null
 * @param cashStepPence as in {@link OrderBillingTerms}; null unless the method is cash
 * @param door null if it would be empty, as below feature level 9
 * @param chargedAtOnce as in {@link ProviderStatus}
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record OrderPayment(
    PaymentMethod method,
    Online online,
    long onlinePence,
    long takenPence,
    String url,
    String payBy,
    String openedAt,
    List<Refunded> refunds,
    String dispute,
    Boolean handedOverAsPaid,
    Long collectedPence,
    @JsonView(FeatureLevel.Eighth.class) Integer cashStepPence,
    @JsonView(FeatureLevel.Ninth.class) Door door,
    @JsonView(FeatureLevel.Ninth.class) Boolean chargedAtOnce) {
  /** Paid at the door, in a way that nobody has stated. */
  static final OrderPayment AT_DOOR =
      new OrderPayment(
          null, null, 0, 0, null, null, null, List.of(), null, null, null, null, null, null);

  /**
   * What is known about paying at the door or the counter, whatever method the order names.
   *
   * @param recorded the parts of {@code collectedPence}; null unless somebody has stated them
   * @param cashStepPence as in {@link OrderBillingTerms}
   * @param soldBy as in {@link Counter}
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Door(List<PaymentPart> recorded, Integer cashStepPence, String soldBy) {
    private static final Door UNKNOWN = new Door(null, null, null);

    public Door {
      recorded = recorded == null ? null : List.copyOf(recorded);
    }
  }

  public enum Online {
    UNPAID,
    HELD,
    TAKEN,
    RELEASING,
    RELEASED
  }

  /** A {@link Refund}; {@code at} is RFC 3339. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Refunded(
      String id, long pence, Refund.State state, String reason, String at, boolean automatic) {}

  public OrderPayment {
    refunds = List.copyOf(refunds);
    door = Door.UNKNOWN.equals(door) ? null : door;
  }

  /** Null if nothing is known but that the order is paid at the door. */
  static OrderPayment of(PlaceOrder placed, PaymentState paying, OrderStatus status) {
    PaymentMethod chosen = placed.billing() == null ? null : placed.billing().method();
    Payment paymentRecord = paying.book();
    Integer cashStep = placed.billing() == null ? null : placed.billing().cashStepPence();
    if (chosen == null && paymentRecord == null && cashStep == null) {
      return null;
    }
    ProviderStatus said = paymentRecord == null ? null : paymentRecord.statement();
    boolean isWaiting = status == OrderStatus.AWAITING_PAYMENT;
    boolean isCovered = paymentRecord != null && paying.atDoor() == null && !paying.isHidden();
    PaymentMethod method = paying.atDoor() == null ? chosen : paying.atDoor().method();
    Integer step = method == PaymentMethod.CASH ? cashStep : null;
    Counter counter = Objects.requireNonNullElse(placed.counter(), new Counter(null));
    OrderPayment payment =
        new OrderPayment(
            method,
            paying.isOnline() ? online(paymentRecord) : null,
            isCovered ? paymentRecord.coveredPence() : 0,
            said != null && said.stage() == ProviderStatus.Stage.TAKEN ? said.takenPence() : 0,
            isWaiting && said != null ? said.url() : null,
            isWaiting ? Rfc3339.ofMillis(placed.checkout().payByMillis()) : null,
            paying.openedAtMillis() == null ? null : Rfc3339.ofMillis(paying.openedAtMillis()),
            paymentRecord == null
                ? List.of()
                : paymentRecord.refunds().stream().map(OrderPayment::shown).toList(),
            said == null ? null : said.dispute(),
            null,
            placed.wasPaidAtOnce() ? Long.valueOf(rounded(placed.totalPence(), step)) : null,
            step,
            new Door(null, cashStep, counter.soldBy()),
            said == null ? null : said.chargedAtOnce());
    return counter.payments() == null ? payment : payment.paidAtDoor(counter.payments());
  }

  /** Empty unless somebody has stated them. */
  public Optional<List<PaymentPart>> recorded() {
    return Optional.ofNullable(doorOrUnknown().recorded);
  }

  /** The same when the customer is going to pay in another way at the door. */
  OrderPayment toBePaidBy(PaymentMethod atDoor) {
    return with(atDoor, atDoor == PaymentMethod.CASH, handedOverAsPaid, collectedPence, door);
  }

  /** The same when these are all the payments at the door or the counter. */
  OrderPayment paidAtDoor(List<PaymentPart> parts) {
    Door known = doorOrUnknown();
    return with(
        parts.isEmpty() ? method : PaymentPart.mainMethod(parts),
        PaymentPart.sum(parts, PaymentMethod.CASH) > 0,
        null,
        PaymentPart.sum(parts),
        new Door(parts, known.cashStepPence, known.soldBy));
  }

  private Door doorOrUnknown() {
    return door == null ? Door.UNKNOWN : door;
  }

  /** What changes hands at the door for an amount that is due. Only cash is rounded. */
  long rounded(long duePence) {
    long byCard = PaymentPart.sum(recorded().orElse(List.of()), PaymentMethod.CARD_AT_DOOR);
    long exact = Math.min(duePence, byCard);
    return exact + rounded(duePence - exact, cashStepPence);
  }

  private static long rounded(long pence, Integer step) {
    return step == null ? pence : Money.share(pence, 1, step) * step;
  }

  /**
   * What people have refunded of the payments that count. Automatic refunds are taken off {@code
   * onlinePence} already, and after a switch to the door the card's money does not count.
   */
  long refundedPence() {
    long byHand = refundedPence(state -> state == Refund.State.BY_HAND);
    long online = refundedPence(state -> state != Refund.State.STOPPED) - byHand;
    return byHand + Math.min(online, onlinePence);
  }

  private long refundedPence(Predicate<Refund.State> which) {
    return refunds.stream()
        .filter(refund -> !refund.automatic && which.test(refund.state))
        .mapToLong(Refunded::pence)
        .sum();
  }

  OrderPayment notWaiting() {
    return with(null, null, refunds, dispute, handedOverAsPaid, collectedPence);
  }

  OrderPayment forCourier() {
    return with(null, payBy, List.of(), null, handedOverAsPaid, collectedPence);
  }

  OrderPayment completed(Boolean asPaid, Long collected) {
    return with(url, payBy, refunds, dispute, asPaid, collected);
  }

  private OrderPayment with(
      String page, String by, List<Refunded> all, String disputed, Boolean asPaid, Long collected) {
    return new OrderPayment(
        method,
        online,
        onlinePence,
        takenPence,
        page,
        by,
        openedAt,
        all,
        disputed,
        asPaid,
        collected,
        cashStepPence,
        door,
        chargedAtOnce);
  }

  /** An order that is paid online keeps that method, whatever is paid on top. */
  private OrderPayment with(
      PaymentMethod atDoor, boolean hasCash, Boolean asPaid, Long collected, Door newDoor) {
    return new OrderPayment(
        onlinePence > 0 ? method : atDoor,
        online,
        onlinePence,
        takenPence,
        url,
        payBy,
        openedAt,
        refunds,
        dispute,
        asPaid,
        collected,
        hasCash ? doorOrUnknown().cashStepPence : null,
        newDoor,
        chargedAtOnce);
  }

  private static Online online(Payment paymentRecord) {
    return switch (paymentRecord == null ? ProviderStatus.Stage.OPEN : paymentRecord.stage()) {
      case OPEN -> Online.UNPAID;
      case HELD -> paymentRecord.releases() ? Online.RELEASING : Online.HELD;
      case TAKEN -> Online.TAKEN;
      case RELEASED -> paymentRecord.heldAtMillis() == null ? Online.UNPAID : Online.RELEASED;
    };
  }

  /** Clients of API v1 know STOPPED as the one state of a refund that does not count. */
  private static Refunded shown(Refund refund) {
    return new Refunded(
        refund.id(),
        refund.pence(),
        refund.state() == Refund.State.CANCELLED ? Refund.State.STOPPED : refund.state(),
        refund.reason(),
        Rfc3339.ofMillis(refund.atMillis()),
        refund.isAutomatic());
  }
}
