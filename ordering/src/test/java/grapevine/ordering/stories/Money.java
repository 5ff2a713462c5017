package grapevine.ordering.stories;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Where the money is. {@code places} and {@code payments}, the oldest first, hold what really
 * moved, so their cash is rounded. {@code refundedPence} is what all refunds were for, before
 * rounding.
 */
@NullMarked
record Money(
    long coinPence,
    List<Payment> payments,
    long refundedPence,
    Map<Place, Long> places,
    List<Long> stripeRefunds,
    List<Long> failedRefunds) {

  enum Place {
    TILL,
    DRIVER,
    TERMINAL,
    STRIPE,
    /** Somebody took the money, and did not say how. */
    UNKNOWN,
    BANK,
    /** Not a place of its own: the part of the till that refunds have rounded off. */
    ROUNDED_OFF
  }

  enum Way {
    CASH(Place.TILL),
    CARD(Place.TERMINAL),
    ONLINE(Place.STRIPE),
    NOT_STATED(Place.UNKNOWN),
    TRANSFER(Place.BANK);

    final Place place;

    Way(Place place) {
      this.place = place;
    }
  }

  /** {@code movedPence} arrived at {@code place}, and settled {@code pence}. */
  record Payment(Way way, Place place, long pence, long movedPence, long returnedPence) {
    long leftPence() {
      return movedPence - returnedPence;
    }

    Payment plus(long more, long moved, long returned) {
      return new Payment(way, place, pence + more, movedPence + moved, returnedPence + returned);
    }
  }

  static Money none(long coinPence) {
    return new Money(coinPence, List.of(), 0, Map.of(), List.of(), List.of());
  }

  long at(Place place) {
    return places.getOrDefault(place, 0L);
  }

  /** What the customer has paid and not got back. A failed refund counts as got back. */
  long refundablePence() {
    return payments.stream().mapToLong(Payment::leftPence).sum();
  }

  /** The same before rounding. */
  long keptPence() {
    return payments.stream().mapToLong(Payment::pence).sum() - refundedPence;
  }

  long keptOnlinePence() {
    return payments.stream().filter(p -> p.way() == Way.ONLINE).mapToLong(Payment::leftPence).sum();
  }

  long owedPence() {
    return failedRefunds.stream().mapToLong(pence -> pence).sum();
  }

  /** What the restaurant has gained by rounding cash. */
  long roundingPence() {
    return refundablePence() - keptPence() + at(Place.ROUNDED_OFF);
  }

  boolean hasRefund() {
    return refundedPence > 0;
  }

  List<Payment> inPerson() {
    return payments.stream().filter(p -> p.way() != Way.ONLINE && p.pence() > 0).toList();
  }

  long rounded(Way way, long pence) {
    return way == Way.CASH ? (pence + coinPence / 2) / coinPence * coinPence : pence;
  }

  /** The amount, rounded if the newest payment is cash that covers it. */
  long inNewestPayment(long pence) {
    List<Payment> left = payments.stream().filter(p -> p.leftPence() > 0).toList();
    Payment newest = left.get(left.size() - 1);
    return newest.leftPence() >= pence ? rounded(newest.way(), pence) : pence;
  }

  Money pay(Way way, long pence, boolean byDriver) {
    if (pence == 0) {
      return this;
    }
    Place place = way == Way.CASH && byDriver ? Place.DRIVER : way.place;
    List<Payment> all = new ArrayList<>(payments);
    if (all.stream().noneMatch(payment -> payment.way() == way)) {
      all.add(new Payment(way, place, 0, 0, 0));
    }
    // A payment that was reversed is new again.
    all.sort(Comparator.comparing(p -> p.way() == way && p.pence() == 0));
    all.replaceAll(p -> p.way() == way ? p.plus(pence, rounded(way, pence), 0) : p);
    return with(all, 0).move(place, rounded(way, pence));
  }

  /** Returns a price the way that it came. The last refund returns all that is left. */
  Money refundPrice(long newestPence, long oldestPence) {
    long pence = newestPence + oldestPence;
    boolean isLast = pence == keptPence();
    long outPence = isLast ? refundablePence() : pence;
    long firstPence = oldestPence == 0 ? outPence : Math.min(newestPence, outPence);
    return payOut(firstPence, true, null, !isLast)
        .payOut(outPence - firstPence, false, null, !isLast)
        .inCoinsSince(this)
        .asOneRefundSince(this, pence);
  }

  Money refundAllInCash() {
    return payOut(refundablePence(), false, Way.CASH, false)
        .inCoinsSince(this)
        .asOneRefundSince(this, keptPence());
  }

  /** Returns an amount as it is named, and the way that it came unless another is chosen. */
  Money refundAmount(long newestPence, long oldestPence, @Nullable Way chosen) {
    return payOut(newestPence, true, chosen, false)
        .payOut(oldestPence, false, chosen, false)
        .asOneRefundSince(this, newestPence + oldestPence);
  }

  /** The payments in person never happened. Refunds did, so their money stays where it went. */
  Money reverseInPerson() {
    List<Payment> all = new ArrayList<>(payments);
    all.replaceAll(p -> p.way() == Way.ONLINE ? p : p.plus(-p.pence(), -p.movedPence(), 0));
    all.removeIf(p -> p.pence() + p.returnedPence() == 0);
    Money result = with(all, 0);
    for (Payment payment : inPerson()) {
      result = result.move(payment.place(), -payment.movedPence());
    }
    return result;
  }

  Money failStripeRefund() {
    int last = stripeRefunds.size() - 1;
    long pence = stripeRefunds.get(last);
    return withRefunds(stripeRefunds.subList(0, last), Food.with(failedRefunds, pence))
        .move(Place.STRIPE, pence);
  }

  Money repay(Way way) {
    int last = failedRefunds.size() - 1;
    return withRefunds(stripeRefunds, failedRefunds.subList(0, last))
        .move(way.place, -failedRefunds.get(last));
  }

  private Money payOut(long pence, boolean newestFirst, @Nullable Way chosen, boolean inCoins) {
    List<Payment> inTurn = new ArrayList<>(payments);
    if (newestFirst) {
      Collections.reverse(inTurn);
    }
    inTurn.sort(Comparator.comparing(payment -> payment.way() != chosen));
    List<Payment> all = new ArrayList<>(payments);
    Money result = this;
    long rest = pence;
    for (Payment payment : inTurn) {
      Way way = chosen == null ? payment.way() : chosen;
      long wanted = inCoins ? rounded(way, rest) : rest;
      // After a correction, refunds of the wrong payment count against the right one.
      long left =
          payment.way() == Way.ONLINE
              ? payment.leftPence()
              : Math.min(payment.leftPence(), refundablePence() - keptOnlinePence());
      long part = Math.min(wanted, Math.max(0, left));
      all.set(all.indexOf(payment), payment.plus(0, 0, part));
      result = result.move(way.place, -part);
      rest = part == wanted ? 0 : rest - part;
    }
    return result.with(all, 0);
  }

  /** What has left the till since then is rounded once. */
  private Money inCoinsSince(Money before) {
    long pence = before.at(Place.TILL) - at(Place.TILL);
    long keptPence = pence - rounded(Way.CASH, pence);
    return move(Place.TILL, keptPence).move(Place.ROUNDED_OFF, keptPence);
  }

  /** What has gone back through Stripe since then is one refund there. */
  private Money asOneRefundSince(Money before, long refundPence) {
    long pence = before.at(Place.STRIPE) - at(Place.STRIPE);
    List<Long> refunds = pence > 0 ? Food.with(stripeRefunds, pence) : stripeRefunds;
    return with(payments, refundPence).withRefunds(refunds, failedRefunds);
  }

  private Money move(Place place, long pence) {
    Map<Place, Long> moved = new EnumMap<>(Place.class);
    moved.putAll(places);
    moved.merge(place, pence, Long::sum);
    return new Money(coinPence, payments, refundedPence, moved, stripeRefunds, failedRefunds);
  }

  private Money with(List<Payment> all, long moreRefundedPence) {
    return new Money(
        coinPence, all, refundedPence + moreRefundedPence, places, stripeRefunds, failedRefunds);
  }

  private Money withRefunds(List<Long> atStripe, List<Long> failed) {
    return new Money(coinPence, payments, refundedPence, places, atStripe, failed);
  }
}
