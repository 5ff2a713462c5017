package grapevine.ordering.books;

import static grapevine.ordering.books.ReportedPaymentMethod.CASH;
import static grapevine.ordering.books.ReportedPaymentMethod.ONLINE;

import grapevine.ordering.Money;
import grapevine.ordering.books.Entry.Cause;
import grapevine.ordering.books.ReversedRefunds.Replacement;
import grapevine.ordering.migration.ReleasedPostingRules;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Turns the events of one order into postings, by the rules in "What each event posts" of
 * docs/money.md. Each event sees only the account as the earlier ones have left it. A method that
 * returns entries changes nothing, so that a forced update can store them before they are posted.
 * Not thread-safe.
 *
 * <p>{@link ReleasedPostingRules} overrides three steps. An edit to any other step also changes the
 * books of released orders.
 */
public class PostingRules {
  /**
   * What an order contains.
   *
   * @param portions by line. The delivery fee has one portion
   */
  public record Goods(SaleParts prices, Map<Integer, Integer> portions) {
    private int portionsOf(int line) {
      return portions.getOrDefault(line, 0);
    }
  }

  /** A refund's effect on the sale, and its credit note. */
  private record Refunded(Credit credit, SaleParts offSale) {}

  private final Account account = new Account();
  private final CashRounding cash;
  private final Map<Integer, Integer> refundedPortions = new TreeMap<>();
  private final Map<String, Refunded> refunds = new HashMap<>();
  private final ReversedRefunds reversedRefunds = new ReversedRefunds();
  private final boolean netsTax;
  private final Goods placed;
  private Goods goods;

  /** The receipt, before any credit note. */
  private SaleParts invoiced;

  /** What would be sold without the cancellation; null unless the order is cancelled. */
  private @Nullable SaleParts cancelled;

  /** What a cancellation has taken off the receipt, because nobody had paid for it. */
  private SaleParts withdrawn = SaleParts.NONE;

  /**
   * What reversed refunds could not put back, because those portions were refunded by their line.
   */
  private long unrestoredPence;

  /** The overpayments whose refunds were reversed, until other refunds have returned them. */
  private long knownSurplusPence;

  private boolean isOnlineReturned;

  /** What is held on a card, and not taken yet. */
  private long heldPence;

  /**
   * Opens the account with the sale.
   *
   * @param netsTax whether a change of the dishes keeps each added tax close to its prices. False
   *     for an older order
   */
  public PostingRules(
      Cause cause, Goods placed, CashRounding cash, long heldPence, boolean netsTax) {
    this.netsTax = netsTax;
    this.cash = cash;
    this.heldPence = heldPence;
    this.placed = placed;
    goods = placed;
    invoiced = placed.prices;
    account.add(selling(cause, EntryKind.SALE, placed.prices));
  }

  public Account account() {
    return account;
  }

  /** The sale less what counts towards it. It is negative if the customer has paid too much. */
  public long openPence() {
    return account.sold().totalPence() - Math.max(0, paidPence());
  }

  /** What was paid at the door and not refunded, before cash is rounded. */
  public long paidAtDoorPence() {
    return account.leftAtDoorPence() - account.roundingPence();
  }

  /** What is left of the online payment after its refunds, or what is held for it. */
  public long onlinePence() {
    return account.leftOf(ONLINE) + heldPence;
  }

  /**
   * What goes back to the card. That is what the customer has overpaid, less what staff give back
   * of the money from the door. Refunds that are under way or owed count as made.
   *
   * @param tipPence the tip at the door. Its money stays, so the card is not kept to pay for it
   */
  public long onlineSurplusPence(long tipPence) {
    long pence = onlinePence();
    if (!isOnlineReturned && !isCancelled()) {
      long overpaidPence = -openPence();
      long byHandPence = Math.max(0, paidAtDoorPence() - tipPence);
      // The door may have been asked for money because a refund to the card was under way. If that
      // refund is then reversed, the card has paid it twice.
      long paidTwicePence = Math.min(overpaidPence, knownSurplusPence);
      pence = Math.min(pence, Math.max(overpaidPence - byHandPence, paidTwicePence));
    }
    return Math.max(0, pence);
  }

