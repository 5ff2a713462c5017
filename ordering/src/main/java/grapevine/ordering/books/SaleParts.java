package grapevine.ordering.books;

import grapevine.ordering.Money;
import grapevine.ordering.Tax;
import grapevine.ordering.TaxAmount;
import grapevine.ordering.TaxRate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.ToLongBiFunction;
import org.jspecify.annotations.Nullable;

/**
 * What the customer pays for the parts of one order. A tax that is added to a price is a part of
 * its own, so it is shared and returned like any other amount.
 *
 * @param pence in the sequence in which the parts were sold
 */
public record SaleParts(Map<Part, Long> pence) {
  /** The line of the delivery fee. */
  public static final int DELIVERY_FEE = -1;

  public static final SaleParts NONE = new SaleParts(Map.of());

  /**
   * @param line counts the order's lines as they were posted; null for the service fee and the tip
   * @param rate null if none is stated. It lists its taxes if they are added
   * @param tax one of those taxes; null for the price
   */
  public record Part(
      @Nullable Integer line, @Nullable TaxRate rate, boolean isTip, @Nullable Tax tax) {
    private Part withoutLine() {
      return new Part(null, rate, isTip, tax);
    }

    private Part with(@Nullable Tax other) {
      return new Part(line, rate, isTip, other);
    }
  }

  public static SaleParts of(List<Sale> sales) {
    Map<Part, Long> parts = new LinkedHashMap<>();
    for (Sale sale : sales) {
      Part price =
          new Part(sale.line(), TaxAmount.rateOf(sale.taxes(), sale.rate()), sale.tip(), null);
      parts.merge(price, sale.grossPence() - TaxAmount.totalPence(sale.taxes()), Long::sum);
      for (TaxAmount added : sale.taxes()) {
        parts.merge(price.with(added.tax()), added.taxPence(), Long::sum);
      }
    }
    return new SaleParts(parts);
  }

  public long totalPence() {
    long total = 0;
    for (long amount : pence.values()) {
      total += amount;
    }
    return total;
  }

  /** The total without added taxes. */
  long pricesPence() {
    return only(part -> part.tax == null).totalPence();
  }

  public SaleParts plus(SaleParts other) {
    if (pence.isEmpty() || other.pence.isEmpty()) {
      return pence.isEmpty() ? other : this;
    }
    Map<Part, Long> sum = new LinkedHashMap<>(pence);
    other.pence.forEach((part, more) -> sum.merge(part, more, Long::sum));
    return new SaleParts(sum);
  }

  public SaleParts minus(SaleParts other) {
    return other.pence.isEmpty() ? this : plus(other.negated());
  }

  public SaleParts negated() {
    return map((part, amount) -> -amount);
  }

  SaleParts positive() {
    return map((part, amount) -> Math.max(0, amount));
  }

  /**
   * The same, but tax that rounding has made negative is taken off that tax of the other lines. The
   * tax of a negative price stays with that price.
   */
  SaleParts withNettedTaxes() {
    SaleParts netted = this;
    for (Part owing : pence.keySet()) {
      long owedPence = -netted.penceOf(owing);
      if (owing.tax != null && owedPence > 0 && penceOf(owing.with(null)) >= 0) {
        SaleParts tax = netted.only(part -> Objects.equals(part.tax, owing.tax));
        netted = netted.minus(netted.only(owing::equals)).minus(tax.share(owedPence));
      }
    }
    return netted;
  }

  /**
   * The same total for each line, with cents moved between its price and its added taxes. Each tax
   * ends within a cent of what is due on its prices, as far as the limits allow.
   */
  SaleParts withFittedTaxes(SaleParts limits) {
    SaleParts fitted = this;
    for (Part part : pence.keySet()) {
      Tax tax = part.tax;
      if (tax == null) {
        continue;
      }
      long excessPence = fitted.excessOf(tax);
      boolean isTooHigh = excessPence > 0;
      Part from = isTooHigh ? part : part.with(null);
      Part to = isTooHigh ? part.with(null) : part;
      // A line whose own tax errs the other way would be further off afterwards.
      long ownMillionths =
          fitted.penceOf(part) * 1_000_000
              - fitted.penceOf(part.with(null)) * tax.percent().millionths();
      if (Math.abs(excessPence) > 1
          && ownMillionths * excessPence > 0
          && fitted.penceOf(to) < limits.penceOf(to)) {
        fitted =
            fitted.map((it, amount) -> amount + (it.equals(to) ? 1 : it.equals(from) ? -1 : 0));
      }
    }
    return fitted;
  }

