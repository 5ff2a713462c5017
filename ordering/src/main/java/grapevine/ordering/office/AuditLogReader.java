package grapevine.ordering.office;

import grapevine.common.Hash128;
import grapevine.common.Json;
import grapevine.ordering.IndexKeys;
import grapevine.ordering.OperationKind;
import grapevine.ordering.accounts.Account;
import grapevine.ordering.accounts.FactReader;
import grapevine.ordering.accounts.Tablet;
import grapevine.ordering.restaurants.RestaurantReader;
import grapevine.ordering.restaurants.RestaurantSearchEntry;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.CursorCodec;
import grapevine.ordering.state.Fact;
import grapevine.ordering.state.ListCursor;
import grapevine.ordering.state.OperationRow;
import grapevine.ordering.state.RowIndex;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads the audit log, and looks up the current names for the ids in it. */
record AuditLogReader(CommittedState committed, FactReader facts, RestaurantReader kitchens) {
  /** An entry with two long lists of address exceptions has some 50 kB. */
  private static final int PAGE_BYTES_MAX = 256 << 10;

  OfficeQuery.FoundAuditLog page(OfficeQuery.ListAuditLog list) throws CommittedState.Outdated {
    ListCursor after = CursorCodec.decode(list.cursor());
    // A fact is in one index, which is that of its kind.
    List<OperationRow> rows = new ArrayList<>();
    for (AuditedAction.Kind kind :
        list.kind() == null
            ? AuditedAction.Kind.values()
            : new AuditedAction.Kind[] {list.kind()}) {
      long key = IndexKeys.of(kind.audience());
      rows.addAll(
          committed.newest(RowIndex.AUDIENCE, key, OperationKind.FACT, after, list.limit() + 1));
    }
    rows.sort(CommittedState.NEWEST_FIRST);
    List<OfficeQuery.NamedAuditEntry> items = new ArrayList<>();
    int bytes = 0;
    for (OperationRow row : rows) {
      if (items.size() == list.limit() || bytes > PAGE_BYTES_MAX) {
        return new OfficeQuery.FoundAuditLog(items, CursorCodec.encode(after));
      }
      byte[] value = Fact.valueIn(row, Fact.keyIn(row));
      items.add(named(Hash128.of(row.callId()).base32(), Json.readOwn(value, AuditEntry.class)));
      bytes += value.length;
      after = ListCursor.at(row);
    }
    return new OfficeQuery.FoundAuditLog(items, null);
  }

  private OfficeQuery.NamedAuditEntry named(String id, AuditEntry entry)
      throws CommittedState.Outdated {
    String restaurantId = entry.deed().restaurantId();
    Optional<RestaurantSearchEntry> card =
        restaurantId == null ? Optional.empty() : kitchens.card(restaurantId);
    return new OfficeQuery.NamedAuditEntry(
        id,
        entry,
        nameOf(entry.by()),
        nameOf(entry.deed().accountId()),
        card.map(found -> found.restaurant().name()).orElse(null));
  }

  private String nameOf(String accountId) throws CommittedState.Outdated {
    if (Tablet.isId(accountId)) {
      return facts.nameOf(accountId).orElse(null);
    }
    return accountId == null
        ? null
        : facts
            .account(accountId)
            .filter(found -> !found.hasLostName())
            .map(Account::name)
            .orElse(null);
  }
}
