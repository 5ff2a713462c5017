package grapevine.database;

import grapevine.common.Hash128;
import grapevine.ordering.Causes;
import grapevine.ordering.Operation;
import grapevine.ordering.Query;
import grapevine.ordering.Service;
import grapevine.ordering.Subjects;
import grapevine.ordering.orders.Actor;
import grapevine.ordering.orders.Billing;
import grapevine.ordering.orders.PayAtDoor;
import grapevine.ordering.orders.PlaceOrder;
import grapevine.ordering.orders.QuotedLine;
import grapevine.ordering.orders.RefundOrder;
import grapevine.ordering.outbox.Attempt;
import grapevine.ordering.outbox.Batch;
import grapevine.ordering.outbox.Cause;
import grapevine.ordering.outbox.EndAction;
import grapevine.ordering.outbox.TakeAction;
import grapevine.ordering.payments.AskProvider;
import grapevine.ordering.payments.Checkout;
import grapevine.ordering.payments.CompareNow;
import grapevine.ordering.payments.Comparison;
import grapevine.ordering.payments.FollowOrder;
import grapevine.ordering.payments.MarkRepaid;
import grapevine.ordering.payments.MoneyCase;
import grapevine.ordering.payments.NoteCase;
import grapevine.ordering.payments.NoteComparison;
import grapevine.ordering.payments.NoteStatement;
import grapevine.ordering.payments.PaymentMethod;
import grapevine.ordering.payments.Refund;
import grapevine.ordering.payments.Statement;
import grapevine.ordering.payments.TickOff;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.ListRange;
import grapevine.ordering.state.Listing;
import grapevine.protocol.CallId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** How to make the operations of payments and of the outbox. */
final class PaymentKinds {
  /** The call id of the order that {@link #paidOrder} places. */
  static final CallId PAID = Samples.callId("paid");

  private static final String PAID_ORDER = Universe.orderId(PAID);
  private static final String RESTAURANT = Universe.RESTAURANTS.get(0);
  private static final List<String> REFUNDS = List.of("f0", "f1");
  private static final List<PaymentMethod> AT_DOOR =
      List.of(PaymentMethod.CASH, PaymentMethod.CARD_AT_DOOR);
  private static final long PENCE = 900;
  private static final MoneyCase SECOND =
      new MoneyCase(MoneyCase.Kind.SECOND_PAYMENT, "pi_2", PENCE, "HELD");

  private PaymentKinds() {}

  static void addTo(Map<Class<? extends Operation>, OperationKinds.Generator> all) {
    all.put(Batch.class, (some, call) -> new Batch(List.of(follow(some), take(some), end(some))));
    all.put(TakeAction.class, (some, call) -> take(some));
    all.put(EndAction.class, (some, call) -> end(some));
    all.put(FollowOrder.class, (some, call) -> follow(some));
    all.put(NoteStatement.class, (some, call) -> note(some));
    all.put(AskProvider.class, (some, call) -> new AskProvider(order(some), some.millis()));
    all.put(MarkRepaid.class, (some, call) -> new MarkRepaid(order(some), some.pick(REFUNDS)));
    all.put(
        NoteCase.class,
        (some, call) -> new NoteCase(order(some), SECOND, some.chance(0.3), some.millis()));
    all.put(
        TickOff.class,
        (some, call) ->
            new TickOff(order(some), SECOND.id(), some.chance(0.5) ? RESTAURANT : null));
    all.put(
        CompareNow.class,
        (some, call) -> new CompareNow(some.chance(0.8) ? "" : "acct_1", some.millis()));
    all.put(
        NoteComparison.class,
        (some, call) ->
            new NoteComparison(
                new Comparison(
                    some.chance(0.8) ? "" : "acct_1",
                    new Comparison.Report(some.millis(), 0, some.below(3), 0, 0, List.of(), 0),
                    null)));
    all.put(
        PayAtDoor.class,
        (some, call) -> new PayAtDoor(order(some), some.pick(AT_DOOR), some.millis()));
    all.put(
        RefundOrder.class,
        (some, call) ->
            new RefundOrder(
                order(some),
                RESTAURANT,
                Hash128.of(call).base32(),
                100L + some.below(2),
                some.chance(0.5) ? PENCE : 0,
                Actor.RESTAURANT,
                some.text(),
                some.millis()));
  }

