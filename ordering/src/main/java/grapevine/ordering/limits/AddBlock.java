package grapevine.ordering.limits;

import grapevine.common.release.FeatureLevel;
import grapevine.ordering.Bounds;
import grapevine.ordering.ForcedOperation;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;
import grapevine.ordering.OperationType;
import org.jspecify.annotations.NullMarked;

/** Forced update: adds a block to a restaurant's list. It is forced for the audit log. */
@NullMarked
public record AddBlock(String restaurantId, Block block) implements ForcedOperation {
  public static final OperationType TYPE =
      new OperationType("add-block", AddBlock.class).since(FeatureLevel.UNPAID_LIMITS);

  public AddBlock {
    Bounds.required("restaurantId", restaurantId, Bounds.ID_CHARS);
    Bounds.present("block", block);
  }

  @Override
  public ForcedResult decide(ForcedState state) {
    if (!BlockList.in(restaurantId, state).hasRoomFor(block)) {
      return new ForcedResult.BlocksFull();
    }
    BlockList.store(restaurantId, block.id(), block, state);
    return ForcedResult.DONE;
  }
}
