package grapevine.frontend.api;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.ordering.accounts.AccountPermissions;
import grapevine.ordering.accounts.AccountQuery.FoundSession;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.accounts.Session;
import grapevine.ordering.accounts.StaffRole;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Whose requests go first under overload. */
@NullMarked
class StaffSessionsTest {
  private final SessionChecks checks = new SessionChecks(() -> 0);

  @Test
  void owners_and_cooks_are_staff_until_they_log_out_and_customers_are_not() {
    Session cook = checked("cook", Role.CUSTOMER, Map.of("r1", StaffRole.COOK));

    assertThat(checks.isOfStaff(cook)).isTrue();
    assertThat(checks.isOfStaff(checked("owner", Role.RESTAURANT, Map.of()))).isTrue();
    assertThat(checks.isOfStaff(checked("ann", Role.CUSTOMER, Map.of()))).isFalse();
    checks.ended(cook.id());
    assertThat(checks.isOfStaff(cook)).isFalse();
  }

  private Session checked(String name, Role role, Map<String, StaffRole> jobs) {
    Session session = new Session("s-" + name, name, name, role, name, 0, 1, null);
    FoundSession found =
        new FoundSession(false, role, new AccountPermissions(new TreeMap<>(jobs), false));
    checks.check(session, () -> CompletableFuture.completedFuture(found)).join();
    return session;
  }
}
