package grapevine.frontend.api.accounts;

import grapevine.frontend.api.ApiCallContext;
import grapevine.ordering.access.ListAccess;
import grapevine.ordering.accounts.Account;
import grapevine.ordering.accounts.AccountQuery;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.accounts.StaffRole;
import grapevine.ordering.grants.Ending;
import grapevine.ordering.mail.MailQuery;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the entries that keep working after an ending, so that the answer can name them. Call it
 * after the write.
 */
@NullMarked
final class AccessToCheck {
  private AccessToCheck() {}

  /** Those that an account has granted or kept, wherever it is an owner, manager or operator. */
  static CompletableFuture<List<ShownAccess>> ofAccount(
      ApiCallContext call, String accountId, Role role, Map<String, StaffRole> jobs) {
    Set<String> managed = new TreeSet<>(jobs.keySet());
    managed.removeIf(id -> jobs.get(id) != StaffRole.MANAGER);
    if (managed.isEmpty() && !role.canOwn()) {
      return CompletableFuture.completedFuture(List.of());
    }
    return call.readBack(new AccountQuery.GetOwnedRestaurants(accountId))
        .thenCompose(
            owned -> {
              managed.addAll(owned.answer().restaurantIds());
              return find(call, List.copyOf(managed), questions -> questions.from(accountId));
            });
  }

  /** The same with the account's email address first, for the person who has caused the ending. */
  static CompletableFuture<List<ShownAccess>> afterOwnEnding(
      ApiCallContext call, Account account, Ending ending) {
    return addressOf(call, account.id(), ending)
        .thenCompose(
            address ->
                ofAccount(call, account.id(), account.role(), account.standingOrFirst().jobs())
                    .thenApply(
                        granted -> Stream.concat(address.stream(), granted.stream()).toList()));
  }

  /** Empty if the account has no email address. */
  static CompletableFuture<List<ShownAccess>> addressOf(
      ApiCallContext call, String accountId, Ending ending) {
    return call.readBack(new MailQuery.GetRecipient(accountId))
        .thenApply(
            seen ->
                Stream.ofNullable(seen.answer().recipient().email())
                    .map(set -> ShownAccess.ofAddress(accountId, set.email(), ending))
                    .toList());
  }

  /** All of one restaurant. */
  static CompletableFuture<List<ShownAccess>> ofRestaurant(
      ApiCallContext call, String restaurantId) {
    return find(call, List.of(restaurantId), questions -> questions.at(restaurantId));
  }

  private static CompletableFuture<List<ShownAccess>> find(
      ApiCallContext call,
      List<String> restaurantIds,
      Function<AccessQuestions, List<ListAccess.Item>> wanted) {
    return call.readBack(AccessQuestions.query(restaurantIds, call.nowMillis()))
        .thenApply(seen -> new AccessQuestions(seen.answer()))
        .thenApply(
            questions ->
                wanted.apply(questions).stream()
                    .filter(item -> questions.isQuestioned(item.entry()))
                    .map(questions::shown)
                    .toList());
  }
}
