package grapevine.ordering.marketplace;

import grapevine.ordering.Bounds;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/**
 * What a restaurant owes for an order's delivery if a public courier makes it. The order stores it,
 * so later terms and prices do not change it.
 *
 * @param to who gets this fee, and the tip
 */
@NullMarked
public record CourierFee(MarketplaceTerms.Party to, long pence) {

  public CourierFee {
    Bounds.present("to", to);
    Bounds.number("pence", pence, 0, Bounds.SCALED_PENCE);
  }

  /**
   * @param fullFeePence the delivery fee before any reduction for a large basket, or by an offer
   */
  public static CourierFee under(MarketplaceTerms terms, long fullFeePence) {
    long leastPence = Objects.requireNonNullElse(terms.leastFeePence(), 0L);
    return new CourierFee(terms.deliveryTo(), Math.max(fullFeePence, leastPence));
  }
}
