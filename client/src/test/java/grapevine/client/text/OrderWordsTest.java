package grapevine.client.text;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.client.json.ApiResponse;
import grapevine.client.json.Order;
import grapevine.client.json.Quote;
import grapevine.client.json.Restaurant;
import grapevine.common.region.Region;
import grapevine.common.time.TestClock;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/** The terminal describes orders and restaurants accurately and in everyday words. */
class OrderWordsTest {
  private static final PrintStream NOWHERE =
      new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8);
  private static final Screen SCREEN =
      new Screen(
          NOWHERE,
          NOWHERE,
          120,
          false,
          false,
          new AtomicReference<>(Region.byDefault()),
          new TestClock());

  private static ApiResponse json(String text) {
    return new ApiResponse(text.replace('\'', '"'), false);
  }

  private static Order order(String status) {
    return json("{'status':'%s','durability':2,'placedAt':'2026-07-01T18:00:00Z','readyAt':'2026-07-01T18:25:00Z'}"
            .formatted(status))
        .as(Order.class);
  }

  @Test
  void an_amount_in_an_issue_has_the_sign_that_the_terminal_can_show() {
    Quote quote =
        json("{'issues':[{'code':'BELOW_MINIMUM','detail':'add \u00a32.05'}]}").as(Quote.class);
    assertThat(
            QuoteText.issues(
                new Screen(
                    NOWHERE,
                    NOWHERE,
                    120,
                    false,
                    true,
                    new AtomicReference<>(Region.byDefault()),
                    new TestClock()),
                quote))
        .contains("! add GBP 2.05 (BELOW_MINIMUM)");
  }

  @Test
  void times_are_those_of_london_as_on_the_tickets() {
    assertThat(OrderText.progress(SCREEN.formats(), order("PREPARING")))
        .isEqualTo("PREPARING, ready at 19:25");
    assertThat(OrderText.when(SCREEN.formats(), order("PLACED"))).isEqualTo("19:00");
  }

  @Test
  void a_promised_time_is_not_repeated_once_the_food_is_ready() {
    assertThat(OrderText.progress(SCREEN.formats(), order("READY"))).isEqualTo("READY");
    assertThat(OrderText.lines(SCREEN, order("CANCELLED")))
        .noneMatch(line -> line.contains("19:25"));
  }

  @Test
  void a_cancelled_order_is_not_called_safe() {
    assertThat(OrderText.safety(order("CANCELLED"))).isEqualTo("Cancelled.");
  }

  @Test
  void a_dish_has_its_heading_if_another_has_its_name() {
    assertThat(
            OrderText.dishes(
                json("{'lines':[{'quantity':1,'name':'Tikka','heading':'Mains'}]}")
                    .as(Order.class)))
        .isEqualTo("1 x Tikka (Mains)");
  }

  @Test
  void imported_dishes_are_counted() {
    assertThat(
            RestaurantSettingsText.dishes(
                SCREEN, json("{'items':[{},{}],'added':0,'addedMax':300}")))
        .endsWith("Dishes: 2.");
  }

  @Test
  void cuisines_are_words() {
    List<Restaurant> found =
        List.of(
            json("{'name':'Bells','cuisines':['fish_and_chips','hot-dogs']}").as(Restaurant.class));
    assertThat(RestaurantsText.lines(SCREEN, found, false).get(1))
        .contains("fish and chips, hot dogs");
  }
}
