package grapevine.database;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.Hash128;
import grapevine.common.Json;
import grapevine.common.region.Region;
import grapevine.common.release.FeatureLevel;
import grapevine.ordering.Answer;
import grapevine.ordering.BusinessDay;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.Operation;
import grapevine.ordering.Query;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.accounts.Viewer;
import grapevine.ordering.answer.QueryCaches;
import grapevine.ordering.answer.QueryEngine;
import grapevine.ordering.audit.AuditedOperation;
import grapevine.ordering.books.EntryKind;
import grapevine.ordering.cluster.RaiseFeatureLevel;
import grapevine.ordering.execution.OrderingState;
import grapevine.ordering.orders.ActorRole;
import grapevine.ordering.orders.CorrectSale;
import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.OrderCommand;
import grapevine.ordering.orders.OrderCommandKind;
import grapevine.ordering.orders.OrderReader;
import grapevine.ordering.orders.OrderStatus;
import grapevine.ordering.orders.QuotedLine;
import grapevine.ordering.orders.RefundOrder;
import grapevine.ordering.orders.Refundable;
import grapevine.ordering.orders.RefundableLine;
import grapevine.ordering.orders.RemoveOrderItems;
import grapevine.ordering.payments.CheckoutParameters;
import grapevine.ordering.payments.MarkRefundRepaid;
import grapevine.ordering.payments.Payment;
import grapevine.ordering.payments.ProviderStatus;
import grapevine.ordering.payments.RecordProviderStatus;
import grapevine.ordering.payments.Refund;
import grapevine.ordering.payments.RefundedLine;
import grapevine.ordering.payments.SyncPaymentWithOrder;
import grapevine.ordering.places.OpenDataMode;
import grapevine.ordering.restaurants.BuiltInCatalogueSearch;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.ReadView;
import grapevine.ordering.state.RowsOnDisk;
import grapevine.ordering.state.TableRowReader;
import grapevine.ordering.takings.CreditNote;
import grapevine.ordering.takings.GetTakings;
import grapevine.ordering.takings.LedgerAmounts;
import grapevine.ordering.takings.LedgerEntry;
import grapevine.ordering.takings.LedgerQuery;
import grapevine.ordering.takings.OrderLedger;
import grapevine.protocol.LogRecord;
import grapevine.protocol.Payload;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Random orders go through random refunds, corrections, failures and disputes. Each step may be
 * made from an outdated view of the order, and with a clock that is behind, as concurrent ones are.
 */
class OrderLedgerTest {
  private static final int STEPS = 8;
  private static final String ORDER = Samples.orderId("sold");
  private static final String RESTAURANT = "r1";
  private static final Viewer OPERATOR = new Viewer("boss", "boss", Role.OPERATOR);
  private static final long HOUR = 3_600_000;

  @Test
  void any_series_of_refunds_returns_at_most_what_was_paid_and_a_full_one_leaves_no_tax() {
    requireLives(50);
  }

  @Test
  @Tag("long")
  void the_same_holds_for_many_seeds() {
    requireLives(400);
  }

  @Test
  void a_refund_in_the_dashboard_replaces_the_part_of_a_failed_one_that_it_covers() {
    for (int seed = 0; seed < 10; seed++) {
      new Life(new SplittableRandom(seed), true).refundAllAndMoreInTheDashboard();
    }
  }

  private static void requireLives(int seeds) {
    Set<EntryKind> seen = EnumSet.noneOf(EntryKind.class);
    for (int seed = 0; seed < seeds; seed++) {
      try {
        SplittableRandom random = new SplittableRandom(seed);
        new Life(random, random.nextBoolean()).run().forEach(entry -> seen.add(entry.kind()));
      } catch (AssertionError failed) {
        throw new AssertionError("seed " + seed, failed);
      }
    }
    assertThat(EnumSet.complementOf(EnumSet.copyOf(seen)))
        .containsExactly(
            EntryKind.REFUND_UNEXPLAINED,
            EntryKind.SETTLEMENT,
            EntryKind.CASH_HANDED_IN,
            EntryKind.ADJUSTMENT,
            EntryKind.CASH_ROUNDING,
            EntryKind.AMENDMENT,
            EntryKind.TIP);
  }

