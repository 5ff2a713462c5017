package grapevine.ordering.payments;

import grapevine.ordering.DerivedIds;
import grapevine.ordering.ForcedOperation;
import grapevine.ordering.IndexKeys;
import grapevine.ordering.OperationKind;
import grapevine.ordering.migration.OldMoneyDecisions;
import grapevine.ordering.migration.OldPayments;
import grapevine.ordering.outbox.Action;
import grapevine.ordering.outbox.ActionPerformer;
import grapevine.ordering.outbox.AttemptResult;
import grapevine.ordering.payments.Reconciliation.Part;
import grapevine.ordering.payments.Reconciliation.Report;
import grapevine.ordering.payments.Reconciliation.Run;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.CommittedStateSource;
import grapevine.ordering.state.CursorCodec;
import grapevine.ordering.state.Fact;
import grapevine.ordering.state.ListCursor;
import grapevine.ordering.state.RowIndex;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Reconciles the payment ledger with an account at the payment provider, in both directions, one
 * page per attempt. Reconciliation moves no money. If refreshing a payment can fix a discrepancy,
 * the reconciler leaves that to the payment's own outbox action. Discrepancies that a refresh
 * cannot fix become {@link PaymentIssue}s.
 */
public record Reconciler(PaymentProvider provider) implements ActionPerformer {
  private static final long SECOND = 1_000;
  private static final long MINUTE = 60 * SECOND;
  private static final long DAY = TimeUnit.DAYS.toMillis(1);

  /** How far before the last run a run looks: until then, each of these could still change. */
  private static final long PAYMENT_MILLIS = 8 * DAY;

  private static final long REFUND_MILLIS = 50 * DAY;
  private static final long DISPUTE_MILLIS = 180 * DAY;

  /** The first run may follow a restore from a backup that is this old. */
  private static final long FIRST_RUN_MILLIS = 31 * DAY;

  /** Keeps the payments of a run's edges out of the count, whatever the clocks say. */
  private static final long MARGIN_MILLIS = 60 * MINUTE;

  /** A page that mends much waits longer, so that its questions leave room for new orders. */
  private static final long PAUSE_MILLIS = SECOND;

  private static final long PAUSE_PER_FINDING_MILLIS = 500;

  private static final int BUCKETS = 256;
  private static final int BOOKS_MAX = 200;
  private static final int READS_MAX = 3;

  @Override
  public AttemptResult perform(Action action, CommittedStateSource states, long nowMillis) {
    String account = action.task().subject();
    Reconciliation known =
        states
            .newest(state -> state.fact(Reconciliation.key(account), Reconciliation.class))
            .orElse(new Reconciliation(account, null, null));
    try {
      return new PageAttempt(provider, states, known, nowMillis).make();
    } catch (PaymentProvider.Failure failure) {
      long pause = Math.min((10 * SECOND) << Math.min(action.failures(), 10), 60 * MINUTE);
      AttemptResult failed = AttemptResult.failed(failure.getMessage(), nowMillis + pause);
      // The provider may have refused the cursor, so the run begins again.
      return failure.isRefusal() && known.running() != null
          ? failed.finding(new RecordReconciliation(known.with(null)))
          : failed;
    }
  }

  private record Row(ListCursor place, Payment book) {}

  private static final class PageAttempt {
    private final PaymentProvider provider;
    private final CommittedStateSource states;
    private final Reconciliation known;
    private final long nowMillis;
    private final Run run;
    private final List<Integer> unlisted;
    private final List<ForcedOperation> findings = new ArrayList<>();
    private Report report;

    PageAttempt(
        PaymentProvider provider,
        CommittedStateSource states,
        Reconciliation known,
        long nowMillis) {
      this.provider = provider;
      this.states = states;
      this.known = known;
      this.nowMillis = nowMillis;
      this.run = known.running() == null ? newRun(known.last(), nowMillis) : known.running();
      this.unlisted = new ArrayList<>(run.unlisted());
      this.report = run.report();
    }

    private static Run newRun(Report last, long nowMillis) {
      long since =
          last == null
              ? nowMillis - FIRST_RUN_MILLIS
              : Math.min(last.startedAtMillis(), nowMillis) - PAYMENT_MILLIS;
      Report empty = new Report(nowMillis, since, 0, 0, 0, List.of(), 0);
      return new Run(empty, Part.PAYMENTS, null, Collections.nCopies(BUCKETS, 0));
    }

