package grapevine.ordering.takings;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.common.Hash128;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.accounts.FactReader;
import grapevine.ordering.books.ReportedPaymentMethod;
import grapevine.ordering.orders.Amendment;
import grapevine.ordering.orders.CorrectPayments;
import grapevine.ordering.orders.DeviceSale;
import grapevine.ordering.orders.HandOver;
import grapevine.ordering.orders.OrderAccount;
import grapevine.ordering.orders.OrderEvent;
import grapevine.ordering.orders.OrderFold;
import grapevine.ordering.orders.OrderNumber;
import grapevine.ordering.orders.PaymentPart;
import grapevine.ordering.orders.SaleAuthors;
import grapevine.ordering.state.CommittedState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What an owner wants to see beside the sums of a period.
 *
 * @param movedPence the cash that was paid in, less what was paid out
 * @param items the newest first
 * @param omitted how many more items there are
 */
@NullMarked
public record TillLog(long movedPence, List<Item> items, int omitted) {

  private static final int ITEMS_MAX = 1_000;
  private static final Comparator<Item> NEWEST_FIRST = Comparator.comparing(Item::at).reversed();

  public enum Kind {
    CASH_MOVED,
    VOID,
    /** An amendment that was unknown at the hand-over or the cancellation. */
    CROSSED_AMENDMENT,
    /** This and all below name an order that needs a look. */
    METHOD_NOT_STATED,
    UNPAID,
    OVERPAID,
    /** A device has charged more or less than the menu's prices. */
    OTHER_PRICE,
    /** A device has sold dishes or choices that are no longer on the menu. */
    OFF_MENU,
    /** Sales that the same device made just before this order have not arrived. */
    MISSING_SALES,
    /** Of two concurrent hand-overs, one was reversed. */
    PAYMENT_REPLACED,
    /** A device has added or booked another tax than the shop's rates give. */
    OTHER_TAX,
    /** A device has rounded cash to another coin than the shop's. */
    OTHER_ROUNDING,
    /** A device dates an order to an earlier day, and nothing shows that it was offline then. */
    OTHER_DAY,
    /** A sale, or a payment at the hand-over, arrived after its day was cashed up. */
    AFTER_CASH_UP,
    VOID_AFTER_CASH_UP,
    /** Staff have given money back offline, but the order had changed. */
    VOID_REFUSED,
    SECOND_HAND_OVER,
    /** This and all below wait for a manager (T9). */
    VOID_OF_OTHERS_SALE,
    VOID_OF_CLOSED_DAY,
    REMOVAL_FROM_OTHERS_SALE;

    boolean needsDecision() {
      return compareTo(VOID_OF_OTHERS_SALE) >= 0;
    }

    boolean needsLook() {
      return compareTo(METHOD_NOT_STATED) >= 0;
    }
  }

