package grapevine.simulator.check;

import grapevine.ordering.payments.Checkout;
import grapevine.ordering.payments.PaymentProvider;
import grapevine.ordering.payments.Refund;

/**
 * A call of the payment provider, as it leaves a replica manager.
 *
 * @param checkout null for a list
 * @param refund null unless it makes one
 */
public record ProviderCall(Kind kind, Checkout checkout, Refund refund, Body body) {
  public enum Kind {
    OPEN,
    READ,
    /** Of an open page. The provider refuses it if the customer has paid meanwhile. */
    CLOSE,
    /** Of a hold. */
    RELEASE,
    TAKE,
    REFUND
  }

  /** Carries the call out. */
  public interface Body {
    Object at(PaymentProvider provider) throws PaymentProvider.Failure;
  }

  @Override
  public String toString() {
    return kind
        + (checkout == null ? " a list" : " " + checkout.orderId())
        + (refund == null ? "" : " " + refund.id());
  }
}