  /** What people can refund. A hold cannot be, and online refunds beyond the payment lower it. */
  public long refundablePence() {
    long countedPence = isOnlineRefundable() ? onlinePence() : Math.min(0, onlinePence());
    return Math.max(0, account.leftAtDoorPence() + countedPence);
  }

  /** The payments, the oldest first, with what a refund can return of each. */
  public List<Balance.Way> refundableWays() {
    List<Balance.Way> ways = new ArrayList<>();
    // After a correction, the refunds of the wrong payments count against the right ones.
    long atDoorPence = account.leftAtDoorPence();
    for (Transfer payment : account.payments()) {
      ReportedPaymentMethod way = payment.payment();
      long pence = Math.min(account.leftOf(way), way == ONLINE ? refundablePence() : atDoorPence);
      pence = Math.min(pence, refundablePence());
      boolean isListed = ways.stream().anyMatch(it -> it.way() == way);
      if (pence > 0 && !isListed && (way != ONLINE || isOnlineRefundable())) {
        ways.add(new Balance.Way(way, pence));
        atDoorPence -= way == ONLINE ? 0 : pence;
      }
    }
    return ways;
  }

  public int refundablePortions(int line) {
    return goods.portionsOf(line) - refundedPortions.getOrDefault(line, 0);
  }

  /** What is left of the price of a line. */
  public long soldPence(int line) {
    return account.sold().ofLine(line).totalPence();
  }

  /** The price of the portions that were refunded by their line, and are still in the order. */
  public long refundedPortionsPence() {
    return goods.prices.totalPence() - unrefunded().totalPence();
  }

  /**
   * Posts the difference to what the order contained before.
   *
   * @param isCredited true if the receipt keeps what is removed, so that a credit note takes it off
   */
  public void change(Cause cause, EntryKind kind, Goods next, boolean isCredited) {
    SaleParts before = unrefunded();
    refundedPortions.replaceAll(
        (line, count) -> Math.max(0, count - (goods.portionsOf(line) - next.portionsOf(line))));
    if (!isCredited) {
      SaleParts more = next.prices.minus(goods.prices);
      invoiced = invoiced.plus(more);
      // A late change of the added dishes also changes what the cancellation has withdrawn.
      withdrawn = isCancelled() ? withdrawn.plus(added(more)).positive() : withdrawn;
    }
    goods = next;
    SaleParts change = unrefunded().minus(before);
    // Added tax is rounded anew, which alone must not make a cent due.
    long morePence =
        change.pricesPence() > 0 ? change.totalPence() : Math.min(0, change.totalPence());
    // Beyond what is due, a removal lowers the sale only if the rest of the order is worth less.
    long duePence = Math.max(0, standing().totalPence() - paidPence());
    long pence = standing().totalPence() + Math.max(morePence, -duePence);
    // An added dish can move a fee between the rates, which must leave the dishes' prices alone.
    SaleParts wanted = standing().plus(change.totalPence() > 0 ? change : change.positive());
    // The new rounding can take a cent of tax from a line that refunds have emptied.
    SaleParts sold =
        (netsTax ? wanted.withNettedTaxes() : wanted).positive().within(unrefunded(), pence);
    if (netsTax && change.totalPence() < 0) {
      // A removal shares earlier refunds over the order again, and the two roundings would add up.
      sold = sold.withFittedTaxes(unrefunded());
    }
    account.add(selling(cause, kind, restate(sold)));
    creditMovedRefunds(cause, kind);
  }

  /** Takes over a corrected tip, whose stored entry is posted already. */
  public void restateTip(Cause cause, Goods next) {
    invoiced = invoiced.plus(next.prices.minus(goods.prices));
    goods = next;
    creditMovedRefunds(cause, EntryKind.TIP);
  }

  /** The order is paid at the door instead, or has expired. All that is taken online goes back. */
  public void returnOnlinePayment() {
    isOnlineReturned = true;
  }

  /** No event can be posted before this point any more, so the credit notes so far are final. */
  public void fixSequence() {
    account.fixSequence();
  }

  public void releaseHold(long pence) {
    heldPence -= pence;
  }

