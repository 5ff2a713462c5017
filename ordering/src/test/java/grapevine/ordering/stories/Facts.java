package grapevine.ordering.stories;

import grapevine.ordering.stories.Money.Payment;
import grapevine.ordering.stories.Money.Way;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The model: who has which food, and where the money is. It follows docs/money.md, and uses no
 * class of the product. Change it only when the docs change.
 *
 * <p>{@code method} is how the order says that the rest will be paid, or null if the docs do not
 * say. {@code holdPence} is what the customer has approved on a card that is not yet charged.
 */
@NullMarked
record Facts(
    Start start, Stage stage, Food food, Money money, @Nullable Way method, long holdPence) {

  enum Stage {
    COOKING,
    READY,
    HANDED_OVER,
    CANCELLED
  }

  enum Verdict {
    ALLOWED,
    REFUSED,
    /** The docs allow either answer. If the step is done, its effect is fixed. */
    OPEN,
    /** Nobody can try the step, such as removing a dish that the order does not have. */
    IMPOSSIBLE
  }

  static Facts of(Start start) {
    Food food = Food.of(start);
    long total = food.pence();
    Money none = Money.none(start.coinPence());
    Money money =
        switch (start.paying()) {
          case CASH_AT_ONCE -> none.pay(Way.CASH, total, false);
          case CARD_AT_ONCE -> none.pay(Way.CARD, total, false);
          case PARTS_AT_ONCE ->
              none.pay(Way.CASH, Start.CASH_PART_PENCE, false)
                  .pay(Way.CARD, total - Start.CASH_PART_PENCE, false);
          case IDEAL -> none.pay(Way.ONLINE, total, false);
          default -> none;
        };
    Way method =
        switch (start.paying()) {
          case CASH_AT_ONCE, CASH_AT_DOOR -> Way.CASH;
          case CARD_AT_ONCE, CARD_AT_DOOR -> Way.CARD;
          case PARTS_AT_ONCE -> null;
          default -> Way.NOT_STATED;
        };
    long hold = start.paying() == Start.Paying.CARD_HOLD ? total : 0;
    return new Facts(start, Stage.COOKING, food, money, method, hold);
  }

  long pricePence() {
    return stage == Stage.CANCELLED ? 0 : food.pence();
  }

  /** Whether the takings have the sale: it is handed over, or money was taken for it. */
  boolean isSold() {
    return stage == Stage.HANDED_OVER || (isOpen() && !money.payments().isEmpty());
  }

  /** What is still to pay. After the hand-over, it is called unpaid. */
  long duePence() {
    return Math.max(0, pricePence() - Math.max(0, money.keptPence()) - holdPence);
  }

  long overpaidPence() {
    return Math.max(0, money.keptPence() - pricePence() - onlineExcessPence());
  }

  /** What goes back through Stripe by itself, as soon as the order is ready. */
  long onlineExcessPence() {
    long doorTip = Math.min(food.tip().doorPence(), food.tipPence());
    long tipLeft = stage == Stage.CANCELLED ? 0 : Math.max(0, doorTip - food.goodwillPence());
    long keptPence = Math.min(money.keptOnlinePence() + tipLeft, money.keptPence());
    return Math.max(0, keptPence - pricePence());
  }

  /** Where cash is rounded, people name amounts that they can pay in coins. */
  long namedPence() {
    return money.rounded(Way.CASH, Step.REFUND_PENCE);
  }

  boolean isOpen() {
    return stage == Stage.COOKING || stage == Stage.READY;
  }

  boolean isDelivery() {
    return food.feePence() > 0;
  }

  Verdict verdict(Step step) {
    return switch (step) {
      case ADD -> allowedIf(isOpen());
      case REMOVE_COLA, REMOVE_SOUP, REMOVE_ADDED ->
          food.has(dishOf(step)) ? allowedIf(stage != Stage.CANCELLED) : Verdict.IMPOSSIBLE;
      case CHANGE_SERVICE -> allowedIf(isOpen() && !start.isAtCounter());
      case READY -> possibleIf(stage == Stage.COOKING);
      case HAND_OVER ->
          stage == Stage.CANCELLED
              ? Verdict.REFUSED
              : possibleIf(isOpen() && (method != null || duePence() == 0));
      case HAND_OVER_WITH_TIP -> possibleIf(isOpen());
      case HAND_OVER_FOR_CASH, HAND_OVER_BY_CARD -> possibleIf(isOpen() && duePence() > 0);
      case HAND_OVER_SHORT -> possibleIf(isOpen() && duePence() > Step.SHORTFALL_PENCE);
      case CANCEL -> possibleIf(stage != Stage.CANCELLED);
      case REFUND_COLA, REFUND_ADDED -> verdictOnRefunding(dishOf(step));
      case REFUND_TIP -> verdictOnRefundingTip();
      case REFUND_AMOUNT, REFUND_OTHER_WAY -> allowedIf(money.refundablePence() >= namedPence());
      case REFUND_OVERPAID -> possibleIf(overpaidPence() > 0);
      case REFUND_ALL, REFUND_ALL_IN_CASH -> allowedIf(money.refundablePence() > 0);
      case CORRECT_PAYMENTS -> verdictOnCorrecting();
      case CORRECT_TIP -> verdictOnCorrectingTip();
      case VOID -> verdictOnVoiding();
      case STRIPE_REFUND_FAILS ->
          possibleIf(!money.stripeRefunds().isEmpty() && money.owedPence() == 0);
      case REPAY_BY_TRANSFER, REPAY_IN_CASH -> possibleIf(money.owedPence() > 0);
    };
  }

  /**
   * The facts after a step that was done. The docs do not fix a dish's share of earlier goodwill to
   * the cent, so a refund by line is told its amount in {@code linePence}.
   */
  Facts after(Step step, long linePence) {
    return after(step, linePence, this).refundOnlineExcess();
  }

  /**
   * What may be true after two steps that were both decided on these facts and both done. At least
   * one of them needs no majority; of two that do, the second is simply decided again.
   */
  List<Facts> afterBoth(Step a, long aLinePence, Step b, long bLinePence) {
    if (needsMajority(b)) {
      return afterBoth(b, bLinePence, a, aLinePence);
    }
    Facts onlyA = after(a, aLinePence);
    Facts onlyB = after(b, bLinePence);
    if (a.isHandOver() && b.isHandOver()) {
      long more = takenPence(a) - takenPence(b);
      return more == 0 ? List.of(onlyA, onlyB) : List.of(more > 0 ? onlyA : onlyB);
    }
    if ((a == b && a != Step.ADD) || (a.isHandOver() && b == Step.CANCEL)) {
      return List.of(onlyA);
    }
    if (b.isHandOver() && a == Step.CANCEL) {
      return List.of(onlyB);
    }
    Facts ab = after(a, aLinePence, this).after(b, bLinePence, this).refundOnlineExcess();
    if (a == Step.VOID && b.isHandOver()) {
      return List.of(ab, ab.at(Stage.HANDED_OVER));
    }
    return needsMajority(a)
        ? List.of(ab)
        : List.of(ab, after(b, bLinePence, this).after(a, aLinePence, this).refundOnlineExcess());
  }

  boolean needsMajority(Step step) {
    boolean byOperator = stage == Stage.HANDED_OVER && (step.isRemoval() || step == Step.CANCEL);
    return byOperator || step.compareTo(Step.CANCEL) > 0;
  }

  Dish dishOf(Step step) {
    return switch (step) {
      case REMOVE_COLA, REFUND_COLA -> Dish.COLA;
      case REMOVE_SOUP -> Dish.SOUP;
      default -> start.extra();
    };
  }

  /**
   * How the customer pays at a hand-over, or how a refund or a correction says that money moved.
   */
  Way wayOf(Step step) {
    return switch (step) {
      case HAND_OVER -> method == null ? Way.NOT_STATED : method;
      case HAND_OVER_BY_CARD, HAND_OVER_SHORT -> Way.CARD;
      case REFUND_OTHER_WAY ->
          otherThan(money.payments().stream().filter(p -> p.pence() > 0).limit(1).toList());
      case CORRECT_PAYMENTS, CORRECT_TIP -> otherThan(money.inPerson());
      case REPAY_BY_TRANSFER -> Way.TRANSFER;
      default -> Way.CASH;
    };
  }

  /** The money that changes hands at a hand-over. */
  long takenPence(Step step) {
    return money.rounded(wayOf(step), settledPence(step));
  }

  /** Does a step that somebody decided while their screen showed {@code seen}. */
  private Facts after(Step step, long linePence, Facts seen) {
    Dish dish = dishOf(step);
    return switch (step) {
      case ADD -> with(food.add(dish), money);
      case REMOVE_COLA, REMOVE_SOUP, REMOVE_ADDED -> with(food.remove(dish, duePence()), money);
      case CHANGE_SERVICE ->
          with(food.withFee(seen.isDelivery() ? 0 : Start.DELIVERY_FEE_PENCE, duePence()), money);
      case READY -> ready();
      case HAND_OVER, HAND_OVER_FOR_CASH, HAND_OVER_BY_CARD, HAND_OVER_WITH_TIP, HAND_OVER_SHORT ->
          ready().handOver(step, seen);
      case CANCEL -> at(Stage.CANCELLED);
      case REFUND_COLA -> with(food.refund(dish, linePence), money.refundPrice(0, linePence));
      case REFUND_ADDED -> with(food.refund(dish, linePence), money.refundPrice(linePence, 0));
      case REFUND_TIP -> refundTip();
      case REFUND_AMOUNT -> refund(namedPence(), null);
      case REFUND_OTHER_WAY -> refund(namedPence(), wayOf(step));
      case REFUND_OVERPAID -> with(food, money.refundPrice(overpaidPence(), 0));
      case REFUND_ALL -> refundAll();
      case REFUND_ALL_IN_CASH -> with(refundAll().food, money.refundAllInCash());
      case CORRECT_PAYMENTS -> correctTo(wayOf(step), 0);
      case CORRECT_TIP -> correctTip();
      case VOID -> with(food, money.reverseInPerson()).at(Stage.CANCELLED);
      case STRIPE_REFUND_FAILS -> with(food, money.failStripeRefund());
      case REPAY_BY_TRANSFER, REPAY_IN_CASH -> with(food, money.repay(wayOf(step)));
    };
  }

  private Facts ready() {
    Money charged = money.pay(Way.ONLINE, Math.min(holdPence, pricePence()), false);
    return stage == Stage.COOKING ? with(food, charged).at(Stage.READY) : this;
  }

  private Facts handOver(Step step, Facts seen) {
    Food tipped = food.tip(step == Step.HAND_OVER_WITH_TIP ? Step.TIP_PENCE : 0);
    Money paid = money.pay(seen.wayOf(step), seen.settledPence(step), seen.isDelivery());
    return with(tipped, paid).at(stage == Stage.CANCELLED ? stage : Stage.HANDED_OVER);
  }

  private long settledPence(Step step) {
    return switch (step) {
      case HAND_OVER_WITH_TIP -> duePence() + Step.TIP_PENCE;
      case HAND_OVER_SHORT -> duePence() - Step.SHORTFALL_PENCE;
      default -> duePence();
    };
  }

  private Facts refund(long pence, @Nullable Way chosen) {
    long overpaid = Math.min(pence, Math.max(0, money.keptPence() - pricePence()));
    // No coin could return the odd cents of an overpayment.
    long newest = Math.min(pence, money.inNewestPayment(overpaid));
    return with(food.refund(pence - overpaid), money.refundAmount(newest, pence - newest, chosen));
  }

  private Facts refundTip() {
    long pence = Step.WRONG_TIP_PENCE;
    boolean isOnline = pence <= food.tipPence() - food.tip().doorPence();
    return with(
        food.refundTip(pence),
        isOnline ? money.refundPrice(0, pence) : money.refundPrice(pence, 0));
  }

  private Facts correctTip() {
    Facts paid = correctTo(wayOf(Step.CORRECT_TIP), Step.WRONG_TIP_PENCE);
    return paid.with(food.lowerTip(Step.WRONG_TIP_PENCE, paid.duePence()), paid.money);
  }

  private Facts refundAll() {
    long soldPence = Math.min(money.keptPence(), pricePence());
    return with(
        food.refund(soldPence), money.refundPrice(money.keptPence() - soldPence, soldPence));
  }

  /** Cash that is too little anyway settles just what it is worth. */
  private Facts correctTo(Way way, long lessPence) {
    long pence = money.inPerson().stream().mapToLong(Payment::pence).sum() - lessPence;
    boolean isShort = stage == Stage.HANDED_OVER && duePence() > 0;
    Money right =
        money.reverseInPerson().pay(way, isShort ? money.rounded(way, pence) : pence, isDelivery());
    return new Facts(start, stage, food, right, null, 0);
  }

  private Facts refundOnlineExcess() {
    long excess = stage == Stage.COOKING ? 0 : onlineExcessPence();
    if (excess > 0
        && excess == money.keptPence()
        && money.keptOnlinePence() == money.refundablePence()) {
      return with(food, money.refundPrice(excess, 0));
    }
    return excess > 0 ? with(food, money.refundAmount(excess, 0, Way.ONLINE)) : this;
  }

  private Verdict verdictOnRefunding(Dish dish) {
    if (!food.has(dish)) {
      return Verdict.IMPOSSIBLE;
    }
    long pence = food.portionPence(dish);
    long leastPence = pence - food.goodwillPence();
    if (!food.charges(dish)
        || stage == Stage.CANCELLED
        || overpaidPence() > 0
        || money.keptPence() < Math.max(1, leastPence)) {
      return Verdict.REFUSED;
    }
    boolean mayBeUnpaid = duePence() > 0 && dish == start.extra();
    boolean isSure = leastPence > 0 && pence <= money.keptPence() && !mayBeUnpaid;
    return isSure ? Verdict.ALLOWED : Verdict.OPEN;
  }

  private Verdict verdictOnRefundingTip() {
    if (food.tip().onlinePence() + food.tip().doorPence() == 0) {
      return Verdict.IMPOSSIBLE;
    }
    long pence = Step.WRONG_TIP_PENCE;
    if (food.tipPence() < pence
        || stage == Stage.CANCELLED
        || overpaidPence() > 0
        || money.refundablePence() == 0) {
      return Verdict.REFUSED;
    }
    boolean isSure = food.tipPence() - food.goodwillPence() >= pence && money.keptPence() >= pence;
    return isSure ? Verdict.ALLOWED : Verdict.OPEN;
  }

  private Verdict verdictOnCorrectingTip() {
    long tipPence = food.tip().doorPence() - Step.WRONG_TIP_PENCE;
    long paidPence =
        money.inPerson().stream().mapToLong(Payment::pence).sum() - Step.WRONG_TIP_PENCE;
    // A tip is a part of the payment, also after that is rounded.
    if (tipPence < 0
        || paidPence < 0
        || tipPence > money.rounded(wayOf(Step.CORRECT_TIP), paidPence)) {
      return Verdict.IMPOSSIBLE;
    }
    if (food.tipPence() < Step.WRONG_TIP_PENCE) {
      return Verdict.REFUSED;
    }
    // The lower payment can be less than what was refunded of it.
    return money.hasRefund() ? Verdict.OPEN : verdictOnCorrecting();
  }

  private Verdict verdictOnCorrecting() {
    if (money.inPerson().isEmpty()) {
      return Verdict.IMPOSSIBLE;
    }
    // Rounding can put the new payment a cent above the old one, or below what was refunded.
    boolean isNearALimit = start.coinPence() > 1 && (money.hasRefund() || overpaidPence() > 0);
    return stage == Stage.CANCELLED || isNearALimit ? Verdict.OPEN : Verdict.ALLOWED;
  }

  private Verdict verdictOnVoiding() {
    if (!start.isAtCounter() || money.hasRefund()) {
      return Verdict.REFUSED;
    }
    if (money.payments().isEmpty()) {
      return stage == Stage.CANCELLED ? Verdict.IMPOSSIBLE : Verdict.REFUSED;
    }
    return start.isPaidAtOnce() && stage != Stage.CANCELLED ? Verdict.ALLOWED : Verdict.OPEN;
  }

  private static Way otherThan(List<Payment> payments) {
    return payments.stream().anyMatch(payment -> payment.way() == Way.CASH) ? Way.CARD : Way.CASH;
  }

  private static Verdict allowedIf(boolean isAllowed) {
    return isAllowed ? Verdict.ALLOWED : Verdict.REFUSED;
  }

  private static Verdict possibleIf(boolean isPossible) {
    return isPossible ? Verdict.ALLOWED : Verdict.IMPOSSIBLE;
  }

  private Facts with(Food newFood, Money newMoney) {
    return new Facts(start, stage, newFood, newMoney, method, holdPence);
  }

  /** Every later stage ends the hold: it is either charged or released. */
  private Facts at(Stage newStage) {
    return new Facts(start, newStage, food, money, method, 0);
  }
}
