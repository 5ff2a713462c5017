package grapevine.simulator.client;

import grapevine.common.Hash128;
import grapevine.common.release.FeatureLevel;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.FulfilmentType;
import grapevine.ordering.Operation;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.TaxRate;
import grapevine.ordering.orders.BasketLine;
import grapevine.ordering.orders.ChargedPrices;
import grapevine.ordering.orders.Correction;
import grapevine.ordering.orders.Counter;
import grapevine.ordering.orders.HandOverRequest;
import grapevine.ordering.orders.LateSalePricing;
import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.OrderBillingTerms;
import grapevine.ordering.orders.OrderCommand;
import grapevine.ordering.orders.OrderQuery;
import grapevine.ordering.orders.OrderTiming;
import grapevine.ordering.orders.OrderTransition;
import grapevine.ordering.orders.PaymentPart;
import grapevine.ordering.orders.Quote;
import grapevine.ordering.orders.QuoteRequest;
import grapevine.ordering.orders.RemoveOrderItems;
import grapevine.ordering.orders.VoidTap;
import grapevine.ordering.payments.PaymentMethod;
import grapevine.ordering.payments.RecordEarlySale;
import grapevine.ordering.takings.LedgerEntry;
import grapevine.ordering.takings.ListEarlySale;
import grapevine.simulator.check.CoverageMark;
import grapevine.simulator.check.InvariantViolated;
import grapevine.simulator.client.SequentialClient.Request;
import grapevine.simulator.history.LedgerChecker;
import grapevine.simulator.history.ObservedAmendments;
import grapevine.simulator.history.ObservedCorrection;
import grapevine.simulator.history.ObservedSale;
import grapevine.simulator.world.SeededRandom;
import grapevine.simulator.world.VirtualTimeScheduler;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Sells at the counter and at tables in a {@link PaymentWorkload}. Sales are paid in parts and in
 * rounded cash, get and lose dishes, and are handed over ahead of their day, refunded, corrected
 * and voided. Replica managers price them, and {@link LedgerChecker} checks the books against what
 * the staff have done.
 */
@NullMarked
final class CounterStaff {
  static final int DAYS_AHEAD = 3;
  private static final long OLD_PRICE_MORE_PENCE = 30;
  private static final long OFFLINE_MILLIS = TimeUnit.MINUTES.toMillis(5);
  private static final int CASH_STEP = 5;
  private static final List<Long> RIGHT_TIPS_PENCE = List.of(0L, 20L, 33L, 120L);
  private static final int PIE_LINE = 1;
  private static final long PAUSE_MICROS = 200 * VirtualTimeScheduler.MILLI;
  private static final long SELLING_MICROS = 12 * PAUSE_MICROS;

  private final PaymentWorkload workload;
  private final SequentialClient till;
  private final SeededRandom random;
  private final SeededRandom colleague;

  // By order id.
  private final Map<String, ObservedSale> sales = new LinkedHashMap<>();
  private final Map<String, List<String>> knownAtHandOver = new LinkedHashMap<>();
  private final List<String> promised = new ArrayList<>();
  private boolean isOpen;

  CounterStaff(PaymentWorkload workload) {
    this.workload = workload;
    this.till = workload.client("till");
    this.random = till.random();
    this.colleague = random.fork("colleague");
  }

  void open() {
    Workload.inTurn(
        PieShop.opening(workload.addsTax(), workload.nowMillis()),
        (edit, then) -> till.update(request(edit.getClass().getSimpleName(), edit), then, () -> {}),
        () -> {
          isOpen = true;
          int count = workload.mix.counterSales();
          for (int i = 0; i < count; i++) {
            String key = "sale " + i;
            till.after(
                PAUSE_MICROS + SELLING_MICROS * i / count, () -> price(workload.beside(till), key));
          }
        });
  }

  /** Whether the shop has its menu and its rates. */
  boolean isOpen() {
    return isOpen;
  }

