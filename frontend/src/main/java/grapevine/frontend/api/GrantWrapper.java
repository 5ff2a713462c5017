package grapevine.frontend.api;

import grapevine.ordering.Operation;
import grapevine.ordering.access.GrantAccess;
import grapevine.ordering.access.Grantor;
import grapevine.ordering.grants.AccessEntry;
import grapevine.ordering.grants.GrantsAccess;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Wraps each update that implements {@link GrantsAccess} in a {@link GrantAccess}, which records
 * who granted the entry. {@link ApiCallContext#force} passes every forced update through this
 * class, so no endpoint can forget it.
 */
@NullMarked
public final class GrantWrapper {
  private GrantWrapper() {}

  /**
   * The operation as it is sent.
   *
   * @param audited the same operation, with its entry for the audit log if it needs one
   */
  static Operation wrapped(ApiCallContext call, Operation operation, Operation audited) {
    Optional<AccessEntry> entry =
        operation instanceof GrantsAccess grant ? grant.granted() : Optional.empty();
    if (entry.isEmpty()) {
      return audited;
    }
    return new GrantAccess(entry.get(), grantor(call), call.nowMillis(), audited);
  }

  /** Null if the right comes from the cluster's credential. */
  public static @Nullable Grantor grantor(ApiCallContext call) {
    return PrivilegedActionAuditor.by(call) == null
        ? null
        : Grantor.of(call.customer().session().orElseThrow());
  }
}
