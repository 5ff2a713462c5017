package grapevine.ordering.limits;

import grapevine.common.release.FeatureLevel;
import grapevine.ordering.Bounds;
import grapevine.ordering.ForcedOperation;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;
import grapevine.ordering.OperationType;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Forced update: deletes a block with its hashes. An unknown block is left as it is. */
@NullMarked
public record LiftBlock(String restaurantId, String blockId) implements ForcedOperation {
  public static final OperationType TYPE =
      new OperationType("lift-block", LiftBlock.class).since(FeatureLevel.UNPAID_LIMITS);

  public LiftBlock {
    Bounds.required("restaurantId", restaurantId, Bounds.ID_CHARS);
    Bounds.required("blockId", blockId, Bounds.ID_CHARS);
  }

  @Override
  public ForcedResult decide(ForcedState state) {
    if (lifted(state).isPresent()) {
      BlockList.store(restaurantId, blockId, null, state);
    }
    return ForcedResult.DONE;
  }

  public Optional<Block> lifted(ForcedState before) {
    return BlockList.in(restaurantId, before).find(blockId);
  }
}
