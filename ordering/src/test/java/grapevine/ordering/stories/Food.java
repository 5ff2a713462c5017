package grapevine.ordering.stories;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * What the customer gets. A portion is either {@code charged} or {@code refunded} by its line.
 * {@code goodwillPence} is what refunds by amount have taken off; it belongs to no dish.
 */
@NullMarked
record Food(
    List<Dish> charged, List<Dish> refunded, long feePence, long tipPence, long goodwillPence) {

  long pence() {
    return charged.stream().mapToLong(dish -> dish.pence).sum()
        + feePence
        + tipPence
        - goodwillPence;
  }

  /** The full price of the charged portions that have this rate. */
  long penceAt(int vatPercent) {
    return charged.stream().filter(d -> d.vatPercent == vatPercent).mapToLong(d -> d.pence).sum();
  }

  boolean has(Dish dish) {
    return charged.contains(dish) || refunded.contains(dish);
  }

  Food add(Dish dish) {
    return new Food(with(charged, dish), refunded, feePence, tipPence, goodwillPence);
  }

  Food remove(Dish dish, long duePence) {
    if (refunded.contains(dish)) {
      return new Food(charged, without(refunded, dish), feePence, tipPence, goodwillPence);
    }
    long goodwill = goodwillAfterRemoving(dish.pence, duePence);
    return new Food(without(charged, dish), refunded, feePence, tipPence, goodwill);
  }

  Food withFee(long pence, long duePence) {
    long goodwill = goodwillAfterRemoving(feePence - pence, duePence);
    return new Food(charged, refunded, pence, tipPence, goodwill);
  }

  Food tip(long pence) {
    return new Food(charged, refunded, feePence, tipPence + pence, goodwillPence);
  }

  /** What the refund is short of the dish's price was given back earlier, as goodwill. */
  Food refund(Dish dish, long pence) {
    long goodwill = goodwillPence - (dish.pence - pence);
    return new Food(without(charged, dish), with(refunded, dish), feePence, tipPence, goodwill);
  }

  Food refund(long pence) {
    return new Food(charged, refunded, feePence, tipPence, goodwillPence + pence);
  }

  /** A removal first lowers what is due. Goodwill counts towards what it would give back. */
  private long goodwillAfterRemoving(long pence, long duePence) {
    return Math.max(0, goodwillPence - Math.max(0, pence - duePence));
  }

  static <T> List<T> with(List<T> list, T item) {
    List<T> result = new ArrayList<>(list);
    result.add(item);
    return result;
  }

  private static List<Dish> without(List<Dish> list, Dish dish) {
    List<Dish> result = new ArrayList<>(list);
    result.remove(dish);
    return result;
  }
}
