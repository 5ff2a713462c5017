package grapevine.ordering.stories;

import grapevine.ordering.books.Balance;
import grapevine.ordering.books.ReportedPaymentMethod;
import grapevine.ordering.books.Sale;
import grapevine.ordering.orders.OrderStatus;
import grapevine.ordering.payments.Payment;
import grapevine.ordering.payments.ProviderStatus;
import grapevine.ordering.payments.Refund;
import grapevine.ordering.stories.Customer.Promise;
import java.math.BigDecimal;
import java.util.Comparator;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What a {@link CardSearch} demands. Each method returns the broken rule as a sentence, or null.
 */
@NullMarked
final class CardRules {
  private CardRules() {}

  /**
   * Tells the customer what an update has charged, promised or taken back. Nothing that goes back
   * by itself may leave them paying less than the price.
   */
  static @Nullable String follow(Customer customer, Payment before, Payment now) {
    boolean isHeld = now.stage() == ProviderStatus.Stage.HELD;
    customer.cardPence = isHeld && now.decision() == null ? customer.cardPence : now.takePence();
    boolean hasGivenBack =
        isHeld && before.decision() == null && customer.cardPence < now.checkout().pence();
    // Refunds that shrink go first, so that those that grow can keep their promises.
    Promise broken = Promise.NONE;
    Comparator<Refund> shrunkFirst =
        Comparator.<Refund, Boolean>comparing(it -> it.countedPence() > 0)
            .thenComparing(it -> it.countedPence() >= countedPence(it.id(), before));
    for (Refund refund : now.refunds().stream().sorted(shrunkFirst).toList()) {
      if (!isOfCard(refund) || !hasOtherAmount(refund, before)) {
        continue;
      }
      for (Customer.Back back : customer.refunds) {
        if (back.id().equals(refund.id())) {
          broken = broken.plus(customer.lose(back, refund.failedPence() != null));
        }
      }
      // A refund that comes back after it was stopped is a surprise, like one from the dashboard.
      boolean isNewAutomatic =
          refund.isAutomatic()
              && before.refunds().stream().noneMatch(it -> it.id().equals(refund.id()));
      long pence = refund.countedPence();
      if (isNewAutomatic) {
        customer.getBack(refund.id(), pence, 0, false, new Promise(pence, 0));
      } else if (pence > 0) {
        boolean isWhole = refund.failedPence() == null || refund.failedPence() == pence;
        Promise kept = customer.keep(refund.id(), pence, isWhole, broken);
        broken = broken.minus(kept);
        customer.getBack(refund.id(), pence, 0, false, kept);
      }
      hasGivenBack |= isNewAutomatic;
    }
    long missingPence = -customer.overpaidPence();
    if (!hasGivenBack || missingPence <= 0 || customer.paysAtDoor || customer.isCancelled) {
      return null;
    }
    return "The card gets " + amount(missingPence) + " too much back.";
  }

  /**
   * Needs no model: if Stripe reports that as much goes back as before, or more, the customer owes
   * the same and has the same receipts. If it is as much, they have also overpaid the same.
   */
  static @Nullable String faultOfReport(CardOrder before, CardOrder now) {
    long morePence =
        now.payment().refundedPence(any -> true) - before.payment().refundedPence(any -> true);
    if (morePence < 0
        || now.payment().stage() != before.payment().stage()
        // Most reports only confirm a refund, and the search is faster if it skips their accounts.
        || now.payment().refunds().stream().noneMatch(it -> hasOtherAmount(it, before.payment()))
        || stoppedRefundsByLine(now) > stoppedRefundsByLine(before)) {
      return null;
    }
    Balance was = before.account().balance();
    Balance shown = now.account().balance();
    if (shown.duePence() != was.duePence()) {
      return "Stripe's report changes what is due from %s to %s."
          .formatted(amount(was.duePence()), amount(shown.duePence()));
    }
    if (morePence == 0 && shown.overpaidPence() != was.overpaidPence()) {
      return "Stripe's report changes what is overpaid from %s to %s."
          .formatted(amount(was.overpaidPence()), amount(shown.overpaidPence()));
    }
    boolean hasNewReceipt = now.account().receipts().size() > before.account().receipts().size();
    return hasNewReceipt ? "Stripe's report of a refund issues a receipt." : null;
  }

