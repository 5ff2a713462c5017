package grapevine.frontend.api.orders;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.frontend.fake.Shop;
import grapevine.ordering.Rfc3339;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nothing is offered that placing the order would refuse: no time, and no discount. */
class OffersAreTakenTest {
  private static final Pattern ADVICE = Pattern.compile("you can order for (.+)");
  private static final DateTimeFormatter LONDON =
      DateTimeFormatter.ofPattern("EEE d MMM HH:mm yyyy", Locale.UK)
          .withZone(ZoneId.of("Europe/London"));
  private static final List<String> HOURS =
      List.of("00:00-00:00", "17:00-01:30", "12:00-12:20,18:00-22:00", "01:00-02:00", "closed");
  private static final int RESTAURANTS = 30;
  private static final long HOUR = 3_600_000;

  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();

  private Shop shop;
  private String pie;

  @BeforeEach
  void open() {
    shop = new Shop(frontEnd);
    shop.setClock("2027-01-15T12:00:00Z");
    pie = shop.addDish("Mains", "Pie", 2_000);
  }

  @Test
  void a_paused_restaurant_says_when_it_opens() {
    shop.put("/pause", "{'until':'2027-01-15T13:00:00Z'}");
    assertThat(detail(shop.basket(pie)))
        .isEqualTo(
            "Oak is closed now and opens on Fri 15 Jan 13:00; you can order for Fri 15 Jan 13:30");
  }

  @Test
  void no_order_for_later_is_advised_if_none_would_be_taken() {
    shop.put("/pause", "{'until':'2027-02-05T13:00:00Z'}");
    assertThat(detail(shop.basket(pie)))
        .isEqualTo(
            "Oak is closed now and opens on Fri 5 Feb 13:00; no time is free in the next 14 days");
    shop.put("/listed", "{'listed':false}");
    assertThat(detail(shop.basket(pie)))
        .isEqualTo("Oak is closed now; no time is free in the next 14 days");
  }

  @Test
  void the_advised_time_is_free_also_if_it_is_days_ahead() {
    shop.put("/hours", "{'hours':{'tue':'18:00-22:00'}}");
    shop.put("/slots", "{'perQuarter':1}");
    Shop.done(shop.order("bob", shop.basket(pie).put("wantedAt", "2027-01-19T18:30:00Z")));
    assertThat(detail(shop.basket(pie))).endsWith("you can order for Tue 19 Jan 18:45");
    assertThat(detail(shop.basket(pie).put("wantedAt", "2027-01-15T12:05:00Z")))
        .endsWith("you can order for Tue 19 Jan 18:45");
  }

  @Test
  void a_restaurant_takes_orders_from_the_minute_in_which_it_opens() {
    shop.put("/hours", "{'hours':{'sun':'19:00-22:00'}}");
    frontEnd.setClock(DayOfWeek.SUNDAY, "18:59");
    assertThat(shop.order("ann", shop.basket(pie)).refusal()).isEqualTo("422 NOT_ORDERABLE");
    frontEnd.advance(Duration.ofMinutes(1));
    assertThat(shop.order("ann", shop.basket(pie)).status()).isEqualTo(201);
  }

  @Test
  void orders_from_before_a_limit_count_once() {
    frontEnd.cluster().raiseLevel();
    String sunday = "2027-01-17T19:00:00.000Z";
    ObjectNode basket = shop.basket(pie).put("wantedAt", sunday);
    for (int i = 0; i < 3; i++) {
      Shop.done(shop.order("ann", basket));
    }
    shop.put("/slots", "{'perQuarter':2}");
    assertThat(shop.order("ann", basket).refusal()).isEqualTo("409 QUARTER_FULL");
    assertThat(shop.get("/slots?date=2027-01-17").findValuesAsText("at"))
        .hasSize(95)
        .doesNotContain(sunday);

    shop.put("/slots", "{'perQuarter':null}");
    Shop.done(shop.order("ann", basket));
    shop.put("/slots", "{'perQuarter':5}");
    Shop.done(shop.order("ann", basket));
    assertThat(shop.order("ann", basket).refusal()).isEqualTo("409 QUARTER_FULL");
  }

  @Test
  void a_quote_has_no_discount_that_this_customer_has_used_up() {
    ObjectNode basket = shop.basket(pie).put("voucher", "WELCOME10");
    Shop.done(shop.order("ann", basket));
    JsonNode again = shop.quote("ann", basket);
    assertThat(again.path("discountPence").asInt()).isZero();
    assertThat(again.path("issues").findValuesAsText("code")).containsExactly("VOUCHER_USED_UP");
    assertThat(shop.quote("bob", basket).path("discountPence").asInt()).isEqualTo(200);
    assertThat(shop.order("ann", basket).refusal()).isEqualTo("409 VOUCHER_USED_UP");
  }

