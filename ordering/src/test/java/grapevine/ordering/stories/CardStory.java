package grapevine.ordering.stories;

import static grapevine.ordering.stories.StoryShop.NOW;
import static grapevine.ordering.stories.StoryShop.ORDER;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.Hash128;
import grapevine.common.release.FeatureLevel;
import grapevine.ordering.ForcedOperation;
import grapevine.ordering.Operation;
import grapevine.ordering.books.Balance;
import grapevine.ordering.books.Entry;
import grapevine.ordering.books.PostingRules;
import grapevine.ordering.books.Sale;
import grapevine.ordering.books.Settlement;
import grapevine.ordering.books.Transfer;
import grapevine.ordering.orders.ActorRole;
import grapevine.ordering.orders.AmendOrder;
import grapevine.ordering.orders.CorrectSale;
import grapevine.ordering.orders.Correction;
import grapevine.ordering.orders.CorrectionRules;
import grapevine.ordering.orders.HandOverRequest;
import grapevine.ordering.orders.IssuedReceipt;
import grapevine.ordering.orders.OrderCommand;
import grapevine.ordering.orders.OrderCommandKind;
import grapevine.ordering.orders.OrderQuery;
import grapevine.ordering.orders.OrderReader;
import grapevine.ordering.orders.OrderStatus;
import grapevine.ordering.orders.PayAtDoor;
import grapevine.ordering.orders.PaymentPart;
import grapevine.ordering.orders.RefundOrder;
import grapevine.ordering.orders.RemoveOrderItems;
import grapevine.ordering.orders.SettlementRules;
import grapevine.ordering.payments.InMemoryPaymentProvider;
import grapevine.ordering.payments.MarkRefundRepaid;
import grapevine.ordering.payments.Payment;
import grapevine.ordering.payments.PaymentMethod;
import grapevine.ordering.payments.PaymentProvider;
import grapevine.ordering.payments.ProviderStatus;
import grapevine.ordering.payments.RecordProviderStatus;
import grapevine.ordering.payments.Refund;
import grapevine.ordering.payments.RefundedLine;
import grapevine.ordering.payments.SettlePayment;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * An order that was paid online, after some {@link CardEvent}s: in the product, at Stripe and in
 * the model. After each event, the outbox does all that it can while something is late. A story
 * never changes once it is returned.
 */
@NullMarked
final class CardStory {
  private static final int COLA_LINE = 2;
  private static final int ROUNDS_MAX = 10;

  /** What is late. */
  enum Delay {
    NOTHING,
    CALLS,
    REPORT,
    REFUNDS,
    OUTBOX
  }

  private final Start start;
  private final AmendOrder juice;
  private final CardOrder order;
  private final List<CardEvent> events;
  private InMemoryPaymentProvider.Entry atStripe;
  private Customer customer;
  private Delay delay = Delay.NOTHING;

  /** The update that is held up: the outbox's own, or its report of Stripe's answer. */
  private @Nullable ForcedOperation lateUpdate;

  /** The newest causal updates, which that update has not seen. It counts as made before them. */
  private List<Consumer<Customer>> unseen = List.of();

  /** The model without those updates. */
  private Customer beforeUnseen;

  /** Whether the model copies the product, because older rules have made the books so far. */
  private boolean isFromOlderRules;

  /** The same story at feature level 12, while it is compared and has had no surprise. */
  private @Nullable CardStory atLevel12;

  private @Nullable String fault;

  /** The order is accepted, and paid as the start says. */
  private CardStory(Start start, Rules rules) {
    StoryReplica replica = StoryShop.accept(start, rules);
    this.start = start;
    juice = Staff.amendment(replica, StoryShop.line(Dish.JUICE, 1));
    order = new CardOrder(replica.order().progress());
    order.level = rules.level();
    isFromOlderRules = rules != Rules.CURRENT;
    atStripe = replica.atStripe();
    events = List.of();
    customer = new Customer();
    customer.dishesPence = Food.of(start).pence();
    customer.cardPence = customer.dishesPence;
    customer.colas = 2;
    beforeUnseen = customer;
  }

  private CardStory(CardStory before, CardEvent event) {
    start = before.start;
    juice = before.juice;
    order = before.order.copy();
    customer = before.customer.copy();
    events = Food.with(before.events, event);
    atStripe = before.atStripe;
    delay = before.delay;
    lateUpdate = before.lateUpdate;
    unseen = before.unseen;
    beforeUnseen = before.beforeUnseen;
    isFromOlderRules = before.isFromOlderRules;
  }

