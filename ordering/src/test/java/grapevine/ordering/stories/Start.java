package grapevine.ordering.stories;

import static grapevine.ordering.stories.Dish.BURGER;
import static grapevine.ordering.stories.Dish.COLA;
import static grapevine.ordering.stories.Dish.JUICE;
import static grapevine.ordering.stories.Dish.ROAST;
import static grapevine.ordering.stories.Dish.SOUP;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * How a story begins: with an accepted order for {@link #BASKET}. Cash is rounded to {@code
 * coinPence}, and {@code extra} is the dish that the customer may add. {@code tipPence} is paid
 * online with the order.
 */
@NullMarked
record Start(
    Channel channel,
    boolean isDelivery,
    Paying paying,
    long coinPence,
    Dish extra,
    Taxing taxing,
    long tipPence) {
  enum Channel {
    COUNTER,
    TABLE,
    TELEPHONE,
    WEBSITE
  }

  enum Paying {
    CASH_AT_ONCE,
    CARD_AT_ONCE,
    PARTS_AT_ONCE,
    CASH_AT_DOOR,
    CARD_AT_DOOR,
    NOT_STATED,
    CARD_HOLD,
    IDEAL
  }

  static final List<Dish> BASKET = List.of(BURGER, SOUP, COLA, COLA);
  static final long DELIVERY_FEE_PENCE = 250;

  /** The cash in a payment in parts. The rest is paid by card. */
  static final long CASH_PART_PENCE = 500;

  static final List<Start> ALL =
      List.of(
          new Start(Channel.COUNTER, false, Paying.CASH_AT_ONCE, 1, JUICE),
          new Start(Channel.COUNTER, false, Paying.CASH_AT_ONCE, 5, ROAST),
          new Start(Channel.COUNTER, false, Paying.PARTS_AT_ONCE, 1, JUICE),
          new Start(Channel.COUNTER, false, Paying.NOT_STATED, 1, ROAST),
          new Start(Channel.TABLE, false, Paying.CARD_AT_ONCE, 5, JUICE),
          new Start(Channel.TELEPHONE, false, Paying.NOT_STATED, 1, JUICE),
          new Start(Channel.TELEPHONE, true, Paying.CASH_AT_DOOR, 5, ROAST),
          new Start(Channel.TELEPHONE, false, Paying.CARD_AT_DOOR, 1, ROAST),
          new Start(Channel.WEBSITE, false, Paying.CASH_AT_DOOR, 1, JUICE),
          new Start(Channel.WEBSITE, true, Paying.CARD_AT_DOOR, 1, JUICE),
          new Start(Channel.WEBSITE, false, Paying.CARD_HOLD, 5, ROAST),
          new Start(Channel.WEBSITE, true, Paying.CARD_HOLD, 1, JUICE),
          new Start(Channel.WEBSITE, false, Paying.IDEAL, 1, JUICE),
          new Start(Channel.WEBSITE, true, Paying.IDEAL, 5, ROAST),
          new Start(Channel.COUNTER, false, Paying.CASH_AT_ONCE, 5, JUICE, Taxing.ONE_ADDED),
          new Start(Channel.WEBSITE, true, Paying.CARD_HOLD, 1, ROAST, Taxing.ONE_ADDED),
          new Start(Channel.COUNTER, false, Paying.PARTS_AT_ONCE, 1, JUICE, Taxing.TWO_ADDED),
          new Start(Channel.WEBSITE, true, Paying.IDEAL, 5, ROAST, Taxing.TWO_ADDED),
          new Start(Channel.WEBSITE, true, Paying.IDEAL, 1, JUICE, Taxing.INCLUDED, 2000),
          new Start(Channel.WEBSITE, false, Paying.CARD_HOLD, 5, ROAST, Taxing.ONE_ADDED, 2000));

  Start(
      Channel channel,
      boolean isDelivery,
      Paying paying,
      long coinPence,
      Dish extra,
      Taxing taxing) {
    this(channel, isDelivery, paying, coinPence, extra, taxing, 0);
  }

  Start(Channel channel, boolean isDelivery, Paying paying, long coinPence, Dish extra) {
    this(channel, isDelivery, paying, coinPence, extra, Taxing.INCLUDED);
  }

  boolean isAtCounter() {
    return channel == Channel.COUNTER || channel == Channel.TABLE;
  }

  boolean isPaidAtOnce() {
    return paying.name().endsWith("AT_ONCE");
  }

  /**
   * Whether the delivery fee is taxed like a drink. Otherwise it is split between the food's rates.
   */
  boolean hasFeeRate() {
    return extra == JUICE;
  }

  @Override
  public String toString() {
    return "%s %s, %s%s%s, tax %s"
        .formatted(
            channel,
            isDelivery ? "delivery" : "collection",
            paying,
            coinPence > 1 ? ", cash rounded" : "",
            tipPence > 0 ? ", with a tip" : "",
            taxing);
  }
}
