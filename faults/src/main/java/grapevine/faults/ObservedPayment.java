package grapevine.faults;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * The responses that the customer and the kitchen got about one order and its payment.
 *
 * @param status the last that was acknowledged
 * @param pricePence what the order costs, after any shortening
 * @param wasPaid whether the order was shown as paid online
 * @param collectedPence what the kitchen was told to collect when it handed the food over
 * @param refunds the pence of each acknowledged refund, by its id
 */
record ObservedPayment(
    String orderId,
    String status,
    long pricePence,
    boolean wasPaid,
    long collectedPence,
    Map<String, Long> refunds) {
  static final String EXPIRED = "EXPIRED";

  ObservedPayment {
    refunds = Collections.unmodifiableMap(new TreeMap<>(refunds));
  }

  boolean hasExpired() {
    return status.equals(EXPIRED);
  }

  boolean isServed() {
    return status.equals("COMPLETED");
  }
}
