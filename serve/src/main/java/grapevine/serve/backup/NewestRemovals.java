package grapevine.serve.backup;

import grapevine.common.Hash128;
import grapevine.ordering.IndexKeys;
import grapevine.ordering.OperationKind;
import grapevine.ordering.erasure.Erasure;
import grapevine.ordering.grants.Removal;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.Fact;
import grapevine.ordering.state.ListCursor;
import grapevine.ordering.state.OperationRow;
import grapevine.ordering.state.RowIndex;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Names the newest entries of the erasure list, for the label of a backup. */
@NullMarked
final class NewestRemovals {
  private static final int PAGE = 100;

  private NewestRemovals() {}

  /**
   * The call ids of the facts of two erasures: the one with the latest date, and the one that has
   * changed last. A wrong clock can mislead the first, and an erasure that has waited the second.
   * Retention does not count, because a clone or a rolled-back machine works it out by itself.
   */
  static List<String> ofPeople(CommittedState state) throws CommittedState.Outdated {
    List<OperationRow> rows =
        newest(Erasure.ALL, row -> erasureIn(row).scope().beforeMillis() == null, PAGE, state);
    return Stream.concat(
            rows.stream()
                .max(Comparator.comparingLong(row -> erasureIn(row).askedAtMillis()))
                .stream(),
            rows.stream().limit(1))
        .map(row -> Hash128.of(row.callId()).hex())
        .distinct()
        .toList();
  }

  /** The call id of its fact and its turn, because a later removal can replace the same fact. */
  static Optional<String> ofAccess(CommittedState state) throws CommittedState.Outdated {
    return newest(Removal.ALL, row -> !isLiftedBlock(removalIn(row)), 1, state).stream()
        .findFirst()
        .map(row -> Hash128.of(row.callId()).hex() + "@" + removalIn(row).turn());
  }

  /** A background job lifts old blocks, so an idle clone does that too. */
  private static boolean isLiftedBlock(Removal removal) {
    return removal.kind() == Removal.Kind.CUSTOMER_BLOCK && removal.remains() == null;
  }

  static Removal removalIn(OperationRow row) {
    return Fact.read(row, Removal.Stored.class).removal();
  }

  private static Erasure erasureIn(OperationRow row) {
    return Fact.read(row, Erasure.class);
  }

  /** The wanted facts of the first page that has any, the one that was written last first. */
  private static List<OperationRow> newest(
      String audience, Predicate<OperationRow> isWanted, int firstPage, CommittedState state)
      throws CommittedState.Outdated {
    ListCursor after = ListCursor.START;
    for (int limit = firstPage; ; limit = PAGE) {
      List<OperationRow> page =
          state.newest(RowIndex.AUDIENCE, IndexKeys.of(audience), OperationKind.FACT, after, limit);
      List<OperationRow> wanted = page.stream().filter(isWanted).toList();
      if (!wanted.isEmpty() || page.size() < limit) {
        return wanted;
      }
      after = ListCursor.at(page.get(limit - 1));
    }
  }
}