    AttemptResult make() throws PaymentProvider.Failure {
      long lastRunMillis = report.sinceMillis() + PAYMENT_MILLIS;
      String cursor =
          switch (run.part()) {
            case PAYMENTS -> compare(ProviderListPage.Kind.PAYMENTS, report.sinceMillis());
            case REFUNDS -> compare(ProviderListPage.Kind.REFUNDS, lastRunMillis - REFUND_MILLIS);
            case DISPUTES ->
                compare(ProviderListPage.Kind.DISPUTES, lastRunMillis - DISPUTE_MILLIS);
            case COUNT -> count();
            case CHECK -> check();
            case OLD_RECORDS -> searchOldRecords();
          };
      Part next = cursor == null ? after(run.part()) : run.part();
      long againAtMillis = nowMillis + PAUSE_MILLIS + findings.size() * PAUSE_PER_FINDING_MILLIS;
      Reconciliation after;
      if (next == null) {
        Boolean hasSearched =
            run.part() == Part.OLD_RECORDS ? Boolean.TRUE : known.hasSearchedOldRecords();
        after = new Reconciliation(known.account(), report, null, hasSearched);
        againAtMillis =
            Math.max(againAtMillis, report.startedAtMillis() + Reconciliation.EVERY_MILLIS);
      } else {
        after = known.with(new Run(report, next, cursor, unlisted));
      }
      AttemptResult attempt =
          AttemptResult.later(againAtMillis).finding(new RecordReconciliation(after));
      for (ForcedOperation finding : findings) {
        attempt = attempt.finding(finding);
      }
      return attempt;
    }

    /** Null at the end of the run. */
    private Part after(Part part) {
      return switch (part) {
        case PAYMENTS -> Part.REFUNDS;
        case REFUNDS -> Part.DISPUTES;
        case DISPUTES -> Part.COUNT;
        case COUNT -> lacksAny() ? Part.CHECK : after(Part.CHECK);
        case CHECK -> hasOldRecordsToSearch() ? Part.OLD_RECORDS : null;
        case OLD_RECORDS -> null;
      };
    }

    private boolean hasOldRecordsToSearch() {
      return known.hasSearchedOldRecords() == null
          && OldMoneyDecisions.leavesSurprisesToPeople(states.newest(CommittedState::level));
    }

    /** Any update brings a record under today's rules, so a report without news is enough. */
    private String searchOldRecords() {
      List<Row> rows = books();
      rows.stream()
          .map(Row::book)
          .filter(OldPayments::isOldWithRefunds)
          .filter(
              book ->
                  OldPayments.isGuessed(
                      book,
                      MoneyJournal.of(
                          fact(MoneyJournal.key(book.orderId()), MoneyJournal.class), book)))
          .forEach(
              book ->
                  findings.add(
                      new RecordProviderStatus(book.orderId(), null, List.of(), false, nowMillis)));
      return rows.size() < BOOKS_MAX ? null : CursorCodec.encode(rows.get(rows.size() - 1).place);
    }

    /** Like the other parts, this returns the cursor of its next page, or null. */
    private String compare(ProviderListPage.Kind what, long sinceMillis)
        throws PaymentProvider.Failure {
      ProviderListPage page =
          provider.list(known.account(), what, Math.max(0, sinceMillis), run.cursor());
      report = report.counting(what, page.lines().size());
      for (ProviderListPage.Line line : page.lines()) {
        // People can change the order's id in the provider's dashboard.
        if (DerivedIds.parseOrderId(line.orderId()).isPresent()) {
          Payment book = fact(Payment.key(line.orderId()), Payment.class).orElse(null);
          if (what == ProviderListPage.Kind.PAYMENTS
              && DiscrepancyFinder.isOf(line, book)
              && isCounted(book)) {
            add(book, -1);
          }
          DiscrepancyFinder.between(line, book)
              .ifPresent(found -> note(line.orderId(), book, found));
        }
      }
      return page.next();
    }

