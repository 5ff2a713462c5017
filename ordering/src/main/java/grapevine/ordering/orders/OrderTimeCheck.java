package grapevine.ordering.orders;

import grapevine.common.region.Translator;
import grapevine.ordering.FulfilmentType;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.orders.QuoteIssue.Code;
import grapevine.ordering.places.PostcodePositionEstimate;
import grapevine.ordering.restaurants.Restaurant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Checks whether a restaurant accepts an order for the requested time. A scheduled order is checked
 * as if it were placed when the kitchen must start on it, so the restaurant may be closed now.
 */
public record OrderTimeCheck(
    Restaurant restaurant, OrderTiming timing, RemainingSlotCapacity quarters, long nowMillis) {
  private static final String WANTED_AT = "/wantedAt";

  /** Adds what is wrong with the time. Returns whether the restaurant cooks for this time. */
  boolean check(Translator translator, List<QuoteIssue> issues) {
    Optional<QuoteIssue> closed = closed(translator);
    closed.ifPresent(issues::add);
    if (closed.isEmpty() && quarters.isFull(timing.quarter(nowMillis))) {
      String cause = translator.text("no more orders are taken for this time");
      issues.add(issue(Code.QUARTER_FULL, WANTED_AT, cause, translator));
    }
    return closed.isEmpty();
  }

  private Optional<QuoteIssue> closed(Translator translator) {
    Long wanted = timing.wantedAtMillis();
    if (wanted != null && wanted < timing.after(nowMillis)) {
      String cause = translator.text("the food cannot be there by then");
      return Optional.of(issue(Code.TOO_SOON, WANTED_AT, cause, translator));
    }
    if (wanted != null && wanted > nowMillis + OrderTiming.AHEAD_MILLIS_MAX) {
      String cause = translator.text("orders are taken at most 14 days ahead");
      return Optional.of(issue(Code.TOO_FAR_AHEAD, WANTED_AT, cause, translator));
    }
    long cookAt = timing.cookAt(nowMillis);
    if (restaurant.isOpenAt(cookAt) && cookAt >= firstCookAt()) {
      return Optional.empty();
    }
    if (wanted == null) {
      return Optional.of(issue(Code.CLOSED, "/restaurantId", closedNow(translator), translator));
    }
    String cause =
        translator.text("{{restaurant}} is closed then", Map.of("restaurant", restaurant.name()));
    return Optional.of(issue(Code.CLOSED, WANTED_AT, cause, translator));
  }

  /** While its kitchen is absent, a restaurant takes no order that would be due at once. */
  private long firstCookAt() {
    return restaurant.autoPause() == null
        ? nowMillis
        : nowMillis + OrderTiming.ANSWER_MILLIS_MAX + 1;
  }

  private String closedNow(Translator translator) {
    if (restaurant.hasPausedItself(nowMillis)) {
      return translator.text(
          "{{restaurant}} cannot take online orders at the moment, so please ring them",
          Map.of("restaurant", restaurant.name()));
    }
    Optional<Long> opens = restaurant.opensAfter(nowMillis);
    return opens.isEmpty()
        ? translator.text("{{restaurant}} is closed now", Map.of("restaurant", restaurant.name()))
        : translator.text(
            "{{restaurant}} is closed now and opens on {{time}}",
            Map.of("restaurant", restaurant.name(), "time", dayAndTime(opens.get(), translator)));
  }

  /** Names a time that would be taken: the next after the wanted one, or else the first of all. */
  private QuoteIssue issue(Code code, String pointer, String cause, Translator translator) {
    Optional<Long> free =
        Optional.ofNullable(timing.wantedAtMillis())
            .flatMap(this::firstFree)
            .or(() -> firstFree(nowMillis));
    String detail =
        free.isEmpty()
            ? translator.text(
                "{{cause}}; no time is free in the next 14 days", Map.of("cause", cause))
            : translator.text(
                "{{cause}}; you can order for {{time}}",
                Map.of("cause", cause, "time", dayAndTime(free.get(), translator)));
    return new QuoteIssue(code, pointer, detail);
  }

  private Optional<Long> firstFree(long fromMillis) {
    return free(fromMillis, Long.MAX_VALUE, 1).stream()
        .findFirst()
        .map(slot -> Rfc3339.toMillis(slot.at()));
  }

  private static String dayAndTime(long atMillis, Translator translator) {
    return translator.date(atMillis, "EEEdMMM") + " " + translator.clock(atMillis);
  }

  /**
   * The quarters for which the restaurant takes orders.
   *
   * @param limit how many to find at most
   */
  public List<Slot> free(long fromMillis, long untilMillis, int limit) {
    List<Slot> free = new ArrayList<>();
    long last = Math.min(untilMillis - 1, nowMillis + OrderTiming.AHEAD_MILLIS_MAX);
    long quarter = QuarterHour.from(Math.max(fromMillis, timing.after(firstCookAt())));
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
                && (restaurant.hasZones() || restaurant.reaches(query.postcode(), place));
    if (!isServed) {
      return List.of();
    }
    Integer metres = query.postcode() == null ? Integer.valueOf(0) : restaurant.metresTo(place);
    return new OrderTimeCheck(
            restaurant, OrderTiming.of(restaurant, metres, null), quarters, query.atMillis())
        .free(query.fromMillis(), query.untilMillis(), query.limit());
  }
}
