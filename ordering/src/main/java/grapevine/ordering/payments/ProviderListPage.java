package grapevine.ordering.payments;

import java.util.List;

/**
 * One page of the payment provider's list for an account. A page leaves out the payments of other
 * clusters, so it can be empty although more pages follow.
 *
 * @param next what to ask for the next page with; null on the last
 */
public record ProviderListPage(List<Line> lines, String next) {
  /** A page is one call of the provider, which looks at no more entries. */
  public static final int LINES_MAX = 100;

  public enum Kind {
    PAYMENTS,
    REFUNDS,
    DISPUTES
  }

  /**
   * The current state of a payment. For a refund or a dispute, this is the payment that it belongs
   * to.
   *
   * @param pence what is held or taken, whatever was refunded since; 0 in the other stages
   * @param refund null except in the list of refunds
   * @param dispute null except in the list of disputes
   */
  public record Line(
      String orderId,
      String paymentId,
      ProviderStatus.Stage stage,
      long pence,
      ProviderStatus.Refunded refund,
      ProviderStatus.Dispute dispute) {}

  public ProviderListPage {
    lines = List.copyOf(lines);
  }
}