  static CardStory told(Rules rules, Start.Paying paying, CardEvent... events) {
    return continued(
        new CardStory(new Start(Start.Channel.WEBSITE, true, paying, 1, Dish.JUICE), rules),
        events);
  }

  static CardStory besideLevel12(Start.Paying paying) {
    CardStory story = told(Rules.CURRENT, paying);
    story.atLevel12 = told(Rules.LEVEL_12, paying);
    return story;
  }

  static CardStory continued(CardStory before, CardEvent... events) {
    CardStory story = before;
    for (CardEvent event : events) {
      story = requireNonNull(story.then(event), event.words);
      assertThat(story.fault()).as("%s", story).isNull();
    }
    return story;
  }

  /** Null if the event cannot happen now, or the product refuses it. */
  @Nullable CardStory then(CardEvent event) {
    CardStory next = new CardStory(this, event);
    try {
      if (!next.happen(event)) {
        return null;
      }
      next.runOutbox();
      if (next.isFromOlderRules) {
        next.copyBooksIntoModel();
      }
      if (next.delay == Delay.NOTHING && next.order.payment().surprises() != null) {
        next.report(CardRules.faultAtRest(next.customer, next.order, next.stripe()));
      }
      if (atLevel12 != null && !next.order.payment().isUnsettled()) {
        next.atLevel12 = atLevel12.then(event);
        boolean isSame = next.atLevel12 != null && next.atLevel12.books().equals(next.books());
        next.report(isSame ? null : "Level 12 has other books.");
      }
      return next;
    } catch (RuntimeException failure) {
      throw new AssertionError(next.toString(), failure);
    }
  }

  /** Without the ids of the entries, which count the items of the journal. */
  private List<Object> books() {
    Stream<Object> postings =
        entries().stream()
            .map(it -> Arrays.asList(it.kind(), it.sales(), it.transfers(), it.credit()));
    return List.of(postings.toList(), balance(), receipts());
  }

  /** A cancelled order hides its price, so the model goes on copying until the order reopens. */
  private void copyBooksIntoModel() {
    PostingRules rules = order.account().rules();
    Payment payment = order.payment();
    boolean isOpenHold = payment.stage() == ProviderStatus.Stage.HELD && payment.decision() == null;
    customer.cardPence = isOpenHold ? payment.heldPence() : payment.takePence();
    customer.promisedPence = customer.cardPence - rules.onlinePence();
    customer.doorPence = rules.paidAtDoorPence();
    setPriceInModel(rules.account().sold().totalPence());
    isFromOlderRules = payment.surprises() == null || customer.isCancelled || lateUpdate != null;
  }

  private void setPriceInModel(long pence) {
    customer.setPrice(
        pence, customer.colas - order.account().rules().refundablePortions(COLA_LINE));
  }

  List<CardEvent> events() {
    return events;
  }

  /** What the last event has got wrong, as a sentence; null if nothing. */
  @Nullable String fault() {
    return fault;
  }

  Balance balance() {
    return order.account().balance();
  }

  List<IssuedReceipt> receipts() {
    return order.account().receipts();
  }

  List<Entry> entries() {
    return order.account().account().entries();
  }

  /**
   * Equal for two stories that have the same model, the same state at Stripe, the same payment
   * record and the same postings, in whatever sequence those were made.
   */
  long key() {
    Payment payment = order.payment();
    long key = mix(delay.name().hashCode(), status().name().hashCode(), keyOf(customer));
    key = mix(key, order.needsStripe ? 1 : 0, order.progress().isPaymentBehind() ? 1 : 0);
    key =
        mix(key, String.valueOf(payment.decision()).hashCode(), payment.stage().name().hashCode());
    key = mix(key, stripe().stage().name().hashCode(), stripe().takenPence());
    key = mix(key, lateUpdate == null ? 0 : lateUpdateKey());
    key = mix(key, order.level, Objects.hashCode(payment.surprises()), isFromOlderRules ? 1 : 0);
    for (Refund refund : payment.refunds()) {
      key = mix(key, refund.id().hashCode(), refund.pence(), refund.state().name().hashCode());
    }
    for (ProviderStatus.Refunded made : stripe().refunds()) {
      key = mix(key, made.id().hashCode(), made.pence(), made.state().name().hashCode());
    }
    for (Entry entry : entries()) {
      key += keyOf(entry);
    }
    return key;
  }