  /** One order in one replica manager. */
  private static final class Life {
    private final SplittableRandom random;
    private final OrderingState state = new OrderingState(RowsOnDisk.NONE, 0, 0, row -> {});
    private final QueryEngine engine =
        new QueryEngine(
            Samples.ME, BuiltInCatalogueSearch.builtIn(), new QueryCaches(), OpenDataMode.OFFLINE);
    private final Map<String, ProviderStatus.Refunded> atProvider = new LinkedHashMap<>();
    private final boolean isOnline;
    private List<ProviderStatus.Dispute> disputes = List.of();
    private Refundable outdated;
    private long now = Universe.NOW;
    private long causal;
    private long forced;
    private long paidPence;

    Life(SplittableRandom random, boolean isOnline) {
      this.random = random;
      this.isOnline = isOnline;
    }

    /** Grapevine hears of the dashboard's refund before it hears that its own has failed. */
    void refundAllAndMoreInTheDashboard() {
      force(new RaiseFeatureLevel(FeatureLevel.FLOOR));
      sell();
      long soldTax = sum(entries()).taxPence();
      long pence = order().balance().refundablePence();
      refund(pence, null);
      String id = payment().refunds().get(payment().refunds().size() - 1).id();
      atProvider.put(id, new ProviderStatus.Refunded(id, pence, Refund.State.PENDING, now));
      atProvider.put("re_1", new ProviderStatus.Refunded("re_1", 30, Refund.State.DONE, now));
      tell(ProviderStatus.Stage.TAKEN);
      atProvider.put(id, new ProviderStatus.Refunded(id, pence, Refund.State.FAILED, now));
      tell(ProviderStatus.Stage.TAKEN);

      assertThat(sum(entries()).grossPence()).isZero();
      assertThat(notes().items().stream().mapToLong(CreditNote::taxPence).sum()).isEqualTo(soldTax);
    }

    List<LedgerEntry> run() {
      force(new RaiseFeatureLevel(FeatureLevel.FLOOR));
      sell();
      long soldTax = sum(entries()).taxPence();
      assertThat(soldTax).isEqualTo(order().breakdown().taxPence());
      outdated = notes().refundable();
      List<LedgerEntry> entries = entries();
      for (int step = 0; step < STEPS; step++) {
        now += random.nextLong(30 * HOUR);
        step();
        List<LedgerEntry> longer = entries();
        assertThat(longer).as("no entry changes").startsWith(entries.toArray(LedgerEntry[]::new));
        entries = longer;
        requireBounds(sum(entries));
        requireSameTax(soldTax, sum(entries));
      }
      sync();
      if (order().balance().refundablePence() > 0) {
        refund(order().balance().refundablePence(), null);
      }

      LedgerAmounts end = sum(entries());
      assertThat(end.rates()).isEmpty();
      assertThat(List.of(end.grossPence(), end.taxPence(), end.tipPence())).containsOnly(0L);
      long disputed =
          disputes.stream().filter(it -> it.withdrawsMoney()).mapToLong(it -> it.pence()).sum();
      assertThat(end.outstandingPence()).isEqualTo(disputed - order().balance().owedPence());
      requireCreditNotes(soldTax);
      requireTakings(end);
      return entries();
    }

