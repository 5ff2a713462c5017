package grapevine.ordering.orders;

import grapevine.ordering.cluster.ServiceFee;
import grapevine.ordering.restaurants.MealDeals;
import grapevine.ordering.restaurants.Menu;
import grapevine.ordering.restaurants.StockStorageSchema.StockFact;
import grapevine.ordering.vouchers.VoucherStorageSchema.VoucherFact;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The limited resources that a basket may need: portions, voucher uses and time slots. A basket's
 * limits come from the replicated state, not from the built-in catalogue.
 *
 * @param stock the portions that the restaurant has left
 * @param voucher the basket's voucher; null unless it is an issued one
 * @param isVoucherUsedUp whether the voucher cannot be used again, by anybody or by this customer
 * @param quarters the orders that the restaurant still takes
 * @param serviceFee as the operator has set it
 */
public record BasketAvailability(
    StockFact stock,
    VoucherFact voucher,
    boolean isVoucherUsedUp,
    RemainingSlotCapacity quarters,
    ServiceFee serviceFee) {
  public static final BasketAvailability NONE =
      new BasketAvailability(
          StockFact.NONE, null, false, RemainingSlotCapacity.UNLIMITED, ServiceFee.FIRST);

  public static final QuoteIssue VOUCHER_USED_UP =
      new QuoteIssue(QuoteIssue.Code.VOUCHER_USED_UP, "/voucher", "it is used up");

  public BasketAvailability withVoucherLeft() {
    return new BasketAvailability(stock, voucher, false, quarters, serviceFee);
  }

  public BasketAvailability with(RemainingSlotCapacity others) {
    return new BasketAvailability(stock, voucher, isVoucherUsedUp, others, serviceFee);
  }

  /** Whether anything in the basket is limited. */
  public boolean touch(QuoteRequest request, Menu menu) {
    return voucher != null
        || quarters.isLimited()
        || (stock.isLimited()
            && request.lines().stream()
                .flatMap(line -> MealDeals.dishesIn(menu, line.itemId(), line.choices()).stream())
                .anyMatch(itemId -> stock.left(itemId) != null));
  }

  /**
   * Adds up the portions of each dish, also in meal deals. The first line that exceeds the portions left gets an issue.
   */
  void check(QuoteRequest request, Menu menu, List<QuoteIssue> issues) {
    TreeMap<String, Long> ordered = new TreeMap<>();
    for (int i = 0; stock.isLimited() && i < request.lines().size(); i++) {
      BasketLine line = request.lines().get(i);
      for (String itemId : MealDeals.dishesIn(menu, line.itemId(), line.choices())) {
        Integer left = stock.left(itemId);
        if (left != null && line.quantity() > 0) {
          long before = ordered.getOrDefault(itemId, 0L);
          long now = ordered.merge(itemId, (long) line.quantity(), Long::sum);
          if (before <= left && now > left) {
            Optional<Menu.Entry> part = itemId.equals(line.itemId()) ? Optional.empty() : menu.find(itemId);
            issues.add(soldOut("/lines/" + i + "/itemId", left, part.map(it -> it.item().name())));
          }
        }
      }
    }
  }

  private static QuoteIssue soldOut(String pointer, int left, Optional<String> part) {
    String detail =
        left == 0
            ? part.orElse("it") + " is sold out"
            : "only " + left + " left" + part.map(" of "::concat).orElse("");
    return new QuoteIssue(QuoteIssue.Code.SOLD_OUT, pointer, detail);
  }

  /**
   * The discount of an issued voucher, or 0 if it cannot be used. Empty for any other voucher, or
   * for none.
   */
  Optional<Long> discount(String restaurantId, long subtotalPence, List<QuoteIssue> issues) {
    Optional<String> whyNot =
        Optional.ofNullable(voucher).flatMap(issued -> issued.whyNotAt(restaurantId));
    if (whyNot.isPresent()) {
      issues.add(new QuoteIssue(QuoteIssue.Code.VOUCHER_UNKNOWN, "/voucher", whyNot.get()));
      return Optional.of(0L);
    }
    if (isVoucherUsedUp) {
      issues.add(VOUCHER_USED_UP);
      return Optional.of(0L);
    }
    return Optional.ofNullable(voucher).map(issued -> issued.discountOn(subtotalPence));
  }
}