  /**
   * @param entries those of all orders
   */
  void inspect(LedgerChecker ledger, List<LedgerEntry> entries) {
    sales.forEach(
        (id, sale) -> {
          if (workload.finalAnswer(query(id)) instanceof OrderQuery.FoundOrder found) {
            Order order = found.order();
            sale.amendments().checkCounted(order);
            if (knownAtHandOver.containsKey(id)) {
              ObservedAmendments.checkCrossed(order, knownAtHandOver.get(id));
            }
            ledger.checkCounterSale(entries, order, sale);
            workload.inspectCreditNotes(id);
            workload.reachedIf(order.table() != null, CoverageMark.SOLD_AT_A_TABLE);
          } else if (promised.contains(id)) {
            throw new InvariantViolated("paid-without-food", "the sale " + id + " is lost");
          }
        });
  }

  private void price(SequentialClient staff, String key) {
    if (workload.isOver) {
      return;
    }
    long now = workload.nowMillis();
    boolean isAtTable = random.chance(0.4);
    Long wanted =
        !isAtTable && random.chance(0.4) ? now + TimeUnit.DAYS.toMillis(DAYS_AHEAD) : null;
    int teas = random.between(1, 4);
    QuoteRequest basket =
        new QuoteRequest(
            PaymentWorkload.RESTAURANT,
            FulfilmentType.COLLECTION,
            null,
            List.of(
                new BasketLine(PieShop.TEA, teas, List.of()),
                new BasketLine(PieShop.PIE, 1, List.of())),
            null,
            0);
    TaxRate rate = PieShop.rate(workload.addsTax(), isAtTable);
    Counter place = new Counter(isAtTable ? "7" : null);
    String id = DerivedIds.orderId(DerivedIds.callId(till.name, key));
    staff.check(
        new OrderQuery.PrepareOrder(
            id, till.name, basket, now, false, true, null, place.channel().inPerson()),
        answer -> {
          if (answer instanceof OrderQuery.PreparedOrder prepared && !workload.isOver) {
            LateSalePricing late = random.chance(0.3) ? late(basket, rate, prepared.quote()) : null;
            Quote quote = late == null ? prepared.quote() : late.quote(now);
            sales.put(id, new ObservedSale(rate, CASH_STEP, quote.lines(), PieShop.TEA_PENCE));
            long piePence = PieShop.PIE_PENCE + (late == null ? 0 : OLD_PRICE_MORE_PENCE);
            List<PaymentPart> payments =
                split(random, sale(id).withTax(teas * PieShop.TEA_PENCE + piePence), CASH_STEP);
            Counter counter = new Counter(place.table(), payments, null, till.name);
            sell(
                staff,
                key,
                late == null ? prepared : prepared.at(quote),
                counter,
                payments,
                wanted,
                late != null);
          }
        },
        () -> {});
  }

  /** A sale from a tablet that was offline, and had an older price for the pie. */
  private static LateSalePricing late(QuoteRequest basket, TaxRate rate, Quote menu) {
    List<ChargedPrices.Line> lines =
        List.of(
            new ChargedPrices.Line("Tea", List.of(), PieShop.TEA_PENCE, rate.taxes(), List.of()),
            new ChargedPrices.Line(
                "Pie",
                List.of(),
                PieShop.PIE_PENCE + OLD_PRICE_MORE_PENCE,
                rate.taxes(),
                List.of()));
    return new LateSalePricing(
        basket,
        new ChargedPrices(lines, 0, 0, 0, CASH_STEP, !rate.taxes().isEmpty(), List.of(), List.of()),
        menu);
  }

  private void sell(
      SequentialClient staff,
      String key,
      OrderQuery.PreparedOrder prepared,
      Counter counter,
      List<PaymentPart> payments,
      @Nullable Long wantedAtMillis,
      boolean isLate) {
    Hash128 hash = DerivedIds.callId(till.name, key);
    String id = DerivedIds.orderId(hash);
    long now = workload.nowMillis() - (isLate ? OFFLINE_MILLIS : 0);
    OrderBillingTerms billing =
        new OrderBillingTerms(
                PaymentPart.mainMethod(payments),
                null,
                null,
                prepared.vat(),
                prepared.quote().breakdown(),
                null,
                null,
                counter,
                CASH_STEP,
                null,
                null,
                null)
            .withCurrentRules();
    OrderTiming timing =
        OrderTiming.placed(
            prepared.quote().arrival(),
            wantedAtMillis == null ? null : Rfc3339.ofMillis(wantedAtMillis),
            now);
    Basket.Extras extras = new Basket.Extras(0, null, null, timing, null, null, null, true);
    Operation order =
        new Basket(
                PaymentWorkload.RESTAURANT,
                prepared.restaurantName(),
                FulfilmentType.COLLECTION,
                prepared.quote().lines())
            .order(id, till.name, hash, now, extras, billing, null);
    sale(id).isPaid(new ObservedSale.Paid(payments, 0));
    staff.update(
        new Request(hash, at -> order),
        () -> {
          promised.add(id);
          look(staff, id, seen -> serve(staff, seen, random.between(0, 3)));
        },
        () -> {});
  }

