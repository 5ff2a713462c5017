package grapevine.ordering.accounts;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The parts of an account that can be granted or withdrawn after its creation, such as courier
 * approval and staff roles.
 *
 * @param passwordTurn how often the password has changed, or the account has logged out everywhere.
 *     Sessions of earlier turns have ended
 * @param keptSession the session that the last change has opened; null after a reset. In old data
 *     it is the session that made the change, which goes on
 * @param jobs by restaurant
 * @param addressTurn how often the email address has changed; null, and then not written, for 0.
 *     Reset links of earlier turns have ended
 * @param secondFactor null, and then not written, if the password is enough
 */
public record AccountGrants(
    int passwordTurn,
    String keptSession,
    CourierApproval approval,
    SortedMap<String, StaffRole> jobs,
    @JsonInclude(JsonInclude.Include.NON_NULL) Integer addressTurn,
    @JsonInclude(JsonInclude.Include.NON_NULL) SecondFactor secondFactor) {

  static final AccountGrants FIRST =
      new AccountGrants(0, null, CourierApproval.APPROVED, new TreeMap<>(), null, null);

  public AccountGrants {
    jobs = Collections.unmodifiableSortedMap(new TreeMap<>(jobs));
  }

  AccountGrants with(CourierApproval decided) {
    return new AccountGrants(passwordTurn, keptSession, decided, jobs, addressTurn, secondFactor);
  }

  /**
   * @param job null if the account no longer works there
   */
  AccountGrants with(String restaurantId, StaffRole job) {
    SortedMap<String, StaffRole> changed = new TreeMap<>(jobs);
    changed.compute(restaurantId, (id, before) -> job);
    return new AccountGrants(
        passwordTurn, keptSession, approval, changed, addressTurn, secondFactor);
  }

  AccountGrants withNextPasswordTurn(String session) {
    return withPasswordTurn(passwordTurn + 1, session);
  }

  AccountGrants withPasswordTurn(int turn, String session) {
    return new AccountGrants(turn, session, approval, jobs, addressTurn, secondFactor);
  }

  AccountGrants withSecondFactor(SecondFactor next) {
    return new AccountGrants(passwordTurn, keptSession, approval, jobs, addressTurn, next);
  }

  AccountGrants withNextAddress() {
    int next = addressTurn == null ? 1 : addressTurn + 1;
    return new AccountGrants(passwordTurn, keptSession, approval, jobs, next, secondFactor);
  }

  /**
   * @param turn that of the session's login; null for the first
   */
  public boolean hasEnded(String sessionId, Integer turn) {
    return passwordTurn > (turn == null ? 0 : turn) && !sessionId.equals(keptSession);
  }
}
