package grapevine.ordering.payments;

import grapevine.common.region.Phrase;
import grapevine.ordering.cluster.StripeMode;
import grapevine.ordering.payments.ProviderStatus.Dispute;
import grapevine.ordering.payments.ProviderStatus.Refunded;
import grapevine.ordering.payments.ProviderStatus.Stage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * A strict fake payment provider for the simulator and for tests. The fake provider follows
 * Stripe's rules for authorizations, refunds and idempotency keys. The fake provider does not hide
 * the caller's mistakes: with a new idempotency key, it opens a second checkout page or makes a
 * second refund. Thread-safe.
 */
public final class InMemoryPaymentProvider implements PaymentProvider {

  private final LongSupplier nowMillis;
  // By the id of the checkout.
  private final Map<String, Entry> ledger = new LinkedHashMap<>();
  private final Map<String, StoredResponse> keys = new LinkedHashMap<>();
  private Consumer<String> changes = orderId -> {};
  private Fault fault = Fault.NONE;
  private volatile StripeMode mode = StripeMode.LIVE;

  /** One checkout page and the state of its payment. */
  public record Entry(CheckoutParameters checkout, ProviderStatus statement, long openedAtMillis) {
    private ProviderListPage.Line line(Refunded refund, Dispute dispute) {
      long pence = statement.stage() == Stage.HELD ? checkout.pence() : statement.takenPence();
      return new ProviderListPage.Line(
          checkout.orderId(), statement.paymentId(), statement.stage(), pence, refund, dispute);
    }
  }

  /** A failure to inject into a write call. */
  public enum Fault {
    NONE,
    /** Nothing is done, and the key keeps an error. */
    ERROR_BEFORE,
    /** The work is done, and yet the key keeps an error. */
    ERROR_AFTER,
    /** A refund waits for funds until {@link #endRefund}. Other writes go well. */
    REFUND_PENDING,
    /** A refund is refused, as during a dispute. Other writes go well. */
    REFUND_REFUSED
  }

  /**
   * @param answer null for an error
   */
  private record StoredResponse(List<Object> parameters, ProviderStatus answer) {}

  private interface Write {
    ProviderStatus make(Fault now) throws Failure;
  }

  public InMemoryPaymentProvider(LongSupplier nowMillis) {
    this.nowMillis = nowMillis;
  }

  /** A provider that has one page from another's {@link #ledger}, and has forgotten its keys. */
  public InMemoryPaymentProvider(LongSupplier nowMillis, Entry page) {
    this(nowMillis);
    ledger.put(page.statement.checkoutId(), page);
  }

  /** As if its key were replaced by one of this mode. */
  public void switchTo(StripeMode next) {
    mode = next;
  }

  @Override
  public StripeMode mode() {
    return mode;
  }

  @Override
  public synchronized ProviderStatus open(CheckoutParameters checkout, String key) throws Failure {
    return once(
        key,
        List.of("open", checkout),
        now -> {
          require(checkout.pence() >= checkout.minPence(), "The amount is too small.");
          String id = "cs_" + (ledger.size() + 1);
          String url = "https://pay.invalid/" + id;
          ProviderStatus open = new ProviderStatus(id, Stage.OPEN, url, null, 0, List.of(), null);
          ledger.put(id, new Entry(checkout, open, nowMillis.getAsLong()));
          return open;
        });
  }

  @Override
  public synchronized ProviderStatus read(CheckoutParameters checkout, String checkoutId)
      throws Failure {
    Entry entry = ledger.get(checkoutId);
    require(
        entry != null && entry.checkout.account().equals(checkout.account()),
        "This account has no such checkout.");
    return entry.statement;
  }

  @Override
  public synchronized ProviderStatus release(
      CheckoutParameters checkout, ProviderStatus openOrHeld, String key) throws Failure {
    return once(
        key,
        List.of("release", openOrHeld.checkoutId(), openOrHeld.stage()),
        now -> {
          ProviderStatus present = read(checkout, openOrHeld.checkoutId());
          // Closing a page and giving up a hold are different calls.
          require(isUndecided(present) && present.stage() == openOrHeld.stage(), tooLate(present));
          return move(present, Stage.RELEASED, 0);
        });
  }