  /** Whether money counts as paid that is only held on a card. */
  public boolean isHeld() {
    return heldPence > 0 && !isOnlineReturned;
  }

  public boolean isCancelled() {
    return cancelled != null;
  }

  public void cancel(Cause cause) {
    withdrawn = unpaid(account.sold(), openPence());
    cancelled = account.sold();
    account.add(selling(cause, EntryKind.CANCELLATION, cancelled.negated()));
  }

  /** Reverses the cancellation. */
  public void reopen(Cause cause) {
    account.add(selling(cause, EntryKind.CANCELLATION, standing()));
    cancelled = null;
    withdrawn = SaleParts.NONE;
  }

  /** Posts a cancellation that had no effect, with its reversal. Somebody may have listed it. */
  public void cancelInVain(Cause cause) {
    EntryKind kind = EntryKind.CANCELLATION;
    List<Sale> off = standing().postings(standing().negated());
    account.add(new Entry(cause, kind, off, List.of(), null));
    account.add(new Entry(cause.and("reversed"), kind, negated(off), List.of(), null));
  }

  /**
   * @param roundingPence what the transfers exceed their price by, because cash is rounded
   */
  public static List<Entry> payment(Cause cause, List<Transfer> transfers, long roundingPence) {
    return List.of(
        Entry.moving(cause, EntryKind.PAYMENT, transfers), Entry.rounding(cause, roundingPence));
  }

  /**
   * Reverses the payments at the door with their rounding, and makes these instead.
   *
   * @param pricePence what the payments are for
   */
  public List<Entry> correction(Cause cause, List<Transfer> payments, long pricePence) {
    List<Transfer> transfers = new ArrayList<>();
    account.paymentsAtDoor().forEach(wrong -> transfers.add(wrong.reversed()));
    transfers.addAll(payments);
    long rounding = hasCash(payments) ? cash.between(Transfer.sum(payments), pricePence) : 0;
    return payment(cause, transfers, rounding - account.paymentRoundingPence());
  }

  /**
   * @param lines empty for a refund by amount
   */
  public List<Entry> refund(Cause cause, List<Transfer> transfers, List<Credit.Line> lines) {
    return refund(cause, transfers, lines, false, Replacement.NONE);
  }

  /**
   * Posts a refund whose update stores no postings, such as one that the provider has reported.
   *
   * @param isAutomatic true if it only returns a surplus, and so leaves the sale alone
   */
  public void postRefund(
      Cause cause, List<Transfer> transfers, List<Credit.Line> lines, boolean isAutomatic) {
    long pence = -Transfer.sum(transfers);
    if (isAutomatic) {
      reversedRefunds.replaceWithAutomatic(pence);
      post(refund(cause, transfers, lines, true, Replacement.NONE));
      return;
    }
    Replacement replacement = reversedRefunds.replaceWith(refundIdOf(cause), pence);
    if (cancelled == null) {
      post(refund(cause, transfers, lines, false, replacement));
    } else {
      // The whole sale is off already, so the replacement only lowers what a reopening would sell.
      cancelled = cancelled.minus(replacement.offSale());
      post(refund(cause, transfers, lines), replacement.offSale());
    }
  }

  /** All of one update is posted. A refund replaces only those that its own update has reversed. */
  public void endUpdate() {
    reversedRefunds.endUpdate();
  }

