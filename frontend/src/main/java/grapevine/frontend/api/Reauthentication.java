package grapevine.frontend.api;

import grapevine.frontend.http.ProblemCode;
import grapevine.ordering.accounts.Session;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps somebody at another person's open browser from giving out access. It affects only sessions
 * that have asked for it at their login, as those of our pages do.
 */
@NullMarked
public final class Reauthentication {
  private static final long RECENT_MILLIS = TimeUnit.MINUTES.toMillis(10);

  private Reauthentication() {}

  /** Refuses the request if its session needs the password again. */
  public static void require(ApiCallContext call) {
    Optional<Long> authenticatedAt = call.customer().session().map(Session::authenticatedAtMillis);
    if (!call.hasShownCredential()
        && authenticatedAt.filter(at -> call.nowMillis() - at >= RECENT_MILLIS).isPresent()) {
      throw ProblemCode.PASSWORD_REQUIRED.refused();
    }
  }
}
