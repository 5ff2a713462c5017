package grapevine.frontend.api.orders;

import grapevine.ordering.Bounds;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.orders.ChargedPrices;
import grapevine.ordering.orders.DeviceSale;
import grapevine.ordering.orders.OrderRequest;
import grapevine.ordering.payments.PaymentMethod;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The body of {@code POST /v1/device-orders}: an order at the counter or by telephone.
 *
 * @param at when staff took it, in RFC 3339; null for now
 * @param charged null if the order may still be refused
 */
@NullMarked
record DeviceOrderRequest(
    @Nullable CounterOrderRequest counter,
    @Nullable OrderRequest telephone,
    @Nullable String at,
    @Nullable ChargedPrices charged,
    DeviceSale.@Nullable Sequence sequence) {
  private static final long AGE_MILLIS_MAX = TimeUnit.DAYS.toMillis(31);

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

  /** A time that cannot be right comes from a wrong clock, and must not hide the sale. */
  long atMillis(long nowMillis) {
    long millis = at == null ? nowMillis : Rfc3339.toMillis(at);
    return millis > nowMillis || millis < nowMillis - AGE_MILLIS_MAX ? nowMillis : millis;
  }

  private static OrderRequest orderOf(
      @Nullable CounterOrderRequest counter, @Nullable OrderRequest telephone) {
    return counter == null ? Objects.requireNonNull(telephone) : counter.order();
  }
}
