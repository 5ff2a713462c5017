package grapevine.frontend.api;

import grapevine.common.release.FeatureLevel;
import grapevine.frontend.http.ProblemCode;
import grapevine.ordering.Operation;
import grapevine.ordering.access.GrantAccess;
import grapevine.ordering.access.Grantor;
import grapevine.ordering.accounts.Session;
import grapevine.ordering.grants.AccessEntry;
import grapevine.ordering.grants.GrantsAccess;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Asks for the password before a page grants access, and records who granted it. {@link
 * ApiCallContext#force} passes every forced update through this class, so no endpoint can forget
 * either.
 */
@NullMarked
public final class AccessGrants {
  private static final long AUTHENTICATED_MILLIS = TimeUnit.MINUTES.toMillis(10);

  private AccessGrants() {}

  /**
   * The operation as it is sent.
   *
   * @param audited the same operation, with its entry for the audit log if it needs one
   */
  static Operation recorded(ApiCallContext call, Operation operation, Operation audited) {
    Optional<AccessEntry> entry =
        operation instanceof GrantsAccess grant ? grant.granted() : Optional.empty();
    if (entry.isEmpty() || call.level() < FeatureLevel.ACCESS_GRANTS) {
      return audited;
    }
    requireRecentPassword(call);
    return new GrantAccess(entry.get(), grantor(call), call.nowMillis(), audited);
  }

  /** Null if the right comes from the cluster's credential. */
  public static @Nullable Grantor grantor(ApiCallContext call) {
    return PrivilegedActionAuditor.by(call) == null
        ? null
        : Grantor.of(call.customer().session().orElseThrow());
  }

  /** Also for what gives access without making an entry, such as a download of the kit. */
  public static void requireRecentPassword(ApiCallContext call) {
    Optional<Long> authenticatedAt = call.customer().session().map(Session::authenticatedAtMillis);
    if (!call.hasShownCredential()
        && authenticatedAt
            .filter(at -> call.nowMillis() - at >= AUTHENTICATED_MILLIS)
            .isPresent()) {
      throw ProblemCode.PASSWORD_REQUIRED.refused();
    }
  }
}
