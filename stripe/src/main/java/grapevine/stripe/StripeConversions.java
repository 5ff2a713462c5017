package grapevine.stripe;

import com.stripe.model.Dispute;
import com.stripe.model.PaymentIntent;
import grapevine.ordering.Money;
import grapevine.ordering.payments.CheckoutParameters;
import grapevine.ordering.payments.OnlineCurrencies;
import grapevine.ordering.payments.ProviderStatus;
import grapevine.ordering.payments.ProviderStatus.Stage;
import grapevine.ordering.payments.Refund;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/** Converts Stripe's API objects into the types of Grapevine's payment ledger. */
final class StripeConversions {
  private StripeConversions() {}

  /** The PaymentIntent decides. After a declined card it waits for the next one. */
  static Stage stage(PaymentIntent intent) {
    return switch (intent.getStatus()) {
      case "requires_capture" -> Stage.HELD;
      case "succeeded" -> Stage.TAKEN;
      case "canceled" -> Stage.RELEASED;
      default -> Stage.OPEN;
    };
  }

  /** Whether the customer is at the bank, or the bank has yet to answer. */
  static boolean isUnderWay(PaymentIntent intent) {
    return intent.getStatus().matches("requires_action|processing");
  }

  /** What is held or taken. */
  static long pence(PaymentIntent intent) {
    return switch (stage(intent)) {
      case HELD -> pence(intent.getAmountCapturable(), intent.getCurrency());
      case TAKEN -> pence(intent.getAmountReceived(), intent.getCurrency());
      case OPEN, RELEASED -> 0;
    };
  }

  private static long pence(long amount, String currency) {
    return amount / OnlineCurrencies.unitsPerPenny(currency.toUpperCase(Locale.ROOT));
  }

  /** An amount of this payment in Stripe's units. */
  static long amount(CheckoutParameters checkout, long pence) {
    return Money.times(pence, OnlineCurrencies.unitsPerPenny(checkout.currencyCode()));
  }

  static ProviderStatus.Refunded refunded(com.stripe.model.Refund refund) {
    Refund.State state =
        switch (refund.getStatus()) {
          case "succeeded" -> Refund.State.DONE;
          case "failed" -> Refund.State.FAILED;
          case "canceled" -> Refund.State.CANCELLED;
          default -> Refund.State.PENDING;
        };
    String ours = value(refund.getMetadata(), MetadataKeys.REFUND);
    return new ProviderStatus.Refunded(
        ours == null ? refund.getId() : ours,
        pence(refund.getAmount(), refund.getCurrency()),
        state,
        refund.getCreated() * 1_000,
        state == Refund.State.PENDING ? refund.getPendingReason() : null);
  }

  static ProviderStatus.Dispute dispute(Dispute dispute) {
    return new ProviderStatus.Dispute(
        dispute.getId(),
        pence(dispute.getAmount(), dispute.getCurrency()),
        Objects.requireNonNull(dispute.getStatus()),
        dispute.getCreated() * 1_000);
  }

  /** Null if it is absent. */
  static String value(Map<String, String> metadata, String name) {
    return metadata == null ? null : metadata.get(name);
  }
}
