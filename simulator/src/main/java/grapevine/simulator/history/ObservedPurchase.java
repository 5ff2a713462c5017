package grapevine.simulator.history;

import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.OrderCommand;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The actions that users took on one order that is paid online, and the responses that they got.
 */
public final class ObservedPurchase {
  private final String orderId;
  private final String customerId;
  private final NavigableSet<Long> prices = new TreeSet<>();
  // By refund id.
  private final Map<String, AskedRefund> refunds = new TreeMap<>();
  private final Map<String, String> repeated = new TreeMap<>();
  private final Map<String, Long> repaid = new TreeMap<>();
  private final ObservedAmendments amendments = new ObservedAmendments();
  private boolean hasChosenTheDoor;
  private HandedOver handedOver;

  /**
   * The food has left the kitchen.
   *
   * @param pricePence the price that the cook saw
   * @param collectedPence what the cook has collected at the door
   * @param closing the amendments that the cook saw, and how the customer paid; null below level 9
   */
  public record HandedOver(
      long pricePence, long collectedPence, boolean isPaidOnline, OrderCommand.Closing closing) {}

  /**
   * @param isGranted null while the owner has no answer
   */
  record AskedRefund(long pence, Boolean isGranted) {}

  public ObservedPurchase(String orderId, String customerId) {
    this.orderId = orderId;
    this.customerId = customerId;
  }

  public String orderId() {
    return orderId;
  }

  public String customerId() {
    return customerId;
  }

  public ObservedAmendments amendments() {
    return amendments;
  }

  /** One try to place the order. A retry can have another price (R10). */
  public void offered(long pence) {
    prices.add(pence);
  }

  public void choseTheDoor() {
    hasChosenTheDoor = true;
  }

  /** Food is handed over once, however often cooks say so. Returns that one time. */
  public HandedOver handOver(Order seen, OrderCommand.Closing closing) {
    if (handedOver == null) {
      handedOver =
          new HandedOver(seen.totalPence(), seen.toCollectPence(), seen.isPaidOnline(), closing);
    }
    return handedOver;
  }

  public void askedForRefund(String id, long pence) {
    refunds.putIfAbsent(id, new AskedRefund(pence, null));
  }

  public void refundAnswered(String id, boolean isGranted) {
    refunds.put(id, new AskedRefund(refunds.get(id).pence, isGranted));
  }

  /** The owner asks again for a refund that a restore has lost. */
  public void askedAgain(String id, String lostId) {
    repeated.put(id, lostId);
  }

  boolean repeats(String id, String lostId) {
    return lostId.equals(repeated.get(id));
  }

  /** The owner has given the money of a failed refund back by hand. */
  public void repaid(String refundId, long pence) {
    repaid.putIfAbsent(refundId, pence);
  }

  NavigableSet<Long> prices() {
    return prices;
  }

  Map<String, AskedRefund> refunds() {
    return refunds;
  }

  boolean isRepaid(String refundId) {
    return repaid.containsKey(refundId);
  }

  long repaidPence() {
    return repaid.values().stream().mapToLong(Long::longValue).sum();
  }

  boolean hasChosenTheDoor() {
    return hasChosenTheDoor;
  }

  Optional<HandedOver> handedOver() {
    return Optional.ofNullable(handedOver);
  }
}