    private String count() {
      List<Row> rows = books();
      rows.stream().map(Row::book).filter(this::isCounted).forEach(book -> add(book, 1));
      return cursorAfter(rows);
    }

    private String check() throws PaymentProvider.Failure {
      List<Row> rows = books();
      int reads = 0;
      for (Row row : rows) {
        if (isCounted(row.book) && unlisted.get(bucketOf(row.book)) > 0) {
          check(row.book);
          if (++reads == READS_MAX) {
            return CursorCodec.encode(row.place);
          }
        }
      }
      return lacksAny() ? cursorAfter(rows) : null;
    }

    private void check(Payment book) throws PaymentProvider.Failure {
      try {
        provider.read(book.checkout(), book.statement().checkoutId());
      } catch (PaymentProvider.Failure failure) {
        if (!failure.isRefusal()) {
          throw failure;
        }
        add(book, -1);
        long pence =
            book.stage() == ProviderStatus.Stage.HELD ? book.checkout().pence() : book.takePence();
        String paymentId = book.statement().paymentId();
        note(
            book.orderId(),
            book,
            new PaymentIssue(
                PaymentIssue.Kind.PAYMENT_MISSING, paymentId, pence, failure.getMessage()));
      }
    }

    /** The account's books, the one that changed last first. */
    private List<Row> books() {
      long audience = IndexKeys.of(Payment.audienceOf(known.account()));
      ListCursor after = CursorCodec.decode(run.cursor());
      return states
          .newest(
              state ->
                  state.newest(RowIndex.AUDIENCE, audience, OperationKind.FACT, after, BOOKS_MAX))
          .stream()
          .map(row -> new Row(ListCursor.at(row), Fact.read(row, Payment.class)))
          .toList();
    }

    /** Old books seldom change, so a whole page of them is the end of the newer ones. */
    private String cursorAfter(List<Row> rows) {
      boolean isEnd =
          rows.size() < BOOKS_MAX
              || rows.stream()
                  .allMatch(row -> row.book.checkout().payByMillis() < report.sinceMillis());
      return isEnd ? null : CursorCodec.encode(rows.get(rows.size() - 1).place);
    }

    /** Whether the provider's list must have had this payment. */
    private boolean isCounted(Payment book) {
      return book.heldAtMillis() != null
          && !book.checkout().isTestLeftBehindIn(provider.mode())
          && book.heldAtMillis() > report.sinceMillis() + MARGIN_MILLIS
          && book.heldAtMillis() < report.startedAtMillis() - MARGIN_MILLIS
          && book.stage() != ProviderStatus.Stage.RELEASED;
    }

    private void note(String orderId, Payment book, PaymentIssue found) {
      if (found.kind().source == PaymentIssue.Source.MENDED) {
        if (isAboutToAsk(book)) {
          return;
        }
        findings.add(new RefreshPayment(orderId, nowMillis));
      } else if (isTickedOff(orderId, found)) {
        return;
      } else {
        findings.add(new RecordPaymentIssue(orderId, found, false, nowMillis));
      }
      report = report.plus(new Reconciliation.Difference(orderId, found));
    }

    /** A payment that is under way differs for a moment. */
    private boolean isAboutToAsk(Payment book) {
      return fact(Action.key(book.task().id()), Action.class)
          .filter(Action::isOpen)
          .filter(
              action ->
                  action.state() == Action.State.TAKEN
                      || action.dueAtMillis() <= nowMillis + MINUTE)
          .isPresent();
    }

    private boolean isTickedOff(String orderId, PaymentIssue found) {
      return fact(OrderPaymentIssues.key(orderId), OrderPaymentIssues.class)
          .filter(cases -> cases.tickedOff().contains(found.id()))
          .isPresent();
    }

    private boolean lacksAny() {
      return unlisted.stream().anyMatch(count -> count > 0);
    }

    private void add(Payment book, int count) {
      unlisted.set(bucketOf(book), unlisted.get(bucketOf(book)) + count);
    }

    private static int bucketOf(Payment book) {
      return Math.floorMod(IndexKeys.of(book.orderId()), BUCKETS);
    }

    private <T> Optional<T> fact(String key, Class<T> type) {
      return states.newest(state -> state.fact(key, type));
    }
  }
}
