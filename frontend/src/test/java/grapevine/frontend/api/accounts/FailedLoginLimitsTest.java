package grapevine.frontend.api.accounts;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import grapevine.frontend.http.RequestRefused;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class FailedLoginLimitsTest {
  private final AtomicLong now = new AtomicLong(1_000_000);
  private final FailedLoginLimits attempts = new FailedLoginLimits(now::get);

  @Test
  void unfinished_logins_count_as_failed() {
    CompletableFuture<Boolean> first = start("ann", "10.0.0.1");
    for (int i = 1; i < FailedLoginLimits.NAME_MAX; i++) {
      begin("ann", "10.0.0.1");
    }
    assertRefused("ann", "10.0.0.2");
    first.completeExceptionally(new IllegalStateException("no answer"));
    begin("ann", "10.0.0.2");
    assertRefused("ann", "10.0.0.3");
  }

  @Test
  void a_login_resets_the_count_of_the_name_but_not_of_the_address() {
    for (int i = 0; i < FailedLoginLimits.ADDRESS_MAX; i++) {
      start("name" + i, "10.0.0.1").complete(false);
    }
    assertRefused("another", "10.0.0.1");
    CompletableFuture<Boolean> right = start("name1", "10.0.0.2");
    right.complete(true);
    assertRefused("name1", "10.0.0.1");
    for (int i = 0; i < FailedLoginLimits.NAME_MAX; i++) {
      begin("name1", "10.0.0.2");
    }
    assertRefused("name1", "10.0.0.2");
  }

  @Test
  void a_refused_attempt_does_not_make_the_wait_longer() {
    for (int i = 0; i < FailedLoginLimits.NAME_MAX; i++) {
      begin("ann", "10.0.0.1");
    }
    now.addAndGet(FailedLoginLimits.WINDOW_MILLIS - 1);
    assertRefused("ann", "10.0.0.1");
    now.incrementAndGet();
    begin("ann", "10.0.0.1");
  }

  /** Returns the check of the password, for the test to complete. */
  private CompletableFuture<Boolean> start(String name, String address) {
    CompletableFuture<Boolean> check = new CompletableFuture<>();
    var unused = attempts.attempt(address, name, () -> check, Boolean::booleanValue);
    return check;
  }

  private void begin(String name, String address) {
    var unused = start(name, address);
  }

  private void assertRefused(String name, String address) {
    assertThatThrownBy(() -> begin(name, address))
        .isInstanceOf(RequestRefused.class)
        .hasMessageContaining("TOO_MANY_ATTEMPTS");
  }
}
