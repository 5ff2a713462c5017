package grapevine.ordering.books;

import static grapevine.ordering.books.ReportedPaymentMethod.ONLINE;
import static org.assertj.core.api.Assertions.assertThat;

import grapevine.ordering.Tax;
import grapevine.ordering.TaxAmount;
import grapevine.ordering.TaxRate;
import grapevine.ordering.books.Entry.Cause;
import grapevine.ordering.migration.Level12Refunds;
import grapevine.ordering.payments.MoneyJournal.Kind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Rounding does not move more than a cent between an added tax and its prices. */
@NullMarked
class NettedTaxTest {
  private static final Tax SALES = new Tax("Sales tax", TaxRate.ofPercent(5));

  /**
   * Seed 11607201. A pie is refunded in full, and then a tea of 1.33 is added. The order's tax is
   * shared between its lines anew, which moves a cent from the pie to the tea.
   */
  @Test
  void a_dish_that_is_added_after_a_whole_refund_is_sold_at_its_price() {
    SaleParts sold = soldAfterRefundAndTea(true);

    assertThat(sold.pricesPence()).isEqualTo(133);
    assertThat(sold.totalPence()).isEqualTo(133 + 6);
  }

  @Test
  void a_change_of_an_earlier_release_keeps_its_postings() {
    SaleParts sold = soldAfterRefundAndTea(false);

    assertThat(sold.pricesPence()).isEqualTo(132);
    assertThat(sold.totalPence()).isEqualTo(132 + 7);
  }

  /** Seed 12031122. The refund is shared over the lines twice, and each sharing is rounded. */
  @Test
  void a_removal_after_a_refund_by_amount_leaves_the_tax_within_a_cent() {
    int offUnderReleasedRule = 0;
    for (int seed = 0; seed < 5_000; seed++) {
      SaleParts sold = afterRefundAndRemoval(seed, true).account().sold();
      SaleParts released = afterRefundAndRemoval(seed, false).account().sold();

      assertThat(taxError(sold)).as("seed %d", seed).isLessThanOrEqualTo(1);
      assertThat(sold.totalPence()).as("seed %d", seed).isEqualTo(released.totalPence());
      offUnderReleasedRule += taxError(released) > 1 ? 1 : 0;
    }
    assertThat(offUnderReleasedRule).isPositive();
  }

  @Test
  void a_refund_that_pays_a_part_of_a_debt_moves_no_cent_of_a_price_or_a_tax() {
    for (int seed = 0; seed < 2_000; seed++) {
      Level12Refunds rules = afterRefundAndRemoval(seed, true);
      SaleParts before = rules.account().sold();
      Transfer refund = rules.account().entries().get(2).transfers().get(0);
      long paidPence = new SplittableRandom(seed).nextLong(-refund.pence()) + 1;

      rules.report("cold", Kind.REFUND_FAILED, -refund.pence() - paidPence, true);
      rules.report("re_1", Kind.REFUND_ONLINE, paidPence, false);

      assertThat(rules.account().sold()).as("seed %d", seed).isEqualTo(before);
    }
  }

  private static long taxError(SaleParts sold) {
    long prices = sold.pricesPence();
    return Math.abs(sold.totalPence() - prices - SALES.percent().taxOn(prices));
  }

  /** A part of four dishes is paid and refunded. Then the last dish is removed. */
  private static Level12Refunds afterRefundAndRemoval(int seed, boolean netsTax) {
    SplittableRandom random = new SplittableRandom(seed);
    long[] pence = new long[8];
    long pricesPence = 0;
    for (int line = 0; line < 4; line++) {
      long taxBefore = SALES.percent().taxOn(pricesPence);
      pence[2 * line] = random.nextLong(20, 900);
      pricesPence += pence[2 * line];
      pence[2 * line + 1] = SALES.percent().taxOn(pricesPence) - taxBefore;
    }
    Level12Refunds rules = new Level12Refunds(goods(pence), netsTax);
    long paidPence = random.nextLong(1, pricesPence / 2);
    List<Transfer> paid = List.of(Transfer.payment(ONLINE, null, paidPence));
    rules.post(PostingRules.payment(Cause.undated("1"), paid, 0));
    List<Transfer> back = List.of(Transfer.returning(ONLINE, ONLINE, paidPence));
    rules.post(rules.refund(new Cause("2", 1L, "cold"), back, List.of(), 0));

    rules.change(Cause.undated("3"), EntryKind.AMENDMENT, goods(Arrays.copyOf(pence, 6)), false);
    return rules;
  }

  private static SaleParts soldAfterRefundAndTea(boolean netsTax) {
    PostingRules rules =
        new PostingRules(Cause.undated("0"), goods(410, 21), CashRounding.to(null), 0, netsTax);
    rules.post(
        PostingRules.payment(Cause.undated("1"), List.of(Transfer.payment(ONLINE, null, 431)), 0));
    List<Transfer> back = List.of(Transfer.returning(ONLINE, ONLINE, 431));
    rules.post(rules.refund(new Cause("2", 1L, "cold"), back, List.of(), 0));

    rules.change(Cause.undated("3"), EntryKind.AMENDMENT, goods(410, 20, 133, 7), false);
    return rules.account().sold();
  }

  /** Takes the price and the tax of each line in turn. */
  private static PostingRules.Goods goods(long... pence) {
    List<Sale> sales = new ArrayList<>();
    Map<Integer, Integer> portions = new TreeMap<>();
    for (int line = 0; line < pence.length / 2; line++) {
      long price = pence[2 * line];
      long tax = pence[2 * line + 1];
      List<TaxAmount> added = List.of(TaxAmount.of(SALES, price, tax));
      sales.add(new Sale(line, SALES.percent(), false, price + tax, tax, added));
      portions.put(line, 1);
    }
    return new PostingRules.Goods(SaleParts.of(sales), portions);
  }
}
