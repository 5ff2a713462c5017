package grapevine.client.text;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.client.json.ApiResponse;
import grapevine.client.json.JsonCodec;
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
  void an_order_that_was_confirmed_twice_is_not_said_to_be_stored_once() {
    Order once = json("{'status':'PLACED','durability':1}").as(Order.class);

    assertThat(OrderText.progress(SCREEN.formats(), once)).isEqualTo("PLACED, no backup copy yet");
    assertThat(OrderText.progress(SCREEN.formats(), once, true)).isEqualTo("PLACED");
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
                SCREEN,
                json("{'lines':[{'quantity':1,'name':'Tikka','heading':'Mains'}]}")
                    .as(Order.class)))
        .isEqualTo("1 x Tikka (Mains)");
  }

  @Test
  void a_kitchen_name_is_shown_with_its_number_if_the_terminal_has_its_characters() {
    Order order =
        json("{'lines':[{'quantity':1,'name':'Curry','choices':['Rice'],'kitchen':{'number':'18','name':'咖喱鸡','choices':['白饭']}}]}")
            .as(Order.class);

    assertThat(OrderText.dishes(screen(false), order)).isEqualTo("1 x 咖喱鸡 #18 (白饭)");
    assertThat(OrderText.dishes(screen(true), order)).isEqualTo("1 x Curry #18 (Rice)");
  }

  private static Screen screen(boolean isAscii) {
    return new Screen(
        SCREEN.out(), SCREEN.err(), 80, false, isAscii, SCREEN.region(), SCREEN.now());
  }

  @Test
  void the_kitchen_reads_the_notes_and_only_what_is_left() {
    String lines =
        """
        {"lines":[{"quantity":2,"name":"Pie","note":"no\\nonions"},{"quantity":0,"name":"Rice"},
         {"quantity":1,"name":"Tea"}]}""";
    assertThat(OrderText.dishes(SCREEN, JsonCodec.read(lines, Order.class)))
        .isEqualTo("2 x Pie (no onions), 1 x Tea");
  }

  @Test
  void imported_dishes_are_counted() {
    assertThat(RestaurantSettingsText.dishes(SCREEN, json("{'items':[{},{}],'roomLeft':998}")))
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
