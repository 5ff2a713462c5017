package grapevine.ordering.orders;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.region.Region;
import grapevine.common.region.Translator;
import grapevine.ordering.FulfilmentType;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.orders.OrderStorageSchema.QuartersFact;
import grapevine.ordering.orders.QuoteIssue.Code;
import grapevine.ordering.restaurants.BuiltInCatalogue;
import grapevine.ordering.restaurants.Restaurant;
import grapevine.ordering.restaurants.Vat;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Orders for later, and the quarters of an hour for which a restaurant takes them. */
class OrderTimeCheckTest {
  /** A Monday; the restaurant opens at 17:00. */
  private static final long MORNING = Rfc3339.toMillis("2026-11-23T09:00:00Z");

  private static final String EVENING = "2026-11-23T19:00:00Z";
  private static final String CLOSED_EARLY = "dh1-3le-indian";
  private static final String ALWAYS_OPEN = "dh1-3le-burger";

  @Test
  void a_restaurant_that_is_closed_now_takes_orders_for_when_it_is_open() {
    assertThat(codes(quote(null, RemainingSlotCapacity.UNLIMITED))).containsExactly(Code.CLOSED);
    Quote later = quote(EVENING, RemainingSlotCapacity.UNLIMITED);
    assertThat(later.issues()).isEmpty();
    assertThat(later.arrival().from()).isEqualTo("2026-11-23T19:00:00.000Z");
    assertThat(codes(quote("2026-11-23T13:00:00Z", RemainingSlotCapacity.UNLIMITED)))
        .containsExactly(Code.CLOSED);
  }

  @Test
  void a_time_too_soon_or_too_far_ahead_is_refused_with_a_better_one() {
    Quote soon = quote("2026-11-23T09:05:00Z", RemainingSlotCapacity.UNLIMITED);
    assertThat(codes(soon)).containsExactly(Code.TOO_SOON);
    assertThat(soon.issues().get(0).detail()).contains("Mon 23 Nov 17:");
    assertThat(codes(quote("2026-12-24T19:00:00Z", RemainingSlotCapacity.UNLIMITED)))
        .containsExactly(Code.TOO_FAR_AHEAD);
  }

  @Test
  void a_full_quarter_is_not_offered_and_not_sold() {
    long full = QuarterHour.of(Rfc3339.toMillis(EVENING));
    QuartersFact taken = new QuartersFact(new TreeMap<>(Map.of(QuarterHour.inDay(full), 2)));
    RemainingSlotCapacity quarters =
        new RemainingSlotCapacity(2, Map.of(QuarterHour.dayOf(full), taken));
    assertThat(codes(quote(EVENING, quarters))).containsExactly(Code.QUARTER_FULL);
    List<Slot> free = slots(CLOSED_EARLY, full, full + 2 * QuarterHour.MILLIS, quarters);
    assertThat(free).containsExactly(new Slot("2026-11-23T19:15:00.000Z", 2));
  }

  @Test
  void the_first_order_of_an_evening_is_cooked_after_the_doors_open() {
    List<Slot> free =
        slots(CLOSED_EARLY, MORNING, MORNING + 86_400_000, RemainingSlotCapacity.UNLIMITED);
    long minutes = (Rfc3339.toMillis(free.get(0).at()) - Rfc3339.toMillis("2026-11-23T17:00:00Z"));
    assertThat(minutes / 60_000).isBetween(15L, 30L);
  }

  @Test
  void a_day_in_which_the_clocks_change_has_another_number_of_quarters() {
    assertThat(slotsOf("2026-10-25")).hasSize(100);
    assertThat(slotsOf("2027-03-28")).hasSize(92);
    assertThat(slotsOf("2026-11-23")).hasSize(96);
  }

  private static List<Slot> slotsOf(String date) {
    ZoneId london = ZoneId.of("Europe/London");
    long from = LocalDate.parse(date).atStartOfDay(london).toInstant().toEpochMilli();
    long until = LocalDate.parse(date).plusDays(1).atStartOfDay(london).toInstant().toEpochMilli();
    Restaurant restaurant = BuiltInCatalogue.load().restaurant(ALWAYS_OPEN).orElseThrow();
    return OrderTimeCheck.slots(
        restaurant,
        new OrderQuery.ListSlots(ALWAYS_OPEN, null, from, until, 100, from - 86_400_000),
        Optional.empty(),
        RemainingSlotCapacity.UNLIMITED);
  }

  private static List<Slot> slots(
      String id, long from, long until, RemainingSlotCapacity quarters) {
    return OrderTimeCheck.slots(
        BuiltInCatalogue.load().restaurant(id).orElseThrow(),
        new OrderQuery.ListSlots(id, null, from, until, 100, MORNING),
        Optional.empty(),
        quarters);
  }

  private static Quote quote(String wantedAt, RemainingSlotCapacity quarters) {
    BasketLine line = new BasketLine("pilau-rice", 1, List.of());
    QuoteRequest request =
        new QuoteRequest(
            CLOSED_EARLY, FulfilmentType.COLLECTION, null, List.of(line), null, 0, wantedAt);
    return Pricing.price(
            BuiltInCatalogue.load().restaurant(CLOSED_EARLY).orElseThrow(),
            request,
            AddressContext.onlineWithoutGeocoder(Optional.empty(), Optional.empty()),
            BasketAvailability.NONE.with(quarters),
            Vat.NONE,
            MORNING,
            Translator.english(Region.byDefault()))
        .quote();
  }

  private static List<Code> codes(Quote quote) {
    return quote.issues().stream().map(QuoteIssue::code).toList();
  }
}
