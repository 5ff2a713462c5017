package grapevine.frontend.api;

import grapevine.common.release.FeatureLevel;
import grapevine.ordering.Operation;
import grapevine.ordering.access.GrantAccess;
import grapevine.ordering.access.Grantor;
import grapevine.ordering.grants.AccessEntry;
import grapevine.ordering.grants.AccessKind;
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
    if (entry.isEmpty() || !isRecorded(call, entry.get())) {
      return audited;
    }
    return new GrantAccess(entry.get(), grantor(call), call.nowMillis(), audited);
  }

  /** Whoever creates a restaurant becomes its owner, and nobody has granted that. */
  private static boolean isRecorded(ApiCallContext call, AccessEntry entry) {
    return entry.kind() != AccessKind.OWNER
        || (call.level() >= FeatureLevel.OWNER_GRANTS
            && !entry.id().equals(call.viewer().accountId()));
  }

  /** Null if the right comes from the cluster's credential. */
  public static @Nullable Grantor grantor(ApiCallContext call) {
    return PrivilegedActionAuditor.by(call) == null
        ? null
        : Grantor.of(call.customer().session().orElseThrow());
  }
}
