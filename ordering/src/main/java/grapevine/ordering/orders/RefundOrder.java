package grapevine.ordering.orders;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.common.release.FeatureLevel;
import grapevine.ordering.Bounds;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.ForcedOperation;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;
import grapevine.ordering.books.ReportedPaymentMethod;
import grapevine.ordering.books.Transfer;
import grapevine.ordering.migration.ReleasedPaymentRules;
import grapevine.ordering.payments.MoneyJournal;
import grapevine.ordering.payments.PaymentRules;
import grapevine.ordering.payments.Refund;
import grapevine.ordering.payments.RefundedLine;
import java.util.ArrayList;
import java.util.List;

/**
 * Forced update: an owner or an operator refunds money for an order. If enough can still be
 * refunded, the refund becomes an event of the order.
 *
 * @param refundId the call id of this update
 * @param atDoorPence what the customer has paid at the door
 * @param byLine null, and then not written, for a refund by amount
 * @param postings null, and then not written, in older refunds
 */
public record RefundOrder(
    String orderId,
    String restaurantId,
    String refundId,
    long pence,
    long atDoorPence,
    ActorRole by,
    String reason,
    long atMillis,
    @JsonInclude(JsonInclude.Include.NON_NULL) ByLine byLine,
    @JsonInclude(JsonInclude.Include.NON_NULL) Postings postings)
    implements ForcedOperation, OrderEvent {
  static final String EVENT = "REFUND";

  /**
   * The dishes that a refund is for.
   *
   * @param journalItems the length of the {@link MoneyJournal} when the dishes were priced. If the
   *     journal has grown since, they may be refunded already
   */
  public record ByLine(List<RefundedLine> lines, int journalItems) {
    public ByLine {
      lines = Bounds.list("lines", lines, Bounds.LINES + 1);
    }
  }

  public RefundOrder {
    DerivedIds.requireOrderId(orderId);
    Bounds.required("refundId", refundId, Bounds.ID_CHARS);
    Bounds.number("pence", pence, 1, Bounds.SCALED_PENCE);
    Bounds.present("by", by);
    Bounds.required("reason", reason, Bounds.NOTE_CHARS);
  }

  /** A refund without postings. */
  public RefundOrder(
      String orderId,
      String restaurantId,
      String refundId,
      long pence,
      long atDoorPence,
      ActorRole by,
      String reason,
      long atMillis,
      ByLine byLine) {
    this(orderId, restaurantId, refundId, pence, atDoorPence, by, reason, atMillis, byLine, null);
  }

  /** The same by amount. */
  public RefundOrder(
      String orderId,
      String restaurantId,
      String refundId,
      long pence,
      long atDoorPence,
      ActorRole by,
      String reason,
      long atMillis) {
    this(orderId, restaurantId, refundId, pence, atDoorPence, by, reason, atMillis, null);
  }

  /** The id of the refund for one of the payments that this returns, counted from 0. */
  String idOfPart(int part) {
    return part == 0 ? refundId : refundId + "-" + (part + 1);
  }

  public static boolean isPartOf(String partId, String refundId) {
    return partId.equals(refundId) || partId.startsWith(refundId + "-");
  }

  /** What the customer gets, which is not {@link #pence} if a transfer has its own rounding. */
  public long movedPence() {
    return postings == null ? pence : -Transfer.sum(postings.transfers());
  }

  List<RefundedLine> lines() {
    return byLine == null ? List.of() : byLine.lines;
  }

  RefundOrder with(Postings made) {
    return new RefundOrder(
        orderId, restaurantId, refundId, pence, atDoorPence, by, reason, atMillis, byLine, made);
  }

  @Override
  public ForcedResult decide(ForcedState state) {
    if (postings != null) {
      if (!MoneyJournal.hasVersion(postings.version(), orderId, state)) {
        return new ForcedResult.AccountChanged();
      }
      new ReservationRules(state).startVoucherCheck(orderId);
      return new PaymentRules(state).refund(orderId, restaurantId, parts(), postings.seen());
    }
    if (byLine != null && !MoneyJournal.hasVersion(byLine.journalItems, orderId, state)) {
      return ForcedResult.SUPERSEDED;
    }
    Refund refund = new Refund(refundId, pence, Refund.State.WANTED, reason, atMillis);
    return new ReleasedPaymentRules(state)
        .refund(orderId, restaurantId, refund, atDoorPence, lines());
  }

  private List<Refund> parts() {
    List<Refund> parts = new ArrayList<>();
    for (Transfer transfer : postings.transfers()) {
      Refund part =
          new Refund(
              idOfPart(parts.size()),
              -transfer.settledPence(),
              Refund.State.WANTED,
              reason,
              atMillis);
      if (transfer.payment() != ReportedPaymentMethod.ONLINE) {
        parts.add(part.in(Refund.State.BY_HAND));
      } else {
        parts.add(transfer.method() == transfer.payment() ? part : part.inPlaceOfProvider());
      }
    }
    return parts;
  }

  @Override
  public int level() {
    boolean namesTip =
        postings != null
            && postings.entries().stream()
                .anyMatch(it -> it.credit() != null && it.credit().tipPence() != null);
    return namesTip ? FeatureLevel.TIP_REFUNDS : OrderEvent.super.level();
  }

  @Override
  public boolean getsRow(ForcedResult result) {
    return result instanceof ForcedResult.Done;
  }

  @Override
  public Order.Event event() {
    return Order.Event.of(EVENT, atMillis, by, reason);
  }
}
