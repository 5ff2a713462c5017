package grapevine.ordering.orders;

import grapevine.ordering.BusinessDay;
import grapevine.ordering.FulfilmentType;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.orders.QuoteIssue.Code;
import grapevine.ordering.places.PostcodePositionEstimate;
import grapevine.ordering.restaurants.Restaurant;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Checks whether a restaurant accepts an order for the requested time. A scheduled order is checked
 * as if it were placed when the kitchen must start on it, so the restaurant may be closed now.
 */
public record OrderTimeCheck(
    Restaurant restaurant, OrderTiming timing, RemainingSlotCapacity quarters, long nowMillis) {
  private static final String WANTED_AT = "/wantedAt";
  private static final DateTimeFormatter LONDON_TIME =
      DateTimeFormatter.ofPattern("EEE d MMM HH:mm", Locale.UK).withZone(BusinessDay.LONDON);

  /** Adds what is wrong with the time. Returns whether the restaurant cooks for this time. */
  boolean check(List<QuoteIssue> issues) {
    Optional<QuoteIssue> closed = closed();
    closed.ifPresent(issues::add);
    if (closed.isEmpty() && quarters.isFull(timing.quarter(nowMillis))) {
      String detail = "no more orders are taken for this time; " + advice();
      issues.add(new QuoteIssue(Code.QUARTER_FULL, WANTED_AT, detail));
    }
    return closed.isEmpty();
  }

  private Optional<QuoteIssue> closed() {
    Long wanted = timing.wantedAtMillis();
    if (wanted != null && wanted < timing.after(nowMillis)) {
      String detail = "the food cannot be there by then; " + advice();
      return Optional.of(new QuoteIssue(Code.TOO_SOON, WANTED_AT, detail));
    }
    if (wanted != null && wanted > nowMillis + OrderTiming.AHEAD_MILLIS_MAX) {
      String detail = "orders are taken at most 14 days ahead; " + advice();
      return Optional.of(new QuoteIssue(Code.TOO_FAR_AHEAD, WANTED_AT, detail));
    }
    if (restaurant.isOpenAt(timing.cookAt(nowMillis))) {
      return Optional.empty();
    }
    String when = wanted == null ? "now" + opening() : "then";
    String detail = restaurant.name() + " is closed " + when + "; " + advice();
    return Optional.of(
        new QuoteIssue(Code.CLOSED, wanted == null ? "/restaurantId" : WANTED_AT, detail));
  }

  private String opening() {
    return restaurant.opensAfter(nowMillis).map(at -> " and opens on " + london(at)).orElse("");
  }

  /** Names a time that would be taken: the next after the wanted one, or else the first of all. */
  private String advice() {
    Long wanted = timing.wantedAtMillis();
    return Optional.ofNullable(wanted)
        .flatMap(this::firstFree)
        .or(() -> firstFree(nowMillis))
        .map(at -> "you can order for " + london(at))
        .orElse("no time is free in the next 14 days");
  }

  private Optional<Long> firstFree(long fromMillis) {
    return free(fromMillis, Long.MAX_VALUE, 1).stream()
        .findFirst()
        .map(slot -> Rfc3339.toMillis(slot.at()));
  }

  private static String london(long atMillis) {
    return LONDON_TIME.format(Instant.ofEpochMilli(atMillis));
  }

  /**
   * The quarters for which the restaurant takes orders.
   *
   * @param limit how many to find at most
   */
  public List<Slot> free(long fromMillis, long untilMillis, int limit) {
    List<Slot> free = new ArrayList<>();
    long last = Math.min(untilMillis - 1, nowMillis + OrderTiming.AHEAD_MILLIS_MAX);
    long quarter = QuarterHour.from(Math.max(fromMillis, timing.after(nowMillis)));
    while (quarter <= last && free.size() < limit) {
      long cookAt = quarter - timing.after(0);
      if (restaurant.isOpenAt(cookAt)) {
        if (!quarters.isFull(quarter)) {
          free.add(new Slot(Rfc3339.ofMillis(quarter), quarters.left(quarter)));
        }
        quarter += QuarterHour.MILLIS;
      } else {
        quarter =
            restaurant
                .opensAfter(cookAt)
                .map(opens -> QuarterHour.from(timing.after(opens)))
                .orElse(Long.MAX_VALUE);
      }
    }
    return free;
  }

  /**
   * The quarters of an hour for which the restaurant takes orders; see {@link
   * OrderQuery.ListSlots}.
   */
  public static List<Slot> slots(
      Restaurant restaurant,
      OrderQuery.ListSlots query,
      Optional<PostcodePositionEstimate> place,
      RemainingSlotCapacity quarters) {
    boolean isServed =
        query.postcode() == null
            ? restaurant.offers(FulfilmentType.COLLECTION)
            : restaurant.offers(FulfilmentType.DELIVERY)
                && restaurant.reaches(query.postcode(), place);
    if (!isServed) {
      return List.of();
    }
    Integer metres = query.postcode() == null ? Integer.valueOf(0) : restaurant.metresTo(place);
    return new OrderTimeCheck(
            restaurant, OrderTiming.of(restaurant, metres, null), quarters, query.atMillis())
        .free(query.fromMillis(), query.untilMillis(), query.limit());
  }
}
