package grapevine.ordering.takings;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.QuotedLine;
import grapevine.ordering.restaurants.Vat;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The part of an order's total that is taxed at one VAT rate. Prices include VAT.
 *
 * @param percent null, like the VAT, for all that has no stated rate
 * @param grossPence after its share of the discount
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record VatShare(Integer percent, long grossPence, Long vatPence) {
  private static final Comparator<Integer> HIGHEST_FIRST =
      Comparator.nullsLast(Comparator.reverseOrder());

  /**
   * The shares of an order, the highest rate first. They add up to its total.
   *
   * @param isFreeDelivery whether the discount is for the delivery fee, and not for the dishes
   */
  static List<VatShare> of(Order order, Vat vat, boolean isFreeDelivery) {
    Map<Integer, Long> gross = new TreeMap<>(HIGHEST_FIRST);
    for (QuotedLine line : order.lines()) {
      gross.merge(vat.percents().get(line.itemId()), line.linePence(), Long::sum);
    }
    long offDishes = isFreeDelivery ? 0 : Math.min(order.discountPence(), order.subtotalPence());
    takeOff(gross, offDishes, order.subtotalPence());
    long delivery = order.deliveryFeePence() - (order.discountPence() - offDishes);
    gross.merge(vat.deliveryPercent(), delivery, Long::sum);
    gross.merge(null, order.serviceFeePence() + order.tipPence(), Long::sum);
    return gross.entrySet().stream()
        .filter(share -> share.getValue() > 0)
        .map(share -> of(share.getKey(), share.getValue()))
        .toList();
  }

  /** In proportion. Each share is taken from what is left, so no penny is lost to rounding. */
  private static void takeOff(Map<Integer, Long> gross, long discountPence, long subtotalPence) {
    long discount = discountPence;
    long left = subtotalPence;
    for (Map.Entry<Integer, Long> share : gross.entrySet()) {
      long pence = share.getValue();
      long off = pence == 0 ? 0 : nearest(Math.multiplyExact(discount, pence), left);
      share.setValue(pence - off);
      discount -= off;
      left -= pence;
    }
  }

  private static VatShare of(Integer percent, long grossPence) {
    return new VatShare(
        percent,
        grossPence,
        percent == null ? null : Long.valueOf(nearest(grossPence * percent, 100L + percent)));
  }

  /** Half a penny is rounded up. */
  private static long nearest(long dividend, long divisor) {
    return (2 * dividend + divisor) / (2 * divisor);
  }
}
