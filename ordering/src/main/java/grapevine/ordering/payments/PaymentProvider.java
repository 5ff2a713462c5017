package grapevine.ordering.payments;

/**
 * Who moves the money: Stripe, or the simulator's model. Any thread may call it. A call that writes
 * has a key of idempotency, and returns the statement after the write.
 */
public interface PaymentProvider {
  /** The call has failed. Its message is for people, and holds no secret. */
  final class Failure extends Exception {
    private static final long serialVersionUID = 1;

    private final boolean isRefusal;

    /**
     * @param isRefusal true if the provider has understood the call, and will not do it. Otherwise
     *     the outcome is unknown
     */
    public Failure(String message, boolean isRefusal) {
      super(message, null, false, false);
      this.isRefusal = isRefusal;
    }

    public boolean isRefusal() {
      return isRefusal;
    }
  }

  /** Makes the page on which the customer lets the money be held. */
  ProviderStatus open(Checkout checkout, String key) throws Failure;

  ProviderStatus read(Checkout checkout, String checkoutId) throws Failure;

  /** Closes an open page, or gives up a hold. */
  ProviderStatus release(Checkout checkout, ProviderStatus openOrHeld, String key) throws Failure;

  /** Takes so much of a hold, and releases the rest. */
  ProviderStatus take(Checkout checkout, ProviderStatus held, long pence, String key) throws Failure;

  ProviderStatus refund(Checkout checkout, ProviderStatus taken, Refund refund, String key) throws Failure;

  /**
   * Lists the payments, refunds or disputes that were made at this time or later, the newest first.
   *
   * @param account as in {@link Checkout}
   * @param after {@link ProviderListPage#next} of the page before; null for the first page
   */
  ProviderListPage list(String account, ProviderListPage.Kind what, long sinceMillis, String after) throws Failure;
}
