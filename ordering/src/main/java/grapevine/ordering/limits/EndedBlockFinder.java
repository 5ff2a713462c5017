package grapevine.ordering.limits;

import grapevine.common.upkeep.TrustedDate;
import grapevine.ordering.IndexKeys;
import grapevine.ordering.OperationKind;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.Fact;
import grapevine.ordering.state.ListCursor;
import grapevine.ordering.state.OperationRow;
import grapevine.ordering.state.RowIndex;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/** Finds the blocks whose year is over, so that their hashes are deleted. Not thread-safe. */
@NullMarked
public final class EndedBlockFinder {
  /** An ended block has no effect, so there is no hurry. */
  private static final long REST_MILLIS = TimeUnit.HOURS.toMillis(1);

  private static final int PAGE_ROWS = 100;

  private long searchedAtMillis;

  public Optional<LiftBlock> look(CommittedState state, TrustedDate date)
      throws CommittedState.Outdated {
    if (Math.abs(date.millis() - searchedAtMillis) < REST_MILLIS) {
      return Optional.empty();
    }
    long lists = IndexKeys.of(BlockList.AUDIENCE);
    List<OperationRow> page;
    ListCursor after = ListCursor.START;
    do {
      page = state.newest(RowIndex.AUDIENCE, lists, OperationKind.FACT, after, PAGE_ROWS);
      for (OperationRow row : page) {
        after = ListCursor.at(row);
        BlockList list = Fact.read(row, BlockList.class);
        for (Block block : list.blocks()) {
          if (date.allowsDeletion(block.untilMillis())) {
            return Optional.of(new LiftBlock(list.restaurantId(), block.id()));
          }
        }
      }
    } while (page.size() == PAGE_ROWS);
    searchedAtMillis = date.millis();
    return Optional.empty();
  }
}
