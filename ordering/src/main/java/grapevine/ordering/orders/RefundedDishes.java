package grapevine.ordering.orders;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * Reads from an order's account whether refunds have taken back all of its food. Such an order
 * earns no stamp, and gives its voucher back.
 */
@NullMarked
public record RefundedDishes(OrderAccount order) {
  /**
   * Whether refunds have taken every dish off the sale, whatever is left of fees and tip. A dish
   * that a discount has made free has no price to refund, so a refund has to name it. It also goes
   * with paid dishes that are refunded by amount, because only the whole amount takes all of those.
   */
  public boolean areAll() {
    List<Integer> dishes = dishesOf(order.contents());
    if (dishes.isEmpty()
        || dishes.stream().anyMatch(it -> order.rules().soldPence(order.numberOfLine(it)) > 0)) {
      return false;
    }
    List<Integer> unnamed = dishes.stream().filter(it -> unnamedPortions(it) > 0).toList();
    boolean isPaidDishRefundedByAmount = !freeDishesOf(order.contents()).containsAll(unnamed);
    return unnamed.isEmpty() || isPaidDishRefundedByAmount;
  }

  /** Whether discounts have paid a dish in full. No posting shows whether such a dish is sold. */
  public static boolean hasFreeDish(OrderContents contents) {
    return contents.discountPence() > 0 && !freeDishesOf(contents).isEmpty();
  }

  /** The free dishes that a refund can still name. */
  List<RefundableLine> freeLinesLeft() {
    if (order.rules().isCancelled()) {
      return List.of();
    }
    return freeDishesOf(order.contents()).stream()
        .filter(place -> unnamedPortions(place) > 0)
        .map(place -> new RefundableLine(place, unnamedPortions(place), 0))
        .toList();
  }

  /** The places of the lines that have a price on the menu. */
  private static List<Integer> dishesOf(OrderContents contents) {
    List<QuotedLine> lines = contents.lines();
    return IntStream.range(0, lines.size())
        .filter(place -> lines.get(place).linePence() > 0)
        .boxed()
        .toList();
  }

  private int unnamedPortions(int place) {
    return order.rules().refundablePortions(order.numberOfLine(place));
  }

  /** The places of those lines for which the customer pays nothing. */
  private static List<Integer> freeDishesOf(OrderContents contents) {
    Set<Integer> paid =
        contents.breakdown().lines().stream()
            .filter(it -> it.line() != null && it.grossPence() > 0)
            .map(PriceBreakdown.Line::line)
            .collect(Collectors.toSet());
    return dishesOf(contents).stream().filter(place -> !paid.contains(place)).toList();
  }
}