  /** Nobody waits for a change, so it can cross the next step. */
  private void serve(SequentialClient staff, Order seen, int steps) {
    if (steps == 0) {
      handOver(staff, seen);
      return;
    }
    if (random.chance(0.45)) {
      PieShop.addTea(
          workload,
          staff,
          seen,
          sale(seen.id()).amendments(),
          send -> workload.later(PAUSE_MICROS, send));
    }
    if (random.chance(0.25)) {
      removePie(workload.beside(staff), seen);
    }
    if (random.chance(0.25)) {
      refund(new Corrections(workload, staff, seen));
    }
    look(staff, seen.id(), next -> serve(staff, next, steps - 1));
  }

  private void removePie(SequentialClient hand, Order seen) {
    String id = seen.id();
    List<RemoveOrderItems.RemainingQuantity> none =
        List.of(new RemoveOrderItems.RemainingQuantity(PIE_LINE, 0));
    long now = workload.nowMillis();
    RemoveOrderItems removal =
        new RemoveOrderItems(id, none, null, now, null, null, seen.amendmentIds());
    String key = "no pie " + id + seen.events().size();
    // On the waiting day, front ends refuse a colleague's removal.
    if (!colleague.chance(0.4) || !workload.hasLevel(FeatureLevel.WAITING_REMOVALS)) {
      takePieOffSale(hand, key, removal);
      return;
    }
    // T9: a colleague's removal leaves the sale alone, unless a manager then allows it.
    String discrepancy = DerivedIds.callId(till.name, key).base32();
    Operation waiting = removal.with(new VoidTap("colleague", null, null, discrepancy), now);
    VoidTap allowed = new VoidTap("colleague", null, "manager", discrepancy);
    sale(id).askedToRemove(PIE_LINE);
    workload.later(
        PAUSE_MICROS,
        () ->
            hand.update(
                request("ask " + key, waiting),
                isDone -> {
                  if (isDone && !workload.isOver && colleague.chance(0.4)) {
                    takePieOffSale(
                        hand, "allow " + key, removal.with(allowed, workload.nowMillis()));
                  }
                }));
  }

  private void takePieOffSale(SequentialClient hand, String key, RemoveOrderItems removal) {
    ObservedSale sale = sale(removal.orderId());
    sale.removed(PIE_LINE, false);
    workload.later(
        PAUSE_MICROS,
        () -> hand.update(request(key, removal), isDone -> sale.removed(PIE_LINE, isDone)));
  }

  private void refund(Corrections corrections) {
    corrections.readNotes(
        left -> {
          for (int screens = random.chance(0.3) ? 2 : 1; screens > 0; screens--) {
            corrections.refund(left, 0.6, sale(corrections.seen().id()).refunds());
          }
        });
  }

  private void handOver(SequentialClient staff, Order seen) {
    String id = seen.id();
    long now = workload.nowMillis();
    long tipPence = workload.someTip(random);
    List<PaymentPart> topUp = split(random, seen.toCollectPence() + tipPence, 1);
    ObservedSale.Paid all =
        new ObservedSale.Paid(
            Stream.concat(seen.paidAtDoor().stream(), topUp.stream()).toList(), tipPence);
    HandOverRequest taken =
        new HandOverRequest(topUp.isEmpty() ? null : topUp, tipPence, Corrections.shown(seen));
    OrderCommand collect = workload.handOver(taken, seen, OrderTransition.CUSTOMER_COLLECTS);
    sale(id).mayBePaid(all);
    boolean isEarly = seen.wantedAt() != null;
    boolean isListed = isEarly && workload.hasLevel(FeatureLevel.CAUSAL_EARLY_SALES);
    Runnable handOver =
        () ->
            staff.update(
                request("collect " + id, isListed ? collect.asEarly() : collect),
                () -> {
                  sale(id).isPaid(all);
                  knownAtHandOver.put(id, seen.amendmentIds());
                  workload.reachedIf(!topUp.isEmpty(), CoverageMark.TOPPED_UP);
                  if (isListed) {
                    soldEarly(id, now);
                  } else if (isEarly) {
                    recordEarlySale(staff, id, now);
                  }
                  look(staff, id, handedOver -> correct(staff, handedOver, 1));
                },
                () -> {});
    if (isListed) {
      ListEarlySale listing = new ListEarlySale(PaymentWorkload.RESTAURANT, id, now);
      staff.update(request("list " + id + now, listing), handOver, () -> {});
    } else {
      handOver.run();
    }
  }