  private List<Entry> refund(
      Cause cause,
      List<Transfer> transfers,
      List<Credit.Line> lines,
      boolean isAutomatic,
      Replacement replacement) {
    long movedPence = -Transfer.sum(transfers);
    long pence = movedPence + Transfer.sumOfRounding(transfers);
    // After a switch to the door, the online payment does not count as paid, but can be refunded.
    long uncountedPence =
        returnsOnline(transfers) && isOnlineReturned ? Math.max(0, account.leftOf(ONLINE)) : 0;
    long paymentsPence = paidPence() + uncountedPence;

    // The rest of the refund finds the account as the replacement leaves it.
    SaleParts sold = account.sold().minus(replacement.offSale());
    long restOfPaymentsPence = paymentsPence - replacement.pence();
    long restOfUncountedPence = Math.max(0, uncountedPence - replacement.pence());
    long duePence = sold.totalPence() - Math.max(0, restOfPaymentsPence - restOfUncountedPence);
    long surplusPence =
        returnedFirstPence(restOfPaymentsPence - sold.totalPence(), restOfUncountedPence);

    List<Credit.Line> taken = new ArrayList<>();
    SaleParts named = SaleParts.NONE;
    for (Credit.Line asked : lines) {
      int left = refundablePortions(asked.line());
      int quantity = Math.min(asked.quantity(), left);
      if (quantity > 0) {
        SaleParts line = account.sold().ofLine(asked.line());
        named = named.plus(line.share(Money.share(line.totalPence(), quantity, left)));
        taken.add(new Credit.Line(asked.line(), quantity));
      }
    }

    long price = taken.isEmpty() ? surplusPence : named.totalPence();
    // A line's last cents can be due in cash, and be rounded to nothing.
    boolean isRounded = hasCash(transfers) || !taken.isEmpty();
    long exact = exactly(pence, isRounded ? price : 0, paymentsPence);
    named = named.share(exact);
    // Stripe can report more than is left of the payments, but only what was paid for comes off.
    long byAmount =
        isAutomatic
            ? 0
            : Math.min(exact - replacement.pence(), restOfPaymentsPence)
                - named.totalPence()
                - surplusPence;
    SaleParts paidFor = sold.minus(named).minus(unpaid(sold, duePence));
    SaleParts offSale = replacement.offSale().plus(named).plus(paidFor.share(byAmount));
    Credit credit =
        credit(movedPence, taken, offSale.plus(repaying(exact - offSale.totalPence())), null);
    List<Sale> sales = account.sold().postings(offSale.negated());
    return List.of(
        new Entry(cause, EntryKind.REFUND, sales, transfers, credit),
        Entry.rounding(cause, exact - movedPence));
  }

  /**
   * What a refund returns before it takes anything off the sale.
   *
   * @param overpaidPence negative if something is due
   * @param uncountedPence what is left of the online payment after a switch to the door
   */
  protected long returnedFirstPence(long overpaidPence, long uncountedPence) {
    return Math.max(overpaidPence, uncountedPence);
  }

  /**
   * Posts what the provider or a person has done with a refund since. If its amount has changed, it
   * is reversed and made again.
   *
   * @param before the newest transfer of the refund
   */
  public void follow(Cause cause, Transfer before, Transfer now, boolean isAutomatic) {
    List<Transfer> transfers = List.of(before.reversed(), now);
    boolean isOwed = now.method() == ReportedPaymentMethod.UNPAID;
    if (Transfer.sum(transfers) == 0) {
      EntryKind kind = isOwed ? EntryKind.REFUND_FAILED : EntryKind.REFUND_REPAID;
      account.add(Entry.moving(cause, kind, transfers));
      return;
    }
    Cause last = before.pence() != 0 && now.pence() != 0 ? cause.and("again") : cause;
    if (before.pence() != 0) {
      reverseChangedRefund(cause, before.reversed(), isOwed);
    }
    if (now.pence() != 0) {
      repostChangedRefund(last, before, now, isAutomatic);
    }
    creditMovedRefunds(last, EntryKind.REFUND_CANCELLED);
  }

  /** Reverses a refund whose amount has changed, and lets the same update's refunds replace it. */
  protected void reverseChangedRefund(Cause cause, Transfer reversal, boolean isOwed) {
    long withinPaymentsPence = reversal.pence() - beyondPaymentsPence();
    long restoredSalePence = Math.min(withinPaymentsPence, offSalePence(cause));
    SaleParts restored = reverse(cause, reversal, restoredSalePence, isOwed);
    reversedRefunds.add(refundIdOf(cause), Math.max(0, withinPaymentsPence), restored);
  }

  /**
   * Posts the new amount of a refund. It keeps its purpose by replacing its own reversal, so it
   * does not matter here whether it was automatic.
   */
  protected void repostChangedRefund(
      Cause cause, Transfer before, Transfer now, boolean isAutomatic) {
    postRefund(cause, List.of(now), List.of(), false);
  }

