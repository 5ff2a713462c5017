package grapevine.ordering.marketplace;

import grapevine.common.release.FeatureLevel;
import grapevine.ordering.Bounds;
import grapevine.ordering.BusinessDay;
import grapevine.ordering.accounts.FactReader;
import grapevine.ordering.cluster.Settings;
import grapevine.ordering.state.CommittedState;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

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
   * The fee under the terms of a day. Null on a site without statements, where nobody would pay it.
   *
   * @param fullFeePence the delivery fee before any reduction for a large basket, or by an offer
   * @param forMillis the time that the order is for
   */
  public static @Nullable CourierFee of(
      String restaurantId, long fullFeePence, long forMillis, FactReader facts)
      throws CommittedState.Outdated {
    if (facts.committed().level() < FeatureLevel.COURIER_PAY
        || facts.settings().business() != Settings.Business.MARKETPLACE) {
      return null;
    }
    MarketplaceTerms terms =
        new GetMarketplaceTerms(restaurantId)
            .answer(facts.committed())
            .on(BusinessDay.at(forMillis, facts.region().zone()).date(), MarketplaceTerms.DEFAULT);
    long leastPence = Objects.requireNonNullElse(terms.leastFeePence(), 0L);
    return new CourierFee(terms.deliveryTo(), Math.max(fullFeePence, leastPence));
  }
}
