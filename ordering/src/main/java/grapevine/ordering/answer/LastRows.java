package grapevine.ordering.answer;

import grapevine.ordering.contacts.SetEmail;
import grapevine.ordering.contacts.SetSubscription;
import grapevine.ordering.places.ProviderFact;
import grapevine.ordering.restaurants.KitchenEdit;
import grapevine.ordering.restaurants.SetVat;
import grapevine.ordering.shops.ShopOperations;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.OperationKind;
import grapevine.ordering.state.OperationRow;
import java.util.List;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * Tells whether something that was read from one state is true in another. The writer reports each
 * row that it executes, and publishes a view only afterwards. So readers know of every row in their
 * view. Thread-safe.
 */
public final class LastRows {
  /** Keys that share a slot only make the memories forget more than they must. */
  private static final int SLOTS = 1 << 16;

  /**
   * For each slot, the sequence number of the last row since the start. Null until there is one.
   */
  private volatile AtomicLongArray last;

  /**
   * Events count for their order, postcodes and a restaurant's choices for their register, and
   * contacts for their audience.
   */
  void executed(OperationRow row) {
    if (last == null) {
      last = new AtomicLongArray(SLOTS);
    }
    OperationKind kind = row.indexEntry().kind();
    if (kind == ShopOperations.KIND) {
      last.set(slot(ShopOperations.changedBy(row)), row.sequence());
      return;
    }
    boolean isOfSubject =
        kind == OperationKind.ORDER_EVENT
            || kind == KitchenEdit.SetDrivers.KIND
            || kind == KitchenEdit.SetPaymentMethods.KIND
            || kind == KitchenEdit.SetStripeAccount.KIND
            || kind == ProviderFact.PostcodeResolved.KIND
            || kind == SetVat.KIND;
    long key = isOfSubject ? row.indexEntry().subject() : row.callId().high();
    boolean isContact = kind == SetEmail.KIND || kind == SetSubscription.KIND;
    last.set(slot(isContact ? row.indexEntry().audience() : key), row.sequence());
  }

  /** Whether no row of these keys lies between the state that was read and this one. */
  public boolean areSame(List<Long> keys, long readAtSequence, CommittedState state) {
    AtomicLongArray executed = last;
    long upTo = Math.min(readAtSequence, state.sequence());
    for (int i = 0; executed != null && i < keys.size(); i++) {
      if (executed.get(slot(keys.get(i))) > upTo) {
        return false;
      }
    }
    return true;
  }

  // Call ids and fingerprints are hashes, so any of their bits will do.
  private static int slot(long key) {
    return (int) key & (SLOTS - 1);
  }
}