    private void requireBounds(LedgerAmounts left) {
      assertThat(left.grossPence()).isBetween(0L, order().totalPence());
      assertThat(left.unratedPence()).isNotNegative();
      assertThat(left.tipPence()).isNotNegative();
      for (LedgerAmounts.Rate rate : left.rates()) {
        assertThat(rate.grossPence()).isPositive();
        assertThat(rate.taxPence()).isEqualTo(rate.rate().taxIn(rate.grossPence()));
      }
      assertThat(notes().items().stream().mapToLong(CreditNote::totalPence).sum())
          .isLessThanOrEqualTo(paidPence);
    }

    /** The credit notes lag behind the ledger only while a correction is not repaid. */
    private void requireSameTax(long soldTax, LedgerAmounts left) {
      List<CreditNote> notes = notes().items();
      if (notes.stream().mapToLong(CreditNote::totalPence).sum() == paidPence - left.grossPence()) {
        assertThat(notes.stream().mapToLong(CreditNote::taxPence).sum())
            .isEqualTo(soldTax - left.taxPence());
      }
    }

    private void requireCreditNotes(long soldTax) {
      List<CreditNote> notes = notes().items();
      assertThat(notes.stream().mapToLong(CreditNote::totalPence).sum()).isEqualTo(paidPence);
      assertThat(notes).allMatch(note -> note.overpaidPence() == 0);
      assertThat(notes.stream().mapToLong(CreditNote::taxPence).sum()).isEqualTo(soldTax);
    }

    /** The index finds every entry on its day. */
    private void requireTakings(LedgerAmounts end) {
      String first = BusinessDay.at(Universe.NOW, Region.byDefault().zone()).date().toString();
      int days = 3 * STEPS;
      assertThat(
              askInSteps(new GetTakings(RESTAURANT, OPERATOR, first, days, now))
                  .takings()
                  .ledger()
                  .totals())
          .isEqualTo(end);
      assertThat(
              askInSteps(
                      new LedgerQuery.ListLedgerEntries(
                          RESTAURANT, OPERATOR, first, days, 100, null, now))
                  .page()
                  .items())
          .containsExactlyInAnyOrderElementsOf(entries());
    }

    /** Each step reads one piece, and finds the others in the cache. */
    private <A extends Answer> A askInSteps(Query<A> report) {
      Answer answer = new LedgerQuery.UnfinishedReport();
      for (int step = 0; answer instanceof LedgerQuery.UnfinishedReport; step++) {
        assertThat(step).isLessThan(100);
        answer = ask(new LedgerQuery.ReadReportStep(report, 1));
      }
      A inOneStep = ask(report);
      assertThat(answer).isEqualTo(inOneStep);
      return inOneStep;
    }

    private void sell() {
      Payload placed = Payload.of(orderJson());
      state.executeAgain(Samples.record(Samples.ME, ++causal, "sold", lamport(), placed));
      if (isOnline) {
        sync();
        tell(ProviderStatus.Stage.HELD);
      }
      if (random.nextInt(3) == 0) {
        make(new RemoveOrderItems(ORDER, fewer(), null, now));
      }
      make(new OrderCommand(ORDER, null, ActorRole.RESTAURANT, OrderCommandKind.READY, null, now));
      sync();
      paidPence = order().totalPence();
      tell(ProviderStatus.Stage.TAKEN);
      make(
          new OrderCommand(
              ORDER,
              null,
              ActorRole.RESTAURANT,
              OrderCommandKind.COLLECT,
              null,
              now,
              null,
              null,
              null,
              isOnline ? true : null));
    }