  private void soldEarly(String id, long atMillis) {
    sale(id).handedOverEarly(atMillis);
    workload.reached(CoverageMark.SOLD_EARLY);
  }

  private void recordEarlySale(SequentialClient staff, String id, long now) {
    workload
        .beside(staff)
        .force(
            request("early " + id, new RecordEarlySale(id, PaymentWorkload.RESTAURANT, now)),
            result -> {
              if (result.isPresent()) {
                soldEarly(id, now);
              }
            });
  }

  private void correct(SequentialClient staff, Order seen, int number) {
    Corrections corrections = new Corrections(workload, staff, seen);
    ObservedSale sale = sale(seen.id());
    if (random.chance(0.25)) {
      corrections.readNotes(left -> {});
      return;
    }
    if (random.chance(0.35)) {
      refund(corrections);
    }
    boolean voids = random.chance(0.3);
    boolean changesTip = !voids && workload.changesTip(FeatureLevel.CORRECTED_TIPS);
    long tipPence = changesTip ? random.pick(RIGHT_TIPS_PENCE) : seen.tipPence();
    long pence = Math.max(0, seen.balance().payablePence() + tipPence - seen.tipPence());
    List<PaymentPart> parts = voids ? List.of() : split(random, pence, CASH_STEP);
    Long namedTipPence =
        changesTip ? Long.valueOf(Math.min(tipPence, PaymentPart.sum(parts))) : null;
    ObservedSale.Paid all =
        new ObservedSale.Paid(parts, Objects.requireNonNullElse(namedTipPence, tipPence));
    ObservedCorrection observed =
        new ObservedCorrection(
            voids
                ? new Correction.Voiding("A wrong tap", corrections.shownSometimes())
                : new Correction.OfPayments(parts, namedTipPence, corrections.shownSometimes()));
    sale.mayBePaid(all);
    corrections.make(
        DerivedIds.callId(till.name, "correct " + seen.id() + number),
        observed,
        () -> {
          if (observed.isGranted()) {
            sale.isPaid(all);
          } else if (!observed.mayCount()) {
            sale.refused();
          }
          if (observed.isGranted() ? !voids : !observed.mayCount() && random.chance(0.5)) {
            look(staff, seen.id(), next -> correct(staff, next, number + 1));
          }
        });
  }

  /** Pays by card, in cash that is rounded to the step, or by both. Empty if nothing is due. */
  static List<PaymentPart> split(SeededRandom random, long pence, int cashStep) {
    long byCard = random.pick(List.of(0L, pence / 3, pence));
    long inCash = (pence - byCard + cashStep / 2) / cashStep * cashStep;
    return Stream.of(
            new PaymentPart(PaymentMethod.CASH, inCash),
            new PaymentPart(PaymentMethod.CARD_AT_DOOR, byCard))
        .filter(part -> part.pence() > 0)
        .toList();
  }

  private void look(SequentialClient staff, String id, Consumer<Order> then) {
    workload.later(
        PAUSE_MICROS,
        () ->
            staff.check(
                query(id),
                answer -> {
                  if (answer instanceof OrderQuery.FoundOrder found && !workload.isOver) {
                    then.accept(found.order());
                  }
                },
                () -> {}));
  }

  private ObservedSale sale(String id) {
    return Objects.requireNonNull(sales.get(id));
  }

  private Request request(String key, Operation operation) {
    return new Request(DerivedIds.callId(till.name, key), at -> operation);
  }

  private static OrderQuery.GetOrder query(String id) {
    return new OrderQuery.GetOrder(id, SimulatedKitchenTablet.COOK);
  }
}
