package grapevine.ordering.books;

import static grapevine.ordering.books.ReportedPaymentMethod.CASH;
import static grapevine.ordering.books.ReportedPaymentMethod.ONLINE;
import static grapevine.ordering.books.ReportedPaymentMethod.UNPAID;

import grapevine.ordering.Money;
import grapevine.ordering.books.Entry.Cause;
import grapevine.ordering.migration.ReleasedRefundRules;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Turns the events of one order into postings, by the rules in "What each event posts" of
 * docs/money.md. Each event sees only the account as the earlier ones have left it. A method that
 * returns entries changes nothing, so that a forced update can store them before they are posted.
 * Not thread-safe.
 *
 * <p>{@link ReleasedRefundRules} extends it, so an edit also changes the books of released orders.
 */
public class PostingRules {
  /**
   * What an order contains.
   *
   * @param portions by line. The delivery fee has one portion
   */
  public record Goods(SaleParts prices, Map<Integer, Integer> portions) {
    int portionsOf(int line) {
      return portions.getOrDefault(line, 0);
    }
  }

  private final Account account = new Account();
  private final CashRounding cash;
  protected final Map<Integer, Integer> refundedPortions = new TreeMap<>();
  private long refundedTipPence;

  private boolean netsTax;
  private final Goods placed;
  protected Goods goods;

  /** The receipt, before any credit note. */
  private SaleParts invoiced;

  /** What would be sold without the cancellation; null unless the order is cancelled. */
  protected @Nullable SaleParts cancelled;

  /** What a cancellation has taken off the receipt, because nobody had paid for it. */
  private SaleParts withdrawn = SaleParts.NONE;

  private boolean isOnlineReturned;

  /** What is held on a card, and not taken yet. */
  private long heldPence;

  /**
   * Opens the account with the sale.
   *
   * @param netsTax whether a change of the dishes keeps each added tax close to its prices. False
   *     for an older order, until {@link #useCurrentRules}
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
    long unrefundedPence = goods.prices.tip().totalPence() - refundedTipPence;
    long byHandPence = Math.max(0, paidAtDoorPence() - Math.min(tipPence, unrefundedPence));
    return onlineShareOf(-openPence() - byHandPence, onlinePence());
  }

  /** How much of an overpayment goes back from this much of the online payment. */
  protected final long onlineShareOf(long overpaidPence, long onlinePence) {
    boolean returnsAll = isOnlineReturned || isCancelled();
    return Math.max(0, returnsAll ? onlinePence : Math.min(onlinePence, overpaidPence));
  }

  /** What people can refund. A hold cannot be, and online refunds beyond the payment lower it. */
  public long refundablePence() {
    long countedPence = isOnlineRefundable() ? leftOnlinePence() : Math.min(0, leftOnlinePence());
    return Math.max(0, account.leftAtDoorPence() + countedPence);
  }

