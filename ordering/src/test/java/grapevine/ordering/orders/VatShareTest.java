package grapevine.ordering.orders;

import static grapevine.ordering.TaxRate.ofPercent;
import static org.assertj.core.api.Assertions.assertThat;

import grapevine.ordering.FulfilmentType;
import grapevine.ordering.restaurants.Vat;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class VatShareTest {
  private static final long DELIVERY_PENCE = 240;
  private static final Vat VAT =
      new Vat(
          "GB123456789",
          "Oak",
          "1 Elvet",
          ofPercent(20),
          Map.of("d0", ofPercent(20), "d1", ofPercent(5), "d2", ofPercent(0)));

  @Test
  void the_shares_give_the_total_whatever_the_discount() {
    for (long discount = 0; discount <= 333 + 101 + 7 + 1; discount++) {
      Order order = order(null, discount, 333, 101, 7, 1);

      List<VatShare> shares = VatShare.of(order.breakdown());

      assertThat(shares.stream().mapToLong(VatShare::grossPence).sum())
          .as("%d off", discount)
          .isEqualTo(order.totalPence());
    }
  }

  @Test
  void free_delivery_leaves_the_dishes_as_they_are() {
    assertThat(VatShare.of(order("freedel", DELIVERY_PENCE, 600, 210).breakdown()))
        .containsExactly(
            new VatShare(ofPercent(20), 600, 100L), new VatShare(ofPercent(5), 210, 10L));
  }

  @Test
  void an_issued_voucher_is_for_the_dishes_although_it_resembles_free_delivery() {
    assertThat(order("NOFEE", DELIVERY_PENCE, 600, 210).breakdown().hasFreeDelivery()).isFalse();
    assertThat(order("FREEDEL", DELIVERY_PENCE - 1, 600, 210).breakdown().hasFreeDelivery())
        .isFalse();
  }

  /** One of each dish, from d0 on. */
  private static Order order(String voucher, long discountPence, long... prices) {
    List<QuotedLine> lines = new ArrayList<>();
    long subtotal = 0;
    for (long pence : prices) {
      lines.add(new QuotedLine("d" + lines.size(), "Dish", 1, pence, pence, List.of()));
      subtotal += pence;
    }
    long total = subtotal + DELIVERY_PENCE - discountPence;
    return Order.placed(
        new PlaceOrder(
            "o",
            "c",
            null,
            0,
            "r",
            "Oak",
            FulfilmentType.DELIVERY,
            null,
            lines,
            subtotal,
            discountPence,
            DELIVERY_PENCE,
            0,
            0,
            total,
            voucher,
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            new OrderBillingTerms(null, null, null, VAT),
            null),
        1);
  }
}
