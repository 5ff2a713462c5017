package grapevine.frontend.api;

import static org.junit.jupiter.api.Assertions.assertFalse;

import grapevine.common.Race;
import grapevine.frontend.http.RequestRefused;
import grapevine.ordering.accounts.AccountQuery.FoundSession;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.accounts.Session;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A check that is under way must not bring back a session that has ended at this front end. */
@NullMarked
@Tag("slow")
class SessionChecksRaceTest {
  private static final Session SESSION =
      new Session("s1", "a1", "owner", Role.RESTAURANT, "c1", 0, 1, null);

  @Test
  void no_check_from_before_a_new_password_is_used_after_it() {
    Race.explore(
        60,
        () -> {
          Shop shop = new Shop();
          Runnable ending =
              () -> {
                shop.isEnded = true;
                shop.checks.changed(SESSION.accountId());
              };
          return Race.of(shop::isAdmitted, ending)
              .then(() -> assertFalse(shop.isAdmitted(), "the session is admitted"));
        });
  }

  private static final class Shop {
    private final SessionChecks checks = new SessionChecks(() -> 0);
    private volatile boolean isEnded;

    boolean isAdmitted() {
      try {
        return !checks.check(SESSION, this::ask).isCompletedExceptionally();
      } catch (RequestRefused refusal) {
        return false;
      }
    }

    private CompletableFuture<FoundSession> ask() {
      return CompletableFuture.completedFuture(new FoundSession(isEnded, SESSION.role(), null));
    }
  }
}