  /**
   * @param pence the cash that was moved, the sum that was given back, the added dishes' price, or
   *     the amount that needs a look
   * @param accountName null if the account is not known
   * @param count null, except for missing sales
   * @param discrepancy null unless a manager can settle the item
   * @param authors null unless the item is about a sale at the counter
   * @param handOvers null unless the order was handed over more than once
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Item(
      Kind kind,
      String at,
      long pence,
      @Nullable String reason,
      @Nullable String accountId,
      @Nullable String accountName,
      @Nullable String orderId,
      @Nullable String orderNumber,
      @Nullable Integer count,
      @Nullable Discrepancy discrepancy,
      @Nullable SaleAuthors authors,
      @Nullable List<HandOverTap> handOvers) {
    static Item missing(int count, String nextOrderId, long atMillis) {
      return new Item(
          Kind.MISSING_SALES,
          Rfc3339.ofMillis(atMillis),
          0,
          null,
          null,
          null,
          nextOrderId,
          OrderNumber.of(nextOrderId),
          count,
          null,
          null,
          null);
    }

    /**
     * The same with the names of its account, its authors, and all who have handed the order over.
     */
    Item named(FactReader facts) throws CommittedState.Outdated {
      List<HandOverTap> taps = new ArrayList<>();
      for (HandOverTap tap : handOvers == null ? List.<HandOverTap>of() : handOvers) {
        taps.add(tap.named(facts));
      }
      return new Item(
          kind,
          at,
          pence,
          reason,
          accountId,
          accountId == null ? null : facts.nameOf(accountId).orElse(null),
          orderId,
          orderNumber,
          count,
          discrepancy,
          authors == null ? null : authors.named(facts),
          handOvers == null ? null : taps);
    }
  }

  /**
   * What the takings show of a {@link RecordDiscrepancy}, besides its item.
   *
   * @param first this and the next two are null unless it is a second hand-over
   * @param decision null unless a manager has decided a void
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Discrepancy(
      String id,
      @Nullable String tablet,
      String tappedAt,
      boolean settled,
      @Nullable List<PaymentPart> first,
      @Nullable List<PaymentPart> second,
      HandOver.@Nullable Ruling happened,
      @Nullable VoidDecision decision) {}

  public TillLog {
    items = List.copyOf(items);
  }

  static TillLog of(MoveTillCash moved) {
    String at = Rfc3339.ofMillis(moved.atMillis());
    Item item =
        new Item(
            Kind.CASH_MOVED,
            at,
            moved.pence(),
            moved.reason(),
            moved.by(),
            null,
            null,
            null,
            null,
            null,
            null,
            null);
    return new TillLog(moved.pence(), List.of(item), 0);
  }

  /**
   * @param order empty if it has not arrived, or is gone
   */
  static TillLog of(
      RecordDiscrepancy found,
      Hash128 id,
      Optional<SettleDiscrepancy> settlement,
      Optional<OrderAccount> order) {
    RecordDiscrepancy.SecondHandOver second = found.second();
    Discrepancy discrepancy =
        new Discrepancy(
            id.base32(),
            found.tablet(),
            Rfc3339.ofMillis(found.tappedAtMillis()),
            settlement.isPresent(),
            second == null ? null : second.recorded(),
            second == null ? null : second.given().handOver().payments(),
            settlement.map(SettleDiscrepancy::happened).orElse(null),
            settlement.map(SettleDiscrepancy::decision).orElse(null));
    Item item =
        new Item(
            found.kind(),
            Rfc3339.ofMillis(found.atMillis()),
            found.pence(),
            order
                .flatMap(it -> found.waitingTap(id, it))
                .map(it -> it.event().reason())
                .orElse(null),
            found.by(),
            null,
            found.order(),
            OrderNumber.of(found.order()),
            null,
            discrepancy,
            order.map(SaleAuthors::of).orElse(null),
            second == null ? null : order.map(it -> HandOverTap.allOf(it, found)).orElse(null));
    return new TillLog(0, List.of(item), 0);
  }

  static TillLog of(OrderLedger ledger) {
    OrderAccount order = ledger.order();
    List<Item> items = new ArrayList<>();
    OrderEvent.ofType(CorrectPayments.class, order.operations())
        .filter(correction -> correction.voidedBy() != null)
        .limit(1)
        .forEach(
            it ->
                items.add(
                    item(
                        Kind.VOID,
                        it.atMillis(),
                        PaymentPart.sum(it.before()),
                        it.reason(),
                        it.voidedBy(),
                        order)));
    for (Amendment amendment : order.contents().amendments()) {
      if (OrderFold.isCrossed(amendment, order.operations(), order.status())) {
        long pence =
            amendment.lines().stream()
                .mapToLong(i -> order.contents().lines().get(i).linePence())
                .sum();
        items.add(
            item(
                Kind.CROSSED_AMENDMENT,
                Rfc3339.toMillis(amendment.at()),
                pence,
                null,
                null,
                order));
      }
    }
    HandOver handOver = order.handOvers().standing();
    String takenBy = handOver == null ? null : handOver.by();
    ObjLongConsumer<Kind> name =
        (kind, pence) -> {
          if (pence != 0) {
            items.add(item(kind, ledger.filedMillis(), pence, null, takenBy, order));
          }
        };
    name.accept(
        Kind.METHOD_NOT_STATED, Math.max(0, order.account().leftOf(ReportedPaymentMethod.AT_DOOR)));
    name.accept(Kind.UNPAID, order.unpaidPence());
    name.accept(Kind.OVERPAID, order.balance().overpaidPence());
    name.accept(Kind.PAYMENT_REPLACED, order.handOvers().overruledPence());
    DeviceSale sale = order.placed().deviceSale();
    if (sale != null) {
      name.accept(Kind.OTHER_PRICE, sale.overMenuPence());
      name.accept(Kind.OFF_MENU, sale.offMenuPence());
    }
    return new TillLog(0, items, 0);
  }

  private static Item item(
      Kind kind,
      long atMillis,
      long pence,
      @Nullable String reason,
      @Nullable String by,
      OrderAccount order) {
    String id = order.placed().orderId();
    return new Item(
        kind,
        Rfc3339.ofMillis(atMillis),
        pence,
        reason,
        by,
        null,
        id,
        OrderNumber.of(id),
        null,
        null,
        SaleAuthors.of(order),
        kind == Kind.PAYMENT_REPLACED ? HandOverTap.allOf(order, null) : null);
  }

  TillLog named(FactReader facts) throws CommittedState.Outdated {
    List<Item> named = new ArrayList<>();
    for (Item item : items) {
      named.add(item.named(facts));
    }
    return new TillLog(movedPence, named, omitted);
  }

  /** Every order of a shop may need a look, so these never push out a void or a cash movement. */
  static TillLog sum(List<TillLog> logs) {
    List<Item> kept =
        logs.stream()
            .flatMap(log -> log.items.stream())
            .sorted(
                Comparator.comparing((Item it) -> it.kind.needsLook()).thenComparing(NEWEST_FIRST))
            .limit(ITEMS_MAX)
            .sorted(NEWEST_FIRST)
            .toList();
    int all = logs.stream().mapToInt(log -> log.items.size() + log.omitted).sum();
    return new TillLog(logs.stream().mapToLong(TillLog::movedPence).sum(), kept, all - kept.size());
  }
}
