package grapevine.ordering.takings;

import static grapevine.ordering.books.ReportedPaymentMethod.AT_DOOR;
import static grapevine.ordering.books.ReportedPaymentMethod.CASH;
import static org.assertj.core.api.Assertions.assertThat;

import grapevine.ordering.books.EntryKind;
import grapevine.ordering.books.ReportedPaymentMethod;
import java.time.ZoneOffset;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** A day's sums do not depend on how its orders are divided into pieces. */
@NullMarked
class TakingsPiecesTest {
  @Test
  void cash_that_is_taken_back_in_one_piece_does_not_turn_unstated_money_into_cash() {
    LedgerReport.Sum first = new LedgerReport.Sum();
    collect(first, CASH, 3_000);
    LedgerReport.Sum second = new LedgerReport.Sum();
    collect(second, CASH, -1_000);
    collect(second, AT_DOOR, 1_500);

    LedgerReport day = new LedgerReport.Sum().add(first.piece()).add(second.piece()).report();

    assertThat(day.drivers()).containsExactly(new LedgerReport.Driver("d1", null, 2_000, 1_500));
  }

  private static void collect(LedgerReport.Sum sum, ReportedPaymentMethod way, long pence) {
    LedgerAmounts amounts = new LedgerAmounts.Sum().pay(way, "d1", pence).amounts();
    sum.add(EntryKind.SALE, 0, amounts, ZoneOffset.UTC);
  }
}
