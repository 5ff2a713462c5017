package grapevine.ordering.orders;

import grapevine.ordering.Bounds;
import grapevine.ordering.FulfilmentType;
import grapevine.ordering.Money;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.offers.AppliedOffer;
import grapevine.ordering.offers.DiscountCalculator;
import grapevine.ordering.offers.OfferBasket;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What an order contains, and what that costs. The sequence of the events that change it does not
 * matter: dishes are added first, then the fees change, and then dishes are removed.
 *
 * @param compactBreakdown as in {@link PlaceOrder#compactBreakdown}
 * @param amendments the oldest first
 */
@NullMarked
public record OrderContents(
    List<QuotedLine> lines,
    long subtotalPence,
    long discountPence,
    long deliveryFeePence,
    long serviceFeePence,
    long tipPence,
    long totalPence,
    @Nullable PriceBreakdown compactBreakdown,
    List<Amendment> amendments)
    implements Prices {

  /** As it was placed. */
  public static OrderContents of(PlaceOrder order) {
    return of(
        order, order.subtotalPence(), order.totalPence(), order.compactBreakdown(), List.of());
  }

  public static OrderContents of(Order order) {
    return of(
        order,
        order.subtotalPence(),
        order.totalPence(),
        order.compactBreakdown(),
        order.amendments());
  }

  private static OrderContents of(
      Prices prices,
      long subtotal,
      long total,
      @Nullable PriceBreakdown compact,
      List<Amendment> amendments) {
    return new OrderContents(
        prices.lines(),
        subtotal,
        prices.discountPence(),
        prices.deliveryFeePence(),
        prices.serviceFeePence(),
        prices.tipPence(),
        total,
        compact,
        amendments);
  }

  /** After these amendments and removals. Passes over all other events. */
  static OrderContents of(PlaceOrder placed, List<OrderEvent> events) {
    OrderContents contents = of(placed);
    Fulfilment fees = null;
    for (AmendOrder amend : AmendOrder.in(events)) {
      contents = contents.amended(amend, fees == null ? placed.service() : fees.service());
      fees = amend.fulfilment() == null ? fees : amend.fulfilment();
    }
    if (fees != null) {
      contents =
          contents.repriced(
              contents.lines,
              fees.deliveryFeePence(),
              fees.serviceFeePence(),
              contents.rates().with(fees));
    }
    List<RemoveOrderItems> removals = OrderEvent.ofType(RemoveOrderItems.class, events).toList();
    if (removals.stream().anyMatch(it -> it.idCheckedBy() != null)) {
      contents = contents.withoutAdultsOnly();
    }
    return contents
        .without(removals.stream().filter(it -> it.byOperator() == null).toList())
        .without(removals.stream().filter(it -> it.byOperator() != null).toList());
  }

  /** The lines of the total, with their discounts and taxes. */
  public PriceBreakdown breakdown() {
    return PriceBreakdown.expanded(compactBreakdown, this);
  }

  public long addedTaxPence() {
    return compactBreakdown == null ? 0 : compactBreakdown.addedTaxPence();
  }

  /** What the discount consists of. Empty for an order without a breakdown. */
  public List<AppliedOffer> offers() {
    return compactBreakdown == null ? List.of() : compactBreakdown.offers();
  }

  @Override
  public int placedLineCount() {
    return lines.size() - amendments.stream().mapToInt(each -> each.lines().size()).sum();
  }

  /**
   * The same when dishes are taken off. The offers apply to what is left, even below their minimum,
   * and never give more than before. Without a breakdown, the discount is at most the price of the
   * dishes that are left. Fees and tip stay as agreed, but nobody pays for an order without food.
   *
   * @param left the quantities that are left, by the line's place
   */
  public OrderContents withLeft(Map<Integer, Integer> left) {
    if (left.isEmpty()) {
      return this;
    }
    List<QuotedLine> changed = new ArrayList<>();
    for (int i = 0; i < lines.size(); i++) {
      changed.add(lines.get(i).withLeft(left.getOrDefault(i, Bounds.QUANTITY)));
    }
    return repriced(changed, deliveryFeePence, serviceFeePence, rates());
  }

  /** The same after a failed ID check, priced as in {@link #withLeft}. */
  public OrderContents withoutAdultsOnly() {
    List<QuotedLine> changed = lines.stream().map(QuotedLine::withoutAdultsOnly).toList();
    return hasAdultsOnly() ? repriced(changed, deliveryFeePence, serviceFeePence, rates()) : this;
  }

  /**
   * The same with a further tip, or with a lower one. An order without food has no tip to lower.
   */
  OrderContents plusTip(long changePence) {
    long pence = Math.max(changePence, -tipPence);
    return pence == 0
        ? this
        : new OrderContents(
                lines,
                subtotalPence,
                discountPence,
                deliveryFeePence,
                serviceFeePence,
                tipPence + pence,
                totalPence + pence,
                compactBreakdown,
                amendments)
            .calculated(rates(), offers(), hasStoredLines());
  }

  /** The discount stays as agreed. */
  private OrderContents amended(AmendOrder amend, FulfilmentType service) {
    List<QuotedLine> all = Stream.concat(lines.stream(), amend.lines().stream()).toList();
    List<Integer> added = IntStream.range(lines.size(), all.size()).boxed().toList();
    Amendment shown =
        new Amendment(
            amend.id(), Rfc3339.ofMillis(amend.atMillis()), added, amend.changes(service), null);
    long pence = pence(amend.lines());
    OrderContents more =
        new OrderContents(
            all,
            subtotalPence + pence,
            discountPence,
            deliveryFeePence,
            serviceFeePence,
            tipPence,
            totalPence + pence,
            compactBreakdown,
            Stream.concat(amendments.stream(), Stream.of(shown)).toList());
    if (amend.lines().isEmpty()) {
      return more;
    }
    AppliedRates theirs =
        amend.rates() == null ? AppliedRates.NONE : AppliedRates.of(amend.rates(), amend.lines());
    String currency = PriceBreakdown.currencyOf(compactBreakdown);
    return more.with(
        PriceBreakdownCalculator.calculate(
                currency, more, rates().followedBy(theirs, lines.size()), offers())
            .compact());
  }

  /** The smallest quantity of each line wins. */
  private OrderContents without(List<RemoveOrderItems> removals) {
    Map<Integer, Integer> left = new HashMap<>();
    for (RemoveOrderItems removal : removals) {
      List<Integer> places = placesOfLines(removal.amendments());
      removal.lines().stream()
          .filter(line -> line.line() < places.size())
          .forEach(line -> left.merge(places.get(line.line()), line.quantity(), Math::min));
    }
    return withLeft(left);
  }

  /** The present places of the lines that the order had with only these amendments. */
  private List<Integer> placesOfLines(List<String> amendmentIds) {
    return Stream.concat(
            IntStream.range(0, placedLineCount()).boxed(),
            amendments.stream()
                .filter(each -> amendmentIds.contains(each.id()))
                .flatMap(each -> each.lines().stream()))
        .toList();
  }

  private OrderContents repriced(
      List<QuotedLine> changed, long deliveryFee, long serviceFee, AppliedRates rates) {
    long subtotal = pence(changed);
    long delivery = subtotal == 0 ? 0 : deliveryFee;
    long service = subtotal == 0 ? 0 : serviceFee;
    long tip = subtotal == 0 ? 0 : tipPence;
    List<QuotedLine> placed = changed.subList(0, placedLineCount());
    List<AppliedOffer> kept = offersOn(placed, delivery);
    long discount =
        offers().isEmpty() ? Math.min(discountPence, pence(placed)) : AppliedOffer.totalPence(kept);
    long total = Money.sum(subtotal, delivery, service, tip) - discount;
    boolean hasRates = hasStoredLines() || rates.delivery() != null || rates.service() != null;
    return new OrderContents(
            changed,
            subtotal,
            discount,
            delivery,
            service,
            tip,
            total,
            compactBreakdown,
            amendments)
        .calculated(rates, kept, hasRates);
  }

  /** The same with the breakdown of its amounts. */
  private OrderContents calculated(
      AppliedRates rates, List<AppliedOffer> offers, boolean keepsLines) {
    if (compactBreakdown == null) {
      return this;
    }
    String currency = compactBreakdown.currency();
    return with(
        keepsLines
            ? PriceBreakdownCalculator.calculate(currency, this, rates, offers)
            : new PriceBreakdown(currency, offers));
  }

  private OrderContents with(PriceBreakdown compact) {
    return of(this, subtotalPence, compact.totalOr(totalPence), compact, amendments);
  }

  private boolean hasStoredLines() {
    return compactBreakdown != null && compactBreakdown.isComplete();
  }

  private AppliedRates rates() {
    return AppliedRates.of(breakdown(), lines);
  }

  private List<AppliedOffer> offersOn(List<QuotedLine> left, long deliveryFee) {
    List<OfferBasket.Line> priced =
        left.stream()
            .map(it -> new OfferBasket.Line(it.itemId(), "", it.unitPricePence(), it.quantity()))
            .toList();
    long agreed =
        pence(lines.subList(0, left.size())) - discountPence + AppliedOffer.deliveryPence(offers());
    return DiscountCalculator.recalculate(offers(), priced, deliveryFee, agreed);
  }

  private static long pence(List<QuotedLine> some) {
    return Money.sum(some.stream().mapToLong(QuotedLine::linePence).toArray());
  }
}
