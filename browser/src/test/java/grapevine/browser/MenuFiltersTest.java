package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.client.endtoend.RunningCluster;
import grapevine.common.Json;
import grapevine.common.region.Language;
import grapevine.common.time.TestClock;
import grapevine.ordering.restaurants.DishSizeDetector;
import grapevine.ordering.restaurants.Menu;
import grapevine.ordering.restaurants.MenuChoice;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests a menu's search and filters, and checks that the server and the browser render the same
 * menu markup.
 */
class MenuFiltersTest {
  private static final String FILE =
      """
      {"dishes":[
      {"section":"Sweet","name":"Cr\u00e8me br\u00fbl\u00e9e","pricePence":450,"diet":["vegetarian"],"allergens":["eggs","milk"]},
      {"section":"Sweet","name":"Sorbet","description":"Nonna's lemon & mint <b>","pricePence":300,"diet":["vegan"],"allergens":[]},
      {"section":"Savoury","name":"Soup","pricePence":123450},
      {"section":"Savoury","name":"Pizza","pricePence":800,"diet":["vegan"],"allergens":["gluten"],"options":[
       {"name":"Size","min":1,"max":1,"choices":[{"name":"Small"},{"name":"Large (14 inch)"}]},
       {"name":"Extras","min":0,"max":3,"choices":[{"name":"Cheese","allergens":["milk"]},{"name":"Pesto"},{"name":"Olives","diet":["vegan"],"allergens":[]}]}]},
      {"section":"Savoury","name":"Chips","pricePence":250,"diet":["vegan"],"allergens":[],"options":[
       {"name":"Dip","min":1,"max":1,"choices":[{"name":"Yoghurt","allergens":["milk"]},{"name":"House dip"}]}]}]}""";

  @TempDir static Path folder;

  @RegisterExtension
  private static final RunningCluster cluster = new RunningCluster(() -> folder, 1, 1);

  private static String[] ann;

  @AutoClose private final Browser browser = Browser.open(Browser.PHONE);

  @BeforeAll
  static void serve() {
    Workers.owner(cluster.frontEnd(1), "Ann");
    ann = Workers.session(cluster.frontEnd(1), "Ann");
    change("POST", "/menu/import?replace=true", FILE);
  }

  @BeforeEach
  void visit() {
    browser.beforePages(ShopPageTest.WATCH);
    browser.visit(cluster.frontEnd(1) + "/r/" + Customer.RESTAURANT);
    browser.find(".shop[data-live]");
  }

  @Test
  void the_search_minds_neither_case_nor_accents() {
    Map.of(
            " CREME brul",
            "creme-brulee",
            "nonna\u2019s",
            "sorbet",
            "mint and l\u00e9mon",
            "sorbet",
            "pizzas",
            "pizza",
            "sweet",
            "creme-brulee sorbet",
            "sav",
            "soup pizza chips",
            "piza",
            "pizza",
            "sorbte",
            "sorbet",
            "sushi",
            "")
        .forEach(
            (typed, found) -> {
              browser.type("#dish-search", typed);
              assertThat(shown()).as(typed).isEqualTo(found);
            });
    browser.type("#dish-search", "sushi");
    assertThat(browser.text("#shown p")).isEqualTo("Nothing found for \u201csushi\u201d.");
    browser.type("#dish-search", "suop");
    browser.awaitText("#shown", "No exact match for \u201csuop\u201d. Showing similar results.");
    browser.type("#dish-search", "soup");
    browser.awaitText("#shown", "4 of 5 dishes hidden: they do not match your search.");
    assertThat(browser.text(".jump")).isEqualTo("Savoury");
    browser.click("#clear-search");
    assertThat(shown()).isEqualTo("creme-brulee sorbet soup pizza chips");
  }

