package grapevine.frontend.api.restaurants;

import static grapevine.frontend.fake.Shop.done;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.frontend.fake.HttpAnswer;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.frontend.fake.Shop;
import grapevine.ordering.TaxRate;
import grapevine.ordering.restaurants.AssignRates;
import grapevine.ordering.restaurants.RestaurantQuery.FoundVat;
import grapevine.ordering.restaurants.RestaurantQuery.GetVat;
import grapevine.ordering.restaurants.SetVat;
import grapevine.ordering.restaurants.TaxedItem;
import grapevine.ordering.restaurants.Vat;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** In a shop that has rates, nothing new is sold without its tax. */
@NullMarked
class NewDishRatesTest {
  private static final String EXTRAS =
      "{'name':'Extras','min':0,'max':3,'choices':[{'name':'Gravy','pricePence':50},{'name':'Cola','pricePence':120}%s]}";

  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();

  private Shop shop;
  private String pie;
  private String ale;

  @BeforeEach
  void open() {
    frontEnd.setClock(DayOfWeek.TUESDAY, "18:00");
    shop = new Shop(frontEnd);
    pie = shop.addDish("Pies", "Pie", 600);
    ale = shop.addDish("Drinks", "Ale", 400);
    shop.put("/vat", "{'number':'GB123456789','address':'Here'}");
  }

  @Test
  void a_new_dish_is_sold_at_the_rate_of_the_whole_menu() {
    setRates("{'of':'ALL_DISHES','percent':20}");

    String cake = shop.addDish("Cakes", "Cake", 300);

    assertThat(done(shop.order("ann", shop.basket(cake))).at("/vat/0/vatPence").asInt())
        .isEqualTo(50);
  }

  @Test
  void a_new_dish_gets_the_rates_of_its_category_also_at_a_table() {
    mixRates();
    setRates("{'of':'HEADING','which':'Pies','percent':20,'atTable':true}");

    shop.addDish("PIES", "Pasty", 300);

    assertThat(rates()).containsExactly("Pie 5", "Pasty 5", "Ale 20");
    assertThat(shop.get("/vat").findValuesAsText("tablePercent")).containsExactly("20", "20");
  }

  @Test
  void a_dish_that_shares_no_rate_is_off_sale_until_somebody_chooses() {
    mixRates();

    JsonNode cake = done(add(""));
    String id = cake.path("id").asText();
    shop.put("/vat", "{'name':'Pies Ltd'}");

    assertThat(cake.path("needsTaxRate").asBoolean()).isTrue();
    assertThat(shop.get("/menu/items").findValues("needsTaxRate")).hasSize(1);
    assertThat(rates()).contains("Cake off sale");
    assertThat(onSale()).containsExactly("Pie", "Ale");
    assertThat(shop.order("ann", shop.basket(id)).text("code")).isEqualTo("NOT_ORDERABLE");

    setRates("{'of':'HEADING','which':'Cakes','percent':0}");
    assertThat(onSale()).containsExactly("Pie", "Ale", "Cake");
  }

  @Test
  void a_request_can_state_a_rate_or_leave_it_for_later() {
    setRates("{'of':'ALL_DISHES','percent':20}");

    assertThat(add(",'taxPercent':5,'taxesLike':'" + pie + "'").refusal())
        .isEqualTo("422 EDIT_INVALID");
    String cake = done(add(",'taxesLike':''")).path("id").asText();
    assertThat(rates()).contains("Cake off sale");

    assertThat(shop.put("/menu/items/" + cake, "{'taxPercent':5}").has("needsTaxRate")).isFalse();
    assertThat(rates()).contains("Cake 5");
  }

