package grapevine.ordering.orders;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.common.release.FeatureLevel;
import grapevine.ordering.Bounds;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.ForcedOperation;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;
import grapevine.ordering.payments.MoneyJournal;
import grapevine.ordering.payments.PaymentRules;
import grapevine.ordering.payments.Refund;
import grapevine.ordering.payments.RefundedLine;
import java.util.List;

/**
 * Forced update: an owner or an operator refunds money for an order. If enough can still be
 * refunded, the refund becomes an event of the order.
 *
 * @param refundId the call id of this update
 * @param atDoorPence what the customer has paid at the door
 * @param byLine null, and then not written, for a refund by amount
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
    @JsonInclude(JsonInclude.Include.NON_NULL) ByLine byLine)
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

  /** A refund by amount. */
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

  @Override
  public int level() {
    if (byLine != null && byLine.lines.contains(RefundedLine.DELIVERY_FEE)) {
      return FeatureLevel.EIGHTH;
    }
    return byLine == null && pence <= Bounds.PENCE ? FeatureLevel.SIXTH : FeatureLevel.SEVENTH;
  }

  @Override
  public ForcedResult decide(ForcedState state) {
    if (byLine != null && byLine.journalItems != MoneyJournal.in(state, orderId).items().size()) {
      return ForcedResult.SUPERSEDED;
    }
    List<RefundedLine> lines = byLine == null ? List.of() : byLine.lines;
    Refund refund = new Refund(refundId, pence, Refund.State.WANTED, reason, atMillis);
    return new PaymentRules(state).refund(orderId, restaurantId, refund, atDoorPence, lines);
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
