package grapevine.ordering.payments;

import grapevine.ordering.DerivedIds;
import grapevine.ordering.ForcedOperation;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;
import java.util.List;

/**
 * Forced update: stores the payment status that an attempt has read from the payment provider.
 *
 * @param statement null if the provider has said nothing
 * @param refused the ids of refunds that the provider will not make
 * @param isOverdue whether an unpaid order ends without the word of the provider
 */
public record RecordProviderStatus(
    String orderId,
    ProviderStatus statement,
    List<String> refused,
    boolean isOverdue,
    long atMillis)
    implements ForcedOperation {
  public RecordProviderStatus {
    DerivedIds.requireOrderId(orderId);
    refused = List.copyOf(refused);
  }

  @Override
  public ForcedResult decide(ForcedState state) {
    return new PaymentRules(state).note(this);
  }
}
