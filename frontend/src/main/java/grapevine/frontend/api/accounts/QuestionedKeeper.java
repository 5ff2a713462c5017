package grapevine.frontend.api.accounts;

import grapevine.common.Hash128;
import grapevine.common.release.FeatureLevel;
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
    return requireAllListed(call, questions)
        .thenCompose(
            checked -> {
              // No other account vouches for this one, so none is recorded as its keeper.
              Hash128 callId = call.callIdOfStep("own-account");
              return call.force(callId, callId, new KeepAccess(List.of(own), null));
            })
        .thenAccept(decided -> ForcedCall.requireDone(decided.result()));
  }

  /** An operator who is not listed yet has served longer than all who are. */
  private static CompletableFuture<Void> requireAllListed(
      ApiCallContext call, AccessQuestions questions) {
    if (questions.hasAllOperators()) {
      return CompletableFuture.completedFuture(null);
    }
    if (call.level() >= FeatureLevel.OLD_OPERATOR_GRANTS) {
      throw notAllListed();
    }
    // On the day after an upgrade, no grant can be recorded for them yet.
    Set<String> listed =
        questions.operators().stream().map(item -> item.entry().id()).collect(Collectors.toSet());
    return refuseIfUnlisted(call, listed, null, PAGES_MAX);
  }

  private static CompletableFuture<Void> refuseIfUnlisted(
      ApiCallContext call, Set<String> listed, @Nullable String cursor, int pagesLeft) {
    if (pagesLeft == 0) {
      throw notAllListed();
    }
    return call.ask(new AccountQuery.ListAccounts(null, Query.MAX_LIMIT, cursor))
        .thenCompose(
            seen -> {
              AccountPage page = seen.answer().page();
              for (Account it : page.items()) {
                if (it.role() == Role.OPERATOR && !it.deleted() && !listed.contains(it.id())) {
                  throw refusal(it.name());
                }
              }
              return page.nextCursor() == null
                  ? CompletableFuture.completedFuture(null)
                  : refuseIfUnlisted(call, listed, page.nextCursor(), pagesLeft - 1);
            });
  }

  private static RuntimeException notAllListed() {
    return ProblemCode.UPGRADE_UNDER_WAY.refused(
        "Your own access needs a check. Try again once the update has finished.");
  }

  private static RuntimeException refusal(String trustedName) {
    return Problem.of(
            ProblemCode.NOT_ALLOWED,
            "Your own access needs a check, so you cannot keep anything yet. Ask the operator {{name}} to keep your account in the office.",
            Map.of("name", trustedName))
        .refused();
  }
}
