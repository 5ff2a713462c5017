package grapevine.ordering.stories;

import org.jspecify.annotations.NullMarked;

/**
 * The menu of the Dutch shop in which the stories happen. Prices include VAT, unless the {@link
 * Taxing} adds tax.
 */
@NullMarked
enum Dish {
  BURGER(700, 9),
  SOUP(521, 9),
  ROAST(1500, 9),
  COLA(300, 21),
  JUICE(300, 21);

  final long pence;
  final int vatPercent;

  Dish(long pence, int vatPercent) {
    this.pence = pence;
    this.vatPercent = vatPercent;
  }

  boolean isDrink() {
    return this == COLA || this == JUICE;
  }
}
