package grapevine.ordering.orders;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.common.release.FeatureLevel;
import grapevine.ordering.Bounds;
import java.util.List;

/**
 * A change of an order, such as accept or cancel. The front end has checked that the command is
 * allowed. Concurrent changes are merged by {@link OrderStatus#join}. {@code by} is the role of the
 * person who makes the change.
 *
 * @param customerId the order's owner, which nothing reads. Front ends leave it null, so that most
 *     events hold nothing that must be erased
 * @param readyAtMillis when the restaurant expects the order to be ready; null, and then not
 *     written, if it gave no time
 * @param dueAtMillis when couriers have to see an order for later that was accepted early; null,
 *     and then not written, for all others
 * @param deliveredBy the courier, if the command ends a delivery; null, and then not written, for
 *     all others and in older commands
 * @param paidOnline true if the command completes an order that was shown as paid online, so that
 *     nobody has collected anything; else null, and not written
 * @param collectedPence what any other completed order showed as due at the door; null, and then
 *     not written, except in some older commands
 * @param closing null, and then not written, if it would be empty
 */
public record OrderCommand(
    String orderId,
    String customerId,
    ActorRole by,
    OrderCommandKind kind,
    String reason,
    long atMillis,
    @JsonInclude(JsonInclude.Include.NON_NULL) Long readyAtMillis,
    @JsonInclude(JsonInclude.Include.NON_NULL) Long dueAtMillis,
    @JsonInclude(JsonInclude.Include.NON_NULL) String deliveredBy,
    @JsonInclude(JsonInclude.Include.NON_NULL) Boolean paidOnline,
    @JsonInclude(JsonInclude.Include.NON_NULL) Long collectedPence,
    @JsonInclude(JsonInclude.Include.NON_NULL) Closing closing)
    implements OrderEvent {
  /**
   * What somebody knew who ended the order, or left with it.
   *
   * @param amendments the ids of the order's amendments
   * @param payments what the customer has paid at an older hand-over; else null
   * @param handOver null for other commands, and for older hand-overs
   * @param voidTap null unless staff cancel a paid sale, and in older commands
   * @param early true if the order is handed over ahead of its day; else null. An older early sale
   *     is in the order's journal instead
   * @param pickedUpBy the public courier who earns their pay with this pick-up; else null
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Closing(
      List<String> amendments,
      List<PaymentPart> payments,
      HandOver handOver,
      VoidTap voidTap,
      Boolean early,
      String pickedUpBy) {
    public Closing(
        List<String> amendments, List<PaymentPart> payments, HandOver handOver, VoidTap voidTap) {
      this(amendments, payments, handOver, voidTap, null, null);
    }

    public Closing(List<String> amendments, List<PaymentPart> payments, HandOver handOver) {
      this(amendments, payments, handOver, null);
    }

    public Closing(List<String> amendments, List<PaymentPart> payments) {
      this(amendments, payments, null);
    }

    public Closing {
      amendments = Bounds.texts("amendments", amendments, Bounds.LINES, Bounds.ID_CHARS);
      payments = payments == null ? null : PaymentPart.recorded(payments);
    }
  }

  public OrderCommand {
    if (!CommandAuthorization.isEverAllowed(kind, by)) {
      throw new IllegalArgumentException(by + " may not " + kind.word() + " an order");
    }
    Bounds.optional("reason", reason, Bounds.NOTE_CHARS);
    if (kind == OrderCommandKind.DELAY && readyAtMillis == null) {
      throw new IllegalArgumentException("readyAtMillis is required to delay an order");
    }
  }

  /** A command that does not say what was collected. */
  public OrderCommand(
      String orderId,
      String customerId,
      ActorRole by,
      OrderCommandKind kind,
      String reason,
      long atMillis,
      Long readyAtMillis,
      Long dueAtMillis,
      String deliveredBy,
      Boolean paidOnline) {
    this(
        orderId,
        customerId,
        by,
        kind,
        reason,
        atMillis,
        readyAtMillis,
        dueAtMillis,
        deliveredBy,
        paidOnline,
        null,
        null);
  }

  /** A command without a time at which the order will be ready. */
  public OrderCommand(
      String orderId,
      String customerId,
      ActorRole by,
      OrderCommandKind kind,
      String reason,
      long atMillis) {
    this(orderId, customerId, by, kind, reason, atMillis, null, null, null, null);
  }

  /** Staff cancel a paid sale. The tap says whether its money waits for a manager. */
  public static OrderCommand cancelling(Order sale, String reason, VoidTap tap, long atMillis) {
    return new OrderCommand(
        sale.id(),
        null,
        ActorRole.RESTAURANT,
        OrderCommandKind.CANCEL,
        reason,
        atMillis,
        null,
        null,
        null,
        null,
        null,
        new Closing(sale.amendmentIds(), null, null, tap));
  }

  /** As in {@link Closing}. */
  public String pickedUpBy() {
    return closing == null ? null : closing.pickedUpBy;
  }

  /** Null unless the command says what was paid. */
  public List<PaymentPart> payments() {
    return closing == null ? null : closing.payments;
  }

  /** Null unless the command completes an order. An older command can lack it too. */
  public HandOver handOver() {
    return closing == null ? null : closing.handOver;
  }

  /** Only for a command that has a hand-over. */
  public OrderCommand with(HandOver other) {
    return with(new Closing(closing.amendments, null, other, null, closing.early, null));
  }

  /** Only for a command that has a hand-over. */
  public OrderCommand asEarly() {
    return with(new Closing(closing.amendments, null, closing.handOver, null, true, null));
  }

  public boolean handsOverEarly() {
    return closing != null && closing.early != null;
  }

  @Override
  public int level() {
    if (handOver() != null && handOver().tapId() != null) {
      return FeatureLevel.HAND_OVER_TAPS;
    }
    if (pickedUpBy() != null) {
      return FeatureLevel.COURIER_PAY;
    }
    return handsOverEarly() ? FeatureLevel.CAUSAL_EARLY_SALES : OrderEvent.super.level();
  }

  private OrderCommand with(Closing other) {
    return new OrderCommand(
        orderId,
        customerId,
        by,
        kind,
        reason,
        atMillis,
        readyAtMillis,
        dueAtMillis,
        deliveredBy,
        paidOnline,
        collectedPence,
        other);
  }

  boolean knows(Amendment amendment) {
    return closing != null && closing.amendments.contains(amendment.id());
  }

  @Override
  public OrderStatus target() {
    return OrderTransition.of(kind, by).map(OrderTransition::to).orElse(OrderStatus.LOWEST);
  }

  @Override
  public Order.Event event() {
    return Order.Event.of(
        kind == OrderCommandKind.DELAY ? "DELAYED" : target().publicName(), atMillis, by, reason);
  }
}