  @Override
  public String toString() {
    String paid = start.paying() == Start.Paying.IDEAL ? "charged at once" : "held on a card";
    List<String> sentences = new ArrayList<>();
    sentences.add(CardRules.amount(Food.of(start).pence()) + " is " + paid);
    events.forEach(event -> sentences.add(event.words));
    return String.join("; ", sentences) + (fault == null ? "." : ". " + fault);
  }

  private boolean happen(CardEvent event) {
    return switch (event) {
      case READY -> ready();
      case REMOVE_COLA -> removeCola();
      case ADD_JUICE -> addJuice();
      case SWITCH_TO_DOOR -> switchToDoor();
      case HAND_OVER -> handOver(0);
      case HAND_OVER_WITH_TIP -> handOver(Step.TIP_PENCE);
      case REFUND_COLA -> refund(null, List.of(new RefundedLine(COLA_LINE, 1)), null);
      case REFUND_MORE_THAN_A_COLA -> refund(400L, null, null);
      case REFUND_IN_CASH -> refund(150L, null, PaymentMethod.CASH);
      case REFUND_ALL -> refund(null, null, null);
      case CANCEL -> cancel();
      case REOPEN -> reopen();
      case STRIPE_GOES_SILENT -> delay(Delay.CALLS);
      case ANSWER_IS_LATE -> delay(Delay.REPORT);
      case STRIPE_REFUSES -> delay(Delay.REFUNDS);
      case OUTBOX_STALLS -> delay(Delay.OUTBOX);
      case CATCH_UP -> catchUp(false);
      case CATCH_UP_WITHOUT_UPDATE -> lateUpdate != null && catchUp(true);
      case HOLD_EXPIRES -> atStripe(it -> it.lapse(stripe().checkoutId()));
      case DASHBOARD_REFUND -> refundInDashboard(30);
      case DASHBOARD_REFUND_MOST -> refundInDashboard(leftAtStripePence() - 150);
      case DASHBOARD_REFUND_ALL -> refundInDashboard(leftAtStripePence());
      case STOPPED_REFUND_IS_MADE -> atStripe(this::makeStoppedRefund);
      case REFUND_FAILS -> endRefund(sentRefunds().size() - 1, Refund.State.FAILED);
      case REFUND_IS_CANCELLED -> endRefund(0, Refund.State.CANCELLED);
      case REPAY -> repay();
      case SETTLE -> settle(true);
      case SETTLE_OTHERWISE -> settle(false);
      case UPGRADE -> upgrade();
      case OLD_RECORDS_ARE_SEARCHED -> searchOldRecords();
    };
  }

  private boolean ready() {
    return !status().isLost()
        && status().compareTo(OrderStatus.READY) < 0
        && command(OrderCommandKind.READY, ActorRole.RESTAURANT);
  }

  /** Until the hand-over it is a causal update, so it can also arrive after a cancellation. */
  private boolean removeCola() {
    if (customer.colas == 0 || status() == OrderStatus.CANCELLED_BY_OPERATOR) {
      return false;
    }
    boolean isCorrection = status() == OrderStatus.COMPLETED;
    List<RemoveOrderItems.RemainingQuantity> left =
        List.of(new RemoveOrderItems.RemainingQuantity(COLA_LINE, customer.colas - 1));
    RemoveOrderItems removal =
        new RemoveOrderItems(ORDER, left, null, NOW, isCorrection ? true : null)
            .madeAt(order.level);
    return isCorrection
        ? correct(removal, Customer::removeCola)
        : make(removal, Customer::removeCola);
  }

  /** After the hand-over or a cancellation, it is an amendment that has crossed it. */
  private boolean addJuice() {
    if (status() == OrderStatus.CANCELLED_BY_OPERATOR) {
      return false;
    }
    int number = (int) events.stream().filter(CardEvent.ADD_JUICE::equals).count();
    return make(
        new AmendOrder(
            ORDER,
            juice.restaurantId(),
            nextId().hex(),
            number,
            juice.lines(),
            juice.rates(),
            null,
            null,
            null,
            null,
            null,
            null,
            NOW),
        it -> it.dishesPence += Dish.JUICE.pence);
  }

