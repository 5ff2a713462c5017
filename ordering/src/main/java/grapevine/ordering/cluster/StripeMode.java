package grapevine.ordering.cluster;

import org.jspecify.annotations.NullMarked;

/** The mode of a Stripe key. With a test key, anybody can "pay" with one of Stripe's test cards. */
@NullMarked
public enum StripeMode {
  TEST,
  LIVE;

  public static StripeMode of(boolean isLive) {
    return isLive ? LIVE : TEST;
  }
}
