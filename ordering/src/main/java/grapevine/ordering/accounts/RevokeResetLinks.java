package grapevine.ordering.accounts;

import grapevine.ordering.Bounds;
import grapevine.ordering.ForcedOperation;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;
import grapevine.ordering.grants.AccessRecorder;
import grapevine.ordering.grants.Removal;

/**
 * Forced update: revokes all password reset links of an account, because its email address changes.
 * The email address itself is set by a causal update, which a forced update may not read (R23). So
 * this is also the update that lists the change for a restore.
 */
public record RevokeResetLinks(String accountId) implements ForcedOperation {

  public RevokeResetLinks {
    Bounds.required("accountId", accountId, Bounds.ID_CHARS);
  }

  @Override
  public ForcedResult decide(ForcedState state) {
    revoke(accountId, state);
    new AccessRecorder(state).recordRemoval(Removal.of(Removal.Kind.EMAIL_ADDRESS, accountId));
    return ForcedResult.DONE;
  }

  /** Revokes the links, and lists no removal. */
  public static void revoke(String accountId, ForcedState state) {
    AccountStorageSchema.<RuntimeException>living(state::find, accountId)
        .map(account -> account.with(account.standingOrFirst().withNextAddress()))
        .ifPresent(account -> state.keep(AccountStorageSchema.accountKey(accountId), account));
  }
}