  @Test
  void an_import_names_the_dishes_that_stay_off_sale() {
    mixRates();
    String file =
        "Category,Dish,Price,VAT\nPies,Pasty,3.00,\nCakes,Cake,3.00,\nSoups,Broth,4.00,0%\n";
    String path = "/v1/restaurants/" + shop.id() + "/menu/import";

    for (String query : List.of("?dryRun=true", "")) {
      assertThat(
              done(frontEnd.file(
                      path + query, file, "Authorization", shop.owner(), "Idempotency-Key", "file"))
                  .at("/reading/notes")
                  .toString())
          .contains("stay off sale", "Money: Cake.");
    }

    assertThat(rates())
        .containsExactlyInAnyOrder("Pie 5", "Pasty 5", "Ale 20", "Cake off sale", "Broth 0");
  }

  @Test
  void an_older_dish_without_a_rate_stays_on_sale_and_its_category_shares_none() {
    setRates("{'of':'DISH','which':'" + ale + "','percent':20}");

    shop.put("/menu/items/" + pie, "{'pricePence':650}");
    shop.addDish("Pies", "Pasty", 300);

    assertThat(rates()).containsExactly("Pie none", "Pasty off sale", "Ale 20");
  }

  @Test
  void a_dish_without_a_rate_that_comes_back_on_the_menu_counts_as_new() {
    shop.put("/menu/items/" + pie, "{'onMenu':false}");
    setRates("{'of':'DISH','which':'" + ale + "','percent':20}");

    shop.put("/menu/items/" + pie, "{'onMenu':true}");

    assertThat(rates()).contains("Pie 20");
  }

  @Test
  void a_dish_whose_rate_is_cleared_goes_off_sale_unless_the_shop_has_no_rates_left() {
    mixRates();
    String pasty = shop.addDish("Pies", "Pasty", 300);

    setRates("{'of':'DISH','which':'" + pasty + "'}");
    assertThat(onSale()).containsExactly("Pie", "Ale");

    setRates("{'of':'ALL_DISHES'}");
    assertThat(onSale()).containsExactly("Pie", "Pasty", "Ale");
  }

  @Test
  void a_dish_cannot_lose_its_rate_on_a_later_day() {
    mixRates();
    LocalDate later =
        LocalDate.ofInstant(Instant.ofEpochMilli(frontEnd.nowMillis()), ZoneOffset.UTC).plusDays(9);
    String body = "{'rates':[{'of':'DISH','which':'%s','firstDay':'%s'}]}".formatted(pie, later);

    HttpAnswer answer =
        frontEnd.put(
            "/v1/restaurants/" + shop.id() + "/vat",
            body.replace('\'', '"'),
            "Authorization",
            shop.owner());

    assertThat(answer.text("detail")).contains("Choose 0%");
  }

  @Test
  void a_dish_goes_on_sale_on_the_first_day_of_its_rate() {
    frontEnd.cluster().raiseLevel();
    shop.setClock("2027-01-20T12:00:00Z");
    mixRates();
    String cake = done(add("")).path("id").asText();
    setRates("{'of':'HEADING','which':'Cakes','percent':20,'firstDay':'2027-01-21'}");
    assertThat(onSale()).containsExactly("Pie", "Ale");

    shop.setClock("2027-01-21T12:00:00Z");

    assertThat(onSale()).containsExactly("Pie", "Ale", "Cake");
    assertThat(shop.get("/vat").findValues("offSale")).isEmpty();
    assertThat(shop.get("/menu/items").findValues("needsTaxRate")).isEmpty();
    assertThat(shop.get("/menu/items/" + cake).has("needsTaxRate")).isFalse();
    assertThat(done(shop.order("ann", shop.basket(cake))).at("/vat/0/vatPence").asInt())
        .isEqualTo(50);
  }

