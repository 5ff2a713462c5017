package grapevine.ordering.outbox;

import grapevine.common.release.FeatureLevel;
import grapevine.ordering.ForcedOperation;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;
import grapevine.ordering.Operation;
import grapevine.ordering.OperationType;
import grapevine.protocol.CallId;
import java.util.ArrayList;
import java.util.List;

/**
 * Forced: several steps of one member's outbox, decided one after the other. A place in the forced
 * sequence costs much more than a step.
 *
 * @param steps forced operations that get no rows
 */
public record Batch(List<Operation> steps) implements ForcedOperation {
  static final OperationType TYPE = new OperationType("batch", Batch.class);

  public Batch {
    steps = List.copyOf(steps);
  }

  @Override
  public int level() {
    return FeatureLevel.SIXTH;
  }

  @Override
  public boolean isPossible(CallId callId) {
    return areSteps(steps, callId);
  }

  static boolean areSteps(List<Operation> operations, CallId callId) {
    return operations.stream()
        .allMatch(
            each ->
                each instanceof ForcedOperation step
                    && !step.getsRow(ForcedResult.DONE)
                    && step.isPossible(callId));
  }

  @Override
  public ForcedResult decide(ForcedState state) {
    List<Integer> lost = new ArrayList<>();
    for (int i = 0; i < steps.size(); i++) {
      if (!(((ForcedOperation) steps.get(i)).decide(state) instanceof ForcedResult.Done)) {
        lost.add(i);
      }
    }
    return lost.isEmpty() ? ForcedResult.DONE : new ForcedResult.StepsLost(lost);
  }
}
