package grapevine.simulator.history;

import grapevine.ordering.books.ReportedPaymentMethod;
import grapevine.ordering.orders.HandOverRequest;
import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.RefundOrder;
import grapevine.ordering.orders.SettlementOffer;
import grapevine.ordering.payments.PaymentMethod;
import grapevine.ordering.payments.SettlePayment;
import grapevine.protocol.CallId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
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
  private final Map<String, ObservedCorrection> refunds = new TreeMap<>();
  private final Map<String, String> repeated = new TreeMap<>();
  private final Map<String, Long> repaid = new TreeMap<>();
  private final ObservedAmendments amendments = new ObservedAmendments();
  private boolean hasChosenTheDoor;
  private final List<CallId> endings = new ArrayList<>();
  private final Map<String, Long> settling = new TreeMap<>();
  // What the manager saw for each settlement that counts, by the version of the account.
  private final NavigableMap<Integer, SettlementOffer> offers = new TreeMap<>();
  private long settledPence;
  private long loweredPence;
  private long setOffPence;
  private long leftDuePence;
  private HandedOver handedOver;

  /**
   * The food has left the kitchen.
   *
   * @param screen the order as the cook saw it. The cook has taken what it showed as due
   */
  public record HandedOver(Order screen, HandOverRequest request) {
    long tipPence() {
      return request.tipPence() == null ? 0 : request.tipPence();
    }

    long pricePence() {
      return screen.totalPence() + tipPence();
    }

    long collectedPence() {
      return screen.toCollectPence() + tipPence();
    }
  }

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

  /** A manager's request to settle a surprise is under way. */
  public void askedToSettle(SettlePayment update) {
    if (update.method() == PaymentMethod.ONLINE) {
      settling.put(SettlePayment.refundIdOf(update.id()), update.outcome().refundPence());
    }
  }

  public void settled(SettlePayment update, SettlementOffer before) {
    offers.put(update.version(), before);
    settledPence += update.outcome().refundPence();
    long raisedPence = update.outcome().soldPence() - before.soldPence();
    loweredPence += Math.max(0, -raisedPence);
    setOffPence += Math.max(0, before.owedPence() - update.outcome().refundPence() - raisedPence);
    leftDuePence += Math.max(0, update.outcome().duePence());
    if (update.method() != PaymentMethod.ONLINE) {
      repaid(SettlePayment.refundIdOf(update.id()), update.outcome().refundPence());
    }
  }

  boolean isSettledBy(String refundId, long pence) {
    return settling.getOrDefault(refundId, 0L) == pence;
  }

  /** What a manager saw last. Any later report that differs needs another settlement. */
  Optional<SettlementOffer> lastOffer() {
    return Optional.ofNullable(offers.lastEntry()).map(Map.Entry::getValue);
  }

  /** What managers have decided to give back in settlements. */
  long settledPence() {
    return settledPence;
  }

  /** What settlements have taken off the price. */
  long loweredPence() {
    return loweredPence;
  }

  /** What they have taken off what was due, in place of a refund that was owed. */
  long setOffPence() {
    return setOffPence;
  }

  /** What they have chosen to leave due. */
  long leftDuePence() {
    return leftDuePence;
  }

  /** Somebody has sent a cancellation or a rejection with this call id. */
  public void mayBeEndedBy(CallId ending) {
    endings.add(ending);
  }

  /** Whether the books may put this refund of staff after a cancellation. */
  boolean mayFollowEnding(String refundId) {
    return refunds.entrySet().stream()
        .filter(asked -> RefundOrder.isPartOf(refundId, asked.getKey()))
        .anyMatch(asked -> endings.stream().anyMatch(asked.getValue()::hasFollowed));
  }

  /** Food is handed over once, however often cooks say so. Returns that one time. */
  public HandedOver handOver(HandedOver now) {
    if (handedOver == null) {
      handedOver = now;
    }
    return handedOver;
  }

  /** By the id of the refund. */
  public Map<String, ObservedCorrection> refunds() {
    return refunds;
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

  /** What the owner has chosen to give back of the online payment counts like a repayment. */
  public void findPaidByHand(Order order) {
    order.refunds().stream()
        .filter(it -> it.payment() == ReportedPaymentMethod.ONLINE)
        .filter(it -> refunds.containsKey(it.id()) && refunds.get(it.id()).isByHand())
        .forEach(it -> repaid(it.id(), it.pence()));
  }

  NavigableSet<Long> prices() {
    return prices;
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
