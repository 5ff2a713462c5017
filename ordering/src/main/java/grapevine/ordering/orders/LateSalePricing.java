package grapevine.ordering.orders;

import grapevine.common.region.Region;
import grapevine.common.region.Translator;
import grapevine.ordering.Money;
import grapevine.ordering.Tax;
import grapevine.ordering.TaxRate;
import grapevine.ordering.offers.AppliedOffer;
import grapevine.ordering.restaurants.Restaurant;
import grapevine.ordering.restaurants.RestaurantConfiguration;
import grapevine.ordering.restaurants.Vat;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Prices an order as its device has charged it. Allergens and tax rates come from the menu, but
 * taxes that the device has added come from the device. The result depends only on the arguments,
 * and is never a refusal.
 */
@NullMarked
public final class LateSalePricing {
  private final QuoteRequest basket;
  private final ChargedPrices charged;
  private final Quote menu;
  private final AppliedRates menuRates;

  private final List<QuotedLine> lines = new ArrayList<>();
  private final Map<Integer, TaxRate> dishRates = new HashMap<>();
  private final Map<Integer, List<TaxRate>> partRates = new HashMap<>();
  private final List<AppliedRates.Option> optionRates = new ArrayList<>();
  private boolean hasOtherPrice;
  private final List<Integer> offMenuLines = new ArrayList<>();
  private long overMenuPence;
  private long offMenuPence;

  /**
   * @param menu the basket's quote, with any issues
   */
  public LateSalePricing(QuoteRequest basket, ChargedPrices charged, Quote menu) {
    this.basket = basket;
    this.charged = charged;
    this.menu = menu;
    menuRates = AppliedRates.of(PriceBreakdown.expanded(menu.breakdown(), menu), menu.lines());
    int quoted = 0;
    for (int line = 0; line < basket.lines().size(); line++) {
      String pointer = "/lines/" + line;
      // A quote leaves out an unknown dish, and a choice that is wrong.
      if (has(
          it ->
              it.code() == QuoteIssue.Code.ITEM_UNKNOWN
                  && it.pointer().startsWith(pointer + "/"))) {
        addOffMenu(line, null);
        List<Tax> taxes = charged.lines().get(line).taxes();
        // The menu has no rate for it any more that could differ from the device's.
        dishRates.compute(line, (same, none) -> TaxRate.of(taxes));
        continue;
      }
      if (menuRates.dishes().containsKey(quoted)) {
        dishRates.put(line, menuRates.dishes().get(quoted));
      }
      if (has(it -> it.pointer().startsWith(pointer + "/choices"))) {
        addOffMenu(line, menu.lines().get(quoted));
        addRatesOfKnownChoices(line, quoted);
      } else {
        addFromMenu(line, quoted);
      }
      quoted++;
    }
    compare(charged.deliveryFeePence(), menu.deliveryFeePence());
    compare(charged.serviceFeePence(), menu.serviceFeePence());
    // A device without a connection gives no discount, and says so.
    if (charged.discountPence() != 0) {
      compare(-charged.discountPence(), -menu.discountPence());
    }
  }

  /** Whether the menu lacks a dish or a choice whose price has included tax. */
  public boolean needsWithdrawnRates() {
    return !offMenuLines.isEmpty() && !charged.taxAdded();
  }

