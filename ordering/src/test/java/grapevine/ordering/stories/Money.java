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
 * Where the money is. {@code places} holds what really moved, so its cash is rounded. {@code
 * payments}, the oldest first, hold what that money settled, before rounding.
 */
@NullMarked
record Money(
    long coinPence,
    List<Payment> payments,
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
    BANK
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
      return pence - returnedPence;
    }

    Payment plus(long more, long moved, long returned) {
      return new Payment(way, place, pence + more, movedPence + moved, returnedPence + returned);
    }
  }

  static Money none(long coinPence) {
    return new Money(coinPence, List.of(), Map.of(), List.of(), List.of());
  }

  long at(Place place) {
    return places.getOrDefault(place, 0L);
  }

  /** What the customer has paid and not got back. A failed refund counts as got back. */
  long keptPence() {
    return payments.stream().mapToLong(Payment::leftPence).sum();
  }

  long keptOnlinePence() {
    return keptPence() - inPerson().stream().mapToLong(Payment::leftPence).sum();
  }

  long owedPence() {
    return failedRefunds.stream().mapToLong(pence -> pence).sum();
  }

  /** What the restaurant has gained by rounding cash. */
  long roundingPence() {
    return places.values().stream().mapToLong(pence -> pence).sum() - owedPence() - keptPence();
  }

  boolean hasRefund() {
    return payments.stream().anyMatch(payment -> payment.returnedPence() > 0);
  }

  List<Payment> inPerson() {
    return payments.stream().filter(payment -> payment.way() != Way.ONLINE).toList();
  }

  long rounded(Way way, long pence) {
    return way == Way.CASH ? (pence + coinPence / 2) / coinPence * coinPence : pence;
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
    all.replaceAll(p -> p.way() == way ? p.plus(pence, rounded(way, pence), 0) : p);
    return with(all).move(place, rounded(way, pence));
  }

  /**
   * Returns {@code newestPence} from the newest payments and {@code oldestPence} from the oldest.
   * The money goes back the way that it came, unless {@code chosen} names another.
   */
  Money refund(long newestPence, long oldestPence, @Nullable Way chosen) {
    List<Payment> all = new ArrayList<>(payments);
    takeFrom(all, newestPence, true, chosen);
    takeFrom(all, oldestPence, false, chosen);
    if (chosen != null) {
      return with(all).giveBack(chosen, newestPence + oldestPence);
    }
    Money result = with(all);
    for (int i = 0; i < all.size(); i++) {
      result =
          result.giveBack(all.get(i).way(), payments.get(i).leftPence() - all.get(i).leftPence());
    }
    return result;
  }

  /** The payments in person never happened. Refunds did, so their money stays where it went. */
  Money reverseInPerson() {
    Money result = with(payments.stream().filter(p -> p.way() == Way.ONLINE).toList());
    for (Payment payment : inPerson()) {
      result = result.move(payment.place(), -payment.movedPence());
    }
    return result;
  }

  Money correctTo(Way way, boolean byDriver) {
    long pence = inPerson().stream().mapToLong(Payment::pence).sum();
    long returned = inPerson().stream().mapToLong(Payment::returnedPence).sum();
    Money paid = reverseInPerson().pay(way, pence, byDriver);
    return paid.with(
        paid.payments.stream().map(p -> p.way() == way ? p.plus(0, 0, returned) : p).toList());
  }

  Money failStripeRefund() {
    int last = stripeRefunds.size() - 1;
    long pence = stripeRefunds.get(last);
    List<Long> failed = Food.with(failedRefunds, pence);
    return new Money(coinPence, payments, places, stripeRefunds.subList(0, last), failed)
        .move(Place.STRIPE, pence);
  }

  Money repay(Way way) {
    int last = failedRefunds.size() - 1;
    return new Money(coinPence, payments, places, stripeRefunds, failedRefunds.subList(0, last))
        .giveBack(way, failedRefunds.get(last));
  }

  private static void takeFrom(
      List<Payment> all, long pence, boolean newestFirst, @Nullable Way chosen) {
    List<Payment> inTurn = new ArrayList<>(all);
    if (newestFirst) {
      Collections.reverse(inTurn);
    }
    inTurn.sort(Comparator.comparing(payment -> payment.way() != chosen));
    long rest = pence;
    for (Payment payment : inTurn) {
      long part = Math.min(rest, payment.leftPence());
      all.set(all.indexOf(payment), payment.plus(0, 0, part));
      rest -= part;
    }
  }

  private Money giveBack(Way way, long pence) {
    List<Long> refunds =
        way == Way.ONLINE && pence > 0 ? Food.with(stripeRefunds, pence) : stripeRefunds;
    return new Money(coinPence, payments, places, refunds, failedRefunds)
        .move(way.place, -rounded(way, pence));
  }

  private Money move(Place place, long pence) {
    Map<Place, Long> moved = new EnumMap<>(Place.class);
    moved.putAll(places);
    moved.merge(place, pence, Long::sum);
    return new Money(coinPence, payments, moved, stripeRefunds, failedRefunds);
  }

  private Money with(List<Payment> all) {
    return new Money(coinPence, all, places, stripeRefunds, failedRefunds);
  }
}
