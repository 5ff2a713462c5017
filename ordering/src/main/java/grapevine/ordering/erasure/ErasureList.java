package grapevine.ordering.erasure;

import grapevine.ordering.Bounds;
import grapevine.ordering.accounts.AccountStorageSchema;
import grapevine.ordering.grants.Removal;
import grapevine.ordering.state.CommittedState;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/**
 * The erasures, and the removals of access, that must be repeated after a backup is restored (R30).
 * The erasure list contains no personal data, so it may be kept longer than any backup. Copies of
 * the erasure list, however old, can be merged in any order. {@link ErasureListFormat} defines the
 * list's file format.
 *
 * @param entries the oldest first, each id once, and of retention only the one that reaches
 *     furthest
 * @param removals in the order of their turns, and of each {@link Removal#key} only the latest
 */
public record ErasureList(List<Entry> entries, List<Removal> removals) {
  /** Where a replica manager serves its list. */
  public static final String PATH = "/internal/erasures";

  public static final ErasureList EMPTY = new ErasureList(List.of());

  /** One erasure in the list. The erasure of a person is listed as soon as it is requested. */
  public record Entry(String id, long askedAtMillis, ErasureScope scope) {
    public Entry {
      Bounds.required("id", id, Bounds.ID_CHARS);
      Bounds.present("scope", scope);
    }

    /**
     * Also lists the guest from which the account was made. An older backup may know the person
     * only as that guest. Empty while retention is erasing, because an operator can still narrow
     * it.
     */
    public static Optional<Entry> of(Erasure erasure, CommittedState state)
        throws CommittedState.Outdated {
      ErasureScope scope = erasure.scope();
      if (scope.beforeMillis() != null && erasure.stage().compareTo(Erasure.Stage.PURGING) < 0) {
        return Optional.empty();
      }
      Set<String> guests = new TreeSet<>(scope.guestIds());
      formerGuest(scope, state)
          .filter(id -> guests.size() < ErasureScope.IDS_MAX)
          .ifPresent(guests::add);
      return Optional.of(new Entry(erasure.id(), erasure.askedAtMillis(), with(scope, guests)));
    }

    /**
     * The scope for a state. If that has the account, the former guest must not be named, because a
     * guest's id does not open what was done with the account.
     */
    ErasureScope scopeIn(CommittedState state) throws CommittedState.Outdated {
      Set<String> guests = new TreeSet<>(scope.guestIds());
      formerGuest(scope, state).ifPresent(guests::remove);
      return with(scope, guests);
    }

    private static Optional<String> formerGuest(ErasureScope scope, CommittedState state)
        throws CommittedState.Outdated {
      return scope.accountId() == null
          ? Optional.empty()
          : state
              .fact(
                  AccountStorageSchema.accountKey(scope.accountId()),
                  AccountStorageSchema.AccountFact.class)
              .map(AccountStorageSchema.AccountFact::customerId)
              .filter(id -> !id.equals(scope.accountId()));
    }

    private static ErasureScope with(ErasureScope scope, Set<String> guests) {
      return new ErasureScope(
          scope.accountId(), List.copyOf(guests), scope.orderIds(), scope.beforeMillis());
    }
  }

  public ErasureList {
    Comparator<Entry> oldestFirst =
        Comparator.comparingLong(Entry::askedAtMillis).thenComparing(Entry::id);
    Map<String, Entry> byId = new TreeMap<>();
    entries.stream()
        .filter(entry -> entry.scope().beforeMillis() == null)
        .forEach(entry -> byId.putIfAbsent(entry.id(), entry));
    entries.stream()
        .filter(entry -> entry.scope().beforeMillis() != null)
        .max(
            Comparator.comparing((Entry entry) -> entry.scope().beforeMillis())
                .thenComparing(oldestFirst))
        .ifPresent(entry -> byId.put(entry.id(), entry));
    entries = byId.values().stream().sorted(oldestFirst).toList();
    removals = latestOf(removals);
  }

  /** A list without removals. */
  public ErasureList(List<Entry> entries) {
    this(entries, List.of());
  }

  public ErasureList plus(ErasureList other) {
    return new ErasureList(
        Stream.concat(entries.stream(), other.entries.stream()).toList(),
        Stream.concat(removals.stream(), other.removals.stream()).toList());
  }

  private static List<Removal> latestOf(List<Removal> removals) {
    // A replaced shop and its successor can use the same turn. The text then decides, so that the
    // order of merging does not.
    Comparator<Removal> byTurn =
        Comparator.comparingLong(Removal::turn).thenComparing(Removal::toString);
    Map<String, Removal> byKey = new TreeMap<>();
    removals.forEach(removal -> byKey.merge(removal.key(), removal, BinaryOperator.maxBy(byTurn)));
    return byKey.values().stream().sorted(byTurn).toList();
  }
}
