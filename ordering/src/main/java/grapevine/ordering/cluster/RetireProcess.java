package grapevine.ordering.cluster;

import grapevine.common.release.FeatureLevel;
import grapevine.common.tls.ProcessIdentity;
import grapevine.ordering.Bounds;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;
import grapevine.ordering.cluster.ClusterStorageSchema.RetiredFact;
import grapevine.protocol.Update;

/**
 * Forced update: removes a process from the cluster. The process's certificates from invitations
 * issued before the removal are no longer accepted. A later invitation lets a removed process
 * rejoin the cluster.
 */
public record RetireProcess(ProcessIdentity.Role role, String name, long atMillis)
    implements ClusterOperation {

  public Update toUpdate() {
    return toUpdate("grapevine/retire-process/1");
  }

  @Override
  public ForcedResult decide(ForcedState state) {
    String key = ClusterStorageSchema.retiredKey();
    RetiredFact before = state.find(key, RetiredFact.class).orElse(RetiredFact.NONE);
    // R32: forgetting goes by this update's date, so it happens only when there is no other room.
    RetiredFact after =
        state.level() >= FeatureLevel.TRUSTED_DATE
                && before.processes().size() < Bounds.RETIRED_PROCESSES
            ? before.plus(this)
            : before.with(this);
    if (after.processes().size() > Bounds.RETIRED_PROCESSES) {
      return new ForcedResult.NotUnderstood();
    }
    if (!before.equals(after)) {
      state.keep(key, after);
    }
    return ForcedResult.DONE;
  }
}
