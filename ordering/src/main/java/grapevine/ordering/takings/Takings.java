package grapevine.ordering.takings;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import grapevine.ordering.FulfilmentType;
import grapevine.ordering.books.Entry;
import grapevine.ordering.orders.Channel;
import grapevine.ordering.orders.OrderAccount;
import grapevine.ordering.orders.OrderContents;
import grapevine.ordering.orders.OrderStatus;
import grapevine.ordering.orders.QuotedLine;
import grapevine.ordering.payments.Refund;
import grapevine.ordering.vouchers.VoucherCodeNormalizer;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongPredicate;

/**
 * A restaurant's sales over a period. The sales figures include only completed orders, except for
 * {@code money} and {@code ledger}. They count an order as it is now, on the order's day, so they
 * are never negative.
 *
 * @param open orders that are not finished yet
 * @param lost orders that expired, or were rejected, cancelled or not delivered
 * @param services one entry for each service with completed orders
 * @param dishes the dish that was sold most comes first
 * @param channels one entry for each channel with completed orders
 * @param offers the dearest first; not written if it is empty
 * @param addedTaxPence the part of the total that was added to prices; not written if it is 0
 * @param marketplace for statements; null, and then not written, where the API shows the takings
 */
public record Takings(
    int orders,
    long totalPence,
    long tipPence,
    long deliveryFeePence,
    long serviceFeePence,
    long discountPence,
    int open,
    int lost,
    List<FulfilmentTotal> services,
    List<Dish> dishes,
    MoneyReceivedReport money,
    LedgerReport ledger,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<OfferCost> offers,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<ChannelTotal> channels,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY)
        long addedTaxPence,
    @JsonInclude(JsonInclude.Include.NON_NULL) MarketplaceTakings marketplace) {
  /** Menus can change every day, so their number is limited. */
  public static final int DISHES_MAX = 2_000;

  /** Operators can issue any number of vouchers. */
  private static final int OFFERS_MAX = 2_000;

  /** The takings of some of a day's orders. Only the whole day shows which sales are missing. */
  record OfOrders(Takings takings, MissingSales sales) {}

  private static final Comparator<Dish> MOST_SOLD =
      Comparator.comparingLong(Dish::portions).reversed().thenComparing(Dish::name);

  public Takings {
    services = List.copyOf(services);
    dishes = List.copyOf(dishes);
    offers = offers == null ? List.of() : List.copyOf(offers);
    channels = channels == null ? List.of() : List.copyOf(channels);
  }

  /**
   * What an offer or a voucher has taken off completed orders.
   *
   * @param name as in its newest order
   */
  public record OfferCost(String id, String name, int orders, long discountPence) {
    private OfferCost plus(OfferCost older) {
      return new OfferCost(id, name, orders + older.orders, discountPence + older.discountPence);
    }
  }

  public record FulfilmentTotal(FulfilmentType service, int orders, long totalPence) {}

  public record ChannelTotal(Channel channel, int orders, long totalPence) {
    private ChannelTotal plus(ChannelTotal other) {
      return new ChannelTotal(channel, orders + other.orders, totalPence + other.totalPence);
    }
  }

  /**
   * @param name as in its newest order
   * @param heading as in {@link QuotedLine}
   * @param inDeals further portions that were sold in meal deals, whose money counts for the deal
   */
  public record Dish(
      String itemId,
      String name,
      @JsonInclude(JsonInclude.Include.NON_NULL) String heading,
      long quantity,
      long totalPence,
      @JsonInclude(JsonInclude.Include.NON_NULL) Long inDeals) {
    /** The texts are shared, because the takings of many days are remembered. */
    private static Dish of(QuotedLine line) {
      return new Dish(
          line.itemId().intern(),
          line.name().intern(),
          line.heading(),
          line.quantity(),
          line.linePence(),
          null);
    }

    private static Dish of(QuotedLine.Part part, long portions) {
      return new Dish(part.itemId().intern(), part.name().intern(), null, 0, 0, portions);
    }

    private long portions() {
      return inDeals == null ? quantity : quantity + inDeals;
    }

    private Dish plus(Dish older) {
      long parts = portions() - quantity + older.portions() - older.quantity;
      return new Dish(
          itemId,
          name,
          heading == null ? older.heading : heading,
          quantity + older.quantity,
          totalPence + older.totalPence,
          parts == 0 ? null : Long.valueOf(parts));
    }
  }

  /**
   * The same as the API shows it: with the first dishes only, and without a marketplace's shares.
   */
  public Takings withTop(int count) {
    return with(dishes.subList(0, Math.min(count, dishes.size())), money, ledger, null);
  }

  Takings with(
      List<Dish> newDishes,
      MoneyReceivedReport newMoney,
      LedgerReport newLedger,
      MarketplaceTakings newMarketplace) {
    return new Takings(
        orders,
        totalPence,
        tipPence,
        deliveryFeePence,
        serviceFeePence,
        discountPence,
        open,
        lost,
        services,
        newDishes,
        newMoney,
        newLedger,
        offers,
        channels,
        addedTaxPence,
        newMarketplace);
  }

  /**
   * Adds up orders, or the takings of several days. Add the newest first, so that dishes get their
   * latest names. Not thread-safe.
   */
  public static final class Sum {
    private final Map<FulfilmentType, long[]> services = new EnumMap<>(FulfilmentType.class);
    private final Map<Channel, ChannelTotal> channels = new EnumMap<>(Channel.class);
    private final Map<String, Dish> dishes = new TreeMap<>();
    private final Map<String, OfferCost> offers = new TreeMap<>();
    private final MoneyReceivedReport.Sum money = new MoneyReceivedReport.Sum();
    private final LedgerReport.Sum ledger = new LedgerReport.Sum();
    private final MissingSales missing = new MissingSales();
    private final MarketplaceTakings.Sum marketplace = new MarketplaceTakings.Sum();
    private long tipPence;
    private long deliveryFeePence;
    private long serviceFeePence;
    private long discountPence;
    private long addedTaxPence;
    private int open;
    private int lost;

    /**
     * Adds what an order of any day contributes to one day.
     *
     * @param isToday whether a time is on that day
     */
    void add(OrderLedger order, LongPredicate isToday) {
      for (Entry entry : order.booked()) {
        LedgerAmounts amounts = LedgerAmounts.of(entry);
        long atMillis = order.listedMillisOf(entry);
        if (isToday.test(atMillis) && OrderLedger.isListed(entry, amounts)) {
          ledger.add(entry.kind(), atMillis, amounts, order.zone());
        }
      }
      for (Refund refund : order.order().refunds()) {
        if (isToday.test(order.millisOf(refund))) {
          money.addRefund(refund.state(), refund.pence());
        }
      }
      if (isToday.test(order.filedMillis())) {
        money.addPayments(order.order());
        count(order.order());
        add(TillLog.of(order));
        missing.add(order.order().placed());
      }
    }

    /** What was added so far, as a piece of a day. Add nothing afterwards. */
    OfOrders ofOrders() {
      return new OfOrders(takings(ledger.piece()), missing);
    }

    void add(OfOrders piece) {
      add(piece.takings);
      missing.add(piece.sales);
    }

    /** Call it once, after all orders of a day. */
    void addMissingSales() {
      add(missing.log());
    }

    void add(TillLog till) {
      ledger.add(till);
    }

    void add(LedgerEntry entry, ZoneId zone) {
      ledger.add(entry, zone);
    }

    void add(MarketplaceTakings.OrderRow order) {
      marketplace.add(order);
    }

    public Sum add(Takings other) {
      marketplace.add(other.marketplace);
      money.add(other.money);
      ledger.add(other.ledger);
      open += other.open;
      lost += other.lost;
      tipPence += other.tipPence;
      deliveryFeePence += other.deliveryFeePence;
      serviceFeePence += other.serviceFeePence;
      discountPence += other.discountPence;
      addedTaxPence += other.addedTaxPence;
      other.services.forEach(one -> count(one.service, one.orders, one.totalPence));
      other.dishes.forEach(this::count);
      other.offers.forEach(this::count);
      other.channels.forEach(this::count);
      return this;
    }

    private void count(OrderAccount account) {
      OrderStatus status = account.status();
      if (status != OrderStatus.COMPLETED) {
        lost += status.isFinal() ? 1 : 0;
        open += status.isFinal() ? 0 : 1;
        return;
      }
      OrderContents order = account.contents();
      tipPence += order.tipPence();
      deliveryFeePence += order.deliveryFeePence();
      serviceFeePence += order.serviceFeePence();
      discountPence += order.discountPence();
      addedTaxPence += order.addedTaxPence();
      countOffers(order, account.placed().voucher());
      count(account.service(), 1, order.totalPence());
      count(new ChannelTotal(account.placed().channel(), 1, order.totalPence()));
      if (account.service() == FulfilmentType.DELIVERY && account.courier() != null) {
        ledger.add(new LedgerReport.Deliveries(account.courier(), null, 1, order.tipPence()));
      }
      order.lines().stream().filter(line -> line.quantity() > 0).forEach(this::count);
    }

    private void count(QuotedLine line) {
      count(Dish.of(line));
      for (QuotedLine.Part part : line.parts()) {
        if (part.removed() == null) {
          count(Dish.of(part, line.quantity()));
        }
      }
    }

    /** An older order lists no offers, and has its whole discount from its voucher. */
    private void countOffers(OrderContents order, String voucher) {
      order.offers().forEach(it -> count(new OfferCost(it.id(), it.name(), 1, it.discountPence())));
      if (order.offers().isEmpty() && order.discountPence() > 0) {
        VoucherCodeNormalizer.parse(voucher)
            .ifPresent(code -> count(new OfferCost(code, code, 1, order.discountPence())));
      }
    }

    private void count(OfferCost cost) {
      offers.merge(cost.id, cost, OfferCost::plus);
    }

    private void count(ChannelTotal total) {
      channels.merge(total.channel, total, ChannelTotal::plus);
    }

    private void count(Dish sold) {
      dishes.merge(sold.itemId, sold, Dish::plus);
    }

    private void count(FulfilmentType service, long number, long pence) {
      long[] sum = services.computeIfAbsent(service, unused -> new long[2]);
      sum[0] += number;
      sum[1] += pence;
    }

    public Takings takings() {
      return takings(ledger.report());
    }

    private Takings takings(LedgerReport ofLedger) {
      List<FulfilmentTotal> byService = new ArrayList<>();
      services.forEach(
          (service, sum) -> byService.add(new FulfilmentTotal(service, (int) sum[0], sum[1])));
      List<Dish> sold = new ArrayList<>(dishes.values());
      sold.sort(MOST_SOLD);
      return new Takings(
          byService.stream().mapToInt(FulfilmentTotal::orders).sum(),
          byService.stream().mapToLong(FulfilmentTotal::totalPence).sum(),
          tipPence,
          deliveryFeePence,
          serviceFeePence,
          discountPence,
          open,
          lost,
          byService,
          sold.subList(0, Math.min(DISHES_MAX, sold.size())),
          money.money(),
          ofLedger,
          offers.values().stream()
              .sorted(Comparator.comparingLong(OfferCost::discountPence).reversed())
              .limit(OFFERS_MAX)
              .toList(),
          List.copyOf(channels.values()),
          addedTaxPence,
          marketplace.takings());
    }
  }
}
