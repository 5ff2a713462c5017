package grapevine.ordering.erasure;

import grapevine.ordering.contacts.ContactKeys;
import grapevine.ordering.contacts.SetConsent;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.OperationRow;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Finds the rows of a person's consents to restaurants' news. */
@NullMarked
final class ConsentRowFinder {
  private ConsentRowFinder() {}

  static RowPager of(String person, CommittedState state) {
    return RowPager.listed(state, ContactKeys.consentsOf(person));
  }

  /**
   * The older rows about the address of a withdrawal, oldest first, whoever made them. They must be
   * erased before it, or the address would be on the list again. Empty for all other rows.
   */
  static List<OperationRow> endedBy(OperationRow row, CommittedState state)
      throws CommittedState.Outdated {
    SetConsent set =
        row.indexEntry().kind() == SetConsent.KIND ? row.as(SetConsent.class).orElse(null) : null;
    if (set == null || set.agreement() != null) {
      return List.of();
    }
    return state.ofSubject(row.indexEntry().subject(), SetConsent.KIND).stream()
        .filter(other -> CommittedState.NEWEST_FIRST.compare(row, other) < 0)
        .filter(
            other ->
                other
                    .as(SetConsent.class)
                    .filter(it -> it.isAbout(set.restaurantId(), set.email()))
                    .isPresent())
        .sorted(CommittedState.NEWEST_FIRST.reversed())
        .toList();
  }
}
