package grapevine.ordering.migration;

import static grapevine.ordering.books.ReportedPaymentMethod.ONLINE;

import grapevine.ordering.books.CashRounding;
import grapevine.ordering.books.Credit;
import grapevine.ordering.books.Entry;
import grapevine.ordering.books.Entry.Cause;
import grapevine.ordering.books.EntryKind;
import grapevine.ordering.books.PostingRules;
import grapevine.ordering.books.ReportedPaymentMethod;
import grapevine.ordering.books.Sale;
import grapevine.ordering.books.SaleParts;
import grapevine.ordering.books.Transfer;
import grapevine.ordering.migration.ReversedRefunds.Replacement;
import grapevine.ordering.orders.PaymentPart;
import grapevine.ordering.payments.MoneyJournal;
import grapevine.ordering.payments.Payment;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Posts the journal's items about refunds from below feature level 13. Such an item has only the
 * new amount of its refund, so these rules infer what that means for the sale. They must not
 * change, because that would rewrite released books. Not thread-safe.
 */
@NullMarked
public class ReleasedRefundRules extends PostingRules {
  /** A refund's effect on the sale, and its credit note. */
  private record Refunded(Credit credit, SaleParts offSale) {}

  private final Map<String, Refunded> refunds = new HashMap<>();
  private final ReversedRefunds reversedRefunds = new ReversedRefunds();

  /**
   * What reversed refunds could not put back, because those portions were refunded by their line.
   */
  private long unrestoredPence;

  /** The overpayments whose refunds were reversed, until other refunds have returned them. */
  private long knownSurplusPence;

  ReleasedRefundRules(
      Cause cause, Goods placed, CashRounding cash, long heldPence, boolean netsTax) {
    super(cause, placed, cash, heldPence, netsTax);
  }

  /** Opens an account with rules that can read all items of this journal. */
  public static PostingRules open(
      @Nullable Payment payment,
      MoneyJournal journal,
      Cause cause,
      Goods placed,
      CashRounding cash,
      long heldPence,
      boolean netsTax) {
    if (payment == null || journal.items().stream().noneMatch(ReleasedJournal::isReleased)) {
      return new PostingRules(cause, placed, cash, heldPence, netsTax);
    }
    return payment.hasAccountRule()
        ? new ReleasedRefundRules(cause, placed, cash, heldPence, netsTax)
        : new ReleasedPostingRules(cause, placed, cash, heldPence, netsTax);
  }

  /**
   * Posts what the provider has reported, a repayment, or a person's refund without postings.
   *
   * @param before the newest transfer of the refund; null if it has none yet
   * @return its newest transfer afterwards
   */
  public Transfer postItem(
      Cause cause, MoneyJournal.Item item, List<Credit.Line> lines, @Nullable Transfer before) {
    ReportedPaymentMethod method =
        switch (item.kind()) {
          case REFUND_FAILED -> ReportedPaymentMethod.UNPAID;
          case REFUND_BY_HAND -> PaymentPart.wayOf(item.method());
          default -> ONLINE;
        };
    Transfer now = Transfer.returning(ONLINE, method, item.pence());
    if (before == null) {
      List<Transfer> transfers =
          ReleasedOrders.isByHand(item)
              ? ReleasedOrders.refundByHand(account(), item.pence())
              : List.of(now);
      postRefund(cause, transfers, lines, item.isAutomaticRefund());
      now = transfers.get(0);
    } else if (before.method() == ONLINE || before.method() == ReportedPaymentMethod.UNPAID) {
      follow(cause, before, now, item.isAutomaticRefund());
    } else {
      now = before;
    }
    if (!item.continuesInNextItem()) {
      // A refund replaces only those that its own update has reversed.
      reversedRefunds.endUpdate();
    }
    return now;
  }

  /**
   * The door may have been asked for money because a refund to the card was under way. If that
   * refund is then reversed, the card has paid it twice.
   */
  @Override
  public long onlineSurplusPence(long tipPence) {
    long paidTwicePence = onlineShareOf(Math.min(-openPence(), knownSurplusPence), onlinePence());
    return Math.max(super.onlineSurplusPence(tipPence), paidTwicePence);
  }

  /** The price of the portions that were refunded by their line, and are still in the order. */
  long refundedPortionsPence() {
    return goods.prices().totalPence() - unrefunded().totalPence();
  }

  @Override
  public void post(List<Entry> entries) {
    post(entries, SaleParts.NONE);
  }

