package grapevine.ordering.secondfactor;

import grapevine.common.Hash128;
import grapevine.ordering.Bounds;
import grapevine.ordering.ForcedOperation;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;
import grapevine.ordering.accounts.SecondFactor;
import grapevine.ordering.grants.AccessRecorder;
import grapevine.ordering.mail.AccountMailKind;
import java.util.List;
import java.util.Optional;

/**
 * Forced update: gives an account new recovery codes, which end the old ones.
 *
 * @param passwordTurn as in {@link EnrolSecondFactor}
 */
public record ReplaceRecoveryCodes(
    String accountId, List<Hash128> hashes, int passwordTurn, AccountNotice notice)
    implements ForcedOperation {
  public ReplaceRecoveryCodes {
    Bounds.required("accountId", accountId, Bounds.ID_CHARS);
    hashes = Bounds.list("hashes", hashes, SecondFactor.RECOVERY_CODES);
    Bounds.present("notice", notice);
  }

  @Override
  public ForcedResult decide(ForcedState state) {
    Optional<SecondFactor> factor = SecondFactor.<RuntimeException>of(accountId, state::find);
    if (factor.isEmpty() || !EnrolSecondFactor.isInTurn(accountId, passwordTurn, state)) {
      return new ForcedResult.AccessEnded();
    }
    SecondFactor.store(accountId, factor.get().withRecoveryCodes(hashes), state);
    new AccessRecorder(state)
        .recordGrant(SecondFactor.recoveryCodesOf(accountId), accountId, notice.atMillis());
    notice.send(AccountMailKind.RECOVERY_CODES_REPLACED, accountId, state);
    return ForcedResult.DONE;
  }

  @Override
  public String person() {
    return accountId;
  }
}
