package grapevine.ordering.secondfactor;

import grapevine.common.Hash128;
import grapevine.ordering.Answer;
import grapevine.ordering.Bounds;
import grapevine.ordering.Query;
import grapevine.ordering.accounts.Account;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Queries about second factors, and their answers. */
public sealed interface SecondFactorQuery<A extends Answer> extends Query<A> {
  record GetSecondFactor(String accountId) implements SecondFactorQuery<FoundSecondFactor> {
    public GetSecondFactor {
      Bounds.required("accountId", accountId, Bounds.ID_CHARS);
    }
  }

  /**
   * @param account null if there is none, or if it was deleted
   * @param recoveryCodesEnded whether a restore has ended the account's recovery codes
   * @param required whether the account manages a restaurant that requires a second factor
   */
  record FoundSecondFactor(
      @Nullable Account account,
      int recoveryCodesLeft,
      boolean recoveryCodesEnded,
      boolean required)
      implements Answer {}

  /** Looks up the call ids of {@link UseCode} and {@link CountWrongCode}. */
  record GetCodeRecords(List<Hash128> ids) implements SecondFactorQuery<FoundCodeRecords> {
    private static final int IDS_MAX = 100;

    public GetCodeRecords {
      ids = Bounds.list("ids", ids, IDS_MAX);
    }
  }

  /** Has only the ids that are taken. */
  record FoundCodeRecords(List<CodeRecord> records) implements Answer {
    /**
     * @param use null for a wrong code
     */
    public record CodeRecord(Hash128 id, @Nullable UseCode use) {}

    public FoundCodeRecords {
      records = List.copyOf(records);
    }

    public boolean has(Hash128 id) {
      return records.stream().anyMatch(it -> it.id.equals(id));
    }

    public Optional<UseCode> useOf(Hash128 id) {
      return records.stream().filter(it -> it.id.equals(id)).findFirst().map(CodeRecord::use);
    }
  }

  record GetSecondFactorRule(String restaurantId)
      implements SecondFactorQuery<FoundSecondFactorRule> {
    public GetSecondFactorRule {
      Bounds.required("restaurantId", restaurantId, Bounds.ID_CHARS);
    }
  }

  record FoundSecondFactorRule(boolean requiredOfManagers) implements Answer {}
}
