package grapevine.ordering.cluster;

import grapevine.ordering.OperationType;
import java.util.List;

/** The operations of this feature. */
public final class ClusterOperations {
  public static final List<OperationType> TYPES =
      List.of(RaiseLevel.TYPE, RetireProcess.TYPE, ChangeSettings.TYPE);

  private ClusterOperations() {}
}
