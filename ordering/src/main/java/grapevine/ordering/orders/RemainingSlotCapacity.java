package grapevine.ordering.orders;

import grapevine.ordering.orders.OrderStorageSchema.QuartersFact;
import java.util.Map;

/**
 * The number of orders that a restaurant can still accept in each 15-minute slot.
 *
 * @param perQuarter null for no limit
 * @param taken the orders that were counted, by the day's number
 */
public record RemainingSlotCapacity(Integer perQuarter, Map<Long, QuartersFact> taken) {
  public static final RemainingSlotCapacity UNLIMITED = new RemainingSlotCapacity(null, Map.of());

  /** For staff, whose orders are counted in their slots but never refused. */
  static final RemainingSlotCapacity NEVER_FULL =
      new RemainingSlotCapacity(Integer.MAX_VALUE, Map.of());

  public RemainingSlotCapacity {
    taken = Map.copyOf(taken);
  }

  public boolean isLimited() {
    return perQuarter != null;
  }

  /** Null for no limit. */
  public Integer left(long quarter) {
    if (perQuarter == null) {
      return null;
    }
    QuartersFact day = taken.getOrDefault(QuarterHour.dayOf(quarter), QuartersFact.NONE);
    return Math.max(0, perQuarter - day.taken(quarter));
  }

  public boolean isFull(long quarter) {
    Integer left = left(quarter);
    return left != null && left == 0;
  }
}