  @Override
  public synchronized ProviderStatus take(
      CheckoutParameters checkout, ProviderStatus held, long pence, String key) throws Failure {
    return once(
        key,
        List.of("take", held.checkoutId(), pence),
        now -> {
          ProviderStatus present = read(checkout, held.checkoutId());
          require(present.stage() == Stage.HELD, tooLate(present));
          long heldPence = ledger.get(held.checkoutId()).checkout.pence();
          require(pence > 0 && pence <= heldPence, "That amount is not held.");
          require(pence >= checkout.minPence(), "The amount is too small.");
          return move(present, Stage.TAKEN, pence);
        });
  }

  @Override
  public synchronized ProviderStatus refund(
      CheckoutParameters checkout, ProviderStatus taken, Refund refund, String key) throws Failure {
    return once(
        key,
        List.of("refund", taken.checkoutId(), refund.id(), refund.pence()),
        now -> {
          ProviderStatus present = read(checkout, taken.checkoutId());
          require(
              now != Fault.REFUND_REFUSED
                  && present.disputes().stream().noneMatch(Dispute::withdrawsMoney),
              "This payment cannot be refunded now.");
          require(isLeft(present, refund.pence()), "That is more than is left of the payment.");
          Refund.State state =
              now == Fault.REFUND_PENDING ? Refund.State.PENDING : Refund.State.DONE;
          return add(present, refund.id(), refund.pence(), state);
        });
  }

  @Override
  public synchronized ProviderListPage list(
      String account, ProviderListPage.Kind what, long sinceMillis, String after) {
    List<ProviderListPage.Line> lines = new ArrayList<>();
    for (Entry entry : ledger.values()) {
      ProviderStatus present = entry.statement;
      if (!entry.checkout.account().equals(account) || present.paymentId() == null) {
        continue;
      }
      if (what == ProviderListPage.Kind.PAYMENTS && entry.openedAtMillis >= sinceMillis) {
        lines.add(entry.line(null, null));
      }
      present.refunds().stream()
          .filter(made -> what == ProviderListPage.Kind.REFUNDS && made.atMillis() >= sinceMillis)
          .forEach(made -> lines.add(entry.line(made, null)));
      present.disputes().stream()
          .filter(one -> what == ProviderListPage.Kind.DISPUTES && one.atMillis() >= sinceMillis)
          .forEach(one -> lines.add(entry.line(null, one)));
    }
    // Counted from the oldest, a page begins at the same place although lines were added.
    int end = after == null ? lines.size() : Integer.parseInt(after);
    int begin = Math.max(0, end - ProviderListPage.LINES_MAX);
    List<ProviderListPage.Line> page = lines.subList(begin, end);
    Collections.reverse(page);
    return new ProviderListPage(page, begin == 0 ? null : String.valueOf(begin));
  }

  /** The customer lets the money be held. False if the page is closed. */
  public synchronized boolean pay(String checkoutId) {
    ProviderStatus present = ledger.get(checkoutId).statement;
    if (present.stage() == Stage.OPEN) {
      move(present, Stage.HELD, 0);
    }
    return present.stage() == Stage.OPEN;
  }

  /** The customer pays by a method that knows no hold. False if the page is closed. */
  public synchronized boolean payAtOnce(String checkoutId) {
    Entry entry = ledger.get(checkoutId);
    boolean isOffered =
        entry.statement.stage() == Stage.OPEN && entry.checkout.localMethods() != null;
    if (isOffered) {
      String paymentId = checkoutId.replace("cs_", "pi_");
      keep(
          ProviderStatus.taken(checkoutId, paymentId, entry.checkout.pence(), List.of(), List.of())
              .withoutHold());
    }
    return isOffered;
  }

  /** An open page or a hold ends by itself. False if there is neither. */
  public synchronized boolean lapse(String checkoutId) {
    ProviderStatus present = ledger.get(checkoutId).statement;
    if (isUndecided(present)) {
      move(present, Stage.RELEASED, 0);
    }
    return isUndecided(present);
  }

  /** Somebody refunds in the provider's dashboard. False if so much is not left. */
  public synchronized boolean refundAtProvider(String checkoutId, long pence) {
    ProviderStatus present = ledger.get(checkoutId).statement;
    if (isLeft(present, pence)) {
      add(present, "re_" + (present.refunds().size() + 1), pence, Refund.State.DONE);
    }
    return isLeft(present, pence);
  }

  /** A refund arrives, fails or is cancelled. Even one that was done can fail. */
  public synchronized void endRefund(String checkoutId, String refundId, Refund.State state) {
    ProviderStatus present = ledger.get(checkoutId).statement;
    keep(
        present,
        present.refunds().stream()
            .map(
                made ->
                    made.id().equals(refundId) && made.movesMoney()
                        ? new Refunded(made.id(), made.pence(), state, made.atMillis())
                        : made)
            .toList(),
        present.disputes());
  }

