package grapevine.ordering.restaurants;

import grapevine.ordering.ForcedState;
import grapevine.ordering.ForcedStorageSchema;
import grapevine.ordering.accounts.FactReader;
import grapevine.ordering.grants.Removal;
import grapevine.ordering.restaurants.RestaurantEdit.SetStripeAccount;
import grapevine.ordering.state.CommittedState;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * A stored fact: a restore has removed this restaurant's Stripe account, because it was replaced or
 * removed after the backup. A restore makes only forced updates, so it cannot undo the {@link
 * SetStripeAccount} itself.
 *
 * @param setAtMillis identifies that update. An account that is entered later counts again
 */
@NullMarked
public record DroppedStripeAccount(String restaurantId, long setAtMillis) {
  /** Empty if the backup has no account, or the one that remained after the removal. */
  public static Optional<DroppedStripeAccount> after(Removal removal, CommittedState backup)
      throws CommittedState.Outdated {
    return PaymentTerms.givenAccount(removal.id(), backup)
        .filter(set -> set.account() != null && !set.account().equals(removal.remains()))
        .map(set -> new DroppedStripeAccount(set.restaurantId(), set.atMillis()));
  }

  static boolean isDropped(SetStripeAccount set, FactReader facts) throws CommittedState.Outdated {
    return facts
        .remembered(key(set.restaurantId()), DroppedStripeAccount.class)
        .filter(dropped -> dropped.setAtMillis == set.atMillis())
        .isPresent();
  }

  public void store(ForcedState state) {
    state.keep(key(restaurantId), this);
  }

  private static String key(String restaurantId) {
    return ForcedStorageSchema.key("dropped-stripe-account", restaurantId);
  }
}
