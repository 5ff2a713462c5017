package grapevine.ordering.marketplace;

import org.jspecify.annotations.NullMarked;

/** What a public courier gets for one delivery. Both amounts are 0 if somebody else gets them. */
@NullMarked
public record CourierPay(long feePence, long tipPence) {

  public static final CourierPay NOTHING = new CourierPay(0, 0);

  public long totalPence() {
    return feePence + tipPence;
  }
}
