package grapevine.ordering.takings;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonView;
import grapevine.common.release.FeatureLevel;
import grapevine.ordering.marketplace.DeliveryEarning;
import grapevine.ordering.marketplace.MarketplaceTerms;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What some ledger entries mean under a marketplace's terms. The restaurant gets all that customers
 * pay, so it owes the operator the shares of the others, and the operator owes the couriers theirs.
 * All amounts are without added tax, except for {@code paidPence}, and refunds count as negative.
 *
 * @param orders those that were sold, less those that were cancelled or refunded in full
 * @param deliveries those that public couriers have picked up
 * @param paidPence what customers have paid, less what they got back
 * @param commission on the price of the food after discounts
 * @param vouchers the discounts of the operator's vouchers. What the restaurant owes is negative
 * @param deliveryFees of public couriers' deliveries, like the tips
 * @param couriersPence the part of those fees and tips that goes to the couriers
 * @param refunds the other amounts include them. Null in an answer at the previous feature level
 */
@NullMarked
public record Shares(
    int orders,
    int deliveries,
    long paidPence,
    Line commission,
    long perOrderPence,
    Line serviceFees,
    Line vouchers,
    Line deliveryFees,
    Line tips,
    long couriersPence,
    @JsonInclude(JsonInclude.Include.NON_NULL) @JsonView(FeatureLevel.Level13.class)
        @Nullable Refunds refunds) {
  public static final Shares ZERO =
      new Shares(
          0, 0, 0, Line.ZERO, 0, Line.ZERO, Line.ZERO, Line.ZERO, Line.ZERO, 0, Refunds.ZERO);

  /**
   * @param basisPence the amount in the orders
   * @param owedPence what the restaurant owes the operator for it
   */
  public record Line(long basisPence, long owedPence) {
    static final Line ZERO = new Line(0, 0);

    private Line plus(Line other, int sign) {
      return new Line(basisPence + sign * other.basisPence, owedPence + sign * other.owedPence);
    }
  }

  /**
   * What has gone back to customers.
   *
   * @param inPersonPence the part that has not gone through Stripe, so that only staff vouch for it
   */
  public record Refunds(long pence, long inPersonPence) {

    static final Refunds ZERO = new Refunds(0, 0);

    private Refunds plus(Refunds other, int sign) {
      return new Refunds(pence + sign * other.pence, inPersonPence + sign * other.inPersonPence);
    }
  }

  /** The lines of one public courier's delivery, and nothing else. */
  static Shares of(DeliveryEarning earning) {
    long fee = earning.feePence();
    long tip = earning.tipPence();
    return new Shares(
        0,
        1,
        0,
        Line.ZERO,
        0,
        Line.ZERO,
        Line.ZERO,
        new Line(fee, owed(earning.to(), fee)),
        new Line(tip, owed(earning.to(), tip)),
        earning.pay().totalPence(),
        Refunds.ZERO);
  }

  /**
   * What is owed for the same amounts of one order.
   *
   * @param hasPromisedPay whether its delivery has a pay that no terms change
   */
  public Shares under(MarketplaceTerms terms, boolean hasPromisedPay) {
    long fee = deliveryFees.basisPence;
    long tip = tips.basisPence;
    long toCouriers = terms.deliveryTo() == MarketplaceTerms.Party.COURIER ? fee + tip : 0;
    return new Shares(
        orders,
        deliveries,
        paidPence,
        new Line(commission.basisPence, terms.commissionOn(commission.basisPence)),
        orders * terms.perOrderPence(),
        new Line(serviceFees.basisPence, owed(terms.serviceFeeTo(), serviceFees.basisPence)),
        new Line(vouchers.basisPence, owed(terms.vouchersPaidBy(), -vouchers.basisPence)),
        hasPromisedPay ? deliveryFees : new Line(fee, owed(terms.deliveryTo(), fee)),
        hasPromisedPay ? tips : new Line(tip, owed(terms.deliveryTo(), tip)),
        hasPromisedPay ? couriersPence : toCouriers,
        refunds);
  }

  /** Whether any amount is not 0. */
  public boolean hasAmounts() {
    return !equals(minus(this));
  }

  /** What the restaurant owes the operator. Negative if the operator owes the restaurant. */
  @JsonProperty(access = JsonProperty.Access.READ_ONLY)
  public long balancePence() {
    return commission.owedPence
        + perOrderPence
        + serviceFees.owedPence
        + vouchers.owedPence
        + deliveryFees.owedPence
        + tips.owedPence;
  }

  /** What the restaurant is left with, including the tax that it has collected. */
  @JsonProperty(access = JsonProperty.Access.READ_ONLY)
  public long restaurantPence() {
    return paidPence - balancePence();
  }

  /** What the operator is left with after paying the couriers. */
  @JsonProperty(access = JsonProperty.Access.READ_ONLY)
  public long operatorPence() {
    return balancePence() - couriersPence;
  }

  public Shares plus(Shares other) {
    return plus(other, 1);
  }

  Shares minus(Shares other) {
    return plus(other, -1);
  }

  private Shares plus(Shares other, int sign) {
    return new Shares(
        orders + sign * other.orders,
        deliveries + sign * other.deliveries,
        paidPence + sign * other.paidPence,
        commission.plus(other.commission, sign),
        perOrderPence + sign * other.perOrderPence,
        serviceFees.plus(other.serviceFees, sign),
        vouchers.plus(other.vouchers, sign),
        deliveryFees.plus(other.deliveryFees, sign),
        tips.plus(other.tips, sign),
        couriersPence + sign * other.couriersPence,
        refunds == null || other.refunds == null ? null : refunds.plus(other.refunds, sign));
  }

  private static long owed(MarketplaceTerms.Party party, long pence) {
    return party == MarketplaceTerms.Party.RESTAURANT ? 0 : pence;
  }
}
