package grapevine.ordering.payments;

import com.fasterxml.jackson.annotation.JsonIgnore;

/**
 * A refund to a customer.
 *
 * @param id unique in its payment
 * @param reason null if the refund was made at the provider
 */
public record Refund(String id, long pence, State state, String reason, long atMillis) {
  /** The ids of refunds that follow from the order's fate, and not from a person's wish. */
  static final String AUTOMATIC = "auto-";

  public enum State {
    /** It is decided, and the provider does not have it yet. */
    WANTED,
    /**
     * It is not made: nothing was taken, or the provider had a refund that the payment record
     * lacked.
     */
    STOPPED,
    PENDING,
    DONE,
    /** The provider has refused it, or could not pay it out. The restaurant owes the money. */
    FAILED,
    /** The restaurant says that it has given the money back itself. */
    BY_HAND,
    /**
     * Somebody has cancelled it at the provider, so no money went back and none is owed. Only at
     * level 7. API v1 shows it as STOPPED.
     */
    CANCELLED
  }

  public Refund in(State next) {
    return new Refund(id, pence, next, reason, atMillis);
  }

  @JsonIgnore
  public boolean isAutomatic() {
    return id.startsWith(AUTOMATIC);
  }

  /** A failed refund counts too, so that nobody repays it twice. */
  public long countedPence() {
    return state == State.STOPPED || state == State.CANCELLED ? 0 : pence;
  }
}
