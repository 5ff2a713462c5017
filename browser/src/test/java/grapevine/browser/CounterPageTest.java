package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.client.endtoend.RunningCluster;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** A tablet at the counter of a Chinese takeaway, whose menu is long. */
@NullMarked
class CounterPageTest {
  private static final List<String> HEADINGS =
      List.of(
          ("Starters,Soups,Curry Dishes,Black Bean Dishes,Sweet and Sour,Szechuan Dishes,Satay Dishes,"
                  + "Duck Dishes,Chow Mein,Fried Rice,House Specials,European,Sides,Desserts,Drinks")
              .split(","));

  @TempDir static Path folder;

  @RegisterExtension
  private static final RunningCluster cluster = new RunningCluster(() -> folder, 1, 1);

  private static String[] owner;

  @AutoClose private final Browser browser = Browser.open(Browser.TABLET);

  @BeforeAll
  static void openTheShop() {
    Workers.owner(cluster.frontEnd(1), "Mei");
    owner = Workers.session(cluster.frontEnd(1), "Mei");
    String dishes =
        IntStream.range(0, 45)
            .mapToObj(
                i ->
                    "%s,Dish %c%c,9.50,soya\n"
                        .formatted(HEADINGS.get(i / 3), 'A' + i / 3, 'a' + i % 3))
            .collect(Collectors.joining());
    send("POST", "/menu/import?replace=true", "Category,Name,Price,Allergens\n" + dishes);
    send("PUT", "/menu/items/dish-aa", "{'number':'14'}");
    send("PUT", "/menu/items/dish-ab", "{'number':'40'}");
    send("PUT", "/menu/items/dish-ca", "{'number':'18','kitchenName':'咖喱鸡'}");
    send("PUT", "/menu/items/dish-cb", "{'number':'18a'}");
    send("PUT", "/menu/items/dish-ob", "{'number':'4'}");
    send("PUT", "/menu/items/dish-oc", "{'number':'5'}");
    send("PUT", "/menu/items/dish-oc/availability", "{'inStock':false}");
    // Only a dish that was off the menu can bring a number that is taken.
    send("PUT", "/menu/items/dish-na", "{'number':'7','onMenu':false}");
    send("PUT", "/menu/items/dish-nb", "{'number':'7'}");
    send("PUT", "/menu/items/dish-na", "{'onMenu':true}");
    send(
        "POST",
        "/menu/items",
        """
        {'category':'Set Meals','name':'Set meal','number':'S1','pricePence':1800,'options':[
          {'name':'Mains','min':2,'max':2,'choices':[{'name':'Dish Ca','dish':{'itemId':'dish-ca'}}]},
          {'name':'Rice','min':1,'max':1,'choices':[{'id':'boiled','name':'Boiled rice'},{'name':'Chips'}]}]}""");
  }

  @BeforeEach
  void openTheCounter() {
    Workers.logIn(browser, cluster.frontEnd(1) + "/kitchen", "Mei");
    browser.visit(cluster.frontEnd(1) + "/kitchen#/new/" + Customer.RESTAURANT);
    browser.click("#no-ring");
  }

  @Test
  void all_categories_fit_and_allergens_take_a_tap_and_the_change_goes_with_the_next_call() {
    "abcdefg".chars().forEach(letter -> browser.click("[data-dish=dish-%ca]".formatted(letter)));
    browser.awaitText(".basket .line:last-child", "Dish Ga");
    browser.run("scrollTo(0, 0)");
    browser.picture("counter-full");
    assertThat(Takeaway.inView(browser, ".categories button")).isEqualTo(16L);
    assertThat(browser.text(".basket")).doesNotContain("soya");
    browser.click("#show-allergens");
    browser.awaitText(".basket .line:last-child", "soya");
    Workers.look(browser, "counter");

    browser.click("#pay-cash", "[data-given='7000']");
    browser.awaitText("#change", "3.50");
    browser.click("#channel-TELEPHONE");
    browser.awaitGone("#change");
  }

  @Test
  void a_set_meal_has_a_row_for_each_dish_and_with_a_free_choice_it_needs_no_vat_rate() {
    browser.click("//button[span='Set meal']", "dialog [value=boiled]", "dialog .main");
    browser.awaitText(".basket .deal-part", "2 × Dish Ca");
    browser.picture("counter-set-meal");

    send(
        "PUT",
        "/vat",
        "{'number':'GB123456789','address':'1 Elvet Bridge','rates':[{'of':'HEADING','which':'Curry Dishes','percent':20}]}");
    browser.click("#pay-card", "dialog .main");
    String order = Workers.placed(browser);

    assertThat(
            Workers.seen(cluster.frontEnd(1), order, owner).path("vat").findValuesAsText("percent"))
        .containsExactly("20");
    browser.visit(cluster.frontEnd(1) + "/kitchen#/vat/" + Customer.RESTAURANT);
    browser.find("[data-heading=Soups]");
    assertThat(browser.count("[data-heading='Set Meals']")).isZero();
    browser.visit(cluster.frontEnd(1) + "/receipt#" + order);
    browser.awaitText("#seller", "VAT number GB123456789");
  }