  /**
   * @param offCancelledSale what a refund takes off a cancelled sale, which has no posting
   */
  private void post(List<Entry> entries, SaleParts offCancelledSale) {
    super.post(entries);
    for (Entry entry : entries) {
      Credit credit = entry.credit();
      if (entry.kind() == EntryKind.SETTLEMENT) {
        knownSurplusPence = 0;
      } else if (credit != null) {
        SaleParts offSale = SaleParts.of(entry.sales()).negated().plus(offCancelledSale);
        // A refund that takes less off the sale than it returns has paid that money back again.
        long surplusPence = credit.pence() - offSale.totalPence();
        unrestoredPence = Math.max(0, unrestoredPence - Math.max(0, surplusPence));
        knownSurplusPence = Math.max(0, knownSurplusPence - Math.max(0, surplusPence));
        refunds.put(refundIdOf(entry.cause()), new Refunded(credit, offSale));
      }
    }
  }

  /**
   * @param isAutomatic true if it only returns a surplus, and so leaves the sale alone
   */
  final void postRefund(
      Cause cause, List<Transfer> transfers, List<Credit.Line> lines, boolean isAutomatic) {
    long pence = -Transfer.sum(transfers);
    if (isAutomatic) {
      reversedRefunds.replaceWithAutomatic(pence);
      post(replacing(cause, transfers, lines, true, Replacement.NONE));
      return;
    }
    Replacement replacement = reversedRefunds.replaceWith(refundIdOf(cause), pence);
    if (cancelled == null) {
      post(replacing(cause, transfers, lines, false, replacement));
    } else {
      // The whole sale is off already, so the replacement only lowers what a reopening would sell.
      cancelled = cancelled.minus(replacement.offSale());
      post(replacing(cause, transfers, lines, false, Replacement.NONE), replacement.offSale());
    }
  }

  private List<Entry> replacing(
      Cause cause,
      List<Transfer> transfers,
      List<Credit.Line> lines,
      boolean isAutomatic,
      Replacement replacement) {
    long uncountedPence = uncountedPence(transfers);
    long paymentsPence = paidPence() + uncountedPence;
    // The rest of the refund finds the account as the replacement leaves it.
    SaleParts sold = account().sold().minus(replacement.offSale());
    long restOfPaymentsPence = paymentsPence - replacement.pence();
    long restOfUncountedPence = Math.max(0, uncountedPence - replacement.pence());
    long duePence = sold.totalPence() - Math.max(0, restOfPaymentsPence - restOfUncountedPence);
    long surplusPence =
        returnedFirstPence(restOfPaymentsPence - sold.totalPence(), restOfUncountedPence);
    List<Credit.Line> taken = refundable(lines);
    long exact = exactly(transfers, taken, 0, surplusPence, paymentsPence);
    SaleParts named = priceOf(taken).share(exact);
    // Stripe can report more than is left of the payments, but only what was paid for comes off.
    long byAmount =
        isAutomatic
            ? 0
            : Math.min(exact - replacement.pence(), restOfPaymentsPence)
                - named.totalPence()
                - surplusPence;
    SaleParts paidFor = sold.minus(named).minus(unpaid(sold, duePence));
    SaleParts offSale = replacement.offSale().plus(named).plus(paidFor.share(byAmount));
    return refunding(cause, transfers, taken, 0, offSale, exact);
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
  private void follow(Cause cause, Transfer before, Transfer now, boolean isAutomatic) {
    List<Transfer> transfers = List.of(before.reversed(), now);
    boolean isOwed = now.method() == ReportedPaymentMethod.UNPAID;
    if (Transfer.sum(transfers) == 0) {
      EntryKind kind = isOwed ? EntryKind.REFUND_FAILED : EntryKind.REFUND_REPAID;
      post(List.of(Entry.moving(cause, kind, transfers)));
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
    countPortions(refundedPortions, lines, -1);

    SaleParts sold = standing().plus(back);
    // While these portions were refunded, the reversal of another refund could not restore them.
    boolean restoresLines = !lines.isEmpty() && !keepsLinesFree;
    long soldPence =
        restoresLines
            ? Math.max(sold.totalPence() + unrestoredPence, paidPence() + pence)
            : Math.max(0, sold.totalPence());
    SaleParts restored = sold.within(unrefunded(), soldPence);
    long blockedPence = sold.within(goods.prices(), soldPence).totalPence() - restored.totalPence();
    // What a removal or a refund by line has taken over since was an overpayment too.
    knownSurplusPence += Math.max(0, sold.totalPence() - restored.totalPence());
    unrestoredPence = blockedPence + (restoresLines ? 0 : unrestoredPence);
    Credit credit =
        credit(-pence, lines, back.byRate().plus(repaid).negated(), refund.credit.number());
    SaleParts added = restored.minus(standing());
    List<Sale> sales = account().sold().postings(restate(restored));
    add(new Entry(cause, EntryKind.REFUND_CANCELLED, sales, List.of(transfer), credit));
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
}
