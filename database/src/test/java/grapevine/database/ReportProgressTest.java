package grapevine.database;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.region.Region;
import grapevine.ordering.Answer;
import grapevine.ordering.BusinessDay;
import grapevine.ordering.FulfilmentType;
import grapevine.ordering.Query;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.accounts.Viewer;
import grapevine.ordering.orders.OrderCommandKind;
import grapevine.ordering.takings.GetTakings;
import grapevine.ordering.takings.LedgerQuery;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.function.IntConsumer;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A report that is read in steps goes on where it stopped, and ends with the same answer. */
@NullMarked
class ReportProgressTest {
  private static final Viewer OPERATOR = new Viewer("a-boss", "a-boss", Role.OPERATOR);
  private static final String DATE = "2026-12-24";
  private static final BusinessDay DAY =
      new BusinessDay(LocalDate.parse(DATE), Region.byDefault().zone());
  private static final long EVENING = DAY.endMillis() - 1;
  private static final String RESTAURANT = OrderRows.RESTAURANT;
  private static final GetTakings TODAY = new GetTakings(RESTAURANT, OPERATOR, DATE, 1, EVENING);
  private static final int ORDERS = 600;
  private static final int STEP_ORDERS = 100;
  private static final int STEPS_MAX = 20;

  @TempDir Path directory;
  @RegisterExtension private final OrderRows rows = new OrderRows(() -> directory);

  @BeforeEach
  void sellAllDay() {
    for (int n = 0; n < ORDERS; n++) {
      rows.place("o" + n, FulfilmentType.COLLECTION, DAY.startMillis() + n * 60_000L);
      if (n % 3 != 0) {
        complete("o" + n);
      }
    }
    rows.commit();
    rows.reopen(); // No order is in memory now.
  }

  @Test
  void the_steps_of_each_report_read_every_order_about_once_and_end_with_its_answer() {
    long nextMonth = DAY.plus(30).startMillis();
    for (Query<?> report :
        List.of(
            TODAY,
            new GetTakings(RESTAURANT, OPERATOR, DATE, 2, nextMonth),
            new LedgerQuery.PrepareCashUp(RESTAURANT, OPERATOR, DATE, EVENING),
            new LedgerQuery.GetCashOwed(RESTAURANT, OPERATOR, EVENING, null),
            new LedgerQuery.ListOrderShares(RESTAURANT, DATE),
            new LedgerQuery.ListLedgerEntries(
                RESTAURANT, OPERATOR, DATE, 1, 1_000, null, EVENING))) {
      try (CountingReader atOnce = reader();
          CountingReader inSteps = reader()) {
        Answer whole = atOnce.answer(report);
        int[] read = {0};
        Answer last =
            finish(
                inSteps,
                report,
                step -> {
                  assertThat(inSteps.rows()).isLessThan(atOnce.rows() / 2);
                  read[0] += inSteps.rows();
                });

        assertThat(last).isEqualTo(whole);
        assertThat(read[0]).isPositive();
        assertThat(read[0] + inSteps.rows()).isLessThan(atOnce.rows() * 11 / 10);
      }
    }
  }

  @Test
  void orders_that_come_or_change_between_the_steps_count_in_the_answer() {
    try (CountingReader reader = reader()) {
      int[] steps = {0};
      Answer last =
          finish(
              reader,
              TODAY,
              step -> {
                // The first step has read the newest orders already.
                rows.place("new" + step, FulfilmentType.COLLECTION, EVENING - 100 + step);
                if (step < 2) {
                  complete("o" + (ORDERS - 3 - 3 * step));
                }
                rows.commit();
                steps[0]++;
              });

      assertThat(last).isEqualTo(rows.answer(TODAY));
      assertThat(((GetTakings.FoundTakings) last).takings().orders()).isEqualTo(400 + 2);
      assertThat(((GetTakings.FoundTakings) last).takings().open()).isEqualTo(200 - 2 + steps[0]);
    }
  }

  /**
   * @param afterUnfinished gets the number of each step that has not finished the report
   */
  private static Answer finish(
      CountingReader reader, Query<?> report, IntConsumer afterUnfinished) {
    for (int step = 0; step < STEPS_MAX; step++) {
      Answer answer = reader.answer(new LedgerQuery.ReadReportStep(report, STEP_ORDERS));
      if (!(answer instanceof LedgerQuery.UnfinishedReport)) {
        return answer;
      }
      afterUnfinished.accept(step);
    }
    throw new AssertionError("the report does not end");
  }

  private CountingReader reader() {
    return new CountingReader(rows.database(), directory);
  }

  private void complete(String key) {
    for (OrderCommandKind kind :
        List.of(OrderCommandKind.ACCEPT, OrderCommandKind.READY, OrderCommandKind.COLLECT)) {
      rows.command(key, kind, EVENING, null);
    }
  }
}
