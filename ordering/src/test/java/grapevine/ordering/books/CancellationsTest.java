package grapevine.ordering.books;

import static grapevine.ordering.books.ReportedPaymentMethod.ONLINE;
import static org.assertj.core.api.Assertions.assertThat;

import grapevine.ordering.books.Entry.Cause;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** A pie of 400 and a mint of 20 are paid online. Then the order or its refunds are cancelled. */
@NullMarked
class CancellationsTest {
  private final PostingRules rules =
      new PostingRules(
          Cause.undated("0"), goods(0), new PostingRules.Terms(CashRounding.to(null), 0, false));

  CancellationsTest() {
    rules.post(
        PostingRules.payment(Cause.undated("2"), List.of(Transfer.payment(ONLINE, null, 420)), 0));
  }

  @Test
  void an_unpaid_dish_that_is_removed_after_the_cancellation_leaves_the_receipt_once() {
    rules.change(Cause.undated("added"), EntryKind.AMENDMENT, goods(1));
    rules.cancel(Cause.undated("cancelled"));
    rules.change(Cause.undated("removed"), EntryKind.SHORTENING, goods(0));

    refund("all", 420, List.of());

    assertThat(rules.account().credited().totalPence()).isEqualTo(420);
  }

  @Test
  void all_is_sold_again_when_a_refund_by_amount_is_cancelled_before_a_later_one_by_line() {
    refund("by amount", 105, List.of());
    refund("by line", 300, List.of(new Credit.Line(0, 1)));

    cancel("by amount", 105);
    cancel("by line", 300);

    assertThat(rules.account().sold().totalPence()).isEqualTo(420);
    assertThat(rules.openPence()).isZero();
    assertThat(rules.account().credited().totalPence()).isZero();
  }

  private static PostingRules.Goods goods(int teas) {
    List<Sale> sales =
        List.of(
            new Sale(0, null, false, 400, 0),
            new Sale(1, null, false, 20, 0),
            new Sale(2, null, false, 133L * teas, 0));
    return new PostingRules.Goods(
        SaleParts.of(sales), teas == 0 ? Map.of(0, 1, 1, 1) : Map.of(0, 1, 1, 1, 2, teas));
  }

  private void refund(String id, long pence, List<Credit.Line> lines) {
    rules.post(rules.refund(new Cause(id, 1L, id), List.of(back(pence)), lines, false));
  }

  private void cancel(String id, long pence) {
    rules.follow(new Cause(id + " cancelled", 2L, id), back(pence), back(0), false);
  }

  private static Transfer back(long pence) {
    return Transfer.returning(ONLINE, ONLINE, pence);
  }
}