  private boolean switchToDoor() {
    return !customer.paysAtDoor
        && make(new PayAtDoor(ORDER, PaymentMethod.CASH, NOW), it -> it.paysAtDoor = true);
  }

  /** The driver takes in cash what the order shows. The outbox need not have seen it as ready. */
  private boolean handOver(long tipPence) {
    if (status().isFinal()) {
      return false;
    }
    OrderReader.Found found = order.found();
    long pence = found.order().toCollectPence() + tipPence;
    List<PaymentPart> paid =
        pence == 0 ? null : List.of(new PaymentPart(PaymentMethod.CASH, pence));
    return make(
        new HandOverRequest(paid, tipPence, null)
            .command(found.order(), OrderCommandKind.DELIVER, ActorRole.COURIER, NOW),
        it -> {
          it.tipPence = tipPence;
          it.doorPence = pence;
        });
  }

  private boolean refund(
      @Nullable Long pence, @Nullable List<RefundedLine> lines, @Nullable PaymentMethod method) {
    if (balance().refundablePence() == 0) {
      return false;
    }
    Hash128 id = new Hash128(order.payment().refunds().size() + 1, 0);
    Correction request = new Correction.Refunding(pence, "Cold", lines, null, method, null);
    OrderQuery.PrepareCorrection command =
        new OrderQuery.PrepareCorrection(Staff.QUERY, id.hex(), request, NOW);
    if (!(CorrectionRules.decide(order.found(), command, StoryShop.REGION.zone()).update()
        instanceof RefundOrder refund)) {
      return false;
    }
    int known = order.payment().refunds().size();
    order.force(id, refund);
    unseen = List.of();
    long ofCardPence =
        order.payment().refunds().stream()
            .skip(known)
            .filter(it -> it.state() != Refund.State.BY_HAND || it.isRepaid())
            .mapToLong(Refund::pence)
            .sum();
    customer.getBack(ofCardPence, refund.pence() - ofCardPence, lines != null);
    return true;
  }

  /** Whoever may cancel the order at this point does. */
  private boolean cancel() {
    if (status().isLost()) {
      return false;
    }
    return switch (status()) {
      case ACCEPTED -> command(OrderCommandKind.CANCEL, ActorRole.CUSTOMER);
      case PREPARING, READY -> command(OrderCommandKind.CANCEL, ActorRole.RESTAURANT);
      case COMPLETED ->
          correct(
              new OrderCommand(ORDER, null, ActorRole.OPERATOR, OrderCommandKind.CANCEL, null, NOW),
              it -> it.isCancelled = true);
      default -> command(OrderCommandKind.CANCEL, ActorRole.OPERATOR);
    };
  }

  /** The cook overrules the customer, and the driver the cook. Nobody overrules the operator. */
  private boolean reopen() {
    return switch (status()) {
      case CANCELLED_BY_CUSTOMER -> command(OrderCommandKind.PREPARE, ActorRole.RESTAURANT);
      case CANCELLED_BY_RESTAURANT -> command(OrderCommandKind.PICK_UP, ActorRole.COURIER);
      default -> false;
    };
  }

  private boolean repay() {
    Optional<Refund> owed = refunds(it -> it.state() == Refund.State.FAILED).stream().findFirst();
    // It names no events, so an update that is held up still comes before those that it has missed.
    List<Consumer<Customer>> stillUnseen = unseen;
    owed.ifPresent(it -> force(new MarkRefundRepaid(ORDER, it.id(), NOW)));
    unseen = stillUnseen;
    return owed.isPresent();
  }

  /** From now on, the customer is promised just what Stripe and staff have given back. */
  private boolean settle(boolean byFirstChoice) {
    List<Settlement.Outcome> choices = prepareSettlement(null, null).offer().choices();
    if (choices.isEmpty()) {
      return false;
    }
    Settlement.Outcome choice = choices.get(byFirstChoice ? 0 : choices.size() - 1);
    PaymentMethod method = byFirstChoice ? PaymentMethod.ONLINE : PaymentMethod.CASH;
    long backPence =
        order
            .payment()
            .refundedPence(it -> it.isMade() || it.isRepaid() || it.state() == Refund.State.WANTED);
    SettlePayment update = (SettlePayment) prepareSettlement(choice.soldPence(), method).update();
    report(update.outcome().equals(choice) ? null : "The choice that was offered is refused.");
    assertThat(order.force(nextId(), update)).isTrue();
    unseen = List.of();
    customer.promisedPence = backPence + choice.refundPence();
    setPriceInModel(choice.soldPence());
    report(CardRules.faultOfSettlement(customer, order, choice.duePence()));
    return true;
  }

