package grapevine.ordering.payments;

import grapevine.common.region.Phrase;
import grapevine.ordering.cluster.StripeMode;

/**
 * The service that processes payments: Stripe, or the simulator's fake. Thread-safe. Each write
 * call takes an idempotency key, and returns the payment's status after the write.
 */
public interface PaymentProvider {
  /** Loads what the first payment would otherwise wait for. It calls nobody. */
  default void warmUp() {}

  /**
   * The mode of its key. It calls nobody. A payment exists only in the mode that it was made in.
   */
  default StripeMode mode() {
    return StripeMode.LIVE;
  }

  /**
   * A call to the payment provider has failed. The message may be shown to users, and contains no
   * secret.
   */
  final class Failure extends Exception {
    private static final long serialVersionUID = 1;

    private final transient Phrase phrase;
    private final boolean isRefusal;
    private final boolean isReplayed;

    /**
     * @param isRefusal true if the provider has understood the call, and will not do it. Otherwise
     *     the outcome is unknown
     */
    public Failure(String message, boolean isRefusal) {
      this(Phrase.of(message), isRefusal, false);
    }

    /**
     * @param isReplayed true if the provider has stored this error under the call's idempotency
     *     key, and repeats it for each call with that key
     */
    public Failure(Phrase phrase, boolean isRefusal, boolean isReplayed) {
      super(phrase.toString(), null, false, false);
      this.phrase = phrase;
      this.isRefusal = isRefusal;
      this.isReplayed = isReplayed;
    }

    /** The message, for a reader of any language. */
    public Phrase phrase() {
      return phrase;
    }

    public boolean isReplayed() {
      return isReplayed;
    }

    public boolean isRefusal() {
      return isRefusal;
    }
  }

  /** Makes the page on which the customer lets the money be held. */
  ProviderStatus open(CheckoutParameters checkout, String key) throws Failure;

  ProviderStatus read(CheckoutParameters checkout, String checkoutId) throws Failure;

  /** Closes an open page, or gives up a hold. */
  ProviderStatus release(CheckoutParameters checkout, ProviderStatus openOrHeld, String key)
      throws Failure;

  /** Takes so much of a hold, and releases the rest. */
  ProviderStatus take(CheckoutParameters checkout, ProviderStatus held, long pence, String key)
      throws Failure;

  ProviderStatus refund(
      CheckoutParameters checkout, ProviderStatus taken, Refund refund, String key) throws Failure;

  /**
   * Lists the payments, refunds or disputes that were made at this time or later, the newest first.
   *
   * @param account as in {@link CheckoutParameters}
   * @param after {@link ProviderListPage#next} of the page before; null for the first page
   */
  ProviderListPage list(String account, ProviderListPage.Kind what, long sinceMillis, String after)
      throws Failure;
}
