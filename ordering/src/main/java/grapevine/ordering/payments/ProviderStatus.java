package grapevine.ordering.payments;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Set;

/**
 * The status of one checkout, as the payment provider reports it.
 *
 * @param url the provider's page, while the customer can pay there; else null
 * @param paymentId null until the customer has tried to pay
 * @param refunds all of this payment, also those that somebody made at the provider
 * @param dispute the provider's word for the state of the newest dispute; null if there is none
 * @param disputes the oldest first. Empty in an older status, so read {@code
 *     OldPayments.disputesOf}
 * @param chargedAtOnce true if the customer has paid by a method that knows no hold, such as iDEAL;
 *     else null, and not written
 */
public record ProviderStatus(
    String checkoutId,
    Stage stage,
    String url,
    String paymentId,
    long takenPence,
    List<Refunded> refunds,
    String dispute,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Dispute> disputes,
    @JsonInclude(JsonInclude.Include.NON_NULL) Boolean chargedAtOnce) {
  public enum Stage {
    OPEN,
    HELD,
    TAKEN,
    /** Nothing is held, and nothing can be paid any more. */
    RELEASED
  }

  /**
   * @param id our id of the refund, or the provider's if it has none of ours
   * @param state PENDING, DONE, FAILED or CANCELLED
   * @param pendingReason the provider's word for why the refund is pending; null if it gives none
   */
  public record Refunded(
      String id,
      long pence,
      Refund.State state,
      long atMillis,
      @JsonInclude(JsonInclude.Include.NON_NULL) String pendingReason) {
    /** The pending reason of a refund that waits for money in the restaurant's account. */
    public static final String INSUFFICIENT_FUNDS = "insufficient_funds";

    public Refunded(String id, long pence, Refund.State state, long atMillis) {
      this(id, pence, state, atMillis, null);
    }

    /** Whether the customer has got this money, or is going to. */
    public boolean movesMoney() {
      return state == Refund.State.PENDING || state == Refund.State.DONE;
    }

    /** The provider's own ids have an underscore, as in {@code re_1}, and ours have none. */
    @JsonIgnore
    boolean isFromDashboard() {
      return id.contains("_");
    }
  }

  /**
   * A customer's dispute, or an inquiry by the customer's bank.
   *
   * @param pence can be less or more than was taken
   * @param status the provider's word for its state
   * @param atMillis when the dispute or inquiry began
   */
  public record Dispute(String id, long pence, String status, long atMillis) {
    /** Whether the bank has the money, for now or for good. An inquiry takes none. */
    public boolean withdrawsMoney() {
      return !status.startsWith("warning_") && needsAttention();
    }

    /** False once the dispute has ended without a loss for the restaurant. */
    boolean needsAttention() {
      return !Set.of("won", "warning_closed", "prevented").contains(status);
    }
  }

  public ProviderStatus {
    refunds = List.copyOf(refunds);
    disputes = disputes == null ? List.of() : List.copyOf(disputes);
  }

  public ProviderStatus(
      String checkoutId,
      Stage stage,
      String url,
      String paymentId,
      long takenPence,
      List<Refunded> refunds,
      String dispute) {
    this(checkoutId, stage, url, paymentId, takenPence, refunds, dispute, List.of(), null);
  }

  /** The status of a payment that has been captured. */
  public static ProviderStatus taken(
      String checkoutId,
      String paymentId,
      long pence,
      List<Refunded> refunds,
      List<Dispute> disputes) {
    String newest = disputes.isEmpty() ? null : disputes.get(disputes.size() - 1).status();
    return new ProviderStatus(
        checkoutId, Stage.TAKEN, null, paymentId, pence, refunds, newest, disputes, null);
  }

  /** The same status of a payment that was charged without a hold. */
  public ProviderStatus withoutHold() {
    return new ProviderStatus(
        checkoutId, stage, url, paymentId, takenPence, refunds, dispute, disputes, true);
  }

  /** Whether the refund is wanted, and the provider has not made it yet. */
  public boolean hasYetToMake(Refund refund) {
    return refund.state() == Refund.State.WANTED && !has(refund);
  }

  public boolean has(Refund refund) {
    return refunds.stream().anyMatch(made -> made.id().equals(refund.id()));
  }
}