  /**
   * Gives the lines that are off the menu the rates that the restaurant keeps for their dishes and
   * choices. A dish of a meal deal is kept like an option.
   */
  public void addWithdrawnRates(
      RestaurantConfiguration kitchen, Vat vat, Channel channel, long atMillis, Region region) {
    long forMillis = Objects.requireNonNullElse(basket.wantedAtMillis(), atMillis);
    Vat ofDay = vat.on(Vat.dayAt(forMillis, region.zone()));
    Vat current = channel == Channel.TABLE ? ofDay.atTable() : ofDay;
    Restaurant restaurant =
        Restaurant.opened(kitchen.restaurantId(), kitchen.profile(), region)
            .runAs(kitchen.withAllOnMenu(), false, null);
    Quote quote =
        Pricing.price(
                restaurant,
                basket,
                new AddressContext(Optional.empty(), Optional.empty(), false, true),
                BasketAvailability.NONE,
                current,
                atMillis,
                Translator.of(region, null))
            .quote();
    TaxRate shared = rateOfAllDishes(kitchen, current);
    LateSalePricing withWithdrawnDishes = new LateSalePricing(basket, charged, quote);
    for (int line : offMenuLines) {
      boolean isUnknown = kitchen.dish(lines.get(line).itemId()).isEmpty();
      dishRates.compute(
          line, (same, old) -> isUnknown ? shared : withWithdrawnDishes.dishRates.get(line));
      optionRates.removeIf(option -> option.line() == line);
      withWithdrawnDishes.optionRates.stream()
          .filter(option -> option.line() == line)
          .forEach(optionRates::add);
      List<QuotedLine.Part> parts = withWithdrawnDishes.lines.get(line).parts();
      for (int i = 0; i < parts.size(); i++) {
        addPartAsOption(
            line,
            parts.get(i),
            parts.get(i).sharePence(),
            withWithdrawnDishes.partRates.get(line),
            i);
      }
    }
  }

  /** For a dish that the restaurant has lost, as in a restore. Null if its dishes differ. */
  private static @Nullable TaxRate rateOfAllDishes(RestaurantConfiguration kitchen, Vat vat) {
    List<@Nullable TaxRate> rates =
        kitchen.dishes().stream().map(dish -> vat.percents().get(dish.id())).distinct().toList();
    return vat.applies() && rates.size() == 1 ? rates.get(0) : null;
  }

  private void addPartAsOption(
      int line, QuotedLine.Part part, long pence, @Nullable List<TaxRate> ofLine, int index) {
    if (ofLine != null && ofLine.get(index) != null) {
      optionRates.add(new AppliedRates.Option(line, part.name(), pence, ofLine.get(index)));
    }
  }

  /** What was charged beyond the menu's prices. Empty unless a price differs, so it can be 0. */
  public OptionalLong overMenuPence() {
    return hasOtherPrice ? OptionalLong.of(overMenuPence) : OptionalLong.empty();
  }

  /** The price of the lines whose dish or choices are not on the menu. Empty if there are none. */
  public OptionalLong offMenuPence() {
    return offMenuLines.isEmpty() ? OptionalLong.empty() : OptionalLong.of(offMenuPence);
  }

  /** The tax that was charged beyond the shop's rates, or that is booked beyond them. */
  public long overTaxPence() {
    Quote asCharged = quote(0);
    Quote byRates = priced(lines, ratesOfMenu(), 0);
    return asCharged.totalPence() != byRates.totalPence()
        ? asCharged.totalPence() - byRates.totalPence()
        : taxPence(asCharged) - taxPence(byRates);
  }

  public Quote quote(long atMillis) {
    if (!charged.taxAdded()) {
      return priced(lines, ratesOfMenu().included(), atMillis);
    }
    ChargedTaxes taxes = new ChargedTaxes(charged, lines);
    return priced(taxes.lines(), taxes.rates(), atMillis);
  }

  private static long taxPence(Quote quote) {
    return PriceBreakdown.expanded(quote.breakdown(), quote).taxPence();
  }

  private void compare(long chargedPence, long menuPence) {
    hasOtherPrice |= chargedPence != menuPence;
    overMenuPence += chargedPence - menuPence;
  }

  private Quote priced(List<QuotedLine> sold, AppliedRates rates, long atMillis) {
    Quote quote =
        new Quote(
            sold,
            charged.subtotalPence(basket),
            charged.discountPence(),
            charged.deliveryFeePence(),
            charged.serviceFeePence(),
            basket.tipPence(),
            charged.totalPence(basket),
            true,
            List.of(),
            menu.arrivalOr(basket.wantedAtMillis(), atMillis),
            null,
            null,
            null,
            null,
            null,
            menu.addressCheck());
    String currency = PriceBreakdown.currencyOf(menu.breakdown());
    return quote.with(
        PriceBreakdownCalculator.calculate(currency, quote, rates, offers()).compact(), List.of());
  }