  private OrderQuery.PreparedPaymentSettlement prepareSettlement(
      @Nullable Long soldPence, @Nullable PaymentMethod method) {
    Payment.Surprises surprises = order.payment().surprises();
    String id = "s" + (surprises == null ? 0 : surprises.settlements());
    return new SettlementRules(order.account())
        .prepare(new OrderQuery.PreparePaymentSettlement(Staff.QUERY, id, soldPence, method, NOW));
  }

  private boolean upgrade() {
    boolean isPossible = order.level < FeatureLevel.KNOWN;
    order.level = FeatureLevel.KNOWN;
    return isPossible;
  }

  /** It finishes the upgrade first. */
  private boolean searchOldRecords() {
    upgrade();
    return order.payment().surprises() == null
        && order.force(nextId(), new RecordProviderStatus(ORDER, null, List.of(), false, NOW));
  }

  private boolean delay(Delay what) {
    boolean isPossible = delay == Delay.NOTHING;
    delay = what;
    return isPossible;
  }

  private boolean catchUp(boolean losesUpdate) {
    boolean isPossible = delay != Delay.NOTHING;
    if (lateUpdate != null && !losesUpdate) {
      List<Consumer<Customer>> later = unseen;
      customer = later.isEmpty() ? customer : beforeUnseen.copy();
      force(lateUpdate);
      later.forEach(change -> change.accept(customer));
    }
    // If a report is lost, its lease runs out and the call is made again.
    order.needsStripe |= losesUpdate && delay == Delay.REPORT;
    delay = Delay.NOTHING;
    lateUpdate = null;
    unseen = List.of();
    return isPossible;
  }

  /** Something happens at Stripe, and its webhook makes the outbox ask. */
  private boolean atStripe(Predicate<InMemoryPaymentProvider> event) {
    InMemoryPaymentProvider stripe = new InMemoryPaymentProvider(() -> NOW, atStripe);
    boolean hasHappened = event.test(stripe);
    atStripe = stripe.ledger().get(0);
    order.needsStripe = true;
    return hasHappened;
  }

  private boolean refundInDashboard(long pence) {
    return pence > 0 && atStripe(it -> it.refundAtProvider(stripe().checkoutId(), pence));
  }

  private long leftAtStripePence() {
    return stripe().takenPence() - CardRules.sentPence(stripe());
  }

  private boolean makeStoppedRefund(InMemoryPaymentProvider stripe) {
    for (Refund stopped : refunds(it -> it.countedPence() == 0)) {
      if (stripe().refunds().stream().noneMatch(made -> made.id().equals(stopped.id()))) {
        try {
          stripe.refund(atStripe.checkout(), stripe(), stopped, stopped.id());
          return true;
        } catch (PaymentProvider.Failure tooMuch) {
          return false;
        }
      }
    }
    return false;
  }

  /** The oldest first. */
  private List<ProviderStatus.Refunded> sentRefunds() {
    return stripe().refunds().stream().filter(ProviderStatus.Refunded::movesMoney).toList();
  }

  /**
   * @param index the refund's place in {@link #sentRefunds}
   */
  private boolean endRefund(int index, Refund.State state) {
    List<ProviderStatus.Refunded> sent = sentRefunds();
    return !sent.isEmpty()
        && atStripe(
            stripe -> {
              stripe.endRefund(stripe().checkoutId(), sent.get(index).id(), state);
              return true;
            });
  }

  private void runOutbox() {
    for (int round = 0; round < ROUNDS_MAX; round++) {
      boolean isStalled = delay == Delay.OUTBOX && lateUpdate != null;
      // The member that holds up its report also holds the lease, so nobody else calls Stripe.
      boolean isCutOff = delay == Delay.CALLS || (delay == Delay.REPORT && lateUpdate != null);
      ForcedOperation next = isStalled ? null : order.nextSync();
      boolean isHeldUp = delay == Delay.OUTBOX;
      if (next == null && order.needsStripe && !isCutOff) {
        next = callStripe();
        isHeldUp = delay == Delay.REPORT;
      }
      if (next == null) {
        return;
      } else if (isHeldUp) {
        lateUpdate = next;
      } else {
        force(next);
      }
    }
    report("The outbox does not come to rest.");
  }