  static Billing billing(Universe some) {
    if (some.chance(0.7)) {
      return null;
    }
    return some.chance(0.5) ? online() : new Billing(some.pick(AT_DOOR), null, null, null);
  }

  /** An online order. With {@link #paidBook}, it has a past that chance would seldom give it. */
  static Operation paidOrder() {
    return new PlaceOrder(
        PAID_ORDER,
        Samples.CUSTOMER,
        new Hash128(1, 2),
        Universe.NOW,
        RESTAURANT,
        "The Bun",
        Service.COLLECTION,
        null,
        List.of(new QuotedLine("i0", "Soup", 1, PENCE, PENCE, List.of())),
        PENCE,
        0,
        0,
        0,
        0,
        PENCE,
        null,
        null,
        null,
        null,
        null,
        null,
        null,
        null,
        null,
        online(),
        null);
  }

  /** The money was taken, a refund has failed, and the action is taken or done. */
  static Operation paidBook(Universe some) {
    List<Operation> steps = new ArrayList<>();
    steps.add(new FollowOrder(RESTAURANT, checkout(PAID_ORDER), null, 0, null, Universe.NOW));
    steps.add(new TakeAction(actionOf(PAID_ORDER), 0, "rm1", Universe.NOW));
    Statement said = statement(Statement.Stage.TAKEN, REFUNDS.get(0), Refund.State.FAILED);
    steps.add(new NoteStatement(PAID_ORDER, said, List.of(), false, Universe.NOW));
    if (some.chance(0.5)) {
      steps.add(new NoteCase(PAID_ORDER, SECOND, false, Universe.NOW));
    }
    if (some.chance(0.5)) {
      steps.add(new EndAction(actionOf(PAID_ORDER), 1, Attempt.done(null), Universe.NOW));
    }
    return new Batch(steps);
  }

  /** No query shows the lists that the outbox works through. */
  static String outboxLists(CommittedState state) throws CommittedState.Outdated {
    List<Listing> all = new ArrayList<>();
    for (Cause cause : Causes.ALL) {
      all.addAll(state.listed(ListRange.all(cause.list()), Query.MAX_LIMIT));
    }
    all.addAll(state.listed(ListRange.all(Subjects.ofWantedActions()), Query.MAX_LIMIT));
    all.addAll(state.listed(ListRange.all(Subjects.ofTakenActions()), Query.MAX_LIMIT));
    return "outbox -> " + all;
  }

  private static Billing online() {
    return new Billing(PaymentMethod.ONLINE, "", "https://shop.invalid/", null);
  }

  private static String order(Universe some) {
    return some.chance(0.5) ? PAID_ORDER : some.order();
  }

  private static String actionOf(String order) {
    return "pay-" + order;
  }

  private static Checkout checkout(String order) {
    return new Checkout(
        order, "", PENCE, "The Bun", "https://shop.invalid/", Universe.NOW, Universe.NOW);
  }

  private static Operation take(Universe some) {
    return new TakeAction(
        actionOf(order(some)), some.below(2), "rm" + some.below(2), some.millis());
  }

  private static Operation end(Universe some) {
    Attempt attempt =
        some.chance(0.5) ? Attempt.done(null) : Attempt.failed(some.text(), some.millis());
    return new EndAction(actionOf(order(some)), 1, attempt.finding(note(some)), some.millis());
  }

  private static Operation follow(Universe some) {
    Long before = some.chance(0.5) ? null : Long.valueOf(0);
    Long due = some.chance(0.5) ? null : Long.valueOf(PENCE * some.below(2));
    return new FollowOrder(
        RESTAURANT, checkout(order(some)), before, some.below(3), due, some.millis());
  }

  private static NoteStatement note(Universe some) {
    Statement said =
        statement(
            some.pick(List.of(Statement.Stage.values())),
            some.pick(REFUNDS),
            some.pick(List.of(Refund.State.DONE, Refund.State.FAILED)));
    return new NoteStatement(order(some), said, List.of(), some.chance(0.2), some.millis());
  }

  private static Statement statement(Statement.Stage stage, String refund, Refund.State state) {
    boolean isTaken = stage == Statement.Stage.TAKEN;
    List<Statement.Refunded> refunds =
        isTaken ? List.of(new Statement.Refunded(refund, 100, state, Universe.NOW)) : List.of();
    return new Statement("cs_1", stage, null, "pi_1", isTaken ? PENCE : 0, refunds, null);
  }
}
