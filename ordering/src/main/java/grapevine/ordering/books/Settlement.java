package grapevine.ordering.books;

import static grapevine.ordering.books.ReportedPaymentMethod.ONLINE;
import static grapevine.ordering.books.ReportedPaymentMethod.UNPAID;
import static java.util.Objects.requireNonNull;

import grapevine.ordering.books.Entry.Cause;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * What follows when a manager settles a surprise from the provider by naming the order's price.
 * What the customer has really paid beyond that price goes back, unless a dispute covers it, and
 * what they have paid less is due. It changes no account.
 */
@NullMarked
public final class Settlement {
  /**
   * @param soldPence the order's price
   * @param refundPence what goes back to the customer now
   * @param duePence what the customer still has to pay. Negative if staff have to give back money
   *     from the door
   */
  public record Outcome(long soldPence, long refundPence, long duePence) {}

  private final PostingRules rules;
  private final Account account;
  private final long disputedPence;
  private final long keptDuePence;

  /** The credit notes that a higher price withdraws, in full or in part. */
  private final List<Credit> reversedNotes = new ArrayList<>();

  /** How many portions of each line are still refunded without those notes. */
  private final Map<Integer, Integer> refundedPortions;

  /** What those notes had refunded as a tip, and is sold again. */
  private long withdrawnTipPence;

  private final SaleParts sold;

  /**
   * @param unpaid the ids of the refunds that the provider has not paid
   * @param disputedPence what the customer's bank has taken back, which is not paid out again
   * @param isOpen whether somebody may be collecting what is due, so nothing is set off against it
   * @param pricePence is cut to the price of what the order contains
   */
  public Settlement(
      PostingRules rules, Set<String> unpaid, long disputedPence, boolean isOpen, long pricePence) {
    keptDuePence = isOpen ? Math.max(0, rules.openPence()) : 0;
    this.disputedPence = disputedPence;
    this.rules = rules;
    account = rules.account();
    SaleParts before = account.sold();
    // A lower price spares the dishes that nobody has paid for yet.
    SaleParts paidFor = before.minus(rules.unpaid(before, rules.openPence()));
    SaleParts wanted = before.minus(paidFor.share(before.totalPence() - pricePence));
    refundedPortions = new TreeMap<>(rules.refundedPortions);
    for (Entry refund : withdrawable(unpaid)) {
      SaleParts back =
          SaleParts.of(refund.sales()).negated().share(pricePence - wanted.totalPence());
      if (back.totalPence() > 0) {
        Credit note = requireNonNull(refund.credit());
        reversedNotes.add(note);
        withdrawnTipPence += Math.min(note.namedTipPence(), back.tip().totalPence());
        PostingRules.countPortions(refundedPortions, note.lines(), -1);
        // A removal may have taken over a part of the note, which leaves more for the next one.
        wanted = wanted.plus(back).within(most(), wanted.totalPence() + back.totalPence());
      }
    }
    boolean stays = rules.isCancelled() || pricePence == before.totalPence();
    sold = stays ? before : wanted.within(most(), pricePence);
  }

  private SaleParts most() {
    long tipPence = rules.refundedTipPence() - withdrawnTipPence;
    return rules.goodsWithout(refundedPortions).withoutTip(tipPence);
  }

  public Outcome outcome() {
    long surplusPence = surplusPence();
    return new Outcome(
        sold.totalPence(),
        Math.max(0, surplusPence - disputedPence),
        openPence(account.owedPence() - surplusPence));
  }

  /** What the customer has really paid online beyond the new price. */
  private long surplusPence() {
    return rules.onlineShareOf(
        keptDuePence - openPence(account.owedPence()),
        account.leftOf(ONLINE) + account.owedPence());
  }

  private long openPence(long moreOnlinePence) {
    return sold.totalPence() - Math.max(0, rules.paidPence(moreOnlinePence));
  }

  /**
   * Earlier credit notes stand for the money that is paid again, so the new note has only the rest.
   * What is newly due gets no note. What a dispute covers stays owed, because the bank can still
   * return it.
   *
   * @param method how the money goes back
   */
  public Entry entry(Cause cause, ReportedPaymentMethod method) {
    Outcome outcome = outcome();
    long coveredPence = surplusPence() - outcome.refundPence;
    List<Transfer> transfers =
        Stream.of(
                Transfer.returning(ONLINE, UNPAID, coveredPence - account.owedPence()),
                Transfer.returning(ONLINE, method, outcome.refundPence))
            .filter(it -> it.pence() != 0)
            .toList();
    SaleParts offSale = account.sold().minus(sold);
    long newlyDuePence = Math.max(0, outcome.duePence - Math.max(0, rules.openPence()));
    long pence = surplusPence() - account.owedPence() - newlyDuePence;
    Credit note =
        rules.credit(
            pence,
            reversedNotes.stream().flatMap(it -> it.lines().stream()).toList(),
            rules.credited(offSale, pence),
            reversedNotes.isEmpty() ? null : reversedNotes.get(0).number());
    List<Sale> sales = account.sold().postings(offSale.negated());
    boolean needsNote = pence != 0 || !sales.isEmpty();
    return new Entry(
        cause,
        EntryKind.SETTLEMENT,
        sales,
        transfers,
        needsNote ? note.withTip(-withdrawnTipPence) : null);
  }

  /** The entries of these refunds whose notes stand. The one that has failed last comes first. */
  private Deque<Entry> withdrawable(Set<String> refundIds) {
    Map<String, Entry> standing = new HashMap<>();
    Deque<Entry> found = new ArrayDeque<>();
    for (Entry entry : account.entries()) {
      String id = entry.cause().refundId();
      Integer reversed = entry.credit() == null ? null : entry.credit().reverses();
      found.removeIf(it -> Objects.equals(reversed, requireNonNull(it.credit()).number()));
      if (entry.kind() == EntryKind.REFUND && refundIds.contains(id)) {
        standing.put(id, entry);
      } else if (entry.kind() == EntryKind.REFUND_FAILED && standing.containsKey(id)) {
        found.push(standing.remove(id));
      }
    }
    return found;
  }
}
