package grapevine.simulator.history;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import grapevine.ordering.takings.CashUp;
import grapevine.ordering.takings.LedgerAmounts;
import grapevine.ordering.takings.LedgerEntry;
import grapevine.ordering.takings.LedgerReport;
import grapevine.ordering.takings.ReportedPaymentMethod;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The checks that no mutant reaches. */
class LedgerCheckerTest {
  private static final String DAY = "2027-01-11";

  private final LedgerChecker checker = new LedgerChecker();

  @Test
  void an_entry_must_balance() {
    assertThatThrownBy(() -> checker.checkEntry(entry(sale(800, 799))))
        .hasMessageContaining("entry-unbalanced");
  }

  @Test
  void an_entry_that_has_moved_money_neither_changes_nor_disappears() {
    checker.checkEntry(entry(sale(800, 800)));

    assertThatThrownBy(() -> checker.checkEntry(entry(sale(400, 400))))
        .hasMessageContaining("entry-edited");
    assertThatThrownBy(() -> checker.checkAtRest(List.of(), List.of()))
        .hasMessageContaining("entry-edited");
  }

  @Test
  void a_cashed_up_day_keeps_its_totals() {
    checker.askedToCashUp(new CashUp(sale(800, 800), List.of(), 1L, 0));
    checker.checkDay(day(800, 1L));

    assertThatThrownBy(() -> checker.checkDay(day(801, 1L)))
        .hasMessageContaining("cashed-up-day-changed");
  }

  @Test
  void the_takings_are_the_sum_of_the_entries() {
    assertThatThrownBy(
            () -> checker.checkAtRest(List.of(entry(sale(800, 800))), List.of(day(799, null))))
        .hasMessageContaining("penny-lost");
  }

  @Test
  void an_acknowledged_hand_in_is_in_the_till() {
    checker.handedIn(500, true);

    assertThatThrownBy(() -> checker.checkAtRest(List.of(), List.of()))
        .hasMessageContaining("wrong-money");
  }

  private static LedgerAmounts sale(long pence, long paidPence) {
    LedgerAmounts.Paid paid = new LedgerAmounts.Paid(ReportedPaymentMethod.CASH, null, paidPence);
    return new LedgerAmounts(pence, 0, List.of(), pence, 0, List.of(paid), 0, null);
  }

  private static LedgerEntry entry(LedgerAmounts amounts) {
    return new LedgerEntry(
        "order-0",
        LedgerEntry.Kind.SALE,
        DAY + "T18:00:00Z",
        DAY,
        "order",
        "1",
        null,
        List.of(),
        null,
        amounts);
  }

  private static LedgerReport.Day day(long pence, Long countedPence) {
    return new LedgerReport.Day(DAY, sale(pence, pence), pence, null, countedPence);
  }
}
