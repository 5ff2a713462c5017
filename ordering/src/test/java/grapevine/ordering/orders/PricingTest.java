package grapevine.ordering.orders;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.region.Region;
import grapevine.common.region.Translator;
import grapevine.ordering.FulfilmentType;
import grapevine.ordering.OpeningHours;
import grapevine.ordering.offers.Offer;
import grapevine.ordering.offers.OfferCandidate;
import grapevine.ordering.orders.QuoteIssue.Code;
import grapevine.ordering.places.OpenDataMode;
import grapevine.ordering.places.Postcode;
import grapevine.ordering.places.PostcodeLocator;
import grapevine.ordering.places.PostcodePositionEstimate;
import grapevine.ordering.restaurants.BuiltInCatalogue;
import grapevine.ordering.restaurants.DeliveryTerms;
import grapevine.ordering.restaurants.Menu;
import grapevine.ordering.restaurants.Restaurant;
import grapevine.ordering.restaurants.Vat;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PricingTest {
  /** A Saturday evening, when everything but the cafe is open. */
  private static final long EVENING = Instant.parse("2026-11-21T19:00:00Z").toEpochMilli();

  private static final long NIGHT = Instant.parse("2026-11-21T04:00:00Z").toEpochMilli();
  private static final String INDIAN = "dh1-3le-indian";
  private static final BasketLine CHANA = line("chana-masala", 2, "heat-hot");

  @Test
  void a_good_basket_is_priced_to_the_penny() {
    Quote quote = quote(delivery("DH1 3LE", null, 100, CHANA, line("pilau-rice", 1)));
    assertThat(quote.issues()).isEmpty();
    assertThat(quote.orderable()).isTrue();
    assertThat(quote.lines().get(0).unitPricePence()).isEqualTo(850);
    assertThat(quote.lines().get(0).linePence()).isEqualTo(1700);
    assertThat(quote.lines().get(0).choices()).containsExactly("Hot");
    assertThat(quote.subtotalPence()).isEqualTo(2050);
    assertThat(quote.serviceFeePence()).isEqualTo(102);
    assertThat(quote.totalPence()).isEqualTo(2050 + quote.deliveryFeePence() + 102 + 100);
  }

  @Test
  void choices_add_to_the_price_of_each_portion() {
    BasketLine pizza = line("margherita", 3, "extra-toppings-pepperoni", "size-12-inch");
    Quote quote =
        quote(
            new QuoteRequest(
                "dh1-3le-pizza", FulfilmentType.COLLECTION, null, List.of(pizza), null, 0));
    assertThat(quote.lines().get(0).unitPricePence()).isEqualTo(850 + 300 + 150);
    assertThat(quote.totalPence()).isEqualTo(3 * 1300);
    assertThat(quote.lines().get(0).choices()).containsExactly("12 inch", "Pepperoni");
  }

  @Test
  void without_vat_only_free_delivery_needs_stored_lines() {
    PriceBreakdown free = quote(delivery("DH1 3LE", "FREEDEL", 0, CHANA)).breakdown();
    assertThat(free.hasFreeDelivery()).isTrue();
    assertThat(free.hasRates()).isFalse();
    assertThat(quote(delivery("DH1 3LE", "WELCOME10", 0, CHANA)).breakdown().lines()).isEmpty();
  }

  @Test
  void a_voucher_for_each_customer_makes_no_price_personal() {
    Offer once = Offer.ofVoucher(BuiltInCatalogue.load().voucher("WELCOME10").orElseThrow());
    List<OfferCandidate> offers = List.of(new OfferCandidate(once, null, null, null));

    assertThat(once.conditions().limitPerCustomer()).isOne();
    assertThat(BasketAvailability.NONE.with(offers).isPersonal()).isFalse();
  }

  @Test
  void collection_has_no_fee_no_minimum_and_no_postcode() {
    Quote quote = quote(collection(line("poppadoms-and-pickles", 1)));
    assertThat(quote.orderable()).isTrue();
    assertThat(quote.totalPence()).isEqualTo(295);
  }

  @Test
  void a_bigger_basket_pays_less_for_delivery() {
    DeliveryTerms terms =
        new DeliveryTerms(
            1000,
            List.of(new DeliveryTerms.Band(1000, 250), new DeliveryTerms.Band(2000, 0)),
            4000,
            List.of());
    assertThat(terms.feeFor(0, 0)).isEqualTo(250);
    assertThat(terms.feeFor(1999, 0)).isEqualTo(250);
    assertThat(terms.feeFor(2000, 0)).isZero();
  }

  @Test
  void a_longer_way_costs_more_and_needs_a_bigger_basket() {
    DeliveryTerms terms =
        new DeliveryTerms(
            1000,
            List.of(new DeliveryTerms.Band(0, 250)),
            9000,
            List.of(
                new DeliveryTerms.Zone(3000, 150, 1500), new DeliveryTerms.Zone(6000, 300, 2500)));
    assertThat(List.of(terms.feeFor(0, 2999), terms.minimumAt(2999))).containsExactly(250L, 1000L);
    assertThat(List.of(terms.feeFor(0, 3000), terms.minimumAt(3000))).containsExactly(400L, 1500L);
    assertThat(List.of(terms.feeFor(0, 8999), terms.minimumAt(8999))).containsExactly(550L, 2500L);
  }

  @Test
  void every_mistake_in_the_lines_is_named_at_its_place() {
    List<Code> codes = new ArrayList<>();
    List<String> pointers = new ArrayList<>();
    Quote quote =
        quote(
            collection(
                line("margherita", 1),
                line("chana-masala", 0, "heat-hot"),
                line("chana-masala", 100, "heat-hot"),
                line("chana-masala", 1),
                line("chana-masala", 1, "heat-hot", "heat-mild"),
                line("chana-masala", 1, "heat-hot", "heat-hot"),
                line("pilau-rice", 1, "heat-hot")));
    for (QuoteIssue issue : quote.issues()) {
      codes.add(issue.code());
      pointers.add(issue.pointer());
    }
    assertThat(codes)
        .containsExactly(
            Code.ITEM_UNKNOWN,
            Code.QUANTITY_INVALID,
            Code.QUANTITY_INVALID,
            Code.CHOICES_TOO_FEW,
            Code.CHOICES_TOO_MANY,
            Code.CHOICE_REPEATED,
            Code.CHOICE_UNKNOWN);
    assertThat(pointers)
        .containsExactly(
            "/lines/0/itemId",
            "/lines/1/quantity",
            "/lines/2/quantity",
            "/lines/3/choices",
            "/lines/4/choices",
            "/lines/5/choices/1",
            "/lines/6/choices/0");
    assertThat(quote.orderable()).isFalse();
  }

  @Test
  void a_sold_out_dish_is_an_issue_of_its_line() {
    Restaurant open = restaurant(INDIAN);
    Menu.Item gone =
        new Menu.Item(
            "gone", "Gone", 500, List.of(), List.of(), false, null, List.of(), null, true, null);
    Menu menu = new Menu("r", true, List.of(new Menu.Category("Mains", List.of(gone))));
    Restaurant soldOut =
        new Restaurant(
            "r",
            "R",
            "indian",
            open.position(),
            open.terms(),
            OpeningHours.always(),
            15,
            menu,
            0,
            null,
            null,
            true,
            Region.byDefault(),
            null);
    QuoteRequest request =
        new QuoteRequest("r", FulfilmentType.COLLECTION, null, List.of(line("gone", 1)), null, 0);
    assertThat(
            Pricing.price(
                    soldOut,
                    request,
                    AddressContext.onlineWithoutGeocoder(Optional.empty(), Optional.empty()),
                    BasketAvailability.NONE,
                    Vat.NONE,
                    NIGHT,
                    Translator.english(Region.byDefault()))
                .quote()
                .issues())
        .extracting(QuoteIssue::code)
        .containsExactly(Code.ITEM_OUT_OF_STOCK);
  }

  @Test
  void an_empty_basket_costs_no_service_fee() {
    Quote quote = quote(collection());
    assertThat(codes(quote)).containsExactly(Code.BASKET_EMPTY);
    assertThat(quote.totalPence()).isZero();
  }

  @Test
  void delivery_needs_a_known_postcode_within_reach() {
    assertThat(codes(quote(delivery(null, null, 0, CHANA))))
        .containsExactly(Code.POSTCODE_REQUIRED);
    assertThat(codes(quote(delivery("nowhere", null, 0, CHANA))))
        .containsExactly(Code.POSTCODE_INVALID);
    assertThat(codes(quote(delivery("ZZ1 0AA", null, 0, CHANA))))
        .containsExactly(Code.POSTCODE_UNKNOWN);
    assertThat(codes(quote(delivery("ZE1 0AA", null, 0, CHANA)))).containsExactly(Code.OUT_OF_AREA);
    assertThat(codes(quote(delivery("EH1 2NG", null, 0, CHANA)))).containsExactly(Code.OUT_OF_AREA);
  }

  @Test
  void a_small_basket_is_below_the_minimum_for_delivery_only() {
    assertThat(codes(quote(delivery("DH1 3LE", null, 0, line("poppadoms-and-pickles", 1)))))
        .containsExactly(Code.BELOW_MINIMUM);
  }

  @Test
  void what_is_lacking_is_said_in_pounds() {
    Quote small = quote(delivery("DH1 3LE", "FIVER", 0, line("poppadoms-and-pickles", 1)));
    assertThat(small.issues())
        .hasSize(2)
        .allSatisfy(issue -> assertThat(issue.detail()).matches("add £\\d+\\.\\d\\d to .*"));
  }

  @Test
  void a_closed_restaurant_says_so() {
    assertThat(codes(quote(collection(CHANA), NIGHT))).containsExactly(Code.CLOSED);
  }

  @Test
  void vouchers_take_off_what_they_say_and_no_more() {
    Quote percent = quote(delivery("DH1 3LE", "welcome10", 0, CHANA));
    assertThat(percent.discountPence()).isEqualTo(170);
    Quote capped = quote(delivery("DH1 3LE", "WELCOME10", 0, line("chana-masala", 20, "heat-hot")));
    assertThat(capped.discountPence()).isEqualTo(500);
    Quote fiver = quote(delivery("DH1 3LE", "FIVER", 0, CHANA, line("pilau-rice", 1)));
    assertThat(fiver.discountPence()).isEqualTo(500);
    Quote freeDelivery = quote(delivery("DH1 3LE", "FREEDEL", 0, CHANA));
    assertThat(freeDelivery.discountPence()).isEqualTo(freeDelivery.deliveryFeePence());
    assertThat(freeDelivery.totalPence()).isEqualTo(1700 + freeDelivery.serviceFeePence());
  }

  @Test
  void a_voucher_that_cannot_be_used_is_an_issue() {
    assertThat(codes(quote(delivery("DH1 3LE", "NONSENSE", 0, CHANA))))
        .containsExactly(Code.VOUCHER_UNKNOWN);
    assertThat(codes(quote(delivery("DH1 3LE", "FIVER", 0, CHANA))))
        .containsExactly(Code.VOUCHER_MIN_SPEND);
  }

  @Test
  void the_service_fee_stays_within_its_bounds() {
    assertThat(
            quote(delivery("DH1 3LE", null, 0, line("poppadoms-and-pickles", 1))).serviceFeePence())
        .isEqualTo(50);
    assertThat(quote(delivery("DH1 3LE", null, 0, line("pilau-rice", 99))).serviceFeePence())
        .isEqualTo(199);
  }

  private Quote quote(QuoteRequest request) {
    return quote(request, EVENING);
  }

  private Quote quote(QuoteRequest request, long atMillis) {
    Optional<PostcodePositionEstimate> place =
        Postcode.parse(request.postcode(), Region.byDefault())
            .flatMap(
                postcode ->
                    new PostcodeLocator(BuiltInCatalogue.load())
                        .find(postcode, Optional.empty(), atMillis, OpenDataMode.OFFLINE)
                        .place());
    List<OfferCandidate> voucher =
        Optional.ofNullable(request.voucher()).flatMap(BuiltInCatalogue.load()::voucher).stream()
            .map(terms -> new OfferCandidate(Offer.ofVoucher(terms), null, null, null))
            .toList();
    return Pricing.price(
            restaurant(request.restaurantId()),
            request,
            AddressContext.onlineWithoutGeocoder(
                Postcode.parse(request.postcode(), Region.byDefault()), place),
            BasketAvailability.NONE.with(voucher),
            Vat.NONE,
            atMillis,
            Translator.english(Region.byDefault()))
        .quote();
  }

  private static Restaurant restaurant(String id) {
    return BuiltInCatalogue.load().restaurant(id).orElseThrow();
  }

  private static List<Code> codes(Quote quote) {
    return quote.issues().stream().map(QuoteIssue::code).toList();
  }

  private static QuoteRequest delivery(
      String postcode, String voucher, long tip, BasketLine... lines) {
    return new QuoteRequest(
        INDIAN, FulfilmentType.DELIVERY, postcode, List.of(lines), voucher, tip);
  }

  private static QuoteRequest collection(BasketLine... lines) {
    return new QuoteRequest(INDIAN, FulfilmentType.COLLECTION, null, List.of(lines), null, 0);
  }

  private static BasketLine line(String itemId, int quantity, String... choices) {
    return new BasketLine(itemId, quantity, List.of(choices));
  }
}
