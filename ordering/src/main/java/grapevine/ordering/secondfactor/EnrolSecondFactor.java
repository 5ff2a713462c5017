package grapevine.ordering.secondfactor;

import grapevine.ordering.Bounds;
import grapevine.ordering.ForcedOperation;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;
import grapevine.ordering.accounts.AccountStorageSchema;
import grapevine.ordering.accounts.SecondFactor;
import grapevine.ordering.grants.AccessRecorder;
import grapevine.ordering.mail.AccountMailKind;

/**
 * Forced update: gives an account a second factor, or replaces the one that it has. The front end
 * has seen a right code for the secret. All of the account's sessions end, because they were opened
 * without this factor.
 *
 * @param passwordTurn the account's when the caller's session was checked. If it has changed since,
 *     this fails
 */
public record EnrolSecondFactor(
    String accountId, SecondFactor factor, int passwordTurn, AccountNotice notice)
    implements ForcedOperation {
  public EnrolSecondFactor {
    Bounds.required("accountId", accountId, Bounds.ID_CHARS);
    Bounds.present("factor", factor);
    Bounds.present("notice", notice);
  }

  @Override
  public ForcedResult decide(ForcedState state) {
    if (!isInTurn(accountId, passwordTurn, state)) {
      return new ForcedResult.AccessEnded();
    }
    boolean replaces = SecondFactor.<RuntimeException>of(accountId, state::find).isPresent();
    SecondFactor.replace(accountId, factor, state);
    SecondFactor.endSessions(accountId, state);
    new AccessRecorder(state)
        .recordGrant(SecondFactor.recoveryCodesOf(accountId), accountId, notice.atMillis());
    notice.send(
        replaces ? AccountMailKind.SECOND_FACTOR_REPLACED : AccountMailKind.SECOND_FACTOR_ENROLLED,
        accountId,
        state);
    return ForcedResult.DONE;
  }

  @Override
  public String person() {
    return accountId;
  }

  /** False if the account was deleted, or its sessions have ended since this turn. */
  static boolean isInTurn(String accountId, int passwordTurn, ForcedState state) {
    return AccountStorageSchema.<RuntimeException>living(state::find, accountId)
        .filter(it -> it.toAccount(accountId).standingOrFirst().passwordTurn() == passwordTurn)
        .isPresent();
  }
}
