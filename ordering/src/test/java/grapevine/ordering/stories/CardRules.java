package grapevine.ordering.stories;

import grapevine.ordering.books.Balance;
import grapevine.ordering.orders.OrderStatus;
import grapevine.ordering.payments.Payment;
import grapevine.ordering.payments.ProviderStatus;
import grapevine.ordering.payments.Refund;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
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
    // The part of each changed refund that does not lower the price when it is promised again.
    Map<String, Long> surpluses = new HashMap<>();
    // A refund that pays such a part of a debt does not lower the price either.
    long takenOverPence = 0;
    for (Customer.Back back : customer.refunds) {
      Refund refund = find(back.id(), now).orElseThrow();
      if (refund.countedPence() != back.pence()) {
        long surplusPence = back.pence() - back.offPricePence() + customer.lose(back);
        surpluses.put(back.id(), surplusPence);
        long freedPence = Math.max(0, surplusPence - refund.countedPence());
        takenOverPence +=
            refund.failedPence() != null ? freedPence : Math.min(freedPence, back.debtPence());
      }
    }
    // A refund that has shrunk keeps its purpose, before the others take over the rest.
    Comparator<Refund> shrunkFirst =
        Comparator.comparing(
            refund ->
                find(refund.id(), before).map(Refund::countedPence).orElse(0L)
                    <= refund.countedPence());
    for (Refund refund : now.refunds().stream().sorted(shrunkFirst).toList()) {
      if (refund.countedPence() > 0
          && isOfCard(refund)
          && customer.refunds.stream().noneMatch(it -> it.id().equals(refund.id()))) {
        // A refund that comes back after it was stopped is a surprise, like one from the dashboard.
        boolean isNewAutomatic = refund.isAutomatic() && find(refund.id(), before).isEmpty();
        long surplusPence = surpluses.getOrDefault(refund.id(), 0L);
        long morePence = Math.max(0, Math.min(takenOverPence, refund.pence() - surplusPence));
        takenOverPence -= morePence;
        surplusPence = isNewAutomatic ? refund.pence() : surplusPence + morePence;
        long knownPence = Math.min(customer.returningPence(), customer.withheldPence);
        if (refund.failedPence() != null && find(refund.id(), before).isPresent()) {
          // A debt that changes returns the surplus of a switch last.
          knownPence =
              Math.min(knownPence, refund.pence() - (customer.returningPence() - knownPence));
        }
        surplusPence = Math.max(surplusPence, knownPence);
        customer.getBack(refund.id(), refund.pence(), 0, false, surplusPence, morePence);
        hasGivenBack |= isNewAutomatic;
      }
    }
    long missingPence = -customer.overpaidPence();
    if (!hasGivenBack || missingPence <= 0 || customer.paysAtDoor || customer.isCancelled) {
      return null;
    }
    return "The card gets " + amount(missingPence) + " too much back.";
  }

  /** Nothing is late, and the outbox has nothing more to do. */
  static @Nullable String faultAtRest(Customer customer, CardOrder order, ProviderStatus stripe) {
    long promisedPence = order.payment().refundedPence(it -> it.state() == Refund.State.DONE);
    long sentPence =
        stripe.refunds().stream().filter(it -> it.movesMoney()).mapToLong(it -> it.pence()).sum();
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

  private static Optional<Refund> find(String id, Payment payment) {
    return payment.refunds().stream().filter(refund -> refund.id().equals(id)).findAny();
  }

  static boolean isOfCard(Refund refund) {
    return refund.state() != Refund.State.BY_HAND || refund.failedPence() != null;
  }

  static String amount(long pence) {
    return BigDecimal.valueOf(pence, 2).toPlainString();
  }
}
