package grapevine.frontend.api.accounts;

import grapevine.common.Hash128;
import grapevine.frontend.api.ApiCallContext;
import grapevine.frontend.api.ForcedCall;
import grapevine.frontend.http.Problem;
import grapevine.frontend.http.ProblemCode;
import grapevine.ordering.Query;
import grapevine.ordering.access.KeepAccess;
import grapevine.ordering.access.ListAccess.Item;
import grapevine.ordering.accounts.Account;
import grapevine.ordering.accounts.AccountPage;
import grapevine.ordering.accounts.AccountQuery;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.grants.AccessEntry;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Stops an operator who is in question from keeping anything. After a restore all operators are in
 * question, and somebody has to begin. That is the one who has served longest, because an account
 * that a thief has made is younger than the one that was stolen.
 */
@NullMarked
final class QuestionedKeeper {
  /** Accounts are listed by their last change, so one with a new password comes early. */
  private static final int PAGES_MAX = 100;

  private QuestionedKeeper() {}

  /** Completes once the caller's own account is not in question, or refuses the request. */
  static CompletableFuture<Void> clearOrRefuse(
      ApiCallContext call, String accountId, AccessQuestions questions) {
    AccessEntry own = AccessQuestions.operator(accountId);
    if (!questions.isQuestioned(own)) {
      return CompletableFuture.completedFuture(null);
    }
    List<Item> operators = questions.operators();
    Item trusted =
        operators.stream()
            .filter(item -> !questions.isQuestioned(item.entry()))
            .findFirst()
            .orElse(operators.get(0));
    if (!trusted.entry().equals(own)) {
      throw refusal(Objects.requireNonNull(trusted.name()));
    }
    Set<String> listed =
        operators.stream().map(item -> item.entry().id()).collect(Collectors.toSet());
    return unlistedOperator(call, listed, null, PAGES_MAX)
        .thenCompose(
            older -> {
              if (older.isPresent()) {
                throw refusal(older.get().name());
              }
              // No other account vouches for this one, so none is recorded as its keeper.
              Hash128 callId = call.callIdOfStep("own-account");
              return call.force(callId, callId, new KeepAccess(List.of(own), null));
            })
        .thenAccept(decided -> ForcedCall.requireDone(decided.result()));
  }

  /** Finds an operator from before grants were recorded, who has served longer than any other. */
  private static CompletableFuture<Optional<Account>> unlistedOperator(
      ApiCallContext call, Set<String> listed, @Nullable String cursor, int pagesLeft) {
    return call.ask(new AccountQuery.ListAccounts(null, Query.MAX_LIMIT, cursor))
        .thenCompose(
            seen -> {
              AccountPage page = seen.answer().page();
              Optional<Account> found =
                  page.items().stream()
                      .filter(it -> it.role() == Role.OPERATOR && !it.deleted())
                      .filter(it -> !listed.contains(it.id()))
                      .findFirst();
              return found.isPresent() || page.nextCursor() == null || pagesLeft == 1
                  ? CompletableFuture.completedFuture(found)
                  : unlistedOperator(call, listed, page.nextCursor(), pagesLeft - 1);
            });
  }

  private static RuntimeException refusal(String trustedName) {
    return Problem.of(
            ProblemCode.NOT_ALLOWED,
            "Your own access needs a check, so you cannot keep anything yet. Ask the operator {{name}} to keep your account in the office.",
            Map.of("name", trustedName))
        .refused();
  }
}