  /** Needs no model: a refund in the dashboard that is cancelled at once leaves the sale alone. */
  static @Nullable String faultOfUndoing(CardOrder before, CardOrder undone) {
    long lostPence = soldPence(before) - soldPence(undone);
    return lostPence == 0
        ? null
        : "If that refund is cancelled, the sale stays " + amount(lostPence) + " lower.";
  }

  /** Nothing is late, and the outbox has nothing more to do. */
  static @Nullable String faultAtRest(Customer customer, CardOrder order, ProviderStatus stripe) {
    long promisedPence = order.payment().refundedPence(it -> it.state() == Refund.State.DONE);
    long sentPence = sentPence(stripe);
    if (sentPence != promisedPence
        || order.payment().refundedPence(it -> it.state() == Refund.State.WANTED) > 0) {
      return "Stripe has sent " + amount(sentPence) + " back, which is not what the order lists.";
    }
    boolean isEnded = customer.isCancelled || customer.paysAtDoor;
    if (!isEnded && order.progress().status().compareTo(OrderStatus.READY) < 0) {
      return null;
    }
    if (stripe.stage() == ProviderStatus.Stage.HELD || stripe.takenPence() != customer.cardPence) {
      return "Stripe has not charged what was decided.";
    }
    long cardPence = customer.keptOnCardPence();
    long overpaidPence = customer.overpaidPence();
    // Staff give back the money from the door, but not a tip or what replaced a stopped refund.
    long byHandPence =
        Math.min(customer.doorPence - customer.tipPence, overpaidPence - customer.withheldPence);
    long surplusPence =
        isEnded ? cardPence : Math.min(cardPence, overpaidPence - Math.max(0, byHandPence));
    if (surplusPence > 0) {
      return "The card is still charged " + amount(surplusPence) + " too much.";
    }
    Balance shown = order.account().balance();
    if (shown.overpaidPence() - shown.duePence() != overpaidPence) {
      return "The order shows %s as overpaid, and not %s."
          .formatted(amount(shown.overpaidPence() - shown.duePence()), amount(overpaidPence));
    }
    if (shown.refundablePence() > Math.max(0, customer.keptPence())) {
      return "Staff can refund more than the customer has paid.";
    }
    return null;
  }

  private static boolean hasOtherAmount(Refund refund, Payment before) {
    return refund.countedPence() != countedPence(refund.id(), before);
  }

  /** Such a refund sells its dish again at the full price, which can be more than its amount. */
  private static long stoppedRefundsByLine(CardOrder order) {
    return order.account().account().entries().stream()
        .filter(entry -> entry.credit() != null && !entry.credit().lines().isEmpty())
        .flatMap(entry -> entry.transfers().stream())
        .filter(
            transfer -> transfer.pence() > 0 && transfer.method() == ReportedPaymentMethod.ONLINE)
        .count();
  }

  private static long soldPence(CardOrder order) {
    return order.account().account().entries().stream()
        .flatMap(entry -> entry.sales().stream())
        .mapToLong(Sale::grossPence)
        .sum();
  }

  private static long countedPence(String refundId, Payment payment) {
    return payment.refundedPence(it -> it.id().equals(refundId));
  }

  static long sentPence(ProviderStatus stripe) {
    return stripe.refunds().stream()
        .filter(it -> it.movesMoney())
        .mapToLong(it -> it.pence())
        .sum();
  }

  static boolean isOfCard(Refund refund) {
    return refund.state() != Refund.State.BY_HAND || refund.failedPence() != null;
  }

  static String amount(long pence) {
    return BigDecimal.valueOf(pence, 2).toPlainString();
  }
}