  /** The payments, the oldest first, with what a refund can return of each. */
  public List<Balance.Way> refundableWays() {
    List<Balance.Way> ways = new ArrayList<>();
    // After a correction, the refunds of the wrong payments count against the right ones.
    long atDoorPence = account.leftAtDoorPence();
    for (Transfer payment : account.payments()) {
      ReportedPaymentMethod way = payment.payment();
      long pence = way == ONLINE ? leftOnlinePence() : Math.min(account.leftOf(way), atDoorPence);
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

  /** What refunds have named as a tip. The tip's share of a refund by amount does not count. */
  public long refundedTipPence() {
    return refundedTipPence;
  }

  /** What is left of the price of a line. */
  public long soldPence(int line) {
    return account.sold().ofLine(line).totalPence();
  }

  /**
   * Posts the difference to what the order contained before.
   *
   * @param isCredited true if the receipt keeps what is removed, so that a credit note takes it off
   */
  public void change(Cause cause, EntryKind kind, Goods next, boolean isCredited) {
    SaleParts before = unrefunded();
    // A fee that comes back with the delivery is a new one, which nobody has refunded.
    refundedPortions.replaceAll(
        (line, count) ->
            Math.max(0, count - Math.max(0, goods.portionsOf(line) - next.portionsOf(line))));
    refundedTipPence = Math.min(refundedTipPence, next.prices.tip().totalPence());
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

  /** The older events end here, so what follows has today's rules whatever the order's age. */
  public void useCurrentRules() {
    netsTax = true;
    account.letNotesWait();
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
   * @param lines empty for a refund by amount, whose {@code tipPence} is 0
   */
  public List<Entry> refund(
      Cause cause, List<Transfer> transfers, List<Credit.Line> lines, long tipPence) {
    // After a switch to the door, the online payment does not count as paid, but can be refunded.
    long uncountedPence = uncountedPence(transfers);
    long paymentsPence = paidPence() + uncountedPence;
    SaleParts sold = account.sold();
    long surplusPence = Math.max(paymentsPence - sold.totalPence(), uncountedPence);
    List<Credit.Line> taken = refundable(lines);
    SaleParts named = priceOf(taken).plus(sold.tip().share(tipPence));
    long exact = exactly(transfers, taken, tipPence, surplusPence, paymentsPence);
    named = named.share(exact);
    SaleParts paidFor = sold.minus(named).minus(unpaid(sold, openPence()));
    long byAmount = Math.min(exact, paymentsPence) - named.totalPence() - surplusPence;
    return refunding(cause, transfers, taken, tipPence, named.plus(paidFor.share(byAmount)), exact);
  }

  /** An automatic refund only returns a surplus, and so leaves the sale alone. */
  public List<Entry> automaticRefund(Cause cause, List<Transfer> transfers) {
    long paymentsPence = paidPence() + uncountedPence(transfers);
    long exact = exactly(transfers, List.of(), 0, 0, paymentsPence);
    return refunding(cause, transfers, List.of(), 0, SaleParts.NONE, exact);
  }

  /**
   * Records only that money has moved otherwise than the refunds say. The difference is owed, so
   * neither the sale nor what is due changes.
   *
   * @param pence what the provider has paid less than was expected; negative if it has paid more
   */
  public void postDifference(Cause cause, long pence) {
    EntryKind kind = pence > 0 ? EntryKind.REFUND_FAILED : EntryKind.REFUND_UNEXPLAINED;
    account.add(Entry.moving(cause, kind, Transfer.rerouting(ONLINE, UNPAID, pence)));
  }

  /** Staff have paid what was owed for a failed refund. */
  public void repay(Cause cause, ReportedPaymentMethod method, long pence) {
    EntryKind kind = EntryKind.REFUND_REPAID;
    account.add(Entry.moving(cause, kind, Transfer.rerouting(UNPAID, method, pence)));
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
    for (Entry entry : entries) {
      account.add(entry);
      Credit credit = entry.credit();
      if (credit != null) {
        countPortions(refundedPortions, credit.lines(), credit.reverses() == null ? 1 : -1);
        refundedTipPence = Math.max(0, refundedTipPence + credit.namedTipPence());
      }
    }
  }

  /**
   * @param sign 1 if these portions are refunded, and -1 if they are sold again
   */
  protected static void countPortions(
      Map<Integer, Integer> refunded, List<Credit.Line> lines, int sign) {
    for (Credit.Line line : lines) {
      int count = refunded.getOrDefault(line.line(), 0) + sign * line.quantity();
      refunded.put(line.line(), Math.max(0, count));
    }
  }

  /**
   * @param exactPence what the transfers are worth before cash is rounded
   */
  protected final List<Entry> refunding(
      Cause cause,
      List<Transfer> transfers,
      List<Credit.Line> lines,
      long tipPence,
      SaleParts offSale,
      long exactPence) {
    long movedPence = -Transfer.sum(transfers);
    Credit credit =
        credit(movedPence, lines, credited(offSale, exactPence), null).withTip(tipPence);
    List<Sale> sales = account.sold().postings(offSale.negated());
    return List.of(
        new Entry(cause, EntryKind.REFUND, sales, transfers, credit),
        Entry.rounding(cause, exactPence - movedPence));
  }

  /** As many of these portions as are not refunded yet. */
  protected final List<Credit.Line> refundable(List<Credit.Line> lines) {
    return lines.stream()
        .map(
            it ->
                new Credit.Line(it.line(), Math.min(it.quantity(), refundablePortions(it.line()))))
        .filter(it -> it.quantity() > 0)
        .toList();
  }

  /** What is left of the price of these portions. */
  protected final SaleParts priceOf(List<Credit.Line> lines) {
    SaleParts price = SaleParts.NONE;
    for (Credit.Line taken : lines) {
      SaleParts line = account.sold().ofLine(taken.line());
      int portions = refundablePortions(taken.line());
      price = price.plus(line.share(Money.share(line.totalPence(), taken.quantity(), portions)));
    }
    return price;
  }

  /**
   * What a refund is worth before cash is rounded.
   *
   * @param surplusPence what a refund by amount returns first
   * @param paidPence what all that is left of the payments is worth
   */
  protected final long exactly(
      List<Transfer> transfers,
      List<Credit.Line> lines,
      long tipPence,
      long surplusPence,
      long paidPence) {
    long pence = Transfer.sumOfRounding(transfers) - Transfer.sum(transfers);
    long roundingPence = account.roundingPence();
    if (roundingPence != 0 && pence >= paidPence + Math.min(0, roundingPence)) {
      return Math.max(paidPence, pence - roundingPence);
    }
    long cashSurplusPence = hasCash(transfers) ? surplusPence : 0;
    // A line's last cents can be due in cash, and be rounded to nothing.
    long pricePence =
        lines.isEmpty() && tipPence == 0
            ? cashSurplusPence
            : priceOf(lines).totalPence() + tipPence;
    return pricePence > 0 ? pence - cash.between(pence, pricePence) : pence;
  }

  /** The part of the receipt that is no longer sold, and has no credit note yet. */
  private SaleParts uncredited() {
    return invoiced.minus(withdrawn).minus(account.sold()).byRate().minus(account.credited());
  }

  /**
   * What a credit note for this much takes off the receipt: first what it takes off the sale. It
   * also moves earlier refunds.
   */
  SaleParts credited(SaleParts offSale, long pence) {
    SaleParts uncredited = uncredited();
    SaleParts moved = uncredited.minus(uncredited.positive());
    return offSale.plus(
        moved.plus(uncredited.share(pence - offSale.totalPence() - moved.totalPence())));
  }

  /** If earlier refunds cover a removal, no refund follows whose credit note could say so. */
  protected final void creditMovedRefunds(Cause cause, EntryKind kind) {
    if (account.creditNotes() > 0 && openPence() >= 0 && !isCancelled()) {
      Credit credit = credit(0, List.of(), credited(SaleParts.NONE, 0), null);
      if (!credit.sales().isEmpty()) {
        account.add(new Entry(cause, kind, List.of(), List.of(), credit));
      }
    }
  }

  protected final Credit credit(
      long pence, List<Credit.Line> lines, SaleParts credited, @Nullable Integer reverses) {
    SaleParts receipt = invoiced.minus(withdrawn).byRate().minus(account.credited());
    List<Sale> sales = negated(receipt.postings(credited.byRate().negated()));
    return new Credit(account.creditNotes() + 1, pence, lines, sales, reverses);
  }

  /** What is ordered, and was not refunded by its line or as a tip. The sale is never more. */
  protected final SaleParts unrefunded() {
    return goodsWithout(refundedPortions).withoutTip(refundedTipPence);
  }

  SaleParts goodsWithout(Map<Integer, Integer> portionsByLine) {
    SaleParts left = goods.prices;
    for (Map.Entry<Integer, Integer> refunded : portionsByLine.entrySet()) {
      SaleParts line = goods.prices.ofLine(refunded.getKey());
      int portions = goods.portionsOf(refunded.getKey());
      left = left.minus(line.share(Money.share(line.totalPence(), refunded.getValue(), portions)));
    }
    return left;
  }

  /** The added dishes of a sale, as far as they are still due. */
  protected final SaleParts unpaid(SaleParts sold, long duePence) {
    return added(sold).share(duePence);
  }

  private SaleParts added(SaleParts parts) {
    return parts.only(part -> part.line() != null && !placed.portions.containsKey(part.line()));
  }

  protected final long paidPence() {
    return paidPence(0);
  }

  /**
   * @param morePence is added to what is left of the online payment
   */
  long paidPence(long morePence) {
    // After a switch to the door, only what Stripe has refunded beyond the charge counts. A hold is
    // left out then, because counting it would change the receipts of released orders.
    return paidAtDoorPence()
        + (isOnlineReturned
            ? Math.min(0, account.leftOf(ONLINE) + morePence)
            : onlinePence() + morePence);
  }

  protected final long uncountedPence(List<Transfer> transfers) {
    boolean returnsOnline = transfers.stream().anyMatch(it -> it.payment() == ONLINE);
    return returnsOnline && isOnlineReturned ? Math.max(0, account.leftOf(ONLINE)) : 0;
  }

  /** Money that has gone back without a reason cannot be refunded again. */
  public long leftOnlinePence() {
    return onlinePence() + Math.min(0, account.owedPence());
  }

  private boolean isOnlineRefundable() {
    return !isOnlineReturned && heldPence == 0;
  }

  protected final SaleParts standing() {
    return cancelled == null ? account.sold() : cancelled;
  }

  /** Returns the change to post, which is none while the order is cancelled. */
  protected final SaleParts restate(SaleParts sold) {
    if (cancelled == null) {
      return sold.minus(account.sold());
    }
    cancelled = sold;
    return SaleParts.NONE;
  }

  protected final void add(Entry entry) {
    account.add(entry);
  }

  private Entry selling(Cause cause, EntryKind kind, SaleParts change) {
    return new Entry(cause, kind, account.sold().postings(change), List.of(), null);
  }

  private static boolean hasCash(List<Transfer> transfers) {
    return transfers.stream().anyMatch(it -> it.involves(CASH));
  }

  private static List<Sale> negated(List<Sale> sales) {
    return sales.stream().map(Sale::negated).toList();
  }
}
