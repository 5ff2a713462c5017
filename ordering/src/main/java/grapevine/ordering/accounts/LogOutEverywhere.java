package grapevine.ordering.accounts;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.ordering.Bounds;
import grapevine.ordering.ForcedOperation;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;
import grapevine.ordering.accounts.AccountStorageSchema.AccountFact;
import grapevine.ordering.grants.AccessRecorder;
import grapevine.ordering.grants.AddressQuestion;
import grapevine.ordering.grants.Ending;
import grapevine.ordering.grants.Removal;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Forced update: ends all sessions of an account, as a new password does.
 *
 * @param keptSession the id of the session that the caller gets
 * @param passwordTurn the account's when the caller showed the password; null for 0
 */
@NullMarked
@JsonInclude(JsonInclude.Include.NON_NULL)
public record LogOutEverywhere(String accountId, String keptSession, @Nullable Integer passwordTurn)
    implements ForcedOperation {
  public LogOutEverywhere {
    Bounds.required("accountId", accountId, Bounds.ID_CHARS);
    Bounds.required("keptSession", keptSession, Bounds.ID_CHARS);
  }

  @Override
  public ForcedResult decide(ForcedState state) {
    // A session that has just ended would otherwise bring itself back.
    Optional<AccountFact> account =
        AccountStorageSchema.<RuntimeException>living(state::find, accountId)
            .filter(it -> !it.standingOrFirst().hasEnded(keptSession, passwordTurn));
    if (account.isEmpty()) {
      return new ForcedResult.AccessEnded();
    }
    AccountGrants next = account.get().standingOrFirst().withNextPasswordTurn(keptSession);
    state.keep(AccountStorageSchema.accountKey(accountId), account.get().with(next));
    AccessRecorder access = new AccessRecorder(state);
    access.recordEnding(Ending.LOGOUT_EVERYWHERE, accountId, null);
    access.recordRemoval(
        Removal.of(Removal.Kind.SESSIONS, accountId, null, keptSession)
            .withPasswordTurn(next.passwordTurn()));
    AddressQuestion.after(Ending.LOGOUT_EVERYWHERE).store(accountId, state);
    return ForcedResult.DONE;
  }
}
