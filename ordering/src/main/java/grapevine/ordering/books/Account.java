package grapevine.ordering.books;

import grapevine.ordering.migration.OldBooks;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * The entries of one order, and the sums of their postings. Entries are only ever added, and only
 * by {@link PostingRules}. Not thread-safe while they are.
 */
public final class Account {
  private final List<Entry> entries = new ArrayList<>();
  private final List<Transfer> payments = new ArrayList<>();
  private final Map<ReportedPaymentMethod, Long> left = new EnumMap<>(ReportedPaymentMethod.class);
  private SaleParts sold = SaleParts.NONE;
  private SaleParts credited = SaleParts.NONE;
  private int creditNotes;
  private int issuedNotes;
  private boolean zeroNotesWaitForSequence;
  private long paymentRoundingPence;
  private long refundRoundingPence;
  private long owedPence;

  Account() {}

  /** In the sequence in which they were posted. */
  public List<Entry> entries() {
    return Collections.unmodifiableList(entries);
  }

  /** The transfers by which the customer has paid, without those that were reversed. */
  public List<Transfer> payments() {
    return Collections.unmodifiableList(payments);
  }

  /** The same without the online payment. */
  public List<Transfer> paymentsAtDoor() {
    return payments.stream().filter(it -> it.payment() != ReportedPaymentMethod.ONLINE).toList();
  }

  /** What is left of a payment after its refunds. A refund that has failed counts too. */
  public long leftOf(ReportedPaymentMethod payment) {
    return left.getOrDefault(payment, 0L);
  }

  /**
   * What the refunds promise, less what has really gone back. It is negative if the provider has
   * paid out more than they explain.
   */
  public long owedPence() {
    return owedPence;
  }

  /** What is left of all payments but the online one. */
  long leftAtDoorPence() {
    return leftOf(ReportedPaymentMethod.CASH)
        + leftOf(ReportedPaymentMethod.CARD_AT_DOOR)
        + leftOf(ReportedPaymentMethod.AT_DOOR);
  }

  /** What is sold, without the rounding of cash. */
  public SaleParts sold() {
    return sold;
  }

  /** What the credit notes have taken off the receipt. */
  SaleParts credited() {
    return credited;
  }

  int creditNotes() {
    return creditNotes;
  }

  /** Whether people may see this note. Otherwise a concurrent update can still change it. */
  public boolean isIssued(Credit credit) {
    return credit.number() <= issuedNotes;
  }

  public boolean hasUnissuedNotes() {
    return issuedNotes < creditNotes;
  }

  /** What the payments were more than their price, because cash is rounded. */
  public long paymentRoundingPence() {
    return paymentRoundingPence;
  }

  /** What the payments that are left exceed their price by. */
  public long roundingPence() {
    return paymentRoundingPence + refundRoundingPence;
  }

  /** From now on, a note with a total of 0 is issued only when the sequence is fixed. */
  void letNotesWait() {
    zeroNotesWaitForSequence = true;
  }

  void fixSequence() {
    letNotesWait();
    issuedNotes = creditNotes;
  }

  void add(Entry entry) {
    if (entry.kind() != EntryKind.SALE && !entry.hasPostings()) {
      return;
    }
    entries.add(entry);
    if (entry.kind() != EntryKind.CASH_ROUNDING) {
      sold = sold.plus(SaleParts.of(entry.sales()));
    } else if (entry.cause().refundId() == null) {
      paymentRoundingPence += SaleParts.of(entry.sales()).totalPence();
    } else {
      refundRoundingPence += SaleParts.of(entry.sales()).totalPence();
    }
    // A transfer that has its own rounding leaves none of it in its payment.
    refundRoundingPence -= Transfer.sumOfRounding(entry.transfers());
    if (entry.credit() != null) {
      credited = credited.plus(SaleParts.of(entry.credit().sales()));
      creditNotes = Math.max(creditNotes + 1, entry.credit().number());
      if (entry.credit().number() < creditNotes) {
        OldBooks.renumberNote(entries, entry.credit().number(), creditNotes);
      }
      // An older refund has fixed no sequence, so the note of an older change was shown at once.
      if (entry.credit().pence() != 0 || !zeroNotesWaitForSequence) {
        issuedNotes = creditNotes;
      }
    }
    // A dispute is between the restaurant and a bank, so the customer owes nothing for it.
    if (entry.kind() == EntryKind.DISPUTE || entry.kind() == EntryKind.DISPUTE_WON) {
      return;
    }
    for (Transfer transfer : entry.transfers()) {
      left.merge(transfer.payment(), transfer.settledPence(), Long::sum);
      owedPence -= transfer.method() == ReportedPaymentMethod.UNPAID ? transfer.pence() : 0;
      if (entry.kind() == EntryKind.PAYMENT && !payments.remove(transfer.reversed())) {
        payments.add(transfer);
      }
    }
  }
}
