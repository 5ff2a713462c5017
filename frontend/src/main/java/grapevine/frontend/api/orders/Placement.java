package grapevine.frontend.api.orders;

import grapevine.common.Hash128;
import grapevine.common.release.FeatureLevel;
import grapevine.frontend.api.ClusterCall;
import grapevine.frontend.http.ProblemCode;
import grapevine.ordering.CanonicalHash;
import grapevine.ordering.Query;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.Timing;
import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.OrderQuery;
import grapevine.ordering.orders.OrderRequest;
import grapevine.ordering.orders.OrderStatus;
import grapevine.ordering.orders.PlaceOrder;
import grapevine.ordering.orders.Quote;
import grapevine.ordering.orders.QuoteRequest;
import grapevine.ordering.places.Position;
import grapevine.ordering.places.Postcode;
import grapevine.ordering.vouchers.VoucherUse;
import java.util.List;

/**
 * An order that is about to be placed. Its id is derived from the customer and the idempotency key,
 * so a retry through any front end is the same order.
 */
record Placement(
    String customerId,
    OrderRequest request,
    QuoteRequest basket,
    Hash128 callId,
    Hash128 requestHash,
    long atMillis) {

  static Placement of(ClusterCall call, OrderRequest request, long atMillis) {
    return new Placement(
        call.customer().id(),
        request,
        request.toQuoteRequest(),
        call.callId(),
        request.canonicalHash(),
        atMillis);
  }

  String orderId() {
    return CanonicalHash.orderId(callId);
  }

  Query<OrderQuery.Prepared> toQuery(boolean thorough) {
    return new OrderQuery.PrepareOrder(orderId(), customerId, basket, atMillis, thorough);
  }

  /**
   * Returns the update. It contains the quote's prices and this front end's time as facts, so later
   * changes of either do not matter (R9).
   *
   * @param voucher the code as it was issued; null if the basket has it already
   * @param voucherUse null unless the order uses a voucher with limited uses
   * @param pickUp as in {@link OrderQuery.Prepared}
   */
  PlaceOrder toOperation(
      Quote quote, String restaurantName, String voucher, VoucherUse voucherUse, Position pickUp) {
    if (basket.level() >= FeatureLevel.ABOVE_FIRST && quote.arrival() == null) {
      // R26: the replica manager that made the quote has not executed the rise yet. It left out the
      // time and the notes, so the order would be another one.
      throw ProblemCode.UPGRADE_UNDER_WAY.refused();
    }
    return new PlaceOrder(
        orderId(),
        customerId,
        requestHash,
        atMillis,
        request.restaurantId(),
        restaurantName,
        request.service(),
        Postcode.parse(request.postcode()).orElse(null),
        quote.lines(),
        quote.subtotalPence(),
        quote.discountPence(),
        quote.deliveryFeePence(),
        quote.serviceFeePence(),
        quote.tipPence(),
        quote.totalPence(),
        voucher == null ? basket.voucher() : voucher,
        request.deliverTo(),
        request.note(),
        voucherUse,
        Timing.placed(quote.arrival(), request.wantedAt(), atMillis),
        pickUp);
  }

  /** The order right after its acknowledgement, before anything else can have happened to it. */
  static Order placed(PlaceOrder facts, int durability) {
    OrderStatus status = OrderStatus.PLACED;
    Order.Event placed =
        new Order.Event(
            status.publicName(), Rfc3339.ofMillis(facts.placedAtMillis()), OrderApi.BY_CUSTOMER);
    return Order.of(facts, status, false, durability, List.of(placed));
  }
}
