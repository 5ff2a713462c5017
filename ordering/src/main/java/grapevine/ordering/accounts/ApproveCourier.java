package grapevine.ordering.accounts;

import grapevine.ordering.Bounds;
import grapevine.ordering.ForcedOperation;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;
import grapevine.ordering.grants.AccessRecorder;
import grapevine.ordering.grants.Removal;
import java.util.Optional;

/** Forced update: approves a courier for public deliveries, or withdraws the approval. */
public record ApproveCourier(String accountId, boolean approved) implements ForcedOperation {

  public ApproveCourier {
    Bounds.required("accountId", accountId, Bounds.ID_CHARS);
  }

  @Override
  public ForcedResult decide(ForcedState state) {
    Optional<AccountStorageSchema.AccountFact> account =
        AccountStorageSchema.living(state::find, accountId)
            .filter(found -> found.role() == Role.COURIER);
    if (account.isEmpty()) {
      return new ForcedResult.AccountGone();
    }
    AccountGrants standing =
        account
            .get()
            .standingOrFirst()
            .with(approved ? CourierApproval.APPROVED : CourierApproval.WITHDRAWN);
    state.keep(AccountStorageSchema.accountKey(accountId), account.get().with(standing));
    if (!approved) {
      new AccessRecorder(state).recordRemoval(Removal.of(Removal.Kind.COURIER_APPROVAL, accountId));
    }
    return ForcedResult.DONE;
  }

  @Override
  public String person() {
    return accountId;
  }
}
