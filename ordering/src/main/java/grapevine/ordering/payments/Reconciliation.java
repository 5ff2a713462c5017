package grapevine.ordering.payments;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.ordering.ForcedState;
import grapevine.ordering.ForcedStorageSchema;
import grapevine.ordering.IndexKeys;
import grapevine.ordering.outbox.Action;
import grapevine.ordering.outbox.Task;
import grapevine.ordering.state.ListCursor;
import grapevine.ordering.state.WorkListEntry;
import grapevine.ordering.state.WorkListFact;
import grapevine.protocol.CallId;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A stored fact: the progress and result of comparing the payment ledger with one account at the
 * payment provider.
 *
 * @param account as in {@link CheckoutParameters}
 * @param last the last run that has ended; null before the first
 * @param running null between two runs
 * @param hasSearchedOldRecords true once a run has ended with {@link Part#OLD_RECORDS}; else null
 */
public record Reconciliation(
    String account,
    Report last,
    Run running,
    @JsonInclude(JsonInclude.Include.NON_NULL) Boolean hasSearchedOldRecords)
    implements WorkListFact {
  static final long EVERY_MILLIS = TimeUnit.DAYS.toMillis(1);

  /** A report names no more. The others are mended or become cases all the same. */
  public static final int DIFFERENCES_MAX = 50;

  public record Difference(String orderId, PaymentIssue found) {}

  /**
   * @param sinceMillis payments that were made earlier are left out
   * @param payments how many of this cluster's the provider has listed, like the next two
   * @param more how many differences were found besides those that are named
   */
  public record Report(
      long startedAtMillis,
      long sinceMillis,
      int payments,
      int refunds,
      int disputes,
      List<Difference> differences,
      int more) {
    public Report {
      differences = List.copyOf(differences);
    }

    Report counting(ProviderListPage.Kind what, int lines) {
      return new Report(
          startedAtMillis,
          sinceMillis,
          payments + (what == ProviderListPage.Kind.PAYMENTS ? lines : 0),
          refunds + (what == ProviderListPage.Kind.REFUNDS ? lines : 0),
          disputes + (what == ProviderListPage.Kind.DISPUTES ? lines : 0),
          differences,
          more);
    }

    Report plus(Difference found) {
      if (differences.contains(found)) {
        return this;
      }
      boolean isFull = differences.size() >= DIFFERENCES_MAX;
      return new Report(
          startedAtMillis,
          sinceMillis,
          payments,
          refunds,
          disputes,
          isFull ? differences : Stream.concat(differences.stream(), Stream.of(found)).toList(),
          isFull ? more + 1 : more);
    }
  }

  /** The phases of a reconciliation run, in order. */
  public enum Part {
    PAYMENTS,
    REFUNDS,
    DISPUTES,
    /** Counts the payment record's payments. */
    COUNT,
    /** Asks for those that the provider's list may have lacked. */
    CHECK,
    /** Once, finds the older payment records that have a surprise in their history. */
    OLD_RECORDS
  }

  /**
   * @param cursor where the part goes on; null at its beginning
   * @param unlisted by bucket of order ids: the payment record's payments, less those that the
   *     provider has listed. So a run finds what the list lacks without remembering the list
   */
  public record Run(Report report, Part part, String cursor, List<Integer> unlisted) {
    public Run {
      unlisted = List.copyOf(unlisted);
    }
  }

  public Reconciliation(String account, Report last, Run running) {
    this(account, last, running, null);
  }

  Reconciliation with(Run next) {
    return new Reconciliation(account, last, next, hasSearchedOldRecords);
  }

  public static String key(String account) {
    return ForcedStorageSchema.key("comparison", account);
  }

  /** All accounts share one receiver, so together they leave the payments their room. */
  public static Task task(String account) {
    return new Task("compare-" + account, Task.Kind.RECONCILIATION, "comparison", account, null);
  }

  /**
   * Part of the decision that opens a payment record. From then on, the account is compared every
   * day.
   */
  static void begin(String account, long atMillis, ForcedState state) {
    if (state.get(Action.key(task(account).id())).isEmpty()) {
      state.keep(key(account), new Reconciliation(account, null, null));
      Action.want(task(account), atMillis + EVERY_MILLIS, state);
    }
  }

  @Override
  public List<WorkListEntry> listings(CallId row) {
    return List.of(new WorkListEntry(IndexKeys.ofComparisons(), new ListCursor(0, row), 0, null));
  }
}