  @Test
  void the_search_finds_a_dish_from_the_first_day_of_its_rate() {
    frontEnd.cluster().raiseLevel();
    shop.setClock("2027-01-20T12:00:00Z");
    mixRates();
    shop.addDish("Cakes", "Zwetschge", 300);
    shop.addDish("Soups", "Zurek", 300);
    setRates(
        "{'of':'HEADING','which':'Cakes','percent':20,'firstDay':'2027-01-21'},"
            + "{'of':'HEADING','which':'Soups','percent':20,'firstDay':'2027-01-23'}");
    shop.setClock("2027-01-20T23:59:00Z");
    assertThat(found("Ale", "Zwetschge", "Zurek")).containsExactly("Ale");

    shop.setClock("2027-01-21T00:00:00Z");
    assertThat(found("Ale", "Zwetschge", "Zurek")).containsExactly("Ale", "Zwetschge");

    shop.setClock("2027-01-24T12:00:00Z");
    assertThat(found("Ale", "Zwetschge", "Zurek")).containsExactly("Ale", "Zwetschge", "Zurek");
  }

  @Test
  void a_new_dish_needs_a_rate_although_the_first_rates_have_not_begun() {
    frontEnd.cluster().raiseLevel();
    shop.setClock("2027-01-20T12:00:00Z");
    setRates(
        "{'of':'HEADING','which':'Drinks','percent':20,'firstDay':'2027-02-01'},"
            + "{'of':'HEADING','which':'Pies','percent':0,'firstDay':'2027-02-01'}");
    shop.addDish("Pies", "Pasty", 300);

    assertThat(done(add("")).path("needsTaxRate").asBoolean()).isTrue();
    assertThat(onSale()).containsExactly("Pie", "Pasty", "Ale");

    shop.setClock("2027-02-01T12:00:00Z");
    assertThat(rates()).containsExactly("Pie 0", "Pasty 0", "Ale 20", "Cake off sale");
    assertThat(onSale()).containsExactly("Pie", "Pasty", "Ale");
  }

  @Test
  void a_new_dish_and_a_concurrent_change_of_the_rates_both_take_effect() {
    mixRates();
    shop.addDish("Pies", "Pasty", 300);
    Map<String, TaxRate> raised = Map.of(pie, TaxRate.ofPercent(10), ale, TaxRate.ofPercent(21));

    frontEnd
        .cluster()
        .make(new SetVat(shop.id(), new Vat("GB123456789", null, "Here", null, raised), 1));

    assertThat(rates()).containsExactly("Pie 10", "Pasty 10", "Ale 21");
  }

  @Test
  void a_later_change_of_one_dish_leaves_the_dish_that_got_its_rate_alone() {
    mixRates();
    shop.addDish("Pies", "Pasty", 300);

    setRates("{'of':'DISH','which':'" + pie + "','percent':0}");

    assertThat(rates()).containsExactly("Pie 0", "Pasty 5", "Ale 20");
  }

  @Test
  void saving_the_settings_keeps_the_rate_of_a_dish_that_has_not_arrived_yet() {
    mixRates();
    AssignRates.Assignment likePie =
        new AssignRates.Assignment(TaxedItem.dish("pasty"), TaxedItem.dish(pie), null);
    frontEnd.cluster().make(new AssignRates(shop.id(), "2020-01-01", List.of(likePie), 1));

    shop.put("/vat", "{'name':'Pies Ltd'}");

    FoundVat found = (FoundVat) frontEnd.cluster().answer(new GetVat(shop.id()));
    assertThat(found.vat().percents()).containsEntry("pasty", TaxRate.ofPercent(5));
  }

  @Test
  void a_shared_choice_has_its_rate_on_a_new_dish_too() {
    String group = groupWithTaxedCola();

    done(add(",'taxPercent':0,'optionGroupIds':['" + group + "']"));

    assertThat(shop.get("/vat").at("/dishes/2/options/0").has("percent")).isFalse();
    assertThat(shop.get("/vat").at("/dishes/2/options/1/percent").asInt()).isEqualTo(20);
  }