  @Test
  void what_is_not_stated_never_passes_as_safe() {
    browser.click("#dish-filters");
    browser.click("dialog input[value=milk]");
    browser.picture("filters");
    Workers.look(browser, "the filters");
    browser.click("#filters-done");

    assertThat(shown()).isEqualTo("sorbet pizza");
    browser.awaitText(
        "#shown",
        "3 of 5 dishes hidden: 1 contains milk; 1 has no allergen information;"
            + " 1 has no suitable option available.");
    assertKept("with a filter");
    assertThat(shown()).as("after a reload").isEqualTo("sorbet pizza");
    browser.picture("filtered");
    browser.click("[data-do=add][data-on=pizza]");
    browser.awaitText("dialog", "it has no allergen information");
    assertThat(
            browser.run(
                "return [...document.querySelectorAll('dialog .choice :enabled + span')].map(it => it.firstChild.data)"))
        .isEqualTo(List.of("Small", "Large (14 inch)", "Olives"));
    browser.picture("filtered-choices");
  }

  @Test
  void vegan_dishes_suit_vegetarians() {
    browser.click("#dish-filters");
    browser.click("dialog input[value=vegetarian]");
    browser.click("#filters-done");
    assertThat(shown()).isEqualTo("creme-brulee sorbet pizza");
    browser.awaitText("#shown", "not marked vegetarian");
    browser.click("#clear-filters");
    assertThat(shown()).isEqualTo("creme-brulee sorbet soup pizza chips");
  }

  @Test
  void the_warning_stands_once_and_in_the_dialog() {
    assertThat(browser.text("main"))
        .containsOnlyOnce("ask the restaurant")
        .contains("not stated for 1 dish.");
    browser.click("[data-do=open][data-on=soup]");
    browser.awaitText("dialog", "Allergens: ask the restaurant");
  }

  @Test
  void the_page_and_the_quotes_agree_on_what_a_size_is() throws Exception {
    List<Menu.Item> dishes = new ArrayList<>();
    for (String option :
        List.of("Size", "Choose your pizza size", "Chips size", "Base", "Portions", "Größe")) {
      for (String choice :
          List.of(
              "Large",
              "XL",
              "Extra large",
              "12\u201d",
              "Half pint",
              "S / M",
              "0,5 l",
              "6 pcs",
              "Large with cheese",
              "Lamb",
              "Méga (40 cm)",
              "Groß",
              "大盛り",
              "Grande frite",
              "Small ham",
              "Smalls",
              "Cans")) {
        for (List<String> allergens : Arrays.asList(null, List.<String>of(), List.of("milk"))) {
          List<MenuChoice> choices = List.of(new MenuChoice("c", choice, 0, null, allergens, null));
          List<Menu.Option> options = List.of(new Menu.Option("o", option, 1, 1, choices));
          dishes.add(
              new Menu.Item(
                  "d", "Pizza", 1, List.of(), List.of(), true, null, options, null, true, null));
        }
      }
    }
    List<Boolean> byQuotes =
        dishes.stream()
            .map(dish -> DishSizeDetector.isSameFood(dish, dish.options().get(0).choices().get(0)))
            .toList();
    Object byPage =
        browser.run(
            "const {isSameFood} = await $modules.load('dishes/customer-sizes.js');"
                + " return JSON.parse(arguments[0]).map(dish => isSameFood(dish, dish.options[0], dish.options[0].choices[0]))",
            Json.mapper().writeValueAsString(dishes));
    assertThat(byQuotes).contains(true, false).isEqualTo(byPage);
  }

  @Test
  void the_server_and_the_script_build_the_same_markup_in_every_language() {
    for (String language : List.of("de", "es", "fr", Language.PSEUDO, "nl")) {
      browser.readIn(language);
      assertKept(language);
    }
    browser.awaitText("[data-dish=soup]", "1.234,50");
    browser.awaitText("[data-dish=chips]", "Sommige opties bevatten melk");
  }

