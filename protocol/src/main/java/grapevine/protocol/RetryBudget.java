package grapevine.protocol;

/**
 * Limits how many extra requests a front end sends beyond {@code fanOut} for each call. The budget
 * allows one extra request for every ten calls, ten more per second, and a reserve for sudden
 * failures. Without a retry budget, retries would add 50 % more load to a cluster that is already
 * overloaded. A second budget limits the lookups for orders that a front end is about to refuse.
 */
public final class RetryBudget {
  /** The price of asking one more. Each call and each tick of 10 ms earns one unit. */
  private static final int COST = 10;

  private final long max;
  private long units;

  public RetryBudget(int reserve) {
    max = (long) reserve * COST;
    units = max;
  }

  /** So many calls began, or ticks passed. */
  public void earn(long count) {
    units = Math.min(max, units + count);
  }

  public boolean isEmpty() {
    return units < COST;
  }

  /** Pays for asking one more. False if the budget does not allow it. */
  public boolean spend() {
    if (isEmpty()) {
      return false;
    }
    units -= COST;
    return true;
  }
}