    /** In the format of level 6, which has a rate for each dish that states one. */
    private String orderJson() {
      List<String> lines = new ArrayList<>();
      List<String> rates = new ArrayList<>();
      long subtotal = 0;
      for (int line = 0, count = 2 + random.nextInt(4); line < count; line++) {
        int quantity = 1 + random.nextInt(3);
        long price = line == 0 ? 500 + random.nextInt(900) : random.nextInt(900);
        subtotal += quantity * price;
        lines.add(
            Json.text(
                new QuotedLine("i" + line, "Dish", quantity, price, quantity * price, List.of())));
        if (random.nextInt(5) > 0) {
          rates.add("'i" + line + "':" + List.of("20", "13.5", "5", "0").get(random.nextInt(4)));
        }
      }
      long discount = random.nextInt(400);
      long fee = random.nextInt(300);
      long tip = random.nextInt(200);
      return """
          {'op':'place-order','orderId':'%s','customerId':'c','requestHash':%s,'placedAtMillis':%s,\
          'restaurantId':'r1','restaurantName':'Oak','service':'COLLECTION','lines':%s,\
          'subtotalPence':%s,'discountPence':%s,'deliveryFeePence':%s,'serviceFeePence':0,\
          'tipPence':%s,'totalPence':%s,'billing':{'method':'%s','account':'','returnUrl':'u',\
          'vat':{'number':'GB1','name':'Oak','deliveryPercent':20,'percents':{%s}}}}"""
          .formatted(
              ORDER,
              Json.text(new Hash128(1, 2)),
              now,
              lines,
              subtotal,
              discount,
              fee,
              tip,
              subtotal - discount + fee + tip,
              isOnline ? "ONLINE" : "CASH",
              String.join(",", rates))
          .replace('\'', '"');
    }

    /** The first line stays, because an order without food is cancelled instead. */
    private List<RemoveOrderItems.RemainingQuantity> fewer() {
      int line = 1 + random.nextInt(order().lines().size() - 1);
      return List.of(new RemoveOrderItems.RemainingQuantity(line, random.nextInt(2)));
    }

    private void step() {
      Refundable current = notes().refundable();
      Refundable seen = random.nextInt(4) == 0 ? outdated : current;
      outdated = current;
      switch (random.nextInt(12)) {
        case 0, 1, 2 -> refund(1 + random.nextLong(1 + seen.pence() / 2), null);
        case 3, 4, 5 -> refundLine(seen);
        case 6, 7 -> correct(new RemoveOrderItems(ORDER, fewer(), "Missing", clock(), true));
        case 8 -> {
          if (random.nextInt(3) == 0) {
            correct(
                new OrderCommand(
                    ORDER, null, ActorRole.OPERATOR, OrderCommandKind.CANCEL, "No", clock()));
          }
        }
        default -> changeAtProvider();
      }
      if (random.nextBoolean()) {
        sync();
      }
    }

    private void refundLine(Refundable seen) {
      if (seen.lines().isEmpty() || seen.overpaidPence() > 0) {
        return;
      }
      RefundableLine line = seen.lines().get(random.nextInt(seen.lines().size()));
      int quantity = 1 + random.nextInt(line.quantity());
      List<RefundedLine> lines = List.of(new RefundedLine(line.line(), quantity));
      if (line.priceOf(quantity) > 0
          && refund(line.priceOf(quantity), new RefundOrder.ByLine(lines, seen.journalItems()))) {
        LedgerAmounts refunded = entries().get(entries().size() - 1).amounts();
        assertThat(refunded.grossPence()).isEqualTo(-line.priceOf(quantity));
        assertThat(refunded.rates()).as("only the line's rate").hasSizeLessThan(2);
        assertThat(refunded.tipPence()).isZero();
      }
    }

    private boolean refund(long pence, RefundOrder.ByLine lines) {
      long atDoor = order().balance().collectedPence();
      return force(
          new RefundOrder(
              ORDER,
              RESTAURANT,
              "f" + forced,
              pence,
              atDoor,
              ActorRole.RESTAURANT,
              "Cold",
              clock(),
              lines));
    }

    private void correct(Operation event) {
      String id = Hash128.of(Samples.callId("f" + (forced + 1))).hex();
      force(new AuditedOperation(id, "boss", now, new CorrectSale(id, RESTAURANT, event)));
    }

