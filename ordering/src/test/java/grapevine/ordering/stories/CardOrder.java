package grapevine.ordering.stories;

import static grapevine.ordering.stories.StoryShop.NOW;
import static grapevine.ordering.stories.StoryShop.ORDER;
import static java.util.Objects.requireNonNull;

import grapevine.common.Hash128;
import grapevine.common.release.FeatureLevel;
import grapevine.ordering.ForcedOperation;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;
import grapevine.ordering.IndexEntry;
import grapevine.ordering.Operation;
import grapevine.ordering.OperationKind;
import grapevine.ordering.orders.OrderAccount;
import grapevine.ordering.orders.OrderProgress;
import grapevine.ordering.orders.OrderReader;
import grapevine.ordering.orders.OrdersNeedingPaymentSync;
import grapevine.ordering.orders.ParsedOrderRow;
import grapevine.ordering.outbox.Action;
import grapevine.ordering.outbox.AttemptResult;
import grapevine.ordering.payments.MoneyJournal;
import grapevine.ordering.payments.Payment;
import grapevine.ordering.payments.PaymentPerformer;
import grapevine.ordering.payments.PaymentProvider;
import grapevine.ordering.state.OperationRow;
import grapevine.protocol.CallId;
import grapevine.protocol.Dot;
import grapevine.protocol.MemberId;
import grapevine.protocol.Payload;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * One order as the product holds it: its events, its payment record and its journal. The product's
 * own rules decide every update. Unlike a {@link StoryReplica}, it keeps objects and writes no
 * JSON, which lets a search try millions of steps.
 */
@NullMarked
final class CardOrder implements ForcedState {
  private static final String PAYMENT_KEY = Payment.key(ORDER);
  private static final String JOURNAL_KEY = MoneyJournal.key(ORDER);
  private static final String ACTION_KEY = Action.key("pay-" + ORDER);
  private static final MemberId MEMBER = new MemberId("rm1", 1);
  private static final IndexEntry INDEXED =
      new IndexEntry(OperationKind.ORDER_EVENT, 0L, null, NOW);

  private OrderProgress progress;
  private @Nullable MoneyJournal journal;

  /** Whether the outbox has to call Stripe. */
  boolean needsStripe;

  int level = FeatureLevel.KNOWN;

  private @Nullable OrderAccount account;

  CardOrder(OrderProgress progress) {
    this.progress = progress;
  }

  CardOrder copy() {
    CardOrder copy = new CardOrder(progress);
    copy.journal = journal;
    copy.needsStripe = needsStripe;
    copy.account = account;
    copy.level = level;
    return copy;
  }

  OrderProgress progress() {
    return progress;
  }

  Payment payment() {
    return progress.paying().book();
  }

  OrderAccount account() {
    if (account == null) {
      account = progress.account(Optional.ofNullable(journal));
    }
    return account;
  }

  OrderReader.Found found() {
    return new OrderReader.Found(progress.order(account(), true, 1), progress, account(), 0);
  }

  /** Executes a causal update. */
  void make(Hash128 id, Operation event) {
    add(id, event, MEMBER);
  }

  /** False if the update is refused or superseded. */
  boolean force(Hash128 id, ForcedOperation update) {
    ForcedResult result = update.decide(this);
    if (update.getsRow(result)) {
      add(id, update.wrapped() == null ? update : update.wrapped(), MemberId.FORCED);
    }
    return result instanceof ForcedResult.Done;
  }

  /** The update with which the payment record would now follow the order; null if it has. */
  @Nullable ForcedOperation nextSync() {
    return progress.isPaymentBehind()
        ? OrdersNeedingPaymentSync.update(account(), level(), NOW)
        : null;
  }

  /** Makes the calls that the payment record asks for, and returns the update that reports them. */
  ForcedOperation call(PaymentProvider stripe) {
    Action action = Action.wanted(payment().task(), NOW);
    AttemptResult result =
        new PaymentPerformer(stripe)
            .perform(
                action,
                payment(),
                () -> MoneyJournal.in(this, payment().orderId()),
                this::eventRows,
                NOW);
    return (ForcedOperation) result.findings().get(0);
  }

  @Override
  public <T> Optional<T> find(String key, Class<T> type) {
    Record fact = key.equals(PAYMENT_KEY) ? payment() : key.equals(JOURNAL_KEY) ? journal : null;
    return Optional.ofNullable(type.cast(fact));
  }

  /** The other facts, such as the payment issues, are read by no decision about money. */
  @Override
  public void keep(String key, Record fact) {
    if (fact instanceof Payment payment) {
      OperationRow row = row(progress.placed().order(), 0, MemberId.FORCED);
      progress =
          progress.after(new ParsedOrderRow(row.callId(), row, null, null, null, payment, null));
      account = null;
    } else if (fact instanceof MoneyJournal longer) {
      journal = longer;
      account = null;
    }
    needsStripe |= key.equals(ACTION_KEY);
  }

  @Override
  public int level() {
    return level;
  }

  @Override
  public Optional<byte[]> get(String key) {
    throw new UnsupportedOperationException(key);
  }

  @Override
  public void put(String key, byte[] fact) {
    throw new UnsupportedOperationException(key);
  }

  private void add(Hash128 id, Operation event, MemberId origin) {
    long newest =
        progress.events().stream().mapToLong(OrderProgress.Event::lamport).max().orElse(0);
    OperationRow row = row(id.toCallId(), newest + 1, origin);
    CallId order = requireNonNull(progress.placed().order());
    progress = progress.after(new ParsedOrderRow(order, row, event, null, null, null, null));
    account = null;
  }

  private List<OperationRow> eventRows() {
    return progress.events().stream().map(it -> row(it.callId(), it.lamport(), MEMBER)).toList();
  }

  private static OperationRow row(CallId id, long lamport, MemberId origin) {
    return new OperationRow(0, id, INDEXED, lamport, 0, Payload.EMPTY, new Dot(origin, 1));
  }
}