  @Test
  void the_server_and_the_script_build_the_same_markup() {
    assertKeptInDutchToo("open");
    assertThat(browser.text("[data-dish=chips]"))
        .contains("Some options contain milk \u00b7 Vegan option")
        .doesNotContain("None");
    browser.picture("no-photos");
    browser.awaitText("#reach", "Delivers within ");
    assertThat(browser.text("#terms")).doesNotContain("From");
    change(
        "PUT",
        "/terms",
        """
        {"minimumOrderPence":0,"bands":[{"minimumAmountPence":0,"feePence":250}],
        "zones":[{"fromMetres":2000,"extraFeePence":100,"minimumOrderPence":0}]}""");
    change("PUT", "/profile", "{\"outcodes\":[\"DH1\",\"DH7\"]}");
    LocalTime now =
        LocalTime.ofInstant(TestClock.now(), ZoneId.of("Europe/London"))
            .truncatedTo(ChronoUnit.HOURS);
    String week = "{\"hours\":{\"mon-sun\":[[\"%s\",\"%s\"]]}}";
    change("PUT", "/hours", week.formatted(now.minusHours(2), now.plusHours(3)));
    assertKeptInDutchToo("with districts, hours and a fee by distance");
    browser.awaitText("#reach", "Open until " + now.plusHours(3) + " \u00b7 Delivers to DH1, DH7");
    browser.awaitText("#terms", "From \u00a32.50");
    browser.picture("reach");
    change("PUT", "/hours", week.formatted("00:00", "00:00"));
    browser.visit(cluster.frontEnd(1) + "/r/dh1-3le-mexican");
    assertKeptInDutchToo("a demo");
    browser.picture("demo");
    browser.visit(cluster.frontEnd(1) + "/r/" + Customer.RESTAURANT);
    for (int hours : List.of(1, 24, 72)) {
      Instant until = TestClock.now().plus(Duration.ofHours(hours)).truncatedTo(ChronoUnit.SECONDS);
      change("PUT", "/pause", "{\"until\":\"" + until + "\"}");
      assertKeptInDutchToo("paused for " + hours + " hours");
      browser.awaitText("#closed", "Opens ");
    }
    browser.picture("closed");
    change("PUT", "/pause", "{\"until\":null}");

    change("PUT", "/menu/items/creme-brulee/stock", "{\"portions\":1}");
    change("PUT", "/menu/items/sorbet/stock", "{\"portions\":0}");
    assertKeptInDutchToo("with little left");
    browser.awaitText("[data-dish=creme-brulee]", "1 portion left");
    browser.awaitText("[data-dish=sorbet]", "Sold out");

    change(
        "PUT",
        "/profile",
        """
        {"name":"Stack & <Yard>","cuisines":["fish-and-chips","burger"],"postcode":"DH1 3LE","phone":"0191 496 0000",
        "description":"Since 1990","delivery":false,"collection":true}""");
    assertKeptInDutchToo("for collection only");
    browser.awaitText("#terms", "Collection only");
    browser.find("#unstated a[href='tel:01914960000']");
    browser.picture("collection-only");
  }

  /** The page is in English afterwards. */
  private void assertKeptInDutchToo(String state) {
    for (String language : List.of("nl", "en")) {
      browser.readIn(language);
      assertKept(state + ", in " + language);
    }
  }

  /** The script keeps the server's elements only if it would build equal ones. */
  private void assertKept(String state) {
    browser.driver().navigate().refresh();
    browser.find(".shop[data-live]");
    Object both =
        browser.run(
            "return [served, document.querySelector('.shop')].map(it => it.outerHTML).join('\\n')");
    assertThat(browser.run("return served.isConnected")).as("%s:%n%s", state, both).isEqualTo(true);
  }

  private String shown() {
    return (String)
        browser.run(
            "return [...document.querySelectorAll('.dish')].filter(it => it.checkVisibility()).map(it => it.dataset.dish).join(' ')");
  }

  private static void change(String method, String path, String json) {
    Customer.send(
        method, cluster.frontEnd(1) + "/v1/restaurants/" + Customer.RESTAURANT + path, json, ann);
    cluster.awaitConvergence();
  }
}
