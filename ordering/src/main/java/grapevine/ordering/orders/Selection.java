package grapevine.ordering.orders;

import grapevine.ordering.Money;
import grapevine.ordering.restaurants.ChoiceRules;
import grapevine.ordering.restaurants.Menu;
import grapevine.ordering.restaurants.MenuChoice;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * One choice as a customer has ordered it, such as cheese twice on the left half. Each portion of a
 * meal deal's part is a selection of its own, because it has its own choices.
 *
 * @param choice with the prices that it has with the chosen variant
 * @param free how many of the quantity cost nothing; see {@link FreeChoices}
 */
@NullMarked
record Selection(Menu.Option option, MenuChoice choice, Side side, int quantity, int free) {
  /** Where a choice goes. A request names a half after the choice's id, as in {@code ham@left}. */
  enum Side {
    WHOLE(""),
    LEFT("@left"),
    RIGHT("@right");

    private static final List<Side> ALL = List.of(values());
    private static final List<Side> ONLY_WHOLE = List.of(WHOLE);

    private final String suffix;

    Side(String suffix) {
      this.suffix = suffix;
    }

    static List<Side> allowedFor(MenuChoice choice) {
      return ChoiceRules.orNone(choice.rules()).halfPrice() == null ? ONLY_WHOLE : ALL;
    }

    /** An id from a request, without its side. */
    static String choiceId(String sent) {
      return sent.endsWith(LEFT.suffix) || sent.endsWith(RIGHT.suffix)
          ? sent.substring(0, sent.lastIndexOf('@'))
          : sent;
    }

    String idOf(MenuChoice choice) {
      return this == WHOLE ? choice.id() : choice.id() + suffix;
    }
  }

  Selection(Menu.Option option, MenuChoice choice, Side side, int quantity) {
    this(option, choice, side, quantity, 0);
  }

  /** How often the choice is among the selections, on any side. */
  static int timesOf(MenuChoice choice, List<Selection> selections) {
    return selections.stream()
        .filter(it -> it.choice.id().equals(choice.id()))
        .mapToInt(Selection::quantity)
        .sum();
  }

  /** A request has this id {@link #quantity} times. */
  String id() {
    return side.idOf(choice);
  }

  /** What the selection adds to one portion of the dish. */
  long pence() {
    return Money.times(eachPence(), quantity - free);
  }

  /** What one of the quantity costs unless it is free. */
  long eachPence() {
    ChoiceRules.HalfPrice half =
        side == Side.WHOLE ? null : ChoiceRules.orNone(choice.rules()).halfPrice();
    return half == null ? choice.pricePence() : half.pricePence();
  }
}
