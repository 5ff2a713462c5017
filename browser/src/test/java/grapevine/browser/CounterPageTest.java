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

/** A tablet at the counter of a Chinese takeaway, whose menu is long. */
@NullMarked
class CounterPageTest {
  private static final List<String> HEADINGS =
      List.of(
          ("Starters,Soups,Curry Dishes,Black Bean Dishes,Sweet and Sour,Szechuan Dishes,Satay Dishes,"
                  + "Duck Dishes,Chow Mein,Fried Rice,House Specials,European,Sides,Desserts,Drinks")
              .split(","));

  /** How many of these elements are wholly in view, with nothing on top. */
  private static final String SEEN =
      """
      return [...document.querySelectorAll(arguments[0])].filter(it => {
        const {left, right, top, bottom} = it.getBoundingClientRect();
        return [top + 2, bottom - 2].every(y => it.contains(document.elementFromPoint((left + right) / 2, y)));
      }).length""";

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
    send(
        "POST",
        "/menu/items",
        """
        {'category':'Set Meals','name':'Set meal','pricePence':1800,'options':[
          {'name':'Mains','min':2,'max':2,'choices':[{'name':'Dish Ca','dish':{'itemId':'dish-ca'}}]},
          {'name':'Rice','min':1,'max':1,'choices':[{'id':'boiled','name':'Boiled rice'},{'name':'Chips'}]}]}""");
  }

  @BeforeEach
  void openTheCounter() {
    Workers.logIn(browser, cluster.frontEnd(1) + "/kitchen", "Mei");
    browser.visit(cluster.frontEnd(1) + "/kitchen#/new/" + Customer.RESTAURANT);
    browser.click("#alarm .answers .quiet");
  }

  @Test
  void all_categories_and_seven_dishes_fit_and_the_change_goes_with_the_next_call() {
    "abcdefg".chars().forEach(letter -> browser.click("[data-dish=dish-%ca]".formatted(letter)));
    browser.awaitText(".basket .line:last-child", "soya");
    browser.run("scrollTo(0, 0)");
    browser.picture("counter-full");
    assertThat(browser.run(SEEN, ".dish-grid .chip")).isEqualTo(16L);
    assertThat(browser.run(SEEN, ".basket .line")).isEqualTo(7L);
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

  private static void send(String method, String path, String body) {
    String shop = cluster.frontEnd(1) + "/v1/restaurants/" + Customer.RESTAURANT;
    Customer.send(method, shop + path, body.replace('\'', '"'), owner);
  }
}