  @Test
  void a_dish_is_not_in_stock_while_its_required_choices_are_off_the_menu() {
    shop.put(
        "/menu/items/" + pie,
        "{'options':[{'name':'Size','min':1,'choices':[{'name':'Big','onMenu':false}]}]}");
    assertThat(shop.get("/menu").findValuesAsText("inStock")).containsExactly("false");
  }

  /** It begins on the day before the clocks go forward. */
  @ParameterizedTest
  @ValueSource(strings = "2027-03-27")
  void every_offered_time_is_taken(String date) {
    Random dice = new Random(date.hashCode());
    int taken = 0;
    for (int i = 0; i < RESTAURANTS; i++) {
      shop.setClock(date + "T00:00:01Z");
      frontEnd.skipMillis(dice.nextInt(24 * 60) * 60_000L);
      LocalDate tomorrow = LocalDate.parse(date).plusDays(1);
      runAtRandom(dice, tomorrow);
      boolean isDelivery = dice.nextBoolean();
      ObjectNode basket = shop.basket(pie).put("service", isDelivery ? "DELIVERY" : "COLLECTION");
      String day = "/slots?date=" + tomorrow.plusDays(List.of(-1, 0, 0, 13).get(dice.nextInt(4)));
      List<String> slots =
          shop.get(day + (isDelivery ? "&postcode=DH13LE" : "")).findValuesAsText("at");
      if (!slots.isEmpty()) {
        for (String slot :
            new TreeSet<>(
                List.of(
                    slots.get(0),
                    slots.get(dice.nextInt(slots.size())),
                    slots.get(slots.size() - 1)))) {
          Shop.done(shop.order("ann", basket.deepCopy().put("wantedAt", slot)));
          taken++;
        }
      }
      taken += followAdvice(basket);
      long wanted = frontEnd.nowMillis() + dice.nextInt(16 * 24) * HOUR;
      taken += followAdvice(basket.deepCopy().put("wantedAt", Rfc3339.ofMillis(wanted)));
      requireOpening();
    }
    assertThat(taken).isGreaterThan(RESTAURANTS);
  }

  @ParameterizedTest
  @Tag("long")
  @ValueSource(strings = "2027-06-10")
  void every_offered_time_is_taken_with_more_seeds(String date) {
    every_offered_time_is_taken(date);
  }

  private void runAtRandom(Random dice, LocalDate special) {
    shop = new Shop(frontEnd);
    pie = shop.addDish("Mains", "Pie", 2_000);
    shop.put(
        "/hours",
        "{'hours':{'mon-sun':'%s'},'dates':{'%s':'%s'},'lastOrdersMinutes':%d}"
            .formatted(
                HOURS.get(dice.nextInt(HOURS.size())),
                special,
                HOURS.get(dice.nextInt(HOURS.size())),
                30 * dice.nextInt(2)));
    String services =
        List.of(
                "'delivery':false",
                "'collection':false",
                "'outcodes':['DH7']",
                "'outcodes':['DH1']",
                "'delivery':true")
            .get(dice.nextInt(5));
    shop.put("/profile", "{" + services + ",'preparationMinutes':" + (5 + dice.nextInt(90)) + "}");
    if (dice.nextBoolean()) {
      long until =
          frontEnd.nowMillis() + HOUR * (1 + dice.nextInt(dice.nextInt(4) == 0 ? 500 : 30));
      shop.put("/pause", "{'until':'" + Rfc3339.ofMillis(until) + "'}");
    }
    shop.put(
        "/slots",
        "{'perQuarter':" + List.of("null", "null", "1", "1", "2", "0").get(dice.nextInt(6)) + "}");
    shop.put("/listed", "{'listed':" + (dice.nextInt(10) > 0) + "}");
  }

  /** Orders as the quote allows or advises. Returns the number of orders that were placed. */
  private int followAdvice(ObjectNode basket) {
    JsonNode issues = shop.quote("ann", basket).path("issues");
    if (issues.isEmpty()) {
      Shop.done(shop.order("ann", basket));
      return 1;
    }
    Matcher advice = ADVICE.matcher(issues.at("/0/detail").asText());
    if (issues.size() > 1 || !advice.find()) {
      return 0;
    }
    String wanted = ZonedDateTime.parse(advice.group(1) + " 2027", LONDON).toInstant().toString();
    Shop.done(shop.order("ann", basket.deepCopy().put("wantedAt", wanted)));
    return 1;
  }

  private void requireOpening() {
    JsonNode listed = shop.get("");
    assertThat(isClosed()).isNotEqualTo(listed.path("openNow").asBoolean());
    if (listed.has("opensAt")) {
      shop.setClock(listed.path("opensAt").asText());
      assertThat(isClosed()).as("at %s", listed.path("opensAt")).isFalse();
    }
  }

  private boolean isClosed() {
    return shop.quote("ann", shop.basket(pie)).findValuesAsText("code").contains("CLOSED");
  }

  private String detail(ObjectNode basket) {
    return shop.quote("ann", basket).at("/issues/0/detail").asText();
  }
}
