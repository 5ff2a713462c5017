package grapevine.ordering.access;

import grapevine.ordering.IndexEntry;
import grapevine.ordering.OperationKind;
import grapevine.ordering.accounts.Account;
import grapevine.ordering.accounts.AccountReader;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.ListCursor;
import grapevine.ordering.state.OperationRow;
import grapevine.ordering.state.RowIndex;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * A position in the search for operators whose accounts are older than the records of grants.
 *
 * <p>Accounts are listed by their last change, so one that changes during a pass moves to the part
 * that was already read. So each further pass reads what has changed since the one before began,
 * and the search ends with a pass that fits on one page.
 *
 * @param newestChange the sort key of the first account of this pass
 * @param seenUpTo earlier passes have read all accounts with a sort key up to this one
 */
@NullMarked
public record OldOperatorSearch(ListCursor after, long newestChange, long seenUpTo) {
  public static final OldOperatorSearch START = passAbove(Long.MIN_VALUE);

  /** The search may go on at {@code next} only once the update is decided. */
  public record Step(Optional<RecordOldOperators> update, OldOperatorSearch next) {}

  /** Reads one page of accounts. */
  public Step step(CommittedState state) throws CommittedState.Outdated {
    int limit = RecordOldOperators.ACCOUNTS_MAX;
    List<OperationRow> rows =
        state
            .newest(RowIndex.SUBJECT, IndexEntry.ACCOUNTS, OperationKind.FACT, after, limit)
            .stream()
            .filter(row -> row.indexEntry().atMillis() > seenUpTo)
            .toList();
    List<String> operators =
        rows.stream()
            .map(AccountReader::accountIn)
            .filter(account -> account.role() == Role.OPERATOR && !account.deleted())
            .map(Account::id)
            .toList();
    boolean beginsPass = after.equals(ListCursor.START);
    boolean endsPass = rows.size() < limit;
    if (beginsPass && endsPass) {
      return new Step(Optional.of(new RecordOldOperators(operators, true)), this);
    }
    long newest = beginsPass ? rows.get(0).indexEntry().atMillis() : newestChange;
    return new Step(
        Optional.of(new RecordOldOperators(operators, false)).filter(it -> !operators.isEmpty()),
        endsPass
            ? passAbove(newest)
            : new OldOperatorSearch(ListCursor.at(rows.get(limit - 1)), newest, seenUpTo));
  }

  private static OldOperatorSearch passAbove(long seenUpTo) {
    return new OldOperatorSearch(ListCursor.START, seenUpTo, seenUpTo);
  }
}
