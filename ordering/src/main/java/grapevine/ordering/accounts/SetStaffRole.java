package grapevine.ordering.accounts;

import grapevine.ordering.Bounds;
import grapevine.ordering.ForcedOperation;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;
import grapevine.ordering.grants.AccessEntry;
import grapevine.ordering.grants.AccessKind;
import grapevine.ordering.grants.AccessRecorder;
import grapevine.ordering.grants.GrantsAccess;
import grapevine.ordering.grants.Removal;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Forced update: sets or changes an account's staff role at a restaurant.
 *
 * @param job null to remove the account from the staff
 */
public record SetStaffRole(String restaurantId, String accountId, StaffRole job)
    implements ForcedOperation, GrantsAccess {

  public SetStaffRole {
    Bounds.required("restaurantId", restaurantId, Bounds.ID_CHARS);
    Bounds.required("accountId", accountId, Bounds.ID_CHARS);
  }

  @Override
  public ForcedResult decide(ForcedState state) {
    Optional<AccountStorageSchema.AccountFact> account =
        AccountStorageSchema.living(state::find, accountId);
    if (account.isEmpty()) {
      return new ForcedResult.AccountGone();
    }
    AccountGrants standing = account.get().standingOrFirst().with(restaurantId, job);
    SortedSet<String> staff = staff(state, restaurantId);
    if (job == null) {
      staff.remove(accountId);
    } else {
      staff.add(accountId);
    }
    if (staff.size() > Bounds.STAFF || standing.jobs().size() > Bounds.JOBS) {
      return new ForcedResult.StaffFull();
    }
    state.keep(AccountStorageSchema.accountKey(accountId), account.get().with(standing));
    state.keep(
        AccountStorageSchema.staffKey(restaurantId), new AccountStorageSchema.StaffFact(staff));
    StaffRole before = account.get().standingOrFirst().jobs().get(restaurantId);
    if (before != null && (job == null || !job.includes(before))) {
      AccessRecorder access = new AccessRecorder(state);
      access.recordDismissal(accountId, restaurantId, before == StaffRole.MANAGER);
      access.recordRemoval(
          Removal.of(Removal.Kind.ROLE, accountId, restaurantId, job == null ? null : job.name()));
    }
    return ForcedResult.DONE;
  }

  @Override
  public Optional<AccessEntry> granted() {
    return Optional.ofNullable(job)
        .map(given -> new AccessEntry(AccessKind.STAFF, accountId, restaurantId));
  }

  static SortedSet<String> staff(ForcedState state, String restaurantId) {
    return new TreeSet<>(
        state
            .find(AccountStorageSchema.staffKey(restaurantId), AccountStorageSchema.StaffFact.class)
            .orElse(AccountStorageSchema.StaffFact.NONE)
            .accountIds());
  }

  @Override
  public String person() {
    return accountId;
  }
}
