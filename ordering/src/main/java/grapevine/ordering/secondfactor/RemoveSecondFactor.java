package grapevine.ordering.secondfactor;

import grapevine.ordering.Bounds;
import grapevine.ordering.ForcedOperation;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;
import grapevine.ordering.accounts.SecondFactor;
import grapevine.ordering.mail.AccountMailKind;

/**
 * Forced update: takes an account's second factor away, so that its password is enough again.
 *
 * @param reset true if an operator does it. That also ends the account's sessions, because the lost
 *     phone may have one
 */
public record RemoveSecondFactor(String accountId, boolean reset, AccountNotice notice)
    implements ForcedOperation {
  public RemoveSecondFactor {
    Bounds.required("accountId", accountId, Bounds.ID_CHARS);
    Bounds.present("notice", notice);
  }

  @Override
  public ForcedResult decide(ForcedState state) {
    if (SecondFactor.<RuntimeException>of(accountId, state::find).isEmpty()) {
      return ForcedResult.DONE;
    }
    SecondFactor.replace(accountId, null, state);
    if (reset) {
      SecondFactor.endSessions(accountId, state);
    }
    notice.send(
        reset ? AccountMailKind.SECOND_FACTOR_RESET : AccountMailKind.SECOND_FACTOR_REMOVED,
        accountId,
        state);
    return ForcedResult.DONE;
  }

  @Override
  public String person() {
    return accountId;
  }
}
