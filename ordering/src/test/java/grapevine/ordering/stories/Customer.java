package grapevine.ordering.stories;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * The model of a {@link CardSearch}: what one customer got, paid and was given back. It uses no
 * class of the product. A refund counts from the moment at which it is promised.
 */
@NullMarked
final class Customer {
  /** A refund of the card's money, which has lowered the price by {@code offPricePence}. */
  record Back(String id, long pence, long offPricePence, boolean isForCola) {}

  /** What was promised as an overpayment and as goodwill, whatever is due by now. */
  record Promise(long surplusPence, long goodwillPence) {
    static final Promise NONE = new Promise(0, 0);

    Promise plus(Promise other) {
      return new Promise(surplusPence + other.surplusPence, goodwillPence + other.goodwillPence);
    }

    Promise minus(Promise other) {
      return new Promise(surplusPence - other.surplusPence, goodwillPence - other.goodwillPence);
    }
  }

  long dishesPence;
  long tipPence;
  long goodwillPence;
  int colas;
  int refundedColas;
  boolean isCancelled;
  boolean paysAtDoor;

  /** What the card was charged, or is going to be. */
  long cardPence;

  /** What was paid at the door, and not given back. */
  long doorPence;

  /** What is overpaid whatever is due, after a stopped refund, and not yet returned. */
  long withheldPence;

  /** What the price could not rise by, because the cola that it was for is refunded. */
  long blockedPence;

  List<Back> refunds = List.of();

  /** By refund, the goodwill that it had promised and no longer gives. */
  Map<String, Long> lostGoodwill = Map.of();

  long keptOnCardPence() {
    return cardPence - refunds.stream().mapToLong(Back::pence).sum();
  }

  /** Negative if something is due. Nobody is asked for what went back beyond the payments. */
  long overpaidPence() {
    return Math.max(0, keptPence()) - (isCancelled ? 0 : worthPence() - goodwillPence);
  }

  /** A cola that was refunded goes first. Goodwill counts towards what the removal gives back. */
  void removeCola() {
    if (refundedColas > 0) {
      refundedColas--;
    } else {
      long duePence = Math.max(0, worthPence() - goodwillPence - Math.max(0, keptPence()));
      goodwillPence -= Math.min(goodwillPence, Math.max(0, Dish.COLA.pence - duePence));
    }
    colas--;
    dishesPence -= Dish.COLA.pence;
  }

  /**
   * A refund by amount keeps its promise, then returns what is overpaid, and its rest is goodwill.
   */
  void getBack(String id, long ofCardPence, long ofDoorPence, boolean isForCola, Promise promise) {
    long pence = ofCardPence + ofDoorPence;
    long returningPence = ofCardPence > 0 ? returningPence() : 0;
    long returnedPence =
        Math.max(
            Math.max(promise.surplusPence, overpaidPence() + returningPence),
            returningPence - promise.goodwillPence);
    long offPricePence =
        isForCola
            ? pence
            : Math.max(
                promise.goodwillPence,
                Math.min(pence, keptPence() + returningPence) - returnedPence);
    // What a cola's refund is short of its price was given back earlier, as goodwill.
    goodwillPence += offPricePence - (isForCola ? Dish.COLA.pence : 0);
    refundedColas += isForCola ? 1 : 0;
    withheldPence = Math.max(0, withheldPence - (pence - offPricePence));
    blockedPence = Math.max(0, blockedPence - (pence - offPricePence));
    doorPence -= ofDoorPence;
    if (ofCardPence > 0) {
      Back refund = new Back(id, ofCardPence, Math.min(ofCardPence, offPricePence), isForCola);
      refunds = Food.with(refunds, refund);
    }
  }

  /**
   * The refund is not made after all. The price rises again, but never above the food's worth.
   * Returns the promise that another refund can keep instead.
   */
  Promise lose(Back refund, boolean isDebt) {
    long oldPricePence = worthPence() - goodwillPence;
    long withinPaymentsPence = Math.max(0, refund.pence + Math.min(0, keptPence()));
    long pricePence = oldPricePence + Math.min(withinPaymentsPence, refund.offPricePence);
    refunds = refunds.stream().filter(other -> !other.equals(refund)).toList();
    refundedColas = Math.max(0, refundedColas - (refund.isForCola ? 1 : 0));
    withheldPence +=
        Math.max(0, withinPaymentsPence - refund.offPricePence)
            + Math.max(0, pricePence - worthPence());
    if (refund.isForCola && !isDebt) {
      pricePence = Math.max(pricePence + blockedPence, keptPence());
      blockedPence = 0;
    }
    blockedPence +=
        Math.min(refundedColas * Dish.COLA.pence, Math.max(0, pricePence - worthPence()));
    goodwillPence = Math.max(0, worthPence() - pricePence);
    long risePence = worthPence() - goodwillPence - oldPricePence;
    addLostGoodwill(refund.id, risePence);
    return new Promise(withinPaymentsPence - risePence, risePence);
  }

  /** The part of the broken promises that a refund keeps: its own goodwill, then overpayments. */
  Promise keep(String id, long refundPence, boolean isWhole, Promise broken) {
    long pence = Math.min(refundPence, broken.surplusPence + broken.goodwillPence);
    long ownPence = lostGoodwill.getOrDefault(id, 0L);
    long keptPence =
        Math.min(
            Math.min(pence, broken.goodwillPence), Math.max(ownPence, pence - broken.surplusPence));
    addLostGoodwill(id, isWhole ? -ownPence : -keptPence);
    return new Promise(pence - keptPence, keptPence);
  }

  private void addLostGoodwill(String id, long pence) {
    Map<String, Long> changed = new HashMap<>(lostGoodwill);
    changed.merge(id, pence, Long::sum);
    changed.values().removeIf(it -> it <= 0);
    lostGoodwill = changed;
  }

  private long worthPence() {
    return dishesPence - refundedColas * Dish.COLA.pence + tipPence;
  }

  /** After a switch to the door, the card pays for nothing. */
  long keptPence() {
    return keptOnCardPence() - returningPence() + doorPence;
  }

  private long returningPence() {
    return paysAtDoor ? Math.max(0, keptOnCardPence()) : 0;
  }

  Customer copy() {
    Customer copy = new Customer();
    copy.dishesPence = dishesPence;
    copy.tipPence = tipPence;
    copy.goodwillPence = goodwillPence;
    copy.colas = colas;
    copy.refundedColas = refundedColas;
    copy.isCancelled = isCancelled;
    copy.paysAtDoor = paysAtDoor;
    copy.cardPence = cardPence;
    copy.doorPence = doorPence;
    copy.withheldPence = withheldPence;
    copy.blockedPence = blockedPence;
    copy.refunds = refunds;
    copy.lostGoodwill = lostGoodwill;
    return copy;
  }
}
