package grapevine.standin;

import grapevine.standin.Payment.State;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * All payments in the stand-in, and Stripe's rules for them. The public methods simulate the
 * actions of customers, banks and dashboard users. Each method's {@code id} argument is the id of a
 * Checkout Session, a PaymentIntent or a Grapevine order. The methods throw a {@link
 * StripeApiException} if the payment's state does not allow the action. Thread-safe.
 *
 * <p>A payment with a local method or PayPal is charged at once. Its refunds are pending for two
 * seconds, fail while the balance is low, and are refused after 180 days.
 */
public final class Ledger {
  /** Beyond this, the oldest payment is forgotten. */
  static final int PAYMENTS_MAX = 150_000;

  static final long DAY_MILLIS = 24 * 60 * 60 * 1_000L;

  private static final int REFUNDS_MAX = 200;
  private static final int DISPUTES_MAX = 10;
  private static final int BANK_REFUND_DAYS_MAX = 180;

  private final SecureRandom random = new SecureRandom();
  private final LongSupplier clockMillis;
  private final WebhookEventSender events;
  private final PaymentStore store;
  private final LedgerFile journal;
  private final Set<String> activeMethods = new HashSet<>(PaymentMethods.OPTIONAL);
  private int opened;
  private volatile long leadMillis;
  private boolean isBalanceLow;
  private boolean hasManagedPayments;
  private boolean isManagedPaymentsUnknown;

  /** An object in a list, and the payment that it belongs to. */
  record Listed(String id, Payment payment) {}

  /**
   * @param file null if the ledger is kept in memory only
   */
  Ledger(LongSupplier clockMillis, WebhookEventSender events, Path file, int paymentsMax)
      throws IOException {
    this.clockMillis = clockMillis;
    this.events = events;
    store = new PaymentStore(paymentsMax);
    journal = file == null ? null : new LedgerFile(file, store);
  }

  /** The customer's card is accepted. */
  public synchronized Payment pay(String id) {
    return pay(id, PaymentMethods.CARD);
  }

  /**
   * @param method card, ideal, bancontact or paypal; the session must offer it
   */
  public synchronized Payment pay(String id, String method) {
    Payment paid = offering(method, id).tried(nowMillis(), method, true);
    boolean isHeld = paid.terms().holds() && !paid.byBank();
    return keep(
        isHeld ? paid : paid.ended(State.CAPTURED, paid.terms().pence()),
        isHeld ? "payment_intent.amount_capturable_updated" : "payment_intent.succeeded",
        "checkout.session.completed");
  }

  /** The customer's card is declined. The page stays open. */
  public synchronized Payment decline(String id) {
    return decline(id, PaymentMethods.CARD);
  }

  /** The card is declined, or the customer gives up at the bank. The page stays open. */
  public synchronized Payment decline(String id, String method) {
    return keep(
        offering(method, id).tried(nowMillis(), method, false), "payment_intent.payment_failed");
  }

  /** The bank ends a hold before its time. */
  public synchronized Payment lapse(String id) {
    return keep(in(State.HELD, id).ended(State.LAPSED, 0), "payment_intent.canceled");
  }

  /** Takes a second payment with the same metadata, which Grapevine has not asked for. */
  public synchronized Payment duplicate(String id) {
    Payment first = payment(id);
    Payment second =
        unpaid(first.account(), first.terms()).tried(nowMillis(), first.method(), true);
    return keep(second.ended(State.CAPTURED, first.terms().pence()), "payment_intent.succeeded");
  }

  public synchronized Payment refundInDashboard(String id, long pence) {
    return refund(id, pence, Map.of());
  }

  /**
   * Switches ideal, bancontact, paypal or sepa_debit on or off for new sessions. At first, all are
   * on.
   */
  public synchronized void setMethodActive(String method, boolean isActive) {
    if (isActive) {
      activeMethods.add(method);
    } else {
      activeMethods.remove(method);
    }
  }

  /** While the balance is low, new refunds to cards stay pending, and all others fail. */
  public synchronized void setBalanceLow(boolean isLow) {
    isBalanceLow = isLow;
  }

  /** As on some new accounts: Stripe is the seller in each session that does not opt out. */
  public synchronized void setManagedPayments(boolean isDefault) {
    hasManagedPayments = isDefault;
  }

  /** As if the API version refused the parameter {@code managed_payments} as unknown. */
  public synchronized void setManagedPaymentsUnknown(boolean isUnknown) {
    isManagedPaymentsUnknown = isUnknown;
  }

  /** The newest refund that has not failed yet fails. One that has succeeded can fail too. */
  public synchronized Payment failRefund(String id) {
    return endRefund(payment(id), made -> !made.isVoid(), "failed", "refund.failed");
  }

