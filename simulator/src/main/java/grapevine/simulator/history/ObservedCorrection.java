package grapevine.simulator.history;

import grapevine.ordering.books.ReportedPaymentMethod;
import grapevine.ordering.books.Transfer;
import grapevine.ordering.orders.Correction;
import grapevine.ordering.orders.OrderPayment;
import grapevine.ordering.payments.MoneyJournal;
import grapevine.ordering.payments.PaymentMethod;
import grapevine.ordering.payments.RefundedLine;
import grapevine.protocol.CallId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/**
 * One request for a refund, a void or a correction of payments, and the responses that it got. A
 * double click or a lost race makes several forced updates of it, of which at most one may count.
 */
@NullMarked
public final class ObservedCorrection {
  private final Correction request;
  private final List<List<Transfer>> sent = new ArrayList<>();
  private final List<Long> followed = new ArrayList<>();
  private List<String> shownAmendments = List.of();
  private int unanswered;
  private boolean hasAnswer;
  private boolean isGranted;

  public ObservedCorrection(Correction request) {
    this.request = request;
  }

  public Correction request() {
    return request;
  }

  /** The ids of the amendments that were on the screen from which it was asked for. */
  public void showed(List<String> amendmentIds) {
    shownAmendments = amendmentIds;
  }

  boolean hasShown(String amendmentId) {
    return shownAmendments.contains(amendmentId);
  }

  /**
   * @param transfers how the update says that the money goes back
   */
  public void sent(List<Transfer> transfers) {
    sent.add(transfers);
    unanswered++;
  }

  /** The update names these events of the order, by their fingerprints, as coming before it. */
  public void follows(List<Long> events) {
    followed.addAll(events);
  }

  boolean hasFollowed(CallId event) {
    return followed.contains(MoneyJournal.fingerprint(event));
  }

  public void answered(boolean isDone) {
    unanswered--;
    hasAnswer = true;
    isGranted |= isDone;
  }

  /** The rules have made no update of it. */
  public void declined() {
    hasAnswer = true;
  }

  public boolean hasAnswer() {
    return hasAnswer && unanswered == 0;
  }

  public boolean isGranted() {
    return isGranted;
  }

  /** False if none of its updates can have had an effect. */
  public boolean mayCount() {
    return isGranted || unanswered > 0;
  }

  /** Whether the provider may refund this amount for it: all of it, or its online part. */
  boolean allowsOnline(long pence) {
    return mayCount()
        && !isByHand()
        && sent.stream().anyMatch(transfers -> onlinePence(transfers) == pence);
  }

  /** Whether it may have moved exactly this money. */
  boolean allows(List<Transfer> transfers) {
    return mayCount() && sent.stream().map(ObservedCorrection::moved).anyMatch(transfers::equals);
  }

  /** How much of its payment this part of the refund has settled, before cash was rounded. */
  long settledPence(OrderPayment.Refunded part) {
    return sent.stream()
        .flatMap(List::stream)
        .filter(it -> it.payment() == part.payment() && it.pence() == -part.pence())
        .mapToLong(it -> -it.settledPence())
        .min()
        .orElse(part.pence());
  }

  /** Whether staff have chosen to give the money back themselves. */
  boolean isByHand() {
    return request instanceof Correction.Refunding refund
        && refund.method() != null
        && refund.method() != PaymentMethod.ONLINE;
  }

  /** What it refunds as a tip. */
  long tipPence() {
    return request instanceof Correction.Refunding it
        ? Objects.requireNonNullElse(it.tipPence(), 0L)
        : 0;
  }

  int portionsOf(int line) {
    List<RefundedLine> lines = request instanceof Correction.Refunding it ? it.lines() : null;
    return Objects.requireNonNullElse(lines, List.<RefundedLine>of()).stream()
        .filter(it -> it.line() == line)
        .mapToInt(RefundedLine::quantity)
        .sum();
  }

  private static List<Transfer> moved(List<Transfer> transfers) {
    return transfers.stream()
        .map(it -> new Transfer(it.payment(), it.method(), it.driverId(), it.pence()))
        .toList();
  }

  private static long onlinePence(List<Transfer> transfers) {
    return -Transfer.sum(
        transfers.stream().filter(it -> it.method() == ReportedPaymentMethod.ONLINE).toList());
  }
}
