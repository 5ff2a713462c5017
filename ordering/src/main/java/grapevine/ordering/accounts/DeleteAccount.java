package grapevine.ordering.accounts;

import grapevine.ordering.Bounds;
import grapevine.ordering.ForcedOperation;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;
import grapevine.ordering.accounts.AccountStorageSchema.AccountFact;
import grapevine.ordering.grants.AccessRecorder;
import grapevine.ordering.grants.Ending;
import grapevine.ordering.grants.Removal;
import java.util.Optional;

/** Forced update: deletes an account, so that nobody can log in to it. */
public record DeleteAccount(String accountId, long atMillis) implements ForcedOperation {

  public DeleteAccount {
    Bounds.required("accountId", accountId, Bounds.ID_CHARS);
  }

  /** The name stays taken. Otherwise its next owner could be mistaken for the first one. */
  @Override
  public ForcedResult decide(ForcedState state) {
    Optional<AccountFact> account = AccountStorageSchema.account(state, accountId);
    if (account.isEmpty()) {
      return new ForcedResult.AccountGone();
    }
    if (!account.get().deleted()) {
      for (String restaurantId : account.get().standingOrFirst().jobs().keySet()) {
        new SetStaffRole(restaurantId, accountId, null).decide(state);
      }
      state.keep(AccountStorageSchema.accountKey(accountId), account.get().whenDeleted());
      recordEndings(state);
    }
    return ForcedResult.DONE;
  }

  private void recordEndings(ForcedState state) {
    AccessRecorder access = new AccessRecorder(state);
    access.recordEnding(Ending.DELETED_ACCOUNT, accountId, null);
    for (String restaurantId : SetRestaurantOwner.owned(state, accountId).restaurantIds()) {
      access.recordEnding(Ending.NEW_OWNER, null, restaurantId);
    }
    access.recordRemoval(Removal.of(Removal.Kind.ACCOUNT, accountId));
  }

  @Override
  public String person() {
    return accountId;
  }
}