  @Test
  void a_new_choice_among_different_rates_is_off_sale_until_somebody_chooses() {
    String group = groupWithTaxedCola();

    String peas =
        shop.put(
                "/menu/option-groups/" + group,
                EXTRAS.formatted(",{'name':'Peas','pricePence':80}"))
            .at("/choices/2/id")
            .asText();

    assertThat(shop.get("/menu/items/" + pie).at("/choicesNeedingTaxRate/0").asText())
        .isEqualTo(peas);
    assertThat(shop.get("/menu").findValuesAsText("name")).contains("Cola").doesNotContain("Peas");

    setRates("{'of':'OPTION','which':'%s','option':'%s'}".formatted(pie, peas));
    assertThat(shop.get("/menu").findValuesAsText("name")).contains("Peas");
  }

  @Test
  void a_meal_deal_needs_a_rate_only_while_it_can_cost_more_than_its_dishes() {
    mixRates();
    String step =
        ",'options':[{'name':'Pie','min':1,'max':1,'choices':[{'name':'Pie','dish':{'itemId':'%s'}}]}]";
    String deal = done(add(step.formatted(pie))).path("id").asText();
    assertThat(onSale()).contains("Cake");

    assertThat(shop.put("/menu/items/" + deal, "{'pricePence':700}").has("needsTaxRate")).isTrue();
    assertThat(onSale()).doesNotContain("Cake");
  }

  @Test
  void on_the_waiting_day_a_dish_gets_a_shared_rate_or_is_refused() {
    frontEnd.cluster().isOnWaitingDay(Duration.ofHours(5));
    mixRates();

    shop.addDish("Pies", "Pasty", 300);

    assertThat(add("").text("code")).isEqualTo("UPGRADE_UNDER_WAY");
    assertThat(rates()).containsExactly("Pie 5", "Pasty 5", "Ale 20");
  }

  @Test
  void on_the_waiting_day_no_dish_rewrites_the_rates_while_a_member_is_silent() {
    frontEnd.cluster().isOnWaitingDay(Duration.ofHours(5));
    mixRates();
    frontEnd.cluster().silence("rm3");

    assertThat(add(",'taxPercent':5").text("code")).isEqualTo("UPGRADE_UNDER_WAY");
    shop.put("/menu/items/" + pie, "{'pricePence':650}");
    assertThat(rates()).containsExactly("Pie 5", "Ale 20");
  }

  /** The dishes by which the search finds this shop. */
  private List<String> found(String... dishes) {
    return Stream.of(dishes)
        .filter(
            dish ->
                done(frontEnd.get("/v1/restaurants?postcode=DH13LE&q=" + dish))
                    .findValuesAsText("id")
                    .contains(shop.id()))
        .toList();
  }

  private String groupWithTaxedCola() {
    mixRates();
    JsonNode group = done(post("/menu/option-groups", EXTRAS.formatted("")));
    shop.put("/menu/items/" + pie, "{'optionGroupIds':[" + group.path("id") + "]}");
    setRates(
        "{'of':'OPTION','which':'%s','option':%s,'percent':20}"
            .formatted(pie, group.at("/choices/1/id")));
    return group.path("id").asText();
  }

  private void mixRates() {
    setRates("{'of':'ALL_DISHES','percent':20},{'of':'HEADING','which':'Pies','percent':5}");
  }

  private void setRates(String rates) {
    shop.put("/vat", "{'rates':[" + rates + "]}");
  }

  private HttpAnswer add(String moreFields) {
    return post(
        "/menu/items", "{'category':'Cakes','name':'Cake','pricePence':300" + moreFields + "}");
  }

  private HttpAnswer post(String path, String body) {
    return shop.post("/v1/restaurants/" + shop.id() + path, body.replace('\'', '"'), shop.owner());
  }

  private List<String> rates() {
    List<String> all = new ArrayList<>();
    for (JsonNode dish : shop.get("/vat").path("dishes")) {
      all.add(
          dish.path("name").asText()
              + " "
              + dish.path("percent").asText(dish.has("offSale") ? "off sale" : "none"));
    }
    return all;
  }

  private List<String> onSale() {
    List<String> names = new ArrayList<>();
    shop.get("/menu")
        .findValues("items")
        .forEach(items -> items.forEach(it -> names.add(it.path("name").asText())));
    return names;
  }
}