  private ForcedOperation callStripe() {
    InMemoryPaymentProvider stripe = new InMemoryPaymentProvider(() -> NOW, atStripe);
    if (delay == Delay.REFUNDS) {
      stripe.nextWrite(InMemoryPaymentProvider.Fault.REFUND_REFUSED);
    }
    ForcedOperation report = order.call(stripe);
    atStripe = stripe.ledger().get(0);
    order.needsStripe = false;
    return report;
  }

  /** Decides an update of the outbox, and tells the model what it has charged and promised. */
  private void force(ForcedOperation update) {
    CardOrder earlier = order.copy();
    Payment before = order.payment();
    long chargedPence = customer.cardPence;
    order.force(nextId(), update);
    if (before.surprises() == null) {
      return;
    }
    // A late report is posted before the updates that it has missed, and can change their effect.
    if (update instanceof RecordProviderStatus && unseen.isEmpty()) {
      report(CardRules.faultOfReport(earlier, order));
    }
    String found = CardRules.follow(customer, before, order.payment());
    report(isFromOlderRules ? null : found);
    if (customer.cardPence != chargedPence || !before.refunds().equals(order.payment().refunds())) {
      unseen = List.of();
    }
  }

  private boolean command(OrderCommandKind kind, ActorRole by) {
    return make(
        new OrderCommand(ORDER, null, by, kind, null, NOW),
        it -> it.isCancelled = kind == OrderCommandKind.CANCEL);
  }

  /** A causal update, and what it means for the model. */
  private boolean make(Operation event, Consumer<Customer> change) {
    if (lateUpdate != null) {
      beforeUnseen = unseen.isEmpty() ? customer.copy() : beforeUnseen;
      unseen = Food.with(unseen, change);
    }
    change.accept(customer);
    order.make(nextId(), event);
    return true;
  }

  /** The same as an operator's forced update. */
  private boolean correct(Operation event, Consumer<Customer> change) {
    unseen = List.of();
    change.accept(customer);
    return order.force(nextId(), new CorrectSale(nextId().hex(), StoryShop.RESTAURANT, event));
  }

  private void report(@Nullable String found) {
    fault = fault == null ? found : fault;
  }

  private Hash128 nextId() {
    return new Hash128(mix(events.size()), 1);
  }

  private OrderStatus status() {
    return order.progress().status();
  }

  private ProviderStatus stripe() {
    return atStripe.statement();
  }

  private List<Refund> refunds(Predicate<Refund> which) {
    return order.payment().refunds().stream().filter(which).toList();
  }

  /** An update that is under way is known by what it would do now. */
  private long lateUpdateKey() {
    CardOrder after = order.copy();
    after.force(nextId(), requireNonNull(lateUpdate));
    Payment payment = after.payment();
    return mix(
        unseen.isEmpty() ? 0 : keyOf(beforeUnseen),
        String.valueOf(payment.decision()).hashCode(),
        payment.refundedPence(any -> true),
        payment.statement().refunds().size(),
        payment.refundedPence(it -> it.state() == Refund.State.FAILED),
        payment.stage().name().hashCode(),
        after.progress().isPaymentBehind() ? 1 : 0);
  }

  private static long keyOf(Customer it) {
    long key = mix(it.dishesPence, it.tipPence, it.goodwillPence, it.colas, it.refundedColas);
    return mix(key, it.doorPence, it.promisedPence, it.paysAtDoor ? 1 : 0, it.isCancelled ? 1 : 0);
  }

  private static long keyOf(Entry entry) {
    long key = entry.kind().name().hashCode();
    for (Sale sale : entry.sales()) {
      key = mix(key, sale.line() == null ? -9 : sale.line(), sale.grossPence());
    }
    for (Transfer transfer : entry.transfers()) {
      key =
          mix(
              key,
              transfer.payment().name().hashCode(),
              transfer.method().name().hashCode(),
              transfer.pence());
    }
    return mix(key);
  }

  static long mix(long... values) {
    long hash = 1;
    for (long value : values) {
      hash = (hash + value) * 0x9e3779b97f4a7c15L;
      hash ^= hash >>> 29;
    }
    return hash;
  }
}
