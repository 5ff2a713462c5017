package grapevine.serve.backup;

import grapevine.common.Hash128;
import grapevine.ordering.IndexKeys;
import grapevine.ordering.OperationKind;
import grapevine.ordering.accounts.Account;
import grapevine.ordering.accounts.FactReader;
import grapevine.ordering.erasure.Erasure;
import grapevine.ordering.grants.Removal;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.Fact;
import grapevine.ordering.state.ListCursor;
import grapevine.ordering.state.OperationRow;
import grapevine.ordering.state.RowIndex;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Names the newest entries of the erasure list, for the label of a backup. Only what a person has
 * asked for counts. An idle clone runs the background jobs too, and if it were first, the real
 * machine would seem to be behind (U7).
 */
@NullMarked
final class NewestRemovals {
  private static final int PAGE = 100;

  private interface RowFilter {
    boolean isWanted(OperationRow row) throws CommittedState.Outdated;
  }

  private NewestRemovals() {}

  /**
   * The call ids of the facts of two erasures: the one with the latest date, and the one that has
   * changed last. Either alone could miss the newest request: a date can come from a wrong clock,
   * and an older erasure can change stage later. Erasures by retention are left out.
   */
  static List<String> ofRequestedErasures(CommittedState state) throws CommittedState.Outdated {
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
    // The backup job asks at every step, and many erased accounts may have to be skipped.
    return state.cached(
        "newest-removal-of-access",
        () ->
            newest(Removal.ALL, row -> !mayBeByJob(removalIn(row), state), 1, state).stream()
                .findFirst()
                .map(row -> Hash128.of(row.callId()).hex() + "@" + removalIn(row).turn()));
  }

  /** Jobs lift old blocks, and delete the account of an erasure, which also ends its roles. */
  private static boolean mayBeByJob(Removal removal, CommittedState state)
      throws CommittedState.Outdated {
    return switch (removal.kind()) {
      case CUSTOMER_BLOCK -> removal.remains() == null;
      case ACCOUNT, ROLE -> isClosedForErasure(removal.id(), state);
      default -> false;
    };
  }

  private static boolean isClosedForErasure(String accountId, CommittedState state)
      throws CommittedState.Outdated {
    return state.fact(Erasure.LastForPerson.key(accountId), Erasure.LastForPerson.class).isPresent()
        && new FactReader(state, false).account(accountId).map(Account::deleted).orElse(true);
  }

  static Removal removalIn(OperationRow row) {
    return Fact.read(row, Removal.Stored.class).removal();
  }

  private static Erasure erasureIn(OperationRow row) {
    return Fact.read(row, Erasure.class);
  }

  /** The wanted facts of the first page that has any, the one that was written last first. */
  private static List<OperationRow> newest(
      String audience, RowFilter filter, int firstPage, CommittedState state)
      throws CommittedState.Outdated {
    ListCursor after = ListCursor.START;
    for (int limit = firstPage; ; limit = PAGE) {
      List<OperationRow> page =
          state.newest(RowIndex.AUDIENCE, IndexKeys.of(audience), OperationKind.FACT, after, limit);
      List<OperationRow> wanted = new ArrayList<>();
      for (OperationRow row : page) {
        if (filter.isWanted(row)) {
          wanted.add(row);
        }
      }
      if (!wanted.isEmpty() || page.size() < limit) {
        return wanted;
      }
      after = ListCursor.at(page.get(limit - 1));
    }
  }
}
