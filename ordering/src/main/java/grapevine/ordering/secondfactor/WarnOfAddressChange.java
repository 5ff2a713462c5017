package grapevine.ordering.secondfactor;

import grapevine.ordering.Bounds;
import grapevine.ordering.ForcedOperation;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;
import grapevine.ordering.mail.AccountMailKind;

/**
 * Forced update: tells an account's confirmed address that it is being replaced or removed. A thief
 * could otherwise change the address first, and then set up a second factor without a warning.
 */
public record WarnOfAddressChange(String accountId, AccountNotice notice)
    implements ForcedOperation {
  public WarnOfAddressChange {
    Bounds.required("accountId", accountId, Bounds.ID_CHARS);
    Bounds.present("notice", notice);
  }

  @Override
  public ForcedResult decide(ForcedState state) {
    notice.send(AccountMailKind.ADDRESS_CHANGED, accountId, state);
    return ForcedResult.DONE;
  }

  @Override
  public String person() {
    return accountId;
  }
}
