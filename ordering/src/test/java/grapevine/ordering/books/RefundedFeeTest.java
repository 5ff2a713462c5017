package grapevine.ordering.books;

import static grapevine.ordering.books.ReportedPaymentMethod.ONLINE;
import static grapevine.ordering.books.SaleParts.DELIVERY_FEE;
import static org.assertj.core.api.Assertions.assertThat;

import grapevine.ordering.books.Entry.Cause;
import grapevine.ordering.books.PostingRules.Goods;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** A refund of the delivery fee is for that fee, and not for a later one. */
@NullMarked
class RefundedFeeTest {
  private static final Sale PIE = new Sale(0, null, false, 1000, 0, List.of());
  private static final Sale FEE = new Sale(DELIVERY_FEE, null, false, 300, 0, List.of());
  private static final Goods COLLECTED = new Goods(SaleParts.of(List.of(PIE)), Map.of(0, 1));
  private static final Goods DELIVERED =
      new Goods(SaleParts.of(List.of(PIE, FEE)), Map.of(0, 1, DELIVERY_FEE, 1));

  @Test
  void an_order_that_is_switched_to_collection_and_back_has_a_new_fee() {
    PostingRules rules =
        new PostingRules(Cause.undated("sale"), DELIVERED, CashRounding.to(null), 0, true);
    rules.post(
        PostingRules.payment(
            Cause.undated("paid"), List.of(Transfer.payment(ONLINE, null, 1300)), 0));
    rules.post(
        rules.refund(
            Cause.undated("late"),
            List.of(Transfer.returning(ONLINE, ONLINE, 300)),
            List.of(new Credit.Line(DELIVERY_FEE, 1)),
            0));

    rules.change(Cause.undated("collect"), EntryKind.AMENDMENT, COLLECTED, false);
    rules.change(Cause.undated("deliver"), EntryKind.AMENDMENT, DELIVERED, false);

    assertThat(rules.openPence()).isEqualTo(300);
    assertThat(rules.refundablePortions(DELIVERY_FEE)).isOne();
  }
}
