package grapevine.ordering.accounts;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.ordering.state.CommittedState;
import java.util.Collections;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;

/**
 * An account's current permissions where they differ from its role's. Permissions can change during
 * a session, so they are not in the signed session: front ends fetch them when they check the
 * session.
 *
 * @param jobs by restaurant
 * @param barred whether a courier lacks the approval for public deliveries
 * @param secondFactorMissingAt the restaurants where the account is a manager, but has only a
 *     cook's job until it has a second factor. Null, and then not written, if there are none
 */
public record AccountPermissions(
    SortedMap<String, StaffRole> jobs,
    boolean barred,
    @JsonInclude(JsonInclude.Include.NON_NULL) SortedSet<String> secondFactorMissingAt) {
  public AccountPermissions(SortedMap<String, StaffRole> jobs, boolean barred) {
    this(jobs, barred, null);
  }

  public AccountPermissions {
    jobs = Collections.unmodifiableSortedMap(new TreeMap<>(jobs));
  }

  /** Null if the role says everything. */
  static AccountPermissions of(AccountGrants standing, FactReader facts)
      throws CommittedState.Outdated {
    boolean isBarred =
        standing.approval() == CourierApproval.WITHDRAWN
            || (standing.approval() == CourierApproval.WAITING
                && !facts.settings().openToCouriers());
    SortedSet<String> missingAt =
        standing.secondFactor() == null
            ? SetSecondFactorRule.<CommittedState.Outdated>restaurantsRequiring(
                standing, facts::remembered)
            : Collections.emptySortedSet();
    SortedMap<String, StaffRole> jobs = new TreeMap<>(standing.jobs());
    missingAt.forEach(restaurantId -> jobs.put(restaurantId, StaffRole.COOK));
    return isBarred || !jobs.isEmpty()
        ? new AccountPermissions(jobs, isBarred, missingAt.isEmpty() ? null : missingAt)
        : null;
  }
}