  /** Somebody cancels the newest refund in the dashboard. */
  public synchronized Payment cancelRefund(String id) {
    require(!payment(id).byBank(), null, "Only a refund to a card can be cancelled.");
    return endRefund(payment(id), made -> !made.isVoid(), "canceled", "refund.updated");
  }

  /** The newest pending refund succeeds. */
  public synchronized Payment finishRefund(String id) {
    return endRefund(payment(id), Payment.Refund::isPending, "succeeded", "refund.updated");
  }

  /** The customer disputes the whole payment. */
  public synchronized Payment dispute(String id) {
    return dispute(id, null);
  }

  /**
   * An open inquiry becomes a dispute. Otherwise a new dispute begins.
   *
   * @param pence null for the whole payment
   */
  public synchronized Payment dispute(String id, Long pence) {
    Payment payment = payment(id);
    Payment.Dispute last = payment.dispute();
    if (last == null || !last.isOpenInquiry()) {
      return beginDispute(id, "needs_response", pence);
    }
    return keep(
        payment.with(new Payment.Dispute("needs_response", last.atMillis(), pence, last.earlier())),
        "charge.dispute.updated");
  }

  /** The customer's bank asks about the payment, and takes no money. A full refund ends that. */
  public synchronized Payment inquire(String id) {
    return beginDispute(id, "warning_needs_response", null);
  }

  /**
   * @param isWon whether the restaurant keeps the money
   */
  public synchronized Payment closeDispute(String id, boolean isWon) {
    Payment payment = payment(id);
    Payment.Dispute open = payment.dispute();
    require(open != null && open.status().equals("needs_response"), null, "No dispute is open.");
    return keep(payment.with(open.in(isWon ? "won" : "lost")), "charge.dispute.closed");
  }

  /** Puts the clock forward: pages expire, holds lapse, and keys of idempotency are forgotten. */
  public synchronized void skip(Duration time) {
    leadMillis += time.toMillis();
    endOverdue();
  }

  public synchronized Payment payment(String id) {
    endOverdue();
    Payment payment = store.find(id);
    if (payment == null) {
      throw StripeApiException.missing(id);
    }
    return payment;
  }

  /** The oldest first. */
  public synchronized List<Payment> payments() {
    endOverdue();
    return List.copyOf(store.all());
  }

  /** The oldest first. It reads the whole ledger. */
  public List<Payment> paymentsOf(String orderId) {
    return payments().stream().filter(payment -> orderId.equals(payment.orderId())).toList();
  }

  /** How many payments were dropped since the start, because the ledger was full. */
  public synchronized long forgotten() {
    return store.forgotten();
  }

  long nowMillis() {
    return clockMillis.getAsLong() + leadMillis;
  }

  synchronized Set<String> activeMethods() {
    return Set.copyOf(activeMethods);
  }

  synchronized boolean hasManagedPayments() {
    return hasManagedPayments;
  }

  synchronized boolean isManagedPaymentsUnknown() {
    return isManagedPaymentsUnknown;
  }

  synchronized Payment open(String account, Payment.Terms terms) {
    return keep(unpaid(account, terms));
  }

  synchronized Payment expire(String id) {
    return keep(in(State.OPEN, id).ended(State.EXPIRED, 0), "checkout.session.expired");
  }

  /**
   * @param pence null for all
   */
  synchronized Payment capture(String id, Long pence) {
    Payment held = in(State.HELD, id);
    long captured = pence == null ? held.terms().pence() : pence;
    require(
        captured <= held.terms().pence(),
        "amount_too_large",
        "The amount is more than the authorized amount.");
    held.terms().rules().requireChargeable(captured);
    return keep(held.ended(State.CAPTURED, captured), "payment_intent.succeeded");
  }

  synchronized Payment cancel(String id) {
    return keep(in(State.HELD, id).ended(State.CANCELLED, 0), "payment_intent.canceled");
  }

  /**
   * @param pence null for all that is left
   */
  synchronized Payment refund(String id, Long pence, Map<String, String> metadata) {
    Payment payment = in(State.CAPTURED, id);
    long left = payment.capturedPence() - payment.refundedPence();
    long wanted = pence == null ? left : pence;
    require(
        payment.disputes().stream().allMatch(Payment.Dispute::allowsRefunds),
        "charge_disputed",
        "The charge is disputed, and cannot be refunded.");
    require(left > 0, "charge_already_refunded", "The charge has already been refunded.");
    require(
        wanted > 0 && wanted <= left,
        "amount_too_large",
        "Only " + payment.terms().rules().written(left) + " is left.");
    payment.terms().rules().requireWholeSteps(wanted);
    require(payment.refunds().size() < REFUNDS_MAX, null, "The charge has too many refunds.");
    require(
        !payment.byBank()
            || nowMillis() <= payment.paidAtMillis() + BANK_REFUND_DAYS_MAX * DAY_MILLIS,
        null,
        "The charge is older than " + BANK_REFUND_DAYS_MAX + " days, and cannot be refunded.");
    List<Payment.Refund> all = new ArrayList<>(payment.refunds());
    String refundId = "re_%s_%03d".formatted(payment.token(), all.size());
    String status = isBalanceLow || payment.byBank() ? "pending" : "succeeded";
    all.add(new Payment.Refund(refundId, wanted, status, nowMillis(), metadata));
    Payment after = keep(payment.with(all), "refund.created", "charge.refunded");
    if (isBalanceLow && payment.byBank()) {
      return failRefund(id);
    }
    return wanted == left && after.dispute() != null && after.dispute().isOpenInquiry()
        ? keep(after.with(after.dispute().in("warning_closed")), "charge.dispute.closed")
        : after;
  }