  @Test
  void a_number_and_enter_add_that_dish_and_no_other() {
    browser.type("#find-dish", "18");
    browser.awaitText(".dish-tile", "Dish Ca 咖喱鸡 #18 £9.50");
    browser.picture("counter-number");
    browser.press(Keys.ENTER, "4", Keys.ENTER, "１８.", Keys.ENTER, "18A", Keys.ENTER);
    browser.awaitText("#to-pay", "38.00");

    browser.press("1", Keys.ENTER);
    browser.awaitText("#find-dish-wrong", "No dish has the number 1.");
    browser.press("5", Keys.ENTER);
    browser.awaitText("#find-dish-wrong", "Not added: Dish Oc is sold out.");
    browser.press("7", Keys.ENTER);
    browser.awaitText("#find-dish-wrong", "Several dishes have the number 7.");
    browser.picture("counter-twins");
    browser.press("s1", Keys.ENTER);
    browser.click("dialog [value=boiled]", "dialog .main");

    browser.awaitText("#to-pay", "56.00");
    assertThat(
            browser.run(
                "return [...document.querySelectorAll('.basket .line > div > strong')].map(it => it.textContent)"))
        .isEqualTo(List.of("Dish Ca", "Dish Ob", "Dish Cb", "Set meal"));
    browser.press("咖喱");
    browser.awaitText(".choosing", "Curry Dishes Dish Ca");
    assertThat(browser.count(".dish-tile")).isOne();
    assertThat(browser.complaints()).isEmpty();
  }

  @Test
  void the_keypad_takes_numbers_and_quantities_without_raising_the_tablets_keyboard() {
    "3×19⌫8↵".chars().forEach(key -> browser.click("[data-key='%c']".formatted(key)));
    browser.awaitText("#to-pay", "28.50");
    browser.click("[data-key='9']", "[data-key='↵']");
    browser.awaitText("#find-dish-wrong", "No dish has the number 9.");
    browser.click("[data-key='2']", "[data-key='×']", "[data-dish=dish-ba]");
    browser.awaitText("#to-pay", "47.50");
    assertThat(browser.focused().getTagName()).isNotEqualTo("input");

    browser.type("#find-dish", "2x14", Keys.ENTER);
    browser.press("2 * no. 4", Keys.ENTER);
    browser.awaitText("#to-pay", "85.50");
  }

  @Test
  void the_counter_asks_which_is_meant_when_the_dish_may_have_been_keyed_before_the_quantity() {
    browser.type("#find-dish", "40x4", Keys.ENTER);
    browser.awaitText("dialog [data-portions='40']", "40 × #4 Dish Ob");
    browser.click("dialog [data-portions='4']");
    browser.awaitText(".basket .line", "Dish Ab");
    browser.awaitText("#to-pay", "38.00");
  }

  @Test
  void customers_see_the_numbers_and_find_a_dish_by_its_own() {
    browser.visit(
        Customer.send(
                "GET",
                cluster.frontEnd(1) + "/v1/restaurants/" + Customer.RESTAURANT + "/shop",
                "",
                owner)
            .path("url")
            .asText());
    browser.awaitText(".shop[data-live] [data-dish=dish-aa] h3", "14. Dish Aa");

    browser.type("#dish-search", "No. 18");

    browser.awaitTrue(
        "[...document.querySelectorAll('.dish:not([hidden])')].map(it => it.dataset.dish).join() === 'dish-ca,dish-cb'");
  }

  @Test
  void a_sale_without_a_connection_has_the_kitchens_names_and_later_gets_a_dish_by_its_number() {
    browser.type("#find-dish", "咖喱");
    browser.awaitText(".dish-tile", "Dish Ca");
    browser.offline(true);
    browser.click(".dish-tile button", "#pay-card", "dialog .main");
    String order = Workers.placed(browser);
    assertThat(
            browser.run(
                "return $modules.load('offline/queue.js').then(({lanes}) => lanes()[0].order.lines[0].kitchen.name)"))
        .isEqualTo("咖喱鸡");

    browser.offline(false);
    Workers.awaitNoStatus(browser, "#unsent");
    browser.click(
        "#tabs a[href^='#/inbox/']",
        Workers.press(order, "open"),
        Workers.pressOpened(order, "add-dishes"));
    browser.type("dialog #find-dish", "4", Keys.ENTER);
    browser.awaitText("dialog.adding", "1 × Dish Ob");
    browser.type("dialog #find-dish", "4", Keys.ENTER);
    browser.awaitText("dialog.adding", "2 × Dish Ob");
    browser.picture("counter-adding");
  }

  private static void send(String method, String path, String body) {
    String shop = cluster.frontEnd(1) + "/v1/restaurants/" + Customer.RESTAURANT;
    Customer.send(method, shop + path, body.replace('\'', '"'), owner);
  }
}
