package grapevine.serve.problems;

import grapevine.common.region.Phrase;
import grapevine.common.release.FeatureLevel;
import grapevine.ordering.access.AccessReader;
import grapevine.ordering.accounts.Account;
import grapevine.ordering.accounts.FactReader;
import grapevine.ordering.restaurants.CatalogueFact;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.text.TextCleaner;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Names each operator who has no second factor. That is advice and no outage, so it is a warning:
 * it sends no alert, stops no ping, and leaves the doctor's exit code at 0.
 */
final class SecondFactorProblems {
  private static final int OPERATORS_MAX = 20;
  private static final int GRANTS_MAX = 200;

  private SecondFactorProblems() {}

  static List<Problem> in(CommittedState state) throws CommittedState.Outdated {
    // Nobody can set one up on the waiting day, and the demo has nothing to protect.
    if (state.level() < FeatureLevel.SECOND_FACTOR
        || CatalogueFact.in(state).filter(CatalogueFact::demo).isPresent()) {
      return List.of();
    }
    SortedSet<String> ids = new TreeSet<>(AccessReader.grantedOperators(state, GRANTS_MAX));
    FactReader facts = new FactReader(state, false);
    List<Problem> found = new ArrayList<>();
    for (String id : ids) {
      facts
          .account(id)
          .filter(account -> !account.deleted() && account.secondFactor().isEmpty())
          .ifPresent(account -> found.add(ofOperator(account)));
    }
    return found.stream().limit(OPERATORS_MAX).toList();
  }

  private static Problem ofOperator(Account operator) {
    return Problem.Code.NO_SECOND_FACTOR
        .serious(
            Phrase.of(
                "The operator {{name}} has no second factor, so a stolen password would open the whole shop.",
                Map.of("name", TextCleaner.plain(operator.name()))),
            "They should set one up on their account's page.")
        .asWarning()
        .about(operator.id());
  }
}