  /** As {@link PaymentStore#page}. */
  synchronized List<Listed> list(
      String account,
      PaymentStore.Kind kind,
      Payment only,
      String after,
      long sinceMillis,
      int size) {
    endOverdue();
    return store
        .page(account, kind, only, after, entry -> entry.atMillis() >= sinceMillis, size)
        .stream()
        .map(entry -> new Listed(entry.id(), store.find(entry.id())))
        .toList();
  }

  synchronized void endOverdue() {
    for (Payment due = store.overdue(nowMillis()); due != null; due = store.overdue(nowMillis())) {
      if (due.state() == State.OPEN) {
        keep(due.ended(State.EXPIRED, 0), "checkout.session.expired");
      } else if (due.state() == State.HELD) {
        keep(due.ended(State.LAPSED, 0), "payment_intent.canceled");
      } else {
        Payment.Refund oldest =
            due.refunds().stream().filter(Payment.Refund::isPending).findFirst().orElseThrow();
        endRefund(due, oldest::equals, "succeeded", "refund.updated");
      }
    }
  }

  synchronized void close() throws IOException {
    if (journal != null) {
      journal.close();
    }
  }

  private Payment beginDispute(String id, String status, Long pence) {
    Payment payment = in(State.CAPTURED, id);
    require(!payment.byBank(), null, "A payment by " + payment.method() + " cannot be disputed.");
    Payment.Dispute last = payment.dispute();
    require(last == null || !last.isOpen(), "charge_disputed", "A dispute is already open.");
    require(payment.disputes().size() < DISPUTES_MAX, null, "The charge has too many disputes.");
    return keep(
        payment.with(new Payment.Dispute(status, nowMillis(), pence, last)),
        "charge.dispute.created");
  }

  private Payment endRefund(
      Payment payment, Predicate<Payment.Refund> mayEnd, String status, String event) {
    List<Payment.Refund> all = new ArrayList<>(payment.refunds());
    int last = all.size() - 1;
    while (last >= 0 && !mayEnd.test(all.get(last))) {
      last--;
    }
    require(last >= 0, null, "The payment has no such refund.");
    Payment.Refund old = all.get(last);
    all.set(
        last, new Payment.Refund(old.id(), old.pence(), status, old.atMillis(), old.metadata()));
    Payment after = keep(payment.with(all));
    events.publish(event, after, all.get(last), nowMillis());
    return after;
  }

  /** A token begins with a number, which orders the payments of one millisecond in a list. */
  private Payment unpaid(String account, Payment.Terms terms) {
    HexFormat hex = HexFormat.of();
    String token = hex.toHexDigits(opened++) + hex.toHexDigits(random.nextLong());
    return new Payment(
        token, account, terms, nowMillis(), State.OPEN, null, null, 0, List.of(), null);
  }

  private Payment offering(String method, String id) {
    Payment open = in(State.OPEN, id);
    require(
        open.terms().methods().contains(method) && PaymentMethods.PAYABLE.contains(method),
        null,
        "Nobody can pay by " + method + " on this page.");
    return open;
  }

  private Payment in(State state, String id) {
    Payment payment = payment(id);
    require(
        payment.state() == state,
        state == State.OPEN ? null : "payment_intent_unexpected_state",
        "The payment is " + payment.state() + ", and this needs it to be " + state + ".");
    return payment;
  }

  private Payment keep(Payment payment, String... eventTypes) {
    if (journal != null) {
      journal.add(payment);
    }
    store.put(payment);
    List<Payment.Refund> refunds = payment.refunds();
    for (String type : eventTypes) {
      Payment.Refund newest = refunds.isEmpty() ? null : refunds.get(refunds.size() - 1);
      events.publish(type, payment, newest, nowMillis());
    }
    return payment;
  }

  private static void require(boolean isRight, String code, String otherwise) {
    if (!isRight) {
      throw StripeApiException.invalid(code, otherwise);
    }
  }
}
