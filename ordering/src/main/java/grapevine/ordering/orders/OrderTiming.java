package grapevine.ordering.orders;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.restaurants.Restaurant;
import java.util.concurrent.TimeUnit;

/**
 * An order's preparation and travel times, and the time that its customer asked for. The order
 * stores these times, so later changes to the restaurant do not affect it.
 *
 * @param wantedAtMillis null, and then not written, for as soon as possible
 * @param dueAtMillis when the kitchen has to see the order. Lists of orders are sorted by it. Null,
 *     and then not written, for an order that it has to see at once
 * @param travelUnknown true if the way is not known. Then all times say when the food leaves the
 *     restaurant. Else null, and not written
 * @param uncounted true if the order was placed without a majority, so that its time slot and its
 *     portions are counted only later. Else null, and not written
 * @param laterDayMillis the start of the business day that the order is for, from which its
 *     portions count against the stock. Null, and then not written, if that day had begun, and in
 *     older orders
 */
public record OrderTiming(
    int preparationMinutes,
    int travelMinutes,
    @JsonInclude(JsonInclude.Include.NON_NULL) Long wantedAtMillis,
    @JsonInclude(JsonInclude.Include.NON_NULL) Long dueAtMillis,
    @JsonInclude(JsonInclude.Include.NON_NULL) Boolean travelUnknown,
    @JsonInclude(JsonInclude.Include.NON_NULL) Boolean uncounted,
    @JsonInclude(JsonInclude.Include.NON_NULL) Long laterDayMillis) {

  /** How far ahead an order can be placed. */
  public static final long AHEAD_MILLIS_MAX = TimeUnit.DAYS.toMillis(14);

  /** How long a restaurant has to answer. Its kitchen sees an order so long before it cooks. */
  public static final long ANSWER_MILLIS_MAX = TimeUnit.MINUTES.toMillis(10);

  private static final long STEP_MILLIS = TimeUnit.MINUTES.toMillis(5);
  private static final long SPREAD_MILLIS = TimeUnit.MINUTES.toMillis(10);

  public OrderTiming(
      int preparationMinutes,
      int travelMinutes,
      Long wantedAtMillis,
      Long dueAtMillis,
      Boolean travelUnknown,
      Boolean uncounted) {
    this(
        preparationMinutes,
        travelMinutes,
        wantedAtMillis,
        dueAtMillis,
        travelUnknown,
        uncounted,
        null);
  }

  public OrderTiming(
      int preparationMinutes, int travelMinutes, Long wantedAtMillis, Long dueAtMillis) {
    this(preparationMinutes, travelMinutes, wantedAtMillis, dueAtMillis, null, null);
  }

  public OrderTiming(int preparationMinutes, int travelMinutes, Long wantedAtMillis) {
    this(preparationMinutes, travelMinutes, wantedAtMillis, null);
  }

  /**
   * The times of an order that is placed now.
   *
   * @param arrival what its quote says; null if it has none
   * @param wantedAt in RFC 3339; null for as soon as possible
   */
  public static OrderTiming placed(ArrivalEstimate arrival, String wantedAt, long placedAtMillis) {
    if (arrival == null) {
      return null;
    }
    Long wanted = wantedAt == null ? null : Rfc3339.toMillis(wantedAt);
    return new OrderTiming(
            arrival.preparationMinutes(),
            arrival.travelMinutes(),
            wanted,
            null,
            arrival.travelUnknown(),
            null)
        .dueAfter(placedAtMillis);
  }

  /** The same times, with the one at which the kitchen has to see the order. */
  OrderTiming dueAfter(long placedAtMillis) {
    long due = cookAt(placedAtMillis) - ANSWER_MILLIS_MAX;
    return new OrderTiming(
        preparationMinutes,
        travelMinutes,
        wantedAtMillis,
        due <= placedAtMillis ? null : due,
        travelUnknown,
        uncounted,
        laterDayMillis);
  }

  public OrderTiming countedLater() {
    return new OrderTiming(
        preparationMinutes,
        travelMinutes,
        wantedAtMillis,
        dueAtMillis,
        travelUnknown,
        true,
        laterDayMillis);
  }

  public OrderTiming onLaterDay(long startMillis) {
    return new OrderTiming(
        preparationMinutes,
        travelMinutes,
        wantedAtMillis,
        dueAtMillis,
        travelUnknown,
        uncounted,
        startMillis);
  }

  /** The earliest arrival of an order that is cooked from this time on. */
  public long after(long cookAtMillis) {
    return cookAtMillis + TimeUnit.MINUTES.toMillis(preparationMinutes + (long) travelMinutes);
  }

  /** When the kitchen has to begin with an order that is placed at this time. */
  public long cookAt(long placedAtMillis) {
    return wantedAtMillis == null
        ? placedAtMillis
        : Math.max(placedAtMillis, wantedAtMillis - after(0));
  }

  /** The quarter of an hour that a restaurant's limit counts the order for. */
  public long quarter(long placedAtMillis) {
    return QuarterHour.of(wantedAtMillis == null ? after(placedAtMillis) : wantedAtMillis);
  }

  /**
   * The range in which the order arrives. Null when it is not on its way any more.
   *
   * @param sinceMillis when the order was accepted, ready or picked up, whichever came last; before
   *     that, when it was placed
   * @param readyAtMillis when the restaurant expects it to be ready; null if it has not said it
   */
  public ArrivalEstimate arrival(OrderStatus status, long sinceMillis, Long readyAtMillis) {
    long travel = TimeUnit.MINUTES.toMillis(travelMinutes);
    long from =
        switch (status) {
          case AWAITING_PAYMENT, PLACED, ACCEPTED, PREPARING ->
              readyAtMillis == null ? after(cookAt(sinceMillis)) : readyAtMillis + travel;
          case READY, OUT_FOR_DELIVERY -> sinceMillis + travel;
          default -> 0;
        };
    if (status.isFinal()) {
      return null;
    }
    from = wantedAtMillis == null ? from : Math.max(from, wantedAtMillis);
    long to = from + SPREAD_MILLIS + STEP_MILLIS - 1;
    return new ArrivalEstimate(
        Rfc3339.ofMillis(from - Math.floorMod(from, STEP_MILLIS)),
        Rfc3339.ofMillis(to - Math.floorMod(to, STEP_MILLIS)),
        preparationMinutes,
        travelMinutes,
        travelUnknown);
  }

  /**
   * How long an order takes.
   *
   * @param metres the distance to the customer; 0 for an order that the customer collects; null if
   *     it is not known
   */
  static OrderTiming of(Restaurant restaurant, Integer metres, Long wantedAtMillis) {
    int cooking = restaurant.preparationMinutes();
    return restaurant
        .minutesOnTheRoad(metres)
        .map(travel -> new OrderTiming(cooking, travel, wantedAtMillis))
        .orElseGet(() -> new OrderTiming(cooking, 0, wantedAtMillis, null, true, null));
  }
}
