package grapevine.ordering.cluster;

import com.fasterxml.jackson.annotation.JsonIgnore;
import grapevine.ordering.Bounds;
import grapevine.ordering.Money;

/** An extra fee on delivery orders, as a share of the price of the dishes. */
public record ServiceFee(int percent, long minPence, long maxPence) {
  public static final ServiceFee NONE = new ServiceFee(0, 0, 0);

  /** The fee of the demo, and of clusters that were upgraded from a release without settings. */
  public static final ServiceFee FIRST = new ServiceFee(5, 50, 199);

  private static final int PERCENT_MAX = 25;

  /** Scaled by the region, like {@link Bounds#PENCE}. */
  public static final long PENCE_MAX = 2_000;

  public ServiceFee {
    Bounds.number("percent", percent, 0, PERCENT_MAX);
    Bounds.number("minPence", minPence, 0, PENCE_MAX * Bounds.AMOUNT_SCALE_MAX);
    Bounds.number("maxPence", maxPence, minPence, PENCE_MAX * Bounds.AMOUNT_SCALE_MAX);
  }

  /** False if it comes to nothing for every order. */
  @JsonIgnore
  public boolean isCharged() {
    return minPence > 0 || (percent > 0 && maxPence > 0);
  }

  public long on(long subtotalPence) {
    return Math.max(minPence, Math.min(Money.percentOf(subtotalPence, percent), maxPence));
  }
}
