package grapevine.simulator.client;

import grapevine.common.region.Region;
import grapevine.ordering.BusinessDay;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.takings.CashUp;
import grapevine.ordering.takings.CashUpDay;
import grapevine.ordering.takings.GetTakings;
import grapevine.ordering.takings.HandInCash;
import grapevine.ordering.takings.LedgerEntry;
import grapevine.ordering.takings.LedgerQuery;
import grapevine.ordering.takings.LedgerReport;
import grapevine.simulator.check.CoverageMark;
import grapevine.simulator.client.SequentialClient.Request;
import grapevine.simulator.history.LedgerChecker;
import grapevine.simulator.world.SeededRandom;
import grapevine.simulator.world.VirtualTimeScheduler;
import java.util.ArrayList;
import java.util.List;

/**
 * Keeps the books in a {@link PaymentWorkload}: records a driver's hand-ins, cashes up days on
 * which orders are still open, and shows the ledger to a {@link LedgerChecker}.
 */
final class Bookkeeper {
  private static final long ACT_MICROS = 900 * VirtualTimeScheduler.MILLI;

  private final PaymentWorkload workload;
  private final SequentialClient client;
  private final SeededRandom random;
  private final LedgerChecker checker;
  private final BusinessDay first;

  // Also the amount of each hand-in and each count of the till, so that no two are equal.
  private long actions;

  Bookkeeper(PaymentWorkload workload, LedgerChecker checker) {
    this.workload = workload;
    this.client = workload.client("bookkeeper");
    this.random = client.random();
    this.checker = checker;
    this.first = today();
  }

  /** No action waits for the one before, so cash-ups can race each other. */
  void work() {
    client.after(
        ACT_MICROS,
        () -> {
          if (!workload.isOver) {
            act(++actions);
            work();
          }
        });
  }

  /** Checks the books that all replica managers must have by now, and returns all their entries. */
  List<LedgerEntry> inspect() {
    List<LedgerEntry> entries = new ArrayList<>();
    List<LedgerReport.Day> days = new ArrayList<>();
    // A clock can have been ahead, and a sale can be for a later day.
    BusinessDay last = today().plus(1 + CounterStaff.DAYS_AHEAD);
    for (BusinessDay day = first;
        !day.date().isAfter(last.date());
        day = day.plus(GetTakings.DAYS_MAX)) {
      int count = daysOf(day, last);
      entries.addAll(
          ((LedgerQuery.FoundLedgerEntries) workload.finalAnswer(entries(day, count)))
              .page()
              .items());
      days.addAll(
          ((GetTakings.FoundTakings) workload.finalAnswer(takings(day, count)))
              .takings()
              .ledger()
              .days());
    }
    checker.checkAtRest(entries, days);
    entries.forEach(this::count);
    return entries;
  }

  private void act(long number) {
    BusinessDay today = today();
    switch (random.between(0, 6)) {
      case 0, 1 -> cashUp(today.equals(first) ? today : today.plus(-1), number);
      case 2 -> cashUp(random.pick(List.of(first, today)), number);
      case 3 -> handIn(number);
      case 4 ->
          client.check(
              entries(first, daysOf(first, today)),
              answer ->
                  ((LedgerQuery.FoundLedgerEntries) answer)
                      .page()
                      .items()
                      .forEach(checker::checkEntry),
              () -> {});
      default ->
          client.check(
              takings(first, daysOf(first, today)),
              answer ->
                  ((GetTakings.FoundTakings) answer)
                      .takings()
                      .ledger()
                      .days()
                      .forEach(checker::checkDay),
              () -> {});
    }
  }

  private void cashUp(BusinessDay day, long countedPence) {
    String name = day.date().toString();
    client.check(
        new LedgerQuery.PrepareCashUp(
            PaymentWorkload.RESTAURANT, Workload.OPERATOR, name, workload.nowMillis()),
        answer -> {
          LedgerQuery.PreparedCashUp totals = (LedgerQuery.PreparedCashUp) answer;
          CashUp cashUp =
              new CashUp(
                  totals.amounts(), totals.adjustments(), countedPence, workload.nowMillis());
          checker.askedToCashUp(cashUp);
          workload
              .beside(client)
              .force(
                  new Request(
                      DerivedIds.callId(client.name, "cash up " + countedPence),
                      at -> new CashUpDay(PaymentWorkload.RESTAURANT, name, cashUp)),
                  result -> result.ifPresent(known -> answered(name, cashUp, known)));
        },
        () -> {});
  }

  private void answered(String day, CashUp cashUp, ForcedResult result) {
    if (result instanceof ForcedResult.Done) {
      checker.cashedUp(day, cashUp.countedCashPence());
      workload.reachedIf(!cashUp.adjustments().isEmpty(), CoverageMark.ADJUSTMENT_CASHED_UP);
    } else {
      workload.reached(CoverageMark.SECOND_CASH_UP_REFUSED);
    }
  }

  private void handIn(long pence) {
    checker.handedIn(pence, false);
    workload
        .beside(client)
        .update(
            new Request(
                DerivedIds.callId(client.name, "hand in " + pence),
                at ->
                    new HandInCash(
                        PaymentWorkload.RESTAURANT,
                        "driver",
                        pence,
                        client.name,
                        workload.nowMillis())),
            isDone -> checker.handedIn(pence, isDone));
  }

  private void count(LedgerEntry entry) {
    long taxPence = entry.amounts().taxPence();
    switch (entry.kind()) {
      case ADJUSTMENT ->
          workload.reachedIf(
              !entry.day().equals(entry.adjustedDay()), CoverageMark.LATE_ADJUSTMENT);
      case CANCELLATION -> workload.reachedIf(taxPence > 0, CoverageMark.CANCELLATION_REVERSED);
      case REFUND -> workload.reachedIf(taxPence < 0, CoverageMark.TAX_REFUNDED);
      case CASH_HANDED_IN -> workload.reached(CoverageMark.CASH_HANDED_IN);
      default -> {}
    }
  }

  private LedgerQuery.ListLedgerEntries entries(BusinessDay from, int days) {
    return new LedgerQuery.ListLedgerEntries(
        PaymentWorkload.RESTAURANT,
        Workload.OPERATOR,
        from.date().toString(),
        days,
        LedgerQuery.ListLedgerEntries.LIMIT_MAX,
        null,
        workload.nowMillis());
  }

  private GetTakings takings(BusinessDay from, int days) {
    return new GetTakings(
        PaymentWorkload.RESTAURANT,
        Workload.OPERATOR,
        from.date().toString(),
        days,
        workload.nowMillis());
  }

  /** As many of these days as one query can read. */
  private static int daysOf(BusinessDay from, BusinessDay to) {
    return (int)
        Math.min(GetTakings.DAYS_MAX, to.date().toEpochDay() - from.date().toEpochDay() + 1);
  }

  private BusinessDay today() {
    return BusinessDay.at(workload.nowMillis(), Region.byDefault().zone());
  }
}
