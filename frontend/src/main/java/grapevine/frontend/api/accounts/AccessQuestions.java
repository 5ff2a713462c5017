package grapevine.frontend.api.accounts;

import grapevine.ordering.access.ListAccess;
import grapevine.ordering.access.ListAccess.Item;
import grapevine.ordering.accounts.StaffRole;
import grapevine.ordering.grants.AccessEntry;
import grapevine.ordering.grants.AccessKind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Works out which entries are in question. An ending questions an entry directly, and the question
 * about an operator, an owner or a manager passes on to all that they have granted or kept. Nothing
 * is stored about that, so keeping the person answers the questions that came only from them.
 */
@NullMarked
final class AccessQuestions {
  /**
   * What an account may grant.
   *
   * @param restaurantId null for an operator, who may grant everywhere
   */
  private record Authority(String accountId, @Nullable String restaurantId) {}

  private final List<Item> items;
  private final boolean hasAllOperators;
  private final Set<AccessEntry> entries;
  private final Map<Authority, List<Item>> granted = new HashMap<>();
  private final Set<AccessEntry> questioned;

  /**
   * @param found the answer to {@link #query}
   */
  AccessQuestions(ListAccess.FoundAccess found) {
    items = found.items();
    hasAllOperators = Boolean.TRUE.equals(found.hasAllOperators());
    entries = items.stream().map(Item::entry).collect(Collectors.toSet());
    items.stream().filter(item -> item.entry().kind().canBeQuestioned()).forEach(this::index);
    questioned = passedOnFrom(item -> true);
  }

  /** It always includes the whole site, because a question can come from any operator. */
  static ListAccess query(List<String> restaurantIds, long atMillis) {
    return new ListAccess(restaurantIds, true, atMillis);
  }

  /**
   * @param restaurantId null for the entries of the whole site, and the owners who are in question,
   *     because only an operator can answer for those
   */
  List<Item> at(@Nullable String restaurantId) {
    return items.stream()
        .filter(
            item ->
                Objects.equals(item.entry().restaurantId(), restaurantId)
                    || (restaurantId == null
                        && item.entry().kind() == AccessKind.OWNER
                        && isQuestioned(item.entry())))
        .toList();
  }

  boolean isQuestioned(AccessEntry entry) {
    return questioned.contains(entry);
  }

  /** The questioned entries that the account has granted or kept, and all that follow from them. */
  List<Item> from(String accountId) {
    Set<AccessEntry> reached = passedOnFrom(item -> accountId.equals(item.responsibleId()));
    return items.stream().filter(item -> reached.contains(item.entry())).toList();
  }

  /** The listed operators, with the one who has served longest first. */
  List<Item> operators() {
    return items.stream()
        .filter(item -> item.entry().kind() == AccessKind.OPERATOR)
        .sorted(
            Comparator.comparingLong(
                    (Item item) -> Objects.requireNonNullElse(item.grantedAtMillis(), 0L))
                .thenComparing(item -> item.entry().id()))
        .toList();
  }

  boolean hasAllOperators() {
    return hasAllOperators;
  }

  ShownAccess shown(Item item) {
    return ShownAccess.of(item, isQuestioned(item.entry()));
  }

  static AccessEntry operator(String accountId) {
    return new AccessEntry(AccessKind.OPERATOR, accountId, null);
  }

  private void index(Item item) {
    String accountId = item.responsibleId();
    if (accountId != null) {
      String restaurantId =
          entries.contains(operator(accountId)) ? null : item.entry().restaurantId();
      granted
          .computeIfAbsent(new Authority(accountId, restaurantId), none -> new ArrayList<>())
          .add(item);
    }
  }

  /** Visits each entry once, so a cycle of operators who have kept each other does no harm. */
  private Set<AccessEntry> passedOnFrom(Predicate<Item> isSource) {
    Set<AccessEntry> reached = new HashSet<>();
    Deque<Item> waiting = new ArrayDeque<>();
    items.stream()
        .filter(item -> !item.reasonsToCheck().isEmpty() && isSource.test(item))
        .forEach(waiting::add);
    while (!waiting.isEmpty()) {
      Item item = waiting.remove();
      if (reached.add(item.entry())) {
        authorityOf(item).map(granted::get).ifPresent(waiting::addAll);
      }
    }
    return reached;
  }

  /** An owner's authority does not come from a job that they may also have. */
  private Optional<Authority> authorityOf(Item item) {
    AccessEntry entry = item.entry();
    boolean grants =
        entry.kind() == AccessKind.OPERATOR
            || entry.kind() == AccessKind.OWNER
            || (item.job() == StaffRole.MANAGER
                && !entries.contains(
                    new AccessEntry(AccessKind.OWNER, entry.id(), entry.restaurantId())));
    return grants ? Optional.of(new Authority(entry.id(), entry.restaurantId())) : Optional.empty();
  }
}
