package grapevine.ordering.payments;

import java.util.List;

/**
 * The status of one checkout, as the payment provider reports it.
 *
 * @param url the provider's page, while the customer can pay there; else null
 * @param paymentId null until the customer has tried to pay
 * @param refunds all of this payment, also those that somebody made at the provider
 * @param dispute the provider's word for the state of the customer's dispute; null if there is none
 */
public record ProviderStatus(
    String checkoutId,
    Stage stage,
    String url,
    String paymentId,
    long takenPence,
    List<Refunded> refunds,
    String dispute) {
  public enum Stage {
    OPEN,
    HELD,
    TAKEN,
    /** Nothing is held, and nothing can be paid any more. */
    RELEASED
  }

  /**
   * @param id our id of the refund, or the provider's if it has none of ours
   * @param state PENDING, DONE or FAILED
   */
  public record Refunded(String id, long pence, Refund.State state, long atMillis) {}

  public ProviderStatus {
    refunds = List.copyOf(refunds);
  }

  boolean has(Refund refund) {
    return refunds.stream().anyMatch(made -> made.id().equals(refund.id()));
  }
}
