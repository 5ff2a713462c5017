package grapevine.ordering.stories;

import org.jspecify.annotations.NullMarked;

/**
 * The model of a {@link CardSearch}: what one customer got, paid and was given back. It uses no
 * class of the product. A refund counts from the moment at which it is promised, whatever Stripe
 * does with it, until a manager settles a surprise.
 */
@NullMarked
final class Customer implements Cloneable {
  long dishesPence;
  long tipPence;
  long goodwillPence;
  int colas;
  int refundedColas;
  boolean isCancelled;
  boolean paysAtDoor;

  /** What the card was charged, or is going to be. */
  long cardPence;

  /** What is promised back of that. */
  long promisedPence;

  /** What was paid at the door, and not given back. */
  long doorPence;

  long keptOnCardPence() {
    return cardPence - promisedPence;
  }

  long pricePence() {
    return isCancelled ? 0 : worthPence() - goodwillPence;
  }

  /** Negative if something is due. Nobody is asked for what went back beyond the payments. */
  long overpaidPence() {
    return Math.max(0, keptPence()) - pricePence();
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

  /** A refund by amount first returns what is overpaid, and its rest is goodwill. */
  void getBack(long ofCardPence, long ofDoorPence, boolean isForCola) {
    long pence = ofCardPence + ofDoorPence;
    long returningPence = ofCardPence > 0 ? returningPence() : 0;
    long returnedPence = Math.max(overpaidPence(), 0) + returningPence;
    // What a cola's refund is short of its price was given back earlier, as goodwill.
    goodwillPence += isForCola ? pence - Dish.COLA.pence : Math.max(0, pence - returnedPence);
    refundedColas += isForCola ? 1 : 0;
    doorPence -= ofDoorPence;
    promisedPence += ofCardPence;
  }

  /** Somebody has named the price, and how many colas are still refunded by their line. */
  void setPrice(long pence, int colasRefunded) {
    if (!isCancelled) {
      refundedColas = colasRefunded;
      goodwillPence = worthPence() - pence;
    }
  }

  /** After a switch to the door, the card pays for nothing. */
  long keptPence() {
    return keptOnCardPence() - returningPence() + doorPence;
  }

  private long worthPence() {
    return dishesPence - refundedColas * Dish.COLA.pence + tipPence;
  }

  private long returningPence() {
    return paysAtDoor ? Math.max(0, keptOnCardPence()) : 0;
  }

  Customer copy() {
    try {
      return (Customer) super.clone();
    } catch (CloneNotSupportedException impossible) {
      throw new AssertionError(impossible);
    }
  }
}
