package grapevine.frontend.api.orders;

import grapevine.frontend.api.Tap;
import grapevine.ordering.Bounds;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.orders.ChargedPrices;
import grapevine.ordering.orders.DeviceSale;
import grapevine.ordering.orders.OrderRequest;
import grapevine.ordering.orders.TakenOffline;
import grapevine.ordering.payments.PaymentMethod;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The body of {@code POST /v1/device-orders}: an order at the counter or by telephone.
 *
 * @param at when staff took it, in RFC 3339; null for now
 * @param charged null if the order may still be refused
 * @param finished true if staff have handed it over or voided it since
 */
@NullMarked
record DeviceOrderRequest(
    @Nullable CounterOrderRequest counter,
    @Nullable OrderRequest telephone,
    @Nullable String at,
    @Nullable ChargedPrices charged,
    DeviceSale.@Nullable Sequence sequence,
    @Nullable Boolean finished) {
  DeviceOrderRequest {
    if ((counter == null) == (telephone == null)) {
      throw new IllegalArgumentException("give either counter or telephone");
    }
    Bounds.time("at", at);
    if (charged != null) {
      OrderRequest order = orderOf(counter, telephone);
      charged.requireFor(order.toQuoteRequest());
      if (order.paymentMethod() == PaymentMethod.ONLINE) {
        throw new IllegalArgumentException("paymentMethod must be CASH or CARD_AT_DOOR");
      }
    }
  }

  OrderRequest order() {
    return orderOf(counter, telephone);
  }

  /** A device that is not paired says the time in the body, by its own clock. */
  Tap timed(Tap tap, long nowMillis) {
    return at == null || tap.isFromLog() ? tap : tap.at(Rfc3339.toMillis(at), nowMillis);
  }

  @Nullable TakenOffline takenOffline(Tap tap) {
    boolean isFinished = Boolean.TRUE.equals(finished);
    return tap.isLate() || isFinished ? new TakenOffline(tap.tablet(), isFinished) : null;
  }

  private static OrderRequest orderOf(
      @Nullable CounterOrderRequest counter, @Nullable OrderRequest telephone) {
    return counter == null ? Objects.requireNonNull(telephone) : counter.order();
  }
}