  /**
   * @param pence negative if a bank has taken money back
   */
  public void dispute(Cause cause, long pence) {
    EntryKind kind = pence < 0 ? EntryKind.DISPUTE : EntryKind.DISPUTE_WON;
    account.add(Entry.moving(cause, kind, List.of(Transfer.payment(ONLINE, null, pence))));
  }

  /** Posts entries that these rules have made for the account as it is now. */
  public void post(List<Entry> entries) {
    post(entries, SaleParts.NONE);
  }

  /**
   * @param offCancelledSale what a refund takes off a cancelled sale, which has no posting
   */
  private void post(List<Entry> entries, SaleParts offCancelledSale) {
    for (Entry entry : entries) {
      account.add(entry);
      Credit credit = entry.credit();
      if (credit != null) {
        SaleParts offSale = SaleParts.of(entry.sales()).negated().plus(offCancelledSale);
        // A refund that takes less off the sale than it returns has paid that money back again.
        long surplusPence = credit.pence() - offSale.totalPence();
        unrestoredPence = Math.max(0, unrestoredPence - Math.max(0, surplusPence));
        knownSurplusPence = Math.max(0, knownSurplusPence - Math.max(0, surplusPence));
        credit
            .lines()
            .forEach(it -> refundedPortions.merge(it.line(), it.quantity(), Integer::sum));
        refunds.put(refundIdOf(entry.cause()), new Refunded(credit, offSale));
      }
    }
  }

  /**
   * Posts the reversal of a refund, and returns what that has added to the sale.
   *
   * @param restoredSalePence how much to put back of what the refund took off the sale
   * @param keepsLinesFree true if what other refunds took off this one's lines stays off. That is
   *     for a failed refund, whose money the customer is still to get
   */
  protected final SaleParts reverse(
      Cause cause, Transfer transfer, long restoredSalePence, boolean keepsLinesFree) {
    Refunded refund = refundOf(cause);
    long pence = transfer.pence();
    List<Credit.Line> lines = refund.credit.lines();
    knownSurplusPence += Math.max(0, pence - beyondPaymentsPence() - refund.offSale.totalPence());
    SaleParts back = refund.offSale.share(restoredSalePence);
    SaleParts repaid = SaleParts.of(refund.credit.sales()).minus(refund.offSale.byRate());
    lines.forEach(
        it ->
            refundedPortions.computeIfPresent(
                it.line(), (line, count) -> Math.max(0, count - it.quantity())));

    SaleParts sold = standing().plus(back);
    // While these portions were refunded, the reversal of another refund could not restore them.
    boolean restoresLines = !lines.isEmpty() && !keepsLinesFree;
    long soldPence =
        restoresLines
            ? Math.max(sold.totalPence() + unrestoredPence, paidPence() + pence)
            : Math.max(0, sold.totalPence());
    SaleParts restored = sold.within(unrefunded(), soldPence);
    long blockedPence = sold.within(goods.prices, soldPence).totalPence() - restored.totalPence();
    // What a removal or a refund by line has taken over since was an overpayment too.
    knownSurplusPence += Math.max(0, sold.totalPence() - restored.totalPence());
    unrestoredPence = blockedPence + (restoresLines ? 0 : unrestoredPence);
    Credit credit =
        credit(-pence, lines, back.byRate().plus(repaid).negated(), refund.credit.number());
    SaleParts added = restored.minus(standing());
    List<Sale> sales = account.sold().postings(restate(restored));
    account.add(new Entry(cause, EntryKind.REFUND_CANCELLED, sales, List.of(transfer), credit));
    return added;
  }

  /** What the refund that this cause names has taken off the sale. */
  protected final long offSalePence(Cause cause) {
    return refundOf(cause).offSale.totalPence();
  }

  /**
   * What has gone back beyond the payments. It has neither lowered the sale nor returned a surplus.
   */
  protected final long beyondPaymentsPence() {
    return Math.max(0, -paidPence());
  }

  private Refunded refundOf(Cause cause) {
    return Objects.requireNonNull(refunds.get(refundIdOf(cause)));
  }

  private static String refundIdOf(Cause cause) {
    return Objects.requireNonNull(cause.refundId());
  }

