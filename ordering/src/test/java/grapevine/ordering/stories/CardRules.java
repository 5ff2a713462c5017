package grapevine.ordering.stories;

import grapevine.ordering.books.Balance;
import grapevine.ordering.books.Entry;
import grapevine.ordering.orders.OrderStatus;
import grapevine.ordering.payments.Payment;
import grapevine.ordering.payments.ProviderStatus;
import grapevine.ordering.payments.Refund;
import grapevine.ordering.payments.Refund.State;
import java.math.BigDecimal;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What a {@link CardSearch} demands. Each method returns the broken rule as a sentence, or null.
 */
@NullMarked
final class CardRules {
  private CardRules() {}

  /**
   * Tells the customer what an update of the outbox has charged or promised. Nothing that goes back
   * by itself may leave them paying less than the price.
   */
  static @Nullable String follow(Customer customer, Payment before, Payment now) {
    boolean isHeld = now.stage() == ProviderStatus.Stage.HELD;
    customer.cardPence = isHeld && now.decision() == null ? customer.cardPence : now.takePence();
    boolean hasGivenBack =
        isHeld && before.decision() == null && customer.cardPence < now.checkout().pence();
    for (Refund refund : added(before, now)) {
      if (refund.isAutomatic() && now.isUnsettled()) {
        return "An automatic refund is decided while a surprise is unsettled.";
      } else if (refund.isAutomatic()) {
        customer.promisedPence += refund.pence();
        hasGivenBack = true;
      } else if (isLoneRefund(before, now)) {
        customer.getBack(refund.pence(), 0, false);
      }
    }
    long missingPence = -customer.overpaidPence();
    boolean isRight =
        !hasGivenBack || missingPence <= 0 || customer.paysAtDoor || customer.isCancelled;
    return isRight ? null : "The card gets " + amount(missingPence) + " too much back.";
  }

  /**
   * Needs no model: only a lone refund in the dashboard changes the sale, or what is due for it.
   */
  static @Nullable String faultOfReport(CardOrder before, CardOrder now) {
    Payment was = before.payment();
    Payment is = now.payment();
    // Most reports only confirm a refund, and the search is faster if it skips their accounts.
    if (is.stage() != was.stage() || changed(was, is).isEmpty()) {
      return null;
    }
    List<Refund> changed = changed(was, is);
    boolean isLoneFailure =
        changed.size() == 1
            && added(was, is).isEmpty()
            && isAlone(changed.get(0), was, is, Set.of(State.WANTED, State.FAILED));
    if (isLoneRefund(was, is)) {
      return is.isUnsettled() ? "A lone refund in the dashboard is a surprise." : null;
    } else if (!is.isUnsettled() && !(isLoneFailure && changed.get(0).state() == State.FAILED)) {
      return "Nobody is asked about a surprise.";
    }
    boolean isSame =
        papers(before).equals(papers(now))
            && before.account().receipts().equals(now.account().receipts())
            && before.account().rules().openPence() == now.account().rules().openPence();
    return isSame ? null : "Stripe's report changes the sale.";
  }

  /** Nothing is late, and the outbox has nothing more to do. */
  static @Nullable String faultAtRest(Customer customer, CardOrder order, ProviderStatus stripe) {
    Payment payment = order.payment();
    long owedPence = order.account().account().owedPence();
    long backPence = sentPence(stripe) + payment.refundedPence(Refund::isRepaid);
    if (sentPence(stripe) != payment.refundedPence(it -> it.state() == State.DONE)
        || backPence + owedPence != customer.promisedPence) {
      return "The customer has got "
          + amount(backPence)
          + " back, which is not what the books say.";
    }
    if (!payment.isUnsettled()
        && owedPence != payment.refundedPence(it -> it.state() == State.FAILED)) {
      return "Nobody is told of a debt of " + amount(owedPence) + ".";
    }
    Balance shown = order.account().balance();
    long keptPence =
        Math.min(customer.keptPence(), customer.cardPence + customer.doorPence - backPence);
    if (shown.refundablePence() > Math.max(0, keptPence)) {
      return "Staff can refund more than the customer has paid.";
    }
    boolean isEnded = customer.isCancelled || customer.paysAtDoor;
    if (payment.isUnsettled()
        || (!isEnded && order.progress().status().compareTo(OrderStatus.READY) < 0)) {
      return null;
    }
    if (stripe.stage() == ProviderStatus.Stage.HELD || stripe.takenPence() != customer.cardPence) {
      return "Stripe has not charged what was decided.";
    }
    long cardPence = customer.keptOnCardPence();
    long overpaidPence = customer.overpaidPence();
    // Staff give back the money from the door, but not a tip.
    long byHandPence = Math.max(0, customer.doorPence - customer.tipPence);
    long surplusPence = isEnded ? cardPence : Math.min(cardPence, overpaidPence - byHandPence);
    if (surplusPence > 0) {
      return "The card is still charged " + amount(surplusPence) + " too much.";
    }
    long shownPence = shown.overpaidPence() - shown.duePence();
    return shownPence == overpaidPence
        ? null
        : "The order shows %s as overpaid, and not %s."
            .formatted(amount(shownPence), amount(overpaidPence));
  }

  /** The price is no more than the food's, and what is due is what the manager was told. */
  static @Nullable String faultOfSettlement(Customer customer, CardOrder order, long duePence) {
    if (customer.goodwillPence < 0) {
      return "The settlement sells more than the customer has got.";
    }
    Balance shown = order.account().balance();
    boolean isRight =
        -customer.overpaidPence() == duePence
            && shown.duePence() - shown.overpaidPence() == duePence;
    return isRight ? null : "Not " + amount(duePence) + " is due, as the manager was told.";
  }

  private static boolean isLoneRefund(Payment before, Payment now) {
    List<Refund> added = added(before, now);
    return added.size() == 1
        && changed(before, now).size() == 1
        && added.get(0).state() == State.DONE
        && isAlone(added.get(0), before, before, Set.of(State.WANTED, State.FAILED, State.BY_HAND));
  }

  private static boolean isAlone(Refund refund, Payment before, Payment now, Set<State> others) {
    return Payment.Surprises.NONE.equals(before.surprises())
        && before.refunds().stream()
            .filter(
                it ->
                    !it.id().equals(refund.id())
                        && now.refund(it.id()).orElseThrow().state() != State.DONE)
            .noneMatch(it -> others.contains(it.state()));
  }

  /** The refunds that are new, or have done anything but go from waiting to done. */
  private static List<Refund> changed(Payment before, Payment now) {
    return now.refunds().stream()
        .filter(it -> !before.refunds().contains(it))
        .filter(it -> it.state() != State.DONE || !before.refunds().contains(it.in(State.WANTED)))
        .toList();
  }

  private static List<Refund> added(Payment before, Payment now) {
    return now.refunds().subList(before.refunds().size(), now.refunds().size());
  }

  private static List<Entry> papers(CardOrder order) {
    return order.account().account().entries().stream()
        .filter(it -> !it.sales().isEmpty() || it.credit() != null)
        .toList();
  }

  static long sentPence(ProviderStatus stripe) {
    return stripe.refunds().stream()
        .filter(it -> it.movesMoney())
        .mapToLong(it -> it.pence())
        .sum();
  }

  static String amount(long pence) {
    return BigDecimal.valueOf(pence, 2).toPlainString();
  }
}
