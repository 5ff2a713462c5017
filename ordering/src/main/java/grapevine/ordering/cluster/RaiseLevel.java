package grapevine.ordering.cluster;

import grapevine.common.release.FeatureLevel;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;
import grapevine.ordering.OperationType;
import grapevine.ordering.cluster.ClusterFacts.LevelFact;
import grapevine.protocol.Update;

/** Forced: all processes know this feature level, and the cluster uses it from now on (R26). */
public record RaiseLevel(int to) implements ClusterOperation {
  static final OperationType TYPE = new OperationType("raise-level", RaiseLevel.class);

  public RaiseLevel {
    if (to <= FeatureLevel.FIRST) {
      throw new IllegalArgumentException("to must be above " + FeatureLevel.FIRST);
    }
  }

  public Update toUpdate() {
    return toUpdate("grapevine/feature-level/1");
  }

  @Override
  public int level() {
    return to;
  }

  @Override
  public ForcedResult decide(ForcedState state) {
    if (to > state.level()) {
      state.keep(ClusterFacts.levelKey(), new LevelFact(to));
    }
    return ForcedResult.DONE;
  }
}
