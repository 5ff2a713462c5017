package grapevine.ordering.accounts;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What an account may do now, beyond or short of its role. It can change during a session, so it is
 * not signed into it: front ends ask for it when they check the session.
 *
 * @param jobs by restaurant
 * @param barred whether a courier lacks the approval for public deliveries
 */
public record AccountPermissions(SortedMap<String, StaffRole> jobs, boolean barred) {
  public AccountPermissions {
    jobs = Collections.unmodifiableSortedMap(new TreeMap<>(jobs));
  }

  /** Null if the role says everything, which it always does below feature level 6. */
  static AccountPermissions of(AccountStatus standing, boolean isOpenToCouriers) {
    boolean isBarred =
        standing.approval() == CourierApproval.WITHDRAWN
            || (standing.approval() == CourierApproval.WAITING && !isOpenToCouriers);
    return isBarred || !standing.jobs().isEmpty() ? new AccountPermissions(standing.jobs(), isBarred) : null;
  }
}
