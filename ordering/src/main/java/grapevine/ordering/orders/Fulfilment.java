package grapevine.ordering.orders;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.ordering.FulfilmentType;
import grapevine.ordering.GeoPoint;
import grapevine.ordering.TaxRate;
import grapevine.ordering.marketplace.CourierFee;
import grapevine.ordering.restaurants.DriverPolicy;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * How an order reaches its customer, and what that costs. An amendment can replace all of it.
 *
 * @param deliveryRate null if the delivery fee has no rate of its own, like {@code serviceRate}
 * @param pickUp this and the district as in {@link PlaceOrder}
 * @param courierFee as in {@link OrderBillingTerms}
 */
@NullMarked
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Fulfilment(
    FulfilmentType service,
    long deliveryFeePence,
    long serviceFeePence,
    @Nullable TaxRate deliveryRate,
    @Nullable TaxRate serviceRate,
    @Nullable GeoPoint pickUp,
    @Nullable String district,
    DriverPolicy drivers,
    @Nullable CourierFee courierFee) {

  static final Fulfilment COLLECTION =
      new Fulfilment(FulfilmentType.COLLECTION, 0, 0, null, null, null, null, DriverPolicy.PUBLIC);

  /** Without a fee for public couriers. */
  public Fulfilment(
      FulfilmentType service,
      long deliveryFeePence,
      long serviceFeePence,
      @Nullable TaxRate deliveryRate,
      @Nullable TaxRate serviceRate,
      @Nullable GeoPoint pickUp,
      @Nullable String district,
      DriverPolicy drivers) {
    this(
        service,
        deliveryFeePence,
        serviceFeePence,
        deliveryRate,
        serviceRate,
        pickUp,
        district,
        drivers,
        null);
  }

  /** As the last amendment has set it, or else as the order was placed. */
  static Fulfilment of(PlaceOrder order, List<AmendOrder> amendments) {
    return AmendOrder.last(amendments, AmendOrder::fulfilment).orElseGet(() -> of(order));
  }

  /** The rates stay in the order's breakdown. */
  private static Fulfilment of(PlaceOrder order) {
    return new Fulfilment(
        order.service(),
        order.deliveryFeePence(),
        order.serviceFeePence(),
        null,
        null,
        order.pickUp(),
        order.district(),
        order.privacyOrNone().drivers(),
        order.courierFee());
  }
}