  private AppliedRates ratesOfMenu() {
    return new AppliedRates(
        dishRates,
        optionRates,
        partRates,
        menuRates.delivery(),
        menuRates.service(),
        true,
        false,
        menuRates.isAdded());
  }

  /** A discount is named after the menu's offers only if they explain it. */
  private List<AppliedOffer> offers() {
    boolean isSame =
        lines.equals(menu.lines())
            && charged.deliveryFeePence() == menu.deliveryFeePence()
            && charged.discountPence() == menu.discountPence();
    return isSame ? Objects.requireNonNull(menu.breakdown()).offers() : List.of();
  }

  private boolean has(Predicate<QuoteIssue> issue) {
    return menu.issues().stream().anyMatch(issue);
  }

  /**
   * @param listed the line as far as the menu still has it; null if the dish is gone
   */
  private void addOffMenu(int line, @Nullable QuotedLine listed) {
    BasketLine asked = basket.lines().get(line);
    ChargedPrices.Line sold = charged.lines().get(line);
    long pence = Money.times(sold.unitPricePence(), asked.quantity());
    KitchenWords words =
        listed == null || listed.kitchen() == null
            ? null
            : listed.kitchen().forChoices(listed.choices(), sold.choices()).withoutParts();
    lines.add(
        new QuotedLine(
                asked.itemId(),
                sold.name(),
                asked.quantity(),
                sold.unitPricePence(),
                pence,
                sold.choices(),
                null,
                null,
                asked.note(),
                null,
                null)
            .withKitchen(words));
    offMenuLines.add(line);
    offMenuPence += pence;
  }

  /** The rest of the price belongs to the dish, and to the choices that the menu lacks. */
  private void addRatesOfKnownChoices(int line, int quoted) {
    QuotedLine listed = menu.lines().get(quoted);
    long unitPence = Math.min(charged.lines().get(line).unitPricePence(), listed.unitPricePence());
    long[] shares = addOptions(line, quoted, unitPence);
    for (int i = 0; i < listed.parts().size(); i++) {
      addPartAsOption(line, listed.parts().get(i), shares[i], menuRates.parts().get(quoted), i);
    }
  }

  /** The dish, its parts and its options with rates of their own share the price as on the menu. */
  private void addFromMenu(int line, int quoted) {
    QuotedLine listed = menu.lines().get(quoted);
    long unitPence = charged.lines().get(line).unitPricePence();
    long[] shares = addOptions(line, quoted, unitPence);
    if (menuRates.parts().containsKey(quoted)) {
      partRates.put(line, menuRates.parts().get(quoted));
    }
    lines.add(listed.pricedAt(unitPence, shares));
    compare(lines.get(line).linePence(), listed.linePence());
  }

  /** Returns the shares of the parts in this price, and then those of the options. */
  private long[] addOptions(int line, int quoted, long unitPence) {
    QuotedLine listed = menu.lines().get(quoted);
    List<AppliedRates.Option> options =
        menuRates.options().stream().filter(it -> it.line() == quoted).toList();
    long[] own =
        LongStream.concat(
                listed.parts().stream().mapToLong(QuotedLine.Part::sharePence),
                options.stream().mapToLong(AppliedRates.Option::unitPence))
            .toArray();
    long[] shares =
        Money.split(Money.share(unitPence, Money.sum(own), listed.unitPricePence()), own);
    for (int i = 0; i < options.size(); i++) {
      AppliedRates.Option option = options.get(i);
      long pence = shares[listed.parts().size() + i];
      optionRates.add(new AppliedRates.Option(line, option.name(), pence, option.rate()));
    }
    return shares;
  }
}
