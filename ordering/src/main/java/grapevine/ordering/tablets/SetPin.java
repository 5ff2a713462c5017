package grapevine.ordering.tablets;

import grapevine.common.release.FeatureLevel;
import grapevine.ordering.Bounds;
import grapevine.ordering.ErasedValues;
import grapevine.ordering.ForcedOperation;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;
import grapevine.ordering.OperationType;
import grapevine.ordering.accounts.AccountStorageSchema;
import org.jspecify.annotations.NullMarked;

/** Forced update: replaces an account's {@link Pin}, and forgets the wrong guesses. */
@NullMarked
public record SetPin(String accountId, String hash, int check, boolean canApprove)
    implements ForcedOperation {
  public static final OperationType TYPE =
      new OperationType("set-pin", SetPin.class).since(FeatureLevel.ELEVENTH);

  public SetPin {
    Bounds.required("accountId", accountId, Bounds.ID_CHARS);
    Bounds.required("hash", hash, Bounds.ID_CHARS);
  }

  @Override
  public String person() {
    return accountId;
  }

  @Override
  public ForcedResult decide(ForcedState state) {
    if (AccountStorageSchema.<RuntimeException>living(state::find, accountId).isEmpty()) {
      return new ForcedResult.AccountGone();
    }
    state.keep(
        Pin.key(accountId),
        new Pin(hash, check, canApprove, 0, ErasedValues.audienceOf(accountId)));
    return ForcedResult.DONE;
  }
}
