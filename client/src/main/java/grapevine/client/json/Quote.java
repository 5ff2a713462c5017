package grapevine.client.json;

import grapevine.ordering.orders.VatShare;
import java.util.List;

/** The price of a basket, and any issues that prevent ordering it. */
public record Quote(
    List<Line> lines,
    long subtotalPence,
    long discountPence,
    long deliveryFeePence,
    long serviceFeePence,
    long tipPence,
    long totalPence,
    List<VatShare> vat,
    Bill.AddedTax addedTax,
    Bill.Breakdown breakdown,
    Bill.Arrival arrival,
    boolean orderable,
    boolean ageConfirmationRequired,
    List<Issue> issues,
    List<OfferHint> offerHints,
    List<String> paymentMethods)
    implements Bill {
  public record Issue(String code, String detail) {}

  /**
   * @param code empty for an automatic offer
   */
  public record OfferHint(String code, String detail) {}
}