  /** A dispute of a captured payment begins, or the dispute with the same id changes. */
  public synchronized void dispute(String checkoutId, Dispute dispute) {
    ProviderStatus present = ledger.get(checkoutId).statement;
    Map<String, Dispute> all = new LinkedHashMap<>();
    present.disputes().forEach(known -> all.put(known.id(), known));
    all.put(dispute.id(), dispute);
    keep(present, present.refunds(), List.copyOf(all.values()));
  }

  /** Applies to the next write that is not answered from its key. */
  public synchronized void nextWrite(Fault next) {
    fault = next;
  }

  /** As after a day. */
  public synchronized void forgetKeys() {
    keys.clear();
  }

  /** Sets who gets the order's id after each change of a page, as by a webhook. */
  public synchronized void onChange(Consumer<String> listener) {
    changes = listener;
  }

  /** The oldest first. */
  public synchronized List<Entry> ledger() {
    return List.copyOf(ledger.values());
  }

  /** One for each page that was opened for the order, the oldest first. */
  public synchronized List<ProviderStatus> statementsOf(String orderId) {
    return ledger.values().stream()
        .filter(entry -> entry.checkout.orderId().equals(orderId))
        .map(Entry::statement)
        .toList();
  }

  /** A repeat gets the first answer, however old that is. Refusals are not stored. */
  private ProviderStatus once(String key, List<Object> parameters, Write write) throws Failure {
    StoredResponse stored = keys.get(key);
    boolean isReplayed = stored != null;
    if (stored == null) {
      Fault now = fault;
      fault = Fault.NONE;
      ProviderStatus answer = now == Fault.ERROR_BEFORE ? null : write.make(now);
      stored = new StoredResponse(parameters, now == Fault.ERROR_AFTER ? null : answer);
      keys.put(key, stored);
    }
    if (!stored.parameters.equals(parameters)) {
      // No refusal: the first call may have moved money.
      throw new Failure("The key was used with other parameters.", false);
    }
    if (stored.answer == null) {
      throw new Failure(Phrase.of("The provider has had an error."), false, isReplayed);
    }
    return stored.answer;
  }

  private ProviderStatus move(ProviderStatus from, Stage stage, long takenPence) {
    boolean isHeld = stage == Stage.HELD;
    return keep(
        new ProviderStatus(
            from.checkoutId(),
            stage,
            null,
            isHeld ? from.checkoutId().replace("cs_", "pi_") : from.paymentId(),
            takenPence,
            List.of(),
            null));
  }

  private ProviderStatus add(ProviderStatus taken, String id, long pence, Refund.State state) {
    String reason = state == Refund.State.PENDING ? Refunded.INSUFFICIENT_FUNDS : null;
    Refunded made = new Refunded(id, pence, state, nowMillis.getAsLong(), reason);
    return keep(
        taken, Stream.concat(taken.refunds().stream(), Stream.of(made)).toList(), taken.disputes());
  }

  private ProviderStatus keep(
      ProviderStatus taken, List<Refunded> refunds, List<Dispute> disputes) {
    ProviderStatus changed =
        ProviderStatus.taken(
            taken.checkoutId(), taken.paymentId(), taken.takenPence(), refunds, disputes);
    return keep(taken.chargedAtOnce() == null ? changed : changed.withoutHold());
  }

  private ProviderStatus keep(ProviderStatus changed) {
    Entry before = ledger.get(changed.checkoutId());
    ledger.put(changed.checkoutId(), new Entry(before.checkout, changed, before.openedAtMillis));
    changes.accept(before.checkout.orderId());
    return changed;
  }

  private static boolean isUndecided(ProviderStatus present) {
    return present.stage() == Stage.OPEN || present.stage() == Stage.HELD;
  }

  private static boolean isLeft(ProviderStatus present, long pence) {
    long refunded =
        present.refunds().stream().filter(Refunded::movesMoney).mapToLong(Refunded::pence).sum();
    return pence > 0 && refunded + pence <= present.takenPence();
  }

  private static String tooLate(ProviderStatus present) {
    return "The payment is " + present.stage() + " by now.";
  }

  private static void require(boolean isRight, String otherwise) throws Failure {
    if (!isRight) {
      throw new Failure(otherwise, true);
    }
  }
}
