package grapevine.ordering.takings;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.ordering.FulfilmentType;
import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.PlaceOrder;
import grapevine.ordering.orders.QuotedLine;
import grapevine.ordering.restaurants.Vat;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class VatShareTest {
  private static final long DELIVERY_PENCE = 240;
  private static final Vat VAT =
      new Vat("GB123456789", "Oak", "1 Elvet", 20, Map.of("d0", 20, "d1", 5, "d2", 0));

  @Test
  void the_shares_give_the_total_whatever_the_discount() {
    for (long discount = 0; discount <= 333 + 101 + 7 + 1; discount++) {
      Order order = order(discount, 333, 101, 7, 1);

      List<VatShare> shares = VatShare.of(order, VAT, false);

      assertThat(shares.stream().mapToLong(VatShare::grossPence).sum())
          .as("%d off", discount)
          .isEqualTo(order.totalPence());
    }
  }

  @Test
  void free_delivery_leaves_the_dishes_as_they_are() {
    assertThat(VatShare.of(order(DELIVERY_PENCE, 600, 210), VAT, true))
        .containsExactly(new VatShare(20, 600, 100L), new VatShare(5, 210, 10L));
  }

  /** One of each dish, from d0 on. */
  private static Order order(long discountPence, long... prices) {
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
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            null),
        1);
  }
}
