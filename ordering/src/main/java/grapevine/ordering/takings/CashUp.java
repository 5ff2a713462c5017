package grapevine.ordering.takings;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.ordering.Bounds;
import grapevine.ordering.orders.OrderStorageSchema;
import java.util.List;

/**
 * A stored fact: the totals that a business day keeps once it is cashed up.
 *
 * @param amounts the sum of the day's own entries
 * @param adjustments the late changes to earlier days that count on this day
 * @param countedCashPence what was in the till without its float, so it can be negative; null if
 *     nobody has said
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record CashUp(
    LedgerAmounts amounts, List<Adjustment> adjustments, Long countedCashPence, long atMillis) {

  /**
   * @param day the cashed-up day that has changed
   */
  public record Adjustment(String day, LedgerAmounts amounts) {}

  public CashUp {
    Bounds.present("amounts", amounts);
    adjustments = Bounds.list("adjustments", adjustments, LateAdjustments.DAYS_MAX);
  }

  static String key(String restaurantId, String day) {
    return OrderStorageSchema.cashUpKey(restaurantId, day);
  }
}
