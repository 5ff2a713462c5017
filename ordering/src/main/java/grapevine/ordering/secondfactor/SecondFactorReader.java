package grapevine.ordering.secondfactor;

import grapevine.common.Hash128;
import grapevine.ordering.Answer;
import grapevine.ordering.accounts.Account;
import grapevine.ordering.accounts.FactReader;
import grapevine.ordering.accounts.SecondFactor;
import grapevine.ordering.accounts.SetSecondFactorRule;
import grapevine.ordering.grants.AccessHistory;
import grapevine.ordering.state.CommittedState;
import java.util.ArrayList;
import java.util.List;

/** Answers each {@link SecondFactorQuery} from one committed state. */
public record SecondFactorReader(FactReader facts) {
  public Answer answer(SecondFactorQuery<?> query) throws CommittedState.Outdated {
    if (query instanceof SecondFactorQuery.GetSecondFactor get) {
      return secondFactor(get.accountId());
    }
    if (query instanceof SecondFactorQuery.GetCodeRecords get) {
      return records(get.ids());
    }
    String restaurantId = ((SecondFactorQuery.GetSecondFactorRule) query).restaurantId();
    return new SecondFactorQuery.FoundSecondFactorRule(
        SetSecondFactorRule.<CommittedState.Outdated>isRequiredAt(restaurantId, facts::find));
  }

  private Answer secondFactor(String accountId) throws CommittedState.Outdated {
    Account account = facts.account(accountId).filter(it -> !it.deleted()).orElse(null);
    if (account == null) {
      return new SecondFactorQuery.FoundSecondFactor(null, 0, false, false);
    }
    List<Hash128> uses =
        account.secondFactor().map(SecondFactor::recoveryCodes).orElse(List.of()).stream()
            .map(UseCode::idOfRecoveryCode)
            .toList();
    boolean haveEnded =
        new AccessHistory<CommittedState.Outdated>(facts::find)
            .hasEnded(SecondFactor.recoveryCodesOf(accountId), accountId);
    boolean isRequired =
        !SetSecondFactorRule.<CommittedState.Outdated>restaurantsRequiring(
                account.standingOrFirst(), facts::find)
            .isEmpty();
    int left = haveEnded ? 0 : uses.size() - records(uses).records().size();
    return new SecondFactorQuery.FoundSecondFactor(account, left, haveEnded, isRequired);
  }

  private SecondFactorQuery.FoundCodeRecords records(List<Hash128> ids)
      throws CommittedState.Outdated {
    List<SecondFactorQuery.FoundCodeRecords.CodeRecord> records = new ArrayList<>();
    for (Hash128 id : ids) {
      facts
          .committed()
          .operation(id.toCallId())
          .map(
              row ->
                  new SecondFactorQuery.FoundCodeRecords.CodeRecord(
                      id, row.as(UseCode.class).orElse(null)))
          .ifPresent(records::add);
    }
    return new SecondFactorQuery.FoundCodeRecords(records);
  }
}
