package grapevine.ordering.books;

import grapevine.ordering.Money;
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
 * Gross amounts for the parts of one order.
 *
 * @param pence in the sequence in which the parts were sold
 */
public record SaleParts(Map<Part, Long> pence) {
  /** The line of the delivery fee. */
  public static final int DELIVERY_FEE = -1;

  static final SaleParts NONE = new SaleParts(Map.of());

  /**
   * @param line counts the order's lines as they were posted; null for the service fee and the tip
   * @param rate null if none is stated
   */
  public record Part(@Nullable Integer line, @Nullable TaxRate rate, boolean isTip) {
    private Part withoutLine() {
      return new Part(null, rate, isTip);
    }
  }

  static SaleParts of(List<Sale> sales) {
    Map<Part, Long> parts = new LinkedHashMap<>();
    for (Sale sale : sales) {
      parts.merge(new Part(sale.line(), sale.rate(), sale.tip()), sale.grossPence(), Long::sum);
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

  SaleParts plus(SaleParts other) {
    if (pence.isEmpty() || other.pence.isEmpty()) {
      return pence.isEmpty() ? other : this;
    }
    Map<Part, Long> sum = new LinkedHashMap<>(pence);
    other.pence.forEach((part, more) -> sum.merge(part, more, Long::sum));
    return new SaleParts(sum);
  }

  SaleParts minus(SaleParts other) {
    return other.pence.isEmpty() ? this : plus(other.negated());
  }

  SaleParts negated() {
    return map((part, amount) -> -amount);
  }

  SaleParts positive() {
    return map((part, amount) -> Math.max(0, amount));
  }

  SaleParts only(Predicate<Part> isWanted) {
    return map((part, amount) -> isWanted.test(part) ? amount : 0);
  }

  SaleParts ofLine(int line) {
    return only(part -> Objects.equals(part.line, line));
  }

  /** The same with one part for each rate. */
  SaleParts byRate() {
    Map<Part, Long> sums = new LinkedHashMap<>();
    pence.forEach((part, amount) -> sums.merge(part.withoutLine(), amount, Long::sum));
    return new SaleParts(sums);
  }

  /**
   * An amount shared over the positive parts by their size, or all of these if it is larger. The
   * amount is first shared between the rates, so that many small parts cannot skew a rate's share.
   */
  SaleParts share(long wantedPence) {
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
  SaleParts within(SaleParts limits, long totalPence) {
    if (totalPence >= limits.totalPence()) {
      return limits;
    }
    SaleParts capped = limits.map((part, most) -> Math.min(most, pence.getOrDefault(part, 0L)));
    long missing = totalPence - capped.totalPence();
    return missing < 0
        ? capped.minus(capped.share(-missing))
        : capped.plus(limits.minus(capped).share(missing));
  }

  /**
   * The postings that add this change to these parts. Each has the change that it makes to the tax
   * of its rate, so no series of them can leave a penny of tax behind, or take back one too many.
   */
  List<Sale> postings(SaleParts change) {
    Map<@Nullable TaxRate, Long> ofRates = new HashMap<>();
    pence.forEach((part, amount) -> ofRates.merge(part.rate, amount, Long::sum));
    List<Sale> sales = new ArrayList<>();
    change.pence.forEach(
        (part, amount) -> {
          long after = ofRates.merge(part.rate, amount, Long::sum);
          long tax =
              part.rate == null ? 0 : part.rate.taxIn(after) - part.rate.taxIn(after - amount);
          if (amount != 0) {
            sales.add(new Sale(part.line, part.rate, part.isTip, amount, tax));
          }
        });
    return sales;
  }

  private SaleParts map(ToLongBiFunction<Part, Long> change) {
    Map<Part, Long> changed = new LinkedHashMap<>();
    pence.forEach((part, amount) -> changed.put(part, change.applyAsLong(part, amount)));
    return new SaleParts(changed);
  }
}