  /**
   * What a refund is worth before cash is rounded.
   *
   * @param cashPricePence what the refund is meant to be, if it can be rounded; else 0
   * @param paidPence what all that is left of the payments is worth
   */
  private long exactly(long pence, long cashPricePence, long paidPence) {
    long roundingPence = account.roundingPence();
    if (roundingPence != 0 && pence >= paidPence + Math.min(0, roundingPence)) {
      return Math.max(paidPence, pence - roundingPence);
    }
    return cashPricePence > 0 ? pence - cash.between(pence, cashPricePence) : pence;
  }

  /** The part of the receipt that is no longer sold, and has no credit note yet. */
  private SaleParts uncredited() {
    return invoiced.minus(withdrawn).minus(account.sold()).byRate().minus(account.credited());
  }

  /** What a credit note for this much takes off the receipt. It also moves earlier refunds. */
  private SaleParts repaying(long pence) {
    SaleParts uncredited = uncredited();
    SaleParts moved = uncredited.minus(uncredited.positive());
    return moved.plus(uncredited.share(pence - moved.totalPence()));
  }

  /** If earlier refunds cover a removal, no refund follows whose credit note could say so. */
  private void creditMovedRefunds(Cause cause, EntryKind kind) {
    if (account.creditNotes() > 0 && openPence() >= 0 && !isCancelled()) {
      Credit credit = credit(0, List.of(), repaying(0), null);
      if (!credit.sales().isEmpty()) {
        account.add(new Entry(cause, kind, List.of(), List.of(), credit));
      }
    }
  }

  private Credit credit(
      long pence, List<Credit.Line> lines, SaleParts credited, @Nullable Integer reverses) {
    SaleParts receipt = invoiced.minus(withdrawn).byRate().minus(account.credited());
    List<Sale> sales = negated(receipt.postings(credited.byRate().negated()));
    return new Credit(account.creditNotes() + 1, pence, lines, sales, reverses);
  }

  /** What is ordered, and was not refunded by its line. The sale is never more than that. */
  private SaleParts unrefunded() {
    SaleParts left = goods.prices;
    for (Map.Entry<Integer, Integer> refunded : refundedPortions.entrySet()) {
      SaleParts line = goods.prices.ofLine(refunded.getKey());
      int portions = goods.portionsOf(refunded.getKey());
      left = left.minus(line.share(Money.share(line.totalPence(), refunded.getValue(), portions)));
    }
    return left;
  }

  /** The added dishes of a sale, as far as they are still due. */
  private SaleParts unpaid(SaleParts sold, long duePence) {
    return added(sold).share(duePence);
  }

  private SaleParts added(SaleParts parts) {
    return parts.only(part -> part.line() != null && !placed.portions.containsKey(part.line()));
  }

  private long paidPence() {
    // After a switch to the door, only what Stripe has refunded beyond the charge counts. A hold is
    // left out then, because counting it would change the receipts of released orders.
    return paidAtDoorPence()
        + (isOnlineReturned ? Math.min(0, account.leftOf(ONLINE)) : onlinePence());
  }

  private boolean isOnlineRefundable() {
    return !isOnlineReturned && heldPence == 0;
  }

  private SaleParts standing() {
    return cancelled == null ? account.sold() : cancelled;
  }

  /** Returns the change to post, which is none while the order is cancelled. */
  private SaleParts restate(SaleParts sold) {
    if (cancelled == null) {
      return sold.minus(account.sold());
    }
    cancelled = sold;
    return SaleParts.NONE;
  }

  private Entry selling(Cause cause, EntryKind kind, SaleParts change) {
    return new Entry(cause, kind, account.sold().postings(change), List.of(), null);
  }

  private static boolean returnsOnline(List<Transfer> transfers) {
    return transfers.stream().anyMatch(it -> it.payment() == ONLINE);
  }

  private static boolean hasCash(List<Transfer> transfers) {
    return transfers.stream().anyMatch(it -> it.involves(CASH));
  }

  private static List<Sale> negated(List<Sale> sales) {
    return sales.stream().map(Sale::negated).toList();
  }
}