    private void changeAtProvider() {
      if (!isOnline) {
        return;
      }
      List<Refund.State> ends =
          List.of(Refund.State.DONE, Refund.State.FAILED, Refund.State.CANCELLED);
      for (Refund refund : payment().refunds()) {
        if (refund.state() == Refund.State.WANTED) {
          Refund.State end = ends.get(random.nextInt(ends.size()));
          atProvider.put(
              refund.id(), new ProviderStatus.Refunded(refund.id(), refund.pence(), end, now));
        } else if (refund.state() == Refund.State.FAILED) {
          force(new MarkRefundRepaid(ORDER, refund.id(), clock()));
        }
      }
      String status =
          List.of("warning_needs_response", "under_review", "won").get(random.nextInt(3));
      disputes = List.of(new ProviderStatus.Dispute("dp", paidPence / 2, status, now));
      tell(ProviderStatus.Stage.TAKEN);
    }

    private void tell(ProviderStatus.Stage stage) {
      ProviderStatus said =
          stage == ProviderStatus.Stage.TAKEN
              ? ProviderStatus.taken(
                  "cs", "pi", paidPence, List.copyOf(atProvider.values()), disputes)
              : new ProviderStatus("cs", stage, null, "pi", 0, List.of(), null);
      force(new RecordProviderStatus(ORDER, said, List.of(), false, clock()));
    }

    /** Lets the payment record follow the order, which makes the automatic refunds. */
    private void sync() {
      if (!isOnline) {
        return;
      }
      OrderStatus status = found().exactStatus();
      long total = found().placed().totalPence();
      Long due = status.isLost() ? 0 : order().totalPence();
      force(
          new SyncPaymentWithOrder(
              RESTAURANT,
              new CheckoutParameters(ORDER, "", total, "Oak", "u", now, now),
              payment() == null ? null : payment().decidedFor(),
              forced,
              status.compareTo(OrderStatus.READY) < 0 ? null : due,
              clock()));
    }

    private long clock() {
      return now - random.nextLong(2) * random.nextLong(40 * HOUR);
    }

    private void make(Operation event) {
      Payload payload = Payload.of(Json.bytes(event));
      state.executeAgain(Samples.record(Samples.ME, ++causal, "c" + causal, lamport(), payload));
    }

    private boolean force(Operation operation) {
      LogRecord record = Samples.forced(++forced, "f" + forced, lamport(), operation);
      return Samples.resultOf(state.decide(record)) instanceof ForcedResult.Done;
    }

    private long lamport() {
      return causal + forced;
    }

    private CommittedState committed() {
      return new CommittedState(
          TableRowReader.NONE,
          new ReadView(
              OneReplica.SEEN, List.of(), state.sequence(), 0, state.level(), state.recent()));
    }

    private OrderReader.Found found() {
      try {
        return OrderReader.once(committed()).find(ORDER).orElseThrow();
      } catch (CommittedState.Outdated impossible) {
        throw new AssertionError(impossible);
      }
    }

    private Order order() {
      return found().order();
    }

    private Payment payment() {
      return found().paying().book();
    }

    private List<LedgerEntry> entries() {
      return new OrderLedger(found().account(), Region.byDefault().zone()).entries();
    }

    private LedgerQuery.FoundCreditNotes notes() {
      return ask(new LedgerQuery.GetCreditNotes(ORDER, OPERATOR));
    }

    @SuppressWarnings("unchecked") // Every query gets its own kind of answer.
    private <A extends Answer> A ask(Query<A> query) {
      try {
        Payload answer = engine.answer(Payload.of(Json.bytes(query)), committed()).answer();
        return (A) Json.readOwn(answer.bytes(), Answer.class);
      } catch (CommittedState.Outdated impossible) {
        throw new AssertionError(impossible);
      }
    }

    private static LedgerAmounts sum(List<LedgerEntry> entries) {
      return entries.stream()
          .map(LedgerEntry::amounts)
          .reduce(LedgerAmounts.ZERO, LedgerAmounts::plus);
    }
  }
}
