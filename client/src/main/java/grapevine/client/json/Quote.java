package grapevine.client.json;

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
    Bill.Arrival arrival,
    boolean orderable,
    boolean ageConfirmationRequired,
    List<Issue> issues,
    List<String> paymentMethods)
    implements Bill {
  public record Issue(String code, String detail) {}
}
