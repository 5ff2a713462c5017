package grapevine.ordering.marketplace;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.ordering.Bounds;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * How a restaurant's sales are shared with the operator and with public couriers.
 *
 * @param commissionBasisPoints in hundredths of a per cent of the food's price
 * @param deliveryTo who gets the fee and the tip of a public courier's delivery
 * @param vouchersPaidBy who bears the discounts of the operator's vouchers
 * @param leastFeePence the least fee of a public courier's delivery. The restaurant owes it,
 *     whatever the customer has paid. Null if there is none
 */
@NullMarked
public record MarketplaceTerms(
    int commissionBasisPoints,
    long perOrderPence,
    Party serviceFeeTo,
    Party deliveryTo,
    Party vouchersPaidBy,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Long leastFeePence) {
  private static final int WHOLE_BASIS_POINTS = 10_000;

  /** These apply until an operator sets others. Public couriers get their fees and tips. */
  public static final MarketplaceTerms DEFAULT =
      new MarketplaceTerms(0, 0, Party.RESTAURANT, Party.COURIER, Party.RESTAURANT);

  /** The restaurant keeps everything. Without terms, these apply where no pay was promised. */
  public static final MarketplaceTerms NONE =
      new MarketplaceTerms(0, 0, Party.RESTAURANT, Party.RESTAURANT, Party.RESTAURANT);

  public enum Party {
    RESTAURANT,
    OPERATOR,
    COURIER
  }

  public MarketplaceTerms {
    Bounds.number("commissionBasisPoints", commissionBasisPoints, 0, WHOLE_BASIS_POINTS);
    Bounds.pence("perOrderPence", perOrderPence);
    requireNoCourier("serviceFeeTo", serviceFeeTo);
    Bounds.present("deliveryTo", deliveryTo);
    requireNoCourier("vouchersPaidBy", vouchersPaidBy);
    leastFeePence = leastFeePence == null || leastFeePence == 0 ? null : leastFeePence;
    if (leastFeePence != null) {
      Bounds.pence("leastFeePence", leastFeePence);
      if (deliveryTo != Party.COURIER) {
        throw new IllegalArgumentException("leastFeePence needs deliveryTo to be COURIER");
      }
    }
  }

  /** Without a least fee. */
  public MarketplaceTerms(
      int commissionBasisPoints,
      long perOrderPence,
      Party serviceFeeTo,
      Party deliveryTo,
      Party vouchersPaidBy) {
    this(commissionBasisPoints, perOrderPence, serviceFeeTo, deliveryTo, vouchersPaidBy, null);
  }

  /** For one order. Half a penny is rounded up. */
  public long commissionOn(long foodPence) {
    return Math.floorDiv(
        foodPence * commissionBasisPoints + WHOLE_BASIS_POINTS / 2, WHOLE_BASIS_POINTS);
  }

  private static void requireNoCourier(String field, Party party) {
    Bounds.present(field, party);
    if (party == Party.COURIER) {
      throw new IllegalArgumentException(field + " must be RESTAURANT or OPERATOR");
    }
  }
}
