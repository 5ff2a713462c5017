package grapevine.ordering.stories;

import grapevine.ordering.stories.Taxing.Added;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * What the customer gets. {@code goodwillPence} is what refunds by amount have taken off; it
 * belongs to no dish.
 */
@NullMarked
record Food(Start start, List<Line> lines, long feePence, Tip tip, long goodwillPence) {
  /** A portion is either {@code charged} or {@code refunded} by its line. */
  record Line(Dish dish, int charged, int refunded) {
    long pence() {
      return dish.pence * (charged + refunded);
    }
  }

  record Tip(long onlinePence, long doorPence, long refundedPence) {}

  static Food of(Start start) {
    List<Line> lines =
        Start.BASKET.stream()
            .distinct()
            .map(dish -> new Line(dish, Collections.frequency(Start.BASKET, dish), 0))
            .toList();
    return new Food(
        start,
        lines,
        start.isDelivery() ? Start.DELIVERY_FEE_PENCE : 0,
        new Tip(start.tipPence(), 0, 0),
        0);
  }

  long pence() {
    long pence = feePence + tipPence() - goodwillPence + chargedPence(dish -> true);
    for (Added tax : start.taxing().all()) {
      pence += tax.on(taxablePence(tax));
    }
    for (int i = 0; i < lines.size(); i++) {
      Line line = lines.get(i);
      pence -= shareOf(i, line.refunded) - line.refunded * line.dish.pence;
    }
    return pence;
  }

  long tipPence() {
    return tip.onlinePence + tip.doorPence - tip.refundedPence;
  }

  /** The full price of the charged portions of some dishes, without added tax. */
  long chargedPence(Predicate<Dish> which) {
    return lines.stream()
        .filter(it -> which.test(it.dish))
        .mapToLong(it -> it.charged * it.dish.pence)
        .sum();
  }

  long refundedPence(Predicate<Dish> which) {
    return fullPence(lines, which) - chargedPence(which);
  }

  /** What a tax is calculated on, with the portions that were refunded. */
  long taxablePence(Added tax) {
    return taxablePence(tax, lines) + taxableFeePence(tax);
  }

  boolean has(Dish dish) {
    return fullPence(lines, dish::equals) > 0;
  }

  boolean charges(Dish dish) {
    return chargedPence(dish::equals) > 0;
  }

  /** What the next portion to be refunded costs with its tax. */
  long portionPence(Dish dish) {
    int line = newest(dish, it -> it.charged > 0);
    return shareOf(line, lines.get(line).refunded + 1) - shareOf(line, lines.get(line).refunded);
  }

  Food add(Dish dish) {
    return new Food(start, with(lines, new Line(dish, 1, 0)), feePence, tip, goodwillPence);
  }

  Food remove(Dish dish, long duePence) {
    int line = newest(dish, it -> it.refunded > 0);
    return lessened(lines.get(line).refunded > 0 ? plus(line, 0, -1) : plus(line, -1, 0), duePence);
  }

  Food withFee(long pence, long duePence) {
    Food next = new Food(start, lines, pence, tip, goodwillPence);
    return pence > feePence ? next : lessened(next, duePence);
  }

  Food tip(long pence) {
    return withTip(new Tip(tip.onlinePence, tip.doorPence + pence, tip.refundedPence));
  }

  Food lowerTip(long pence, long duePence) {
    return lessened(tip(-pence), duePence);
  }

  Food refundTip(long pence) {
    return withTip(new Tip(tip.onlinePence, tip.doorPence, tip.refundedPence + pence));
  }

  private Food withTip(Tip next) {
    return new Food(start, lines, feePence, next, goodwillPence);
  }

  /** What the refund is short of the dish's price was given back earlier, as goodwill. */
  Food refund(Dish dish, long pence) {
    return plus(newest(dish, it -> it.charged > 0), -1, 1).refund(pence - portionPence(dish));
  }

  Food refund(long pence) {
    return new Food(start, lines, feePence, tip, goodwillPence + pence);
  }

  /**
   * A removal first lowers what is due. Goodwill counts towards what it would give back. It never
   * makes anything due.
   */
  private Food lessened(Food next, long duePence) {
    long lessPence = pence() - next.pence();
    return next.refund(
        lessPence < 0 ? -lessPence : -Math.min(Math.max(0, lessPence - duePence), goodwillPence));
  }

  /** What some portions of a line cost. A line's tax is the change that it makes to the order's. */
  private long shareOf(int line, int portions) {
    Line whole = lines.get(line);
    long pence = whole.pence();
    // The fee comes before the dishes that were added.
    boolean isAdded = whole.dish == start.extra();
    for (Added tax : start.taxing().on(whole.dish)) {
      long before =
          taxablePence(tax, lines.subList(0, line)) + (isAdded ? taxableFeePence(tax) : 0);
      pence += tax.on(before + whole.pence()) - tax.on(before);
    }
    return portions == 0
        ? 0
        : Math.round((double) pence * portions / (whole.charged + whole.refunded));
  }

  /** A fee with a rate of its own is taxed like a drink. Otherwise it follows the food by price. */
  private long taxableFeePence(Added tax) {
    long taxed = taxablePence(tax, lines);
    return start.hasFeeRate()
        ? feePence
        : Math.round((double) feePence * taxed / fullPence(lines, dish -> true));
  }

  private long taxablePence(Added tax, List<Line> some) {
    return fullPence(some, dish -> start.taxing().on(dish).contains(tax));
  }

  private static long fullPence(List<Line> some, Predicate<Dish> which) {
    return some.stream().filter(it -> which.test(it.dish)).mapToLong(Line::pence).sum();
  }

  /** The newest line of the dish that is preferred, or else its newest. */
  private int newest(Dish dish, Predicate<Line> isPreferred) {
    return IntStream.range(0, lines.size())
        .boxed()
        .filter(i -> lines.get(i).dish == dish && lines.get(i).pence() > 0)
        .max(
            Comparator.comparing((Integer i) -> isPreferred.test(lines.get(i)))
                .thenComparing(i -> i))
        .orElseThrow();
  }

  private Food plus(int line, int charged, int refunded) {
    List<Line> all = new ArrayList<>(lines);
    Line old = all.get(line);
    all.set(line, new Line(old.dish, old.charged + charged, old.refunded + refunded));
    return new Food(start, all, feePence, tip, goodwillPence);
  }

  static <T> List<T> with(List<T> list, T item) {
    List<T> result = new ArrayList<>(list);
    result.add(item);
    return result;
  }
}
