package grapevine.benchmark.micro;

import grapevine.common.region.Region;
import grapevine.common.region.Translator;
import grapevine.ordering.FulfilmentType;
import grapevine.ordering.GeoPoint;
import grapevine.ordering.orders.AddressContext;
import grapevine.ordering.orders.BasketAvailability;
import grapevine.ordering.orders.BasketLine;
import grapevine.ordering.orders.Pricing;
import grapevine.ordering.orders.Quote;
import grapevine.ordering.orders.QuoteRequest;
import grapevine.ordering.places.Postcode;
import grapevine.ordering.places.Ring;
import grapevine.ordering.restaurants.BuiltInCatalogue;
import grapevine.ordering.restaurants.DeliveryTerms;
import grapevine.ordering.restaurants.DeliveryZone;
import grapevine.ordering.restaurants.DeliveryZones;
import grapevine.ordering.restaurants.Restaurant;
import grapevine.ordering.restaurants.RestaurantConfiguration;
import grapevine.ordering.restaurants.Vat;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;

/**
 * Measures what 50 zones of 500 corners add to a quote. It is their worst case: each pin is inside
 * the bounding box of every zone, and outside the zone itself.
 */
@NullMarked
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
public class ZoneBenchmark {
  private static final long EVENING = Instant.parse("2026-11-21T19:00:00Z").toEpochMilli();

  private final Random random = new Random(1);
  private final Translator english = Translator.english(Region.byDefault());
  private final Restaurant plain =
      BuiltInCatalogue.load().restaurant("dh1-3le-indian").orElseThrow();
  private final Restaurant zoned = zoned();

  @Benchmark
  public Quote withoutZones() {
    return quote(plain);
  }

  @Benchmark
  public Quote withZones() {
    return quote(zoned);
  }

  private Quote quote(Restaurant restaurant) {
    GeoPoint pin =
        plain.position().movedBy(5_200 + random.nextInt(500), 45 + 90 * random.nextInt(4));
    List<BasketLine> lines = List.of(new BasketLine("pilau-rice", 6, List.of()));
    QuoteRequest request =
        new QuoteRequest(plain.id(), FulfilmentType.DELIVERY, "DH1 3LE", lines, null, 0, null, pin);
    return Pricing.price(
            restaurant,
            request,
            AddressContext.onlineWithoutGeocoder(
                Optional.of(new Postcode(request.postcode())), Optional.empty()),
            BasketAvailability.NONE,
            Vat.NONE,
            EVENING,
            english)
        .quote();
  }

  private Restaurant zoned() {
    GeoPoint centre = plain.position();
    List<DeliveryZone> zones = new ArrayList<>();
    for (int zone = 0; zone < 50; zone++) {
      List<GeoPoint> corners =
          IntStream.range(0, 500)
              .mapToObj(i -> centre.movedBy(4_500 + random.nextInt(500), i * 360 / 500))
              .toList();
      zones.add(
          new DeliveryZone(
              "Zone " + zone, 100, 0, null, List.of(List.of(Ring.of(corners, centre)))));
    }
    RestaurantConfiguration own = plain.kitchen();
    DeliveryTerms terms = own.terms().withMap(new DeliveryZones(centre, zones));
    return plain.runAs(
        new RestaurantConfiguration(
            own.restaurantId(), own.dishes(), 0, own.hours(), null, terms, own.profile(), null),
        false,
        null);
  }
}
