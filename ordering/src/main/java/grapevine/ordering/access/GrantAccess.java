package grapevine.ordering.access;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.common.release.FeatureLevel;
import grapevine.ordering.Bounds;
import grapevine.ordering.ForcedOperation;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;
import grapevine.ordering.Operation;
import grapevine.ordering.OperationType;
import grapevine.ordering.accounts.AccountStorageSchema;
import grapevine.ordering.accounts.Permission;
import grapevine.ordering.grants.AccessEntry;
import grapevine.ordering.grants.AccessKind;
import grapevine.ordering.grants.AccessRecorder;
import grapevine.protocol.CallId;
import org.jspecify.annotations.Nullable;

/**
 * Forced update: wraps an update that gives access. One decision makes the entry and records who
 * granted it, so neither happens without the other.
 *
 * @param by null for the cluster's credential
 * @param operation the forced update that makes the entry
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record GrantAccess(
    AccessEntry entry, @Nullable Grantor by, long atMillis, Operation operation)
    implements ForcedOperation {
  public static final OperationType TYPE = new OperationType("grant-access", GrantAccess.class);

  public GrantAccess {
    Bounds.present("entry", entry);
    Bounds.present("operation", operation);
  }

  @Override
  public boolean isPossible(CallId callId) {
    return operation instanceof ForcedOperation forced && forced.isPossible(callId);
  }

  @Override
  public ForcedResult decide(ForcedState state) {
    Permission needed = entry.kind() == AccessKind.TABLET ? Permission.MANAGE : Permission.OWN;
    if (by != null && !by.stillMay(needed, entry.restaurantId(), state)) {
      return new ForcedResult.AccessEnded();
    }
    if (wouldHire(state)) {
      return new ForcedResult.AccountGone();
    }
    ForcedResult result = ((ForcedOperation) operation).decide(state);
    if (result instanceof ForcedResult.Done) {
      new AccessRecorder(state).recordGrant(entry, by == null ? null : by.accountId(), atMillis);
    }
    return result;
  }

  /**
   * Only an accepted invitation hires, and that is not wrapped in this update. The front end checks
   * this too, but may not have seen a dismissal yet.
   */
  private boolean wouldHire(ForcedState state) {
    return entry.kind() == AccessKind.STAFF
        && state.level() >= FeatureLevel.STAFF_ACCEPT
        && AccountStorageSchema.<RuntimeException>living(state::find, entry.id())
            .map(fact -> fact.toAccount(entry.id()).standingOrFirst().jobs())
            .filter(jobs -> jobs.containsKey(entry.restaurantId()))
            .isEmpty();
  }

  @Override
  public String person() {
    return ((ForcedOperation) operation).person();
  }
}
