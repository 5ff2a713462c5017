package grapevine.ordering.cluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.common.release.FeatureLevel;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;
import grapevine.ordering.ForcedStorageSchema;
import grapevine.ordering.ForcedStorageSchema.LevelFact;
import grapevine.ordering.grants.AccessRecorder;
import grapevine.protocol.Update;

/**
 * Forced update: switches the cluster to a higher feature level, once all processes support it
 * (R26).
 *
 * @param isNew true if the cluster has no data yet; else null, and not written
 * @param retentionMonths with which a new cluster begins; null, and then not written, for none
 * @param needsRegion true if a new cluster can choose its region; else null, and not written
 */
public record RaiseFeatureLevel(
    int to,
    @JsonInclude(JsonInclude.Include.NON_NULL) Boolean isNew,
    @JsonInclude(JsonInclude.Include.NON_NULL) Integer retentionMonths,
    @JsonInclude(JsonInclude.Include.NON_NULL) Boolean needsRegion)
    implements ClusterOperation {

  public RaiseFeatureLevel {
    if (to <= FeatureLevel.NONE) {
      throw new IllegalArgumentException("to must be above " + FeatureLevel.NONE);
    }
  }

  public RaiseFeatureLevel(int to) {
    this(to, null, null, null);
  }

  /** For a cluster without data. Its settings have other defaults than those of an upgraded one. */
  public static RaiseFeatureLevel ofNewCluster(int to, boolean isDemo) {
    return isDemo
        ? new RaiseFeatureLevel(to, true, null, null)
        : new RaiseFeatureLevel(to, true, Settings.RETENTION_MONTHS_FIRST, true);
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
      state.keep(ForcedStorageSchema.levelKey(), new LevelFact(to));
      if (isNew != null) {
        state.keep(
            SettingsFact.KEY,
            new SettingsFact(
                ChangeSettings.ofRetention(retentionMonths), true, false, needsRegion));
        if (to >= FeatureLevel.OLD_OPERATOR_GRANTS) {
          new AccessRecorder(state).recordThatAllOperatorsHaveGrants();
        }
      }
    }
    return ForcedResult.DONE;
  }
}
