package grapevine.ordering.stories;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * The model of a {@link CardSearch}: what one customer got, paid and was given back. It uses no
 * class of the product. A refund counts from the moment at which it is promised.
 */
@NullMarked
final class Customer {
  /**
   * A refund of the card's money, which has lowered the price by {@code offPricePence}, and has
   * paid {@code debtPence} of what was owed for an overpayment.
   */
  record Back(String id, long pence, long offPricePence, boolean isForCola, long debtPence) {}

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

  /** What is overpaid whatever is due, after a stopped refund or a switch, and not yet returned. */
  long withheldPence;

  /** What the price could not rise by, because the cola that it was for is refunded. */
  long blockedPence;

  List<Back> refunds = List.of();

  long keptOnCardPence() {
    return cardPence - refunds.stream().mapToLong(Back::pence).sum();
  }

  /** Negative if something is due. Nobody is asked for what went back beyond the payments. */
  long overpaidPence() {
    return Math.max(0, keptPence()) - (isCancelled ? 0 : worthPence() - goodwillPence);
  }

  void switchToDoor() {
    paysAtDoor = true;
    withheldPence = returningPence();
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
   * A refund by amount first returns what is overpaid, and its rest is goodwill.
   *
   * @param surplusPence the part that was promised for an overpayment, whatever is due by now
   * @param debtPence the part of that which another refund had promised, and failed to pay
   */
  void getBack(
      String id,
      long ofCardPence,
      long ofDoorPence,
      boolean isForCola,
      long surplusPence,
      long debtPence) {
    long pence = ofCardPence + ofDoorPence;
    long returningPence = ofCardPence > 0 ? returningPence() : 0;
    long returnedPence = Math.max(surplusPence, overpaidPence() + returningPence);
    long offPricePence =
        isForCola
            ? pence
            : Math.max(0, Math.min(pence, keptPence() + returningPence) - returnedPence);
    // What a cola's refund is short of its price was given back earlier, as goodwill.
    goodwillPence += offPricePence - (isForCola ? Dish.COLA.pence : 0);
    refundedColas += isForCola ? 1 : 0;
    if (ofCardPence > 0 || !paysAtDoor) {
      withheldPence = Math.max(0, withheldPence - (pence - offPricePence));
    }
    blockedPence = Math.max(0, blockedPence - (pence - offPricePence));
    doorPence -= ofDoorPence;
    if (ofCardPence > 0) {
      Back refund =
          new Back(id, ofCardPence, Math.min(ofCardPence, offPricePence), isForCola, debtPence);
      refunds = Food.with(refunds, refund);
    }
  }

  /**
   * The refund is not made after all. The price rises again, but never above the food's worth.
   * Returns what a refunded cola keeps it from rising by.
   */
  long lose(Back refund) {
    long pricePence =
        worthPence() - goodwillPence + Math.max(0, refund.offPricePence + Math.min(0, keptPence()));
    refunds = refunds.stream().filter(other -> !other.equals(refund)).toList();
    refundedColas = Math.max(0, refundedColas - (refund.isForCola ? 1 : 0));
    withheldPence += refund.pence - refund.offPricePence + Math.max(0, pricePence - worthPence());
    if (refund.isForCola) {
      pricePence = Math.max(pricePence + blockedPence, keptPence());
      blockedPence = 0;
    }
    long newlyBlockedPence =
        Math.min(refundedColas * Dish.COLA.pence, Math.max(0, pricePence - worthPence()));
    goodwillPence = Math.max(0, worthPence() - pricePence);
    blockedPence += newlyBlockedPence;
    return newlyBlockedPence;
  }

  private long worthPence() {
    return dishesPence - refundedColas * Dish.COLA.pence + tipPence;
  }

  /** After a switch to the door, the card pays for nothing. */
  long keptPence() {
    return keptOnCardPence() - returningPence() + doorPence;
  }

  long returningPence() {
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
    return copy;
  }
}
