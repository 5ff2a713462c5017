package grapevine.ordering.accounts;

import grapevine.ordering.Bounds;
import grapevine.ordering.ForcedOperation;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;
import grapevine.ordering.grants.AccessRecorder;
import grapevine.ordering.grants.AddressQuestion;
import grapevine.ordering.grants.Ending;
import grapevine.ordering.grants.Removal;
import java.util.Optional;

/**
 * Forced update: replaces a password, and ends the account's sessions.
 *
 * @param turn that of the password which the caller has shown. If it has changed since, this fails
 * @param keptSession the id of the session that the caller gets; null for a reset
 */
public record ChangePassword(
    String accountId, PasswordHash passwordHash, int turn, String keptSession)
    implements ForcedOperation {

  public ChangePassword {
    Bounds.required("accountId", accountId, Bounds.ID_CHARS);
    Bounds.present("passwordHash", passwordHash);
    Bounds.optional("keptSession", keptSession, Bounds.ID_CHARS);
  }

  @Override
  public ForcedResult decide(ForcedState state) {
    Optional<AccountStorageSchema.AccountFact> account =
        AccountStorageSchema.living(state::find, accountId);
    if (account.isEmpty()) {
      return new ForcedResult.AccountGone();
    }
    if (account.get().standingOrFirst().passwordTurn() != turn) {
      return new ForcedResult.PasswordChanged();
    }
    state.keep(
        AccountStorageSchema.accountKey(accountId),
        account.get().withPassword(passwordHash, keptSession));
    AccessRecorder access = new AccessRecorder(state);
    access.recordEnding(Ending.NEW_PASSWORD, accountId, null);
    access.recordRemoval(
        Removal.of(Removal.Kind.PASSWORD, accountId, null, keptSession).withPasswordTurn(turn + 1));
    AddressQuestion.after(Ending.NEW_PASSWORD).store(accountId, state);
    return ForcedResult.DONE;
  }
}
