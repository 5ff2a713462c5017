package grapevine.ordering.books;

import static grapevine.ordering.books.ReportedPaymentMethod.ONLINE;
import static org.assertj.core.api.Assertions.assertThat;

import grapevine.ordering.books.Entry.Cause;
import grapevine.ordering.migration.Level12Refunds;
import grapevine.ordering.payments.MoneyJournal.Kind;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/**
 * A pie of 400 and a mint of 20 are paid online. Then the order or its refunds are cancelled, at
 * feature level 12.
 */
@NullMarked
class CancellationsTest {
  private final Level12Refunds rules = new Level12Refunds(goods(0), true);

  CancellationsTest() {
    rules.post(
        PostingRules.payment(Cause.undated("2"), List.of(Transfer.payment(ONLINE, null, 420)), 0));
  }

  @Test
  void an_unpaid_dish_that_is_removed_after_the_cancellation_leaves_the_receipt_once() {
    rules.change(Cause.undated("added"), EntryKind.AMENDMENT, goods(1), false);
    rules.cancel(Cause.undated("cancelled"));
    rules.change(Cause.undated("removed"), EntryKind.SHORTENING, goods(0), false);

    refund("all", 420, List.of());

    assertThat(rules.account().credited().totalPence()).isEqualTo(420);
  }

  @Test
  void all_is_sold_again_when_a_refund_by_amount_is_cancelled_before_a_later_one_by_line() {
    refund("by amount", 105, List.of());
    refund("by line", 300, List.of(new Credit.Line(0, 1)));

    cancel("by amount");
    cancel("by line");

    assertThat(rules.account().sold().totalPence()).isEqualTo(420);
    assertThat(rules.openPence()).isZero();
    assertThat(rules.account().credited().totalPence()).isZero();
  }

  @Test
  void a_refund_whose_amount_changes_is_reversed_in_full_and_gets_a_new_note() {
    refund("cold", 300, List.of());

    rules.report("cold", Kind.REFUND_ONLINE, 120, false);

    assertThat(rules.account().entries())
        .map(Entry::credit)
        .filteredOn(Objects::nonNull)
        .extracting(Credit::pence)
        .containsExactly(300L, -300L, 120L);
    assertThat(rules.account().sold().totalPence()).isEqualTo(300);
  }

  @Test
  void a_refund_beyond_the_payment_does_not_lower_what_is_unpaid() {
    rules.report("auto-1", Kind.REFUND_ONLINE, 420, false);

    refund("at the dashboard", 30, List.of());

    assertThat(rules.openPence()).isEqualTo(420);
  }

  @Test
  void a_refund_that_pays_a_whole_debt_from_an_overpayment_forgives_nothing_that_is_due() {
    rules.change(Cause.undated("two teas"), EntryKind.AMENDMENT, goods(2), false);
    rules.post(
        PostingRules.payment(
            Cause.undated("paid"), List.of(Transfer.payment(ONLINE, null, 266)), 0));
    rules.change(Cause.undated("no tea"), EntryKind.SHORTENING, goods(0), false);
    rules.report("auto-1", Kind.REFUND_ONLINE, 266, false);
    rules.report("auto-1", Kind.REFUND_FAILED, 266, false);
    rules.change(Cause.undated("one tea"), EntryKind.AMENDMENT, goods(1), false);

    rules.report("auto-1", Kind.REFUND_FAILED, 0, true);
    rules.report("re_1", Kind.REFUND_ONLINE, 266, false);

    assertThat(rules.openPence()).isEqualTo(133);
  }

  private static PostingRules.Goods goods(int teas) {
    List<Sale> sales =
        List.of(
            new Sale(0, null, false, 400, 0, List.of()),
            new Sale(1, null, false, 20, 0, List.of()),
            new Sale(2, null, false, 133L * teas, 0, List.of()));
    return new PostingRules.Goods(
        SaleParts.of(sales), teas == 0 ? Map.of(0, 1, 1, 1) : Map.of(0, 1, 1, 1, 2, teas));
  }

  private void refund(String id, long pence, List<Credit.Line> lines) {
    rules.post(rules.refund(new Cause(id, 1L, id), List.of(back(pence)), lines, 0));
  }

  private void cancel(String id) {
    rules.report(id, Kind.REFUND_CANCELLED, 0, false);
  }

  private static Transfer back(long pence) {
    return Transfer.returning(ONLINE, ONLINE, pence);
  }
}