  /** What these parts have of an added tax, less what is due on their prices. */
  private long excessOf(Tax tax) {
    SaleParts taxed = only(part -> part.rate != null && part.rate.taxes().contains(tax));
    return only(part -> tax.equals(part.tax)).totalPence()
        - tax.percent().taxOn(taxed.pricesPence());
  }

  private long penceOf(Part part) {
    return pence.getOrDefault(part, 0L);
  }

  SaleParts only(Predicate<Part> isWanted) {
    return map((part, amount) -> isWanted.test(part) ? amount : 0);
  }

  SaleParts ofLine(int line) {
    return only(part -> Objects.equals(part.line, line));
  }

  public SaleParts tip() {
    return only(Part::isTip);
  }

  /** The same with a tip that is lower by this much, or is 0. */
  SaleParts withoutTip(long lessPence) {
    return lessPence <= 0 ? this : minus(tip().share(lessPence));
  }

  /** The same with one part for each rate. */
  public SaleParts byRate() {
    Map<Part, Long> sums = new LinkedHashMap<>();
    pence.forEach((part, amount) -> sums.merge(part.withoutLine(), amount, Long::sum));
    return new SaleParts(sums);
  }

  /**
   * An amount shared over the positive parts by their size, or all of these if it is larger. The
   * amount is first shared between the rates, so that many small parts cannot skew a rate's share.
   */
  public SaleParts share(long wantedPence) {
    if (wantedPence <= 0) {
      return NONE;
    }
    Map<Part, Map<Part, Long>> byRate = new LinkedHashMap<>();
    pence.forEach(
        (part, amount) ->
            byRate
                .computeIfAbsent(part.withoutLine(), rate -> new LinkedHashMap<>())
                .put(part, Math.max(0, amount)));
    long[] weights =
        byRate.values().stream().mapToLong(parts -> new SaleParts(parts).totalPence()).toArray();
    long[] ofRates = Money.split(Math.min(wantedPence, Money.sum(weights)), weights);
    Map<Part, Long> shares = new LinkedHashMap<>();
    int rate = 0;
    for (Map<Part, Long> parts : byRate.values()) {
      long[] ofParts =
          Money.split(ofRates[rate++], parts.values().stream().mapToLong(it -> it).toArray());
      int next = 0;
      for (Part part : parts.keySet()) {
        shares.put(part, ofParts[next++]);
      }
    }
    return new SaleParts(shares);
  }

  /** The parts closest to these that exceed no limit, and have this total if the limits allow. */
  public SaleParts within(SaleParts limits, long totalPence) {
    if (totalPence >= limits.totalPence()) {
      return limits;
    }
    SaleParts capped = limits.map((part, most) -> Math.min(most, penceOf(part)));
    long missing = totalPence - capped.totalPence();
    return missing < 0
        ? capped.minus(capped.share(-missing))
        : capped.plus(limits.minus(capped).share(missing));
  }

  /**
   * The postings that add this change to these parts. Each has the change that it makes to the tax
   * of its rate, or its added taxes, so no series of them can leave a penny of tax behind, or take
   * back one too many.
   */
  public List<Sale> postings(SaleParts change) {
    Map<@Nullable TaxRate, Long> ofRates = new HashMap<>();
    pence.forEach((part, amount) -> ofRates.merge(part.rate, amount, Long::sum));
    List<Sale> sales = new ArrayList<>();
    for (Part price : change.pence.keySet().stream().map(it -> it.with(null)).distinct().toList()) {
      long amount = change.penceOf(price);
      long after = ofRates.merge(price.rate, amount, Long::sum);
      TaxRate rate = price.rate;
      List<TaxAmount> added = change.taxesOn(price);
      long addedPence = TaxAmount.totalPence(added);
      long tax =
          rate == null || !added.isEmpty()
              ? addedPence
              : rate.taxIn(after) - rate.taxIn(after - amount);
      if (amount != 0 || added.stream().anyMatch(it -> it.taxPence() != 0)) {
        sales.add(
            new Sale(price.line, TaxRate.sum(rate), price.isTip, amount + addedPence, tax, added));
      }
    }
    return sales;
  }

  private List<TaxAmount> taxesOn(Part price) {
    List<TaxAmount> added = new ArrayList<>(0);
    for (Tax tax : price.rate == null ? List.<Tax>of() : price.rate.taxes()) {
      added.add(TaxAmount.of(tax, penceOf(price), penceOf(price.with(tax))));
    }
    return added;
  }

  private SaleParts map(ToLongBiFunction<Part, Long> change) {
    Map<Part, Long> changed = new LinkedHashMap<>();
    pence.forEach((part, amount) -> changed.put(part, change.applyAsLong(part, amount)));
    return new SaleParts(changed);
  }
}
