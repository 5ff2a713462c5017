package grapevine.ordering.orders;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonView;
import grapevine.common.release.FeatureLevel;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.books.Account;
import grapevine.ordering.books.EntryKind;
import grapevine.ordering.books.ReportedPaymentMethod;
import grapevine.ordering.books.Transfer;
import grapevine.ordering.payments.Payment;
import grapevine.ordering.payments.PaymentMethod;
import grapevine.ordering.payments.ProviderStatus;
import grapevine.ordering.payments.Refund;
import java.util.List;
import java.util.Optional;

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
 * @param door null if it would be empty
 * @param chargedAtOnce as in {@link ProviderStatus}
 * @param unsettled true if a surprise from the provider waits for a manager; else null
 * @param settledPricePence what the order costs now, after all refunds. Null unless a manager has
 *     changed its price to settle a surprise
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
    Integer cashStepPence,
    Door door,
    Boolean chargedAtOnce,
    Boolean unsettled,
    @JsonView(FeatureLevel.Level13.class) Long settledPricePence) {
  /** Paid at the door, in a way that nobody has stated. */
  static final OrderPayment AT_DOOR =
      new OrderPayment(
          null, null, 0, 0, null, null, null, List.of(), null, null, null, null, null, null, null,
          null);

  /**
   * What is known about paying at the door or the counter, whatever method the order names.
   *
   * @param recorded the parts of {@code collectedPence}; null unless somebody has stated them
   * @param cashStepPence as in {@link OrderBillingTerms}
   * @param soldBy as in {@link Counter}
   * @param tipPence the part of the order's tip that was not paid online. Null if there is none,
   *     and until the order is sold
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Door(
      List<PaymentPart> recorded,
      Integer cashStepPence,
      String soldBy,
      @JsonView(FeatureLevel.Level13.class) Long tipPence) {
    private static final Door UNKNOWN = new Door(null, null, null, null);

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

  /**
   * A {@link Refund}; {@code at} is RFC 3339.
   *
   * @param payment this and the method as in {@link Transfer}. The method is null while it is owed
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Refunded(
      String id,
      long pence,
      Refund.State state,
      String reason,
      String at,
      boolean automatic,
      ReportedPaymentMethod payment,
      ReportedPaymentMethod method) {
    public Refunded(
        String id, long pence, Refund.State state, String reason, String at, boolean automatic) {
      this(id, pence, state, reason, at, automatic, null, null);
    }
  }

  public OrderPayment {
    refunds = List.copyOf(refunds);
    door = Door.UNKNOWN.equals(door) ? null : door;
  }

  /** Null if nothing is known but that the order is paid at the door. */
  static OrderPayment of(OrderAccount account) {
    PlaceOrder placed = account.placed();
    PaymentState paying = account.paying();
    Payment paymentRecord = paying.book();
    ProviderStatus said = paymentRecord == null ? null : paymentRecord.statement();
    boolean isWaiting = account.status() == OrderStatus.AWAITING_PAYMENT;
    long onlinePence =
        paymentRecord != null && paying.isOnlineCounted() ? account.coveredOnlinePence() : 0;
    List<PaymentPart> atDoor = account.paidAtDoor();
    boolean isStated = account.arePaymentsStated();
    PaymentMethod method =
        isStated && !atDoor.isEmpty() ? PaymentPart.mainMethod(atDoor) : account.method();
    Integer cashStep = placed.billing() == null ? null : placed.billing().cashStepPence();
    long tipPence =
        account.wasCompleted() || placed.wasPaidAtOnce() ? account.tipInPersonPence() : 0;
    boolean isAsPaid = !isStated && wasHandedOverAsPaid(account);
    OrderPayment payment =
        new OrderPayment(
            onlinePence > 0 ? PaymentMethod.ONLINE : method,
            paying.isOnline() ? online(paymentRecord) : null,
            onlinePence,
            paying.takenPence(),
            isWaiting && said != null ? said.url() : null,
            isWaiting ? Rfc3339.ofMillis(placed.checkout().payByMillis()) : null,
            paying.openedAtMillis() == null ? null : Rfc3339.ofMillis(paying.openedAtMillis()),
            refundsOf(account),
            said == null ? null : said.dispute(),
            isAsPaid ? true : null,
            isStated || (!isAsPaid && needsCollected(account, onlinePence))
                ? Long.valueOf(PaymentPart.sum(atDoor))
                : null,
            account.isPaidInCash() ? cashStep : null,
            new Door(
                isStated ? atDoor : null,
                cashStep,
                placed.counter() == null ? null : placed.counter().soldBy(),
                tipPence == 0 ? null : tipPence),
            said == null ? null : said.chargedAtOnce(),
            paying.isUnsettled() ? true : null,
            paymentRecord != null && paymentRecord.hasHadSurprise()
                ? settledPrice(account.account())
                : null);
    return payment.equals(AT_DOOR) ? null : payment;
  }

  static List<Refunded> refundsOf(OrderAccount account) {
    return account.refunds().stream().map(it -> shown(it, account.transferOf(it.id()))).toList();
  }

  /** Empty unless somebody has stated them. */
  public Optional<List<PaymentPart>> recorded() {
    return Optional.ofNullable(door == null ? null : door.recorded);
  }

  /** The parts of what was collected at the door. */
  List<PaymentPart> paidAtDoor(long collected) {
    return recorded().orElse(PaymentPart.assumed(method, collected));
  }

  /** What cash is rounded to, whatever the method; null if it is not rounded. */
  Integer cashStep() {
    return door == null || door.cashStepPence == null ? cashStepPence : door.cashStepPence;
  }

  OrderPayment forCourier() {
    return new OrderPayment(
        method,
        online,
        onlinePence,
        takenPence,
        null,
        payBy,
        openedAt,
        List.of(),
        null,
        handedOverAsPaid,
        collectedPence,
        cashStepPence,
        door,
        chargedAtOnce,
        null,
        null);
  }

  private static Long settledPrice(Account account) {
    boolean isRepriced =
        account.entries().stream()
            .anyMatch(it -> it.kind() == EntryKind.SETTLEMENT && it.changesPrice());
    return isRepriced ? account.sold().totalPence() : null;
  }

  private static boolean wasHandedOverAsPaid(OrderAccount account) {
    List<OrderCommand> handOvers =
        OrderEvent.ofType(OrderCommand.class, account.operations())
            .filter(it -> it.target() == OrderStatus.COMPLETED)
            .toList();
    return !handOvers.isEmpty() && handOvers.stream().allMatch(it -> it.paidOnline() != null);
  }

  /** Without that field, clients take the rest of a completed order's total as collected. */
  private static boolean needsCollected(OrderAccount account, long onlinePence) {
    if (account.placed().wasPaidAtOnce() || account.status() != OrderStatus.COMPLETED) {
      return account.placed().wasPaidAtOnce() || account.wasCompleted();
    }
    return account.collectedExactlyPence()
        != Math.max(0, account.contents().totalPence() - onlinePence);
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
  private static Refunded shown(Refund refund, Transfer transfer) {
    boolean hasMoved =
        refund.state() != Refund.State.FAILED
            && transfer != null
            && transfer.method() != ReportedPaymentMethod.UNPAID;
    return new Refunded(
        refund.id(),
        refund.pence(),
        refund.state() == Refund.State.CANCELLED ? Refund.State.STOPPED : refund.state(),
        refund.reason(),
        Rfc3339.ofMillis(refund.atMillis()),
        refund.isAutomatic(),
        transfer == null ? null : transfer.payment(),
        hasMoved ? transfer.method() : null);
  }
}
