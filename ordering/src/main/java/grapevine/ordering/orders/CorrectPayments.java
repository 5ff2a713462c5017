package grapevine.ordering.orders;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.common.release.FeatureLevel;
import grapevine.ordering.Bounds;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.ForcedOperation;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;
import grapevine.ordering.payments.MoneyJournal;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Forced update: replaces what an order was paid at the door or the counter, unless its day is
 * cashed up. A void is a correction to no payments that also cancels the order.
 *
 * @param day the business day of the sale
 * @param number one more than the corrections that its author has seen
 * @param before what it replaces, for the audit log
 * @param afterHandOver false if what is collected at the hand-over comes on top
 * @param voidedBy the account that voids the sale; null for other corrections, like the reason
 * @param postings null in older corrections
 * @param late true for a void that counts although its day is cashed up; else null. A manager has
 *     allowed it or, in old data, a tablet has made it offline
 * @param voidTap null for other corrections, and in older voids
 * @param tip null if the tip stays as it is
 */
@NullMarked
@JsonInclude(JsonInclude.Include.NON_NULL)
public record CorrectPayments(
    String orderId,
    String restaurantId,
    String day,
    int number,
    List<PaymentPart> before,
    List<PaymentPart> payments,
    boolean afterHandOver,
    @Nullable String voidedBy,
    @Nullable String reason,
    long atMillis,
    @Nullable Postings postings,
    @Nullable Boolean late,
    @Nullable VoidTap voidTap,
    @Nullable Tip tip)
    implements ForcedOperation, OrderEvent {
  public static final String EVENT = "PAYMENTS_CORRECTED";

  /** The tip that was paid in person, before and after the correction. */
  public record Tip(long beforePence, long pence) {}

  /** A correction without postings. */
  public CorrectPayments(
      String orderId,
      String restaurantId,
      String day,
      int number,
      List<PaymentPart> before,
      List<PaymentPart> payments,
      boolean afterHandOver,
      @Nullable String voidedBy,
      @Nullable String reason,
      long atMillis) {
    this(
        orderId,
        restaurantId,
        day,
        number,
        before,
        payments,
        afterHandOver,
        voidedBy,
        reason,
        atMillis,
        null,
        null,
        null,
        null);
  }

  public CorrectPayments {
    DerivedIds.requireOrderId(orderId);
    Bounds.required("restaurantId", restaurantId, Bounds.ID_CHARS);
    Bounds.required("day", day, Bounds.NAME_CHARS);
    before = Bounds.list("before", before, Bounds.LINES);
    payments = PaymentPart.recorded(payments);
    Bounds.optional("reason", reason, Bounds.NOTE_CHARS);
  }

  CorrectPayments with(Postings made) {
    return with(made, voidedBy, late, voidTap, tip);
  }

  CorrectPayments with(Tip corrected) {
    return with(postings, voidedBy, late, voidTap, corrected);
  }

  /** Negative if the tip was too high. */
  long tipChangePence() {
    return tip == null ? 0 : tip.pence - tip.beforePence;
  }

  /** Only for a void. */
  public CorrectPayments madeBy(VoidTap tap, boolean isDayClosed) {
    return with(postings, tap.by(), isDayClosed ? true : null, tap, tip);
  }

  private CorrectPayments with(
      @Nullable Postings made,
      @Nullable String by,
      @Nullable Boolean isLate,
      @Nullable VoidTap tap,
      @Nullable Tip newTip) {
    return new CorrectPayments(
        orderId,
        restaurantId,
        day,
        number,
        before,
        payments,
        afterHandOver,
        by,
        reason,
        atMillis,
        made,
        isLate,
        tap,
        newTip);
  }

  @Override
  public int level() {
    return tip == null ? OrderEvent.super.level() : FeatureLevel.CORRECTED_TIPS;
  }

  @Override
  public ForcedResult decide(ForcedState state) {
    if (late == null && state.get(OrderStorageSchema.cashUpKey(restaurantId, day)).isPresent()) {
      return ForcedResult.SUPERSEDED;
    }
    if (postings != null) {
      if (!MoneyJournal.hasVersion(postings.version(), orderId, state)) {
        return new ForcedResult.AccountChanged();
      }
      MoneyJournal.addCorrection(orderId, restaurantId, EVENT, atMillis, postings.seen(), state);
    }
    return ForcedResult.DONE;
  }

  @Override
  public boolean getsRow(ForcedResult result) {
    return result instanceof ForcedResult.Done;
  }

  /** Only this status also ends a sale that was handed over. */
  @Override
  public OrderStatus target() {
    return voidedBy == null ? OrderStatus.LOWEST : OrderStatus.CANCELLED_BY_OPERATOR;
  }

  @Override
  public Order.Event event() {
    String status = voidedBy == null ? EVENT : target().publicName();
    return Order.Event.of(status, atMillis, ActorRole.RESTAURANT, reason);
  }
}
