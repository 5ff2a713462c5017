package grapevine.ordering.accounts;

import grapevine.ordering.Bounds;
import grapevine.ordering.ForcedOperation;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;
import grapevine.ordering.accounts.AccountStorageSchema.OwnedRestaurantsFact;
import grapevine.ordering.accounts.AccountStorageSchema.OwnerFact;
import grapevine.ordering.grants.AccessEntry;
import grapevine.ordering.grants.AccessKind;
import grapevine.ordering.grants.AccessRecorder;
import grapevine.ordering.grants.Ending;
import grapevine.ordering.grants.GrantsAccess;
import grapevine.ordering.grants.Removal;
import java.util.Objects;
import java.util.Optional;

/**
 * Forced update: makes an account the owner of a restaurant.
 *
 * @param accountId the new owner; null if the restaurant has no owner from now on
 */
public record SetRestaurantOwner(String restaurantId, String accountId)
    implements ForcedOperation, GrantsAccess {

  public SetRestaurantOwner {
    Bounds.required("restaurantId", restaurantId, Bounds.ID_CHARS);
    Bounds.optional("accountId", accountId, Bounds.ID_CHARS);
  }

  @Override
  public ForcedResult decide(ForcedState state) {
    String to = accountId;
    if (to != null && AccountStorageSchema.living(state::find, to).isEmpty()) {
      return new ForcedResult.AccountGone();
    }
    String key = AccountStorageSchema.ownerKey(restaurantId);
    String from = state.find(key, OwnerFact.class).map(OwnerFact::accountId).orElse(null);
    if (Objects.equals(from, to)) {
      return ForcedResult.DONE;
    }
    if (to != null) {
      OwnedRestaurantsFact owned = owned(state, to).with(restaurantId);
      if (owned.restaurantIds().size() > Bounds.OWNED_RESTAURANTS) {
        return new ForcedResult.NotUnderstood();
      }
      state.keep(AccountStorageSchema.ownedKey(to), owned);
    }
    if (from != null) {
      state.keep(AccountStorageSchema.ownedKey(from), owned(state, from).without(restaurantId));
    }
    state.keep(key, new OwnerFact(to));
    AccessRecorder access = new AccessRecorder(state);
    access.recordEnding(Ending.NEW_OWNER, null, restaurantId);
    // This replaces the grant of an earlier ownership. If a person grants it, GrantAccess adds who.
    granted().ifPresent(entry -> access.recordGrant(entry, null, null));
    Removal removal = Removal.of(Removal.Kind.OWNER, restaurantId, null, to);
    // An earlier removal names no successor if the restaurant had no owner in between.
    if (from != null || state.get(removal.key()).isPresent()) {
      access.recordRemoval(removal);
    }
    return ForcedResult.DONE;
  }

  @Override
  public Optional<AccessEntry> granted() {
    return Optional.ofNullable(accountId)
        .map(id -> new AccessEntry(AccessKind.OWNER, id, restaurantId));
  }

  static OwnedRestaurantsFact owned(ForcedState state, String accountId) {
    return state
        .find(AccountStorageSchema.ownedKey(accountId), OwnedRestaurantsFact.class)
        .orElse(OwnedRestaurantsFact.NONE);
  }

  @Override
  public String person() {
    return accountId;
  }
}
