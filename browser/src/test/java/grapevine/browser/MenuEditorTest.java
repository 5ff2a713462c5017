package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.client.endtoend.RunningCluster;
import java.nio.file.Path;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Dimension;
import org.openqa.selenium.Keys;

/** An owner enters a printed menu with variants, option groups, hours and a meal deal. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class MenuEditorTest {
  @TempDir static Path folder;

  @RegisterExtension
  private static final RunningCluster cluster = new RunningCluster(() -> folder, 1, 1);

  private static String home;
  private static String[] owner;
  @AutoClose private Browser browser;

  @BeforeAll
  static void createAccounts() {
    home = cluster.frontEnd(1);
    Workers.owner(home, "Olga");
    Workers.employ(home, "Cem", "COOK");
    owner = Workers.session(home, "Olga");
  }

  /** Comes first, because checking a list of 500 dishes for barriers would take long. */
  @Test
  @Order(1)
  void pizzas_in_sizes_with_shared_toppings_and_a_family_deal() {
    open(Browser.TABLET, "Sides,Chips,3.00\nSides,Wings,5.00\nDrinks,Cola,1.50");
    beginDishWithVariants("Margherita", "Pizzas");
    addVariant("10 inch", "8.5", "");
    addVariant("12 inch", "£11", "10");
    browser.type("#variants-name", "Size");
    browser.click("#dish > fieldset input[value=vegetarian]");
    look("variants", "#dish-description");
    saveAndCopy("Margherita", "Funghi");
    browser.type("[data-variant=price]", "9,50");
    save("Funghi", "from £9.50");

    addToppings();
    assertThat(dish("Funghi").path("optionGroupIds")).hasSize(1);
    assertThat(dish("Chips").has("optionGroupIds")).isFalse();
    addFamilyDeal();
    look("list", "h1");
    JsonNode olives = read("/option-groups").at("/items/0/choices/0");
    assertThat(olives.path("pricesByVariant")).hasToString("{\"10 inch\":80,\"12 inch\":120}");
    assertThat(dish("Funghi").at("/options/0/choices/1/fullPrice"))
        .hasToString("{\"pricePence\":1100,\"collectionPricePence\":1000}");
    JsonNode steps = dish("Family deal").path("options");
    assertThat(steps.at("/0/min").asInt()).isEqualTo(2);
    assertThat(steps.at("/0/choices").findValuesAsText("name"))
        .containsExactly("Margherita (12 inch)", "Funghi (12 inch)");
    assertThat(steps.at("/1/choices").findValuesAsText("pricePence")).containsExactly("0", "150");
    savingChangesNothing("Family deal");

    assertThat(olives.path("allergens")).hasToString("[]");
    assertThat(olives.path("diet")).hasSize(4);
    aDealNeedsNoVatRate();
    sortAndRename();

    edit("Funghi");
    addVariant("14 inch", "14", "");
    browser.awaitText(".group-ticks", "This group has no prices for 14 inch");
    assertThat(browser.complaints()).isEmpty();
    aCookRunsOutOfOlives();
  }

  private void aDealNeedsNoVatRate() {
    browser.visit(home + "/kitchen#/vat/" + Customer.RESTAURANT);
    browser.find("[data-heading=Pizzas]");
    assertThat(browser.count("[data-heading=Deals]")).isZero();
    browser.visit(home + "/kitchen#/menu/" + Customer.RESTAURANT);
  }

  private void sortAndRename() {
    String offers = home + "/v1/restaurants/" + Customer.RESTAURANT + "/offers";
    String offer =
        """
        {"name":"Tenth off","reward":{"type":"PERCENT","percent":10,
        "dishes":{"headings":["Pizzas"]}}}""";
    Customer.post(
        offers, offer, owner[0], owner[1], "Idempotency-Key", UUID.randomUUID().toString());
    browser.click("#arrange");
    browser.type("[data-category=Pizzas] input", "Pizze");
    browser.click("[aria-label='Move Drinks down']");
    browser.click("[data-category=Pizzas] summary");
    browser.click("[aria-label='Move Funghi up']");
    look("arrange", "[data-category=Sides]");
    browser.click("#save-arrangement");
    browser.awaitText(".dishes", "Pizze");
    assertThat(read("").path("categories").valueStream().map(it -> it.at("/items/0/name").asText()))
        .containsExactly("Chips", "Funghi", "Cola", "Family deal");
    assertThat(Customer.send("GET", offers, "", owner).at("/items/0/reward/dishes/headings"))
        .hasToString("[\"Pizze\"]");
  }

  private void addToppings() {
    Workers.open(browser, "Menu", "Option groups");
    browser.click("#new-group");
    browser.click("[data-category=Pizzas] > label");
    browser.type("[data-option=name]", "Toppings");
    browser.click("//option[.='Any number, or none']");
    browser.click("[data-option=by-size]");
    browser.type("[data-choice=name]", "Olives", Keys.TAB);
    browser.press("80p", Keys.TAB, "1.2");
    browser.click("//button[.='Add a choice']");
    browser.press("Chilli", Keys.TAB, "1", Keys.TAB, "1.50");
    browser.awaitText("[data-option=unstated]", "not stated for Olives, Chilli");
    look("group", "[data-option=name]");
    browser.click("[data-option=neutral]");
    browser.click("#save-group");
    browser.awaitText("[data-group=Toppings]", "2 dishes");
  }

  private void addFamilyDeal() {
    Workers.open(browser, "Menu", "Dishes");
    browser.click("#new-deal");
    browser.type("#dish-name", "Family deal");
    browser.type("#dish-heading", "Deals");
    browser.type("#dish-price", "22");
    browser.type("[data-step=name]", "Pizzas");
    browser.click("//option[.='Two']");
    browser.click("#save-dish");
    browser.awaitText("#steps .wrong", "Tick at least one dish");
    browser.click("[data-category=Pizzas] summary");
    browser.click("[data-size='12 inch']");
    look("deal", "#deal-fold");
    browser.click("#steps-add");
    browser.press("Side");
    String side = "#steps .grown:nth-child(2) ";
    browser.click(side + "[data-category=Sides] > label");
    browser.click(side + ".step-fold:last-child > summary");
    browser.type(side + "li:nth-child(2) [data-step=price]", "1.50");
    save("Family deal", "Meal deal");
  }

  private void aCookRunsOutOfOlives() {
    browser.close();
    browser = Browser.open(Browser.PHONE);
    Workers.logIn(browser, home + "/kitchen", "Cem");
    browser.visit(home + "/kitchen#/groups/" + Customer.RESTAURANT);
    browser.click("[aria-label='In stock: Olives']");
    browser.awaitText("#said", "Olives is sold out");
    assertThat(browser.count("#main a")).isZero();
    look("groups", "h1");
    Workers.open(browser, "Menu", "Dishes");
    browser.click(row("Funghi") + "//*[@data-more]");
    browser.click("[aria-label='In stock: 10 inch']");
    browser.awaitText(".dishes", "Sold out: 10 inch");
    browser.picture("editor-on-all-dishes");
    browser.click("#on-all-dishes");
    browser.awaitText("#said", "10 inch is sold out on all 2 dishes");
    look("list-of-cooks", ".dish-rest:not([hidden])");
    assertThat(dish("Margherita").at("/options/0/choices/0").has("soldOut")).isTrue();
    assertThat(read("/option-groups").at("/items/0/choices/0").has("soldOut")).isTrue();
    assertThat(dish("Funghi").at("/options/0/choices/0").has("soldOut")).isTrue();
  }

  @Test
  void a_dish_that_is_off_the_menu_can_switch_a_choice_on_all_dishes() {
    open(Browser.TABLET, "Sides,Chips,3.00");
    beginDishWithVariants("Lassi", "Drinks");
    addVariant("Glass", "3", "");
    addVariant("Jug", "8", "");
    browser.type("#variants-name", "Size");
    saveAndCopy("Lassi", "Lemonade");
    save("Lemonade", "from £3.00");

    browser.click(row("Lemonade") + "//*[@data-more]");
    browser.click("[aria-label='On the menu: Lemonade']");
    browser.awaitText("#said", "Lemonade is off the menu");
    browser.click("[aria-label='In stock: Jug']");
    browser.click("#on-all-dishes");

    browser.awaitText("#said", "Jug is sold out on all 2 dishes");
    assertThat(dish("Lassi").at("/options/0/choices/1").has("soldOut")).isTrue();
  }

  @Test
  void a_curry_a_lunch_menu_and_beer_among_five_hundred_dishes() {
    open(
        Browser.PHONE,
        IntStream.range(0, 498)
            .mapToObj(i -> "Part %d,Dish %d,4.00\n".formatted(i / 25, i))
            .collect(Collectors.joining("", "Lunch,Thali,7.00\nDrinks,Lager,4.00\n", "")));
    browser.type("#menu-search", "thalis");
    browser.awaitTrue("document.querySelectorAll('[data-dish]:not([hidden])').length === 1");
    browser.click("[aria-label='Hours and services of Lunch']");
    browser.type("#hours-line", "Mon-Fri 12-2");
    browser.click("input[value=COLLECTION]");
    browser.awaitText("[data-day=mon]", "12:00 to 14:00");
    look("category", "h1");
    browser.click("#save-category");
    browser.awaitText(".dishes", "12:00\u201314:00 \u00b7 Collection only");

    edit("Lager");
    browser.click("#collection-fold > summary");
    browser.type("#dish-collection", "3.5");
    browser.click("#dish-adults");
    browser.click("#hours-fold > summary");
    browser.type("#hours-line", "whenever");
    browser.click("#hours-fold > summary");
    browser.click("#save-dish");
    browser.find("#hours-line-wrong");
    browser.type("#hours-line", "5pm-10pm");
    save("Lager", "Adults only");
    assertThat(dish("Lager").at("/rules/collectionPricePence").asInt()).isEqualTo(350);
    assertThat(dish("Lager").at("/rules/availability/hours/sun"))
        .hasToString("[[\"17:00\",\"22:00\"]]");
    savingChangesNothing("Lager");

    browser.click("[aria-label='Add a dish to Lunch']");
    browser.type("#dish-name", "Korma");
    look("simple", "#dish > .allergens");
    browser.click("#words-fold > summary");
    browser.type("#dish-number", "No. 181");
    browser.type("#dish-kitchen-name", "腰果咖喱");
    look("words", "#words-fold");
    addTheKorma();
    JsonNode korma = dish("Korma");
    assertThat(korma.path("category").asText()).isEqualTo("Lunch");
    assertThat(korma.at("/options/0/choices/1/allergens")).hasToString("[\"crustaceans\"]");
    assertThat(korma.at("/options/1/choices/0/pricesByVariant")).hasToString("{\"King prawn\":50}");
    assertThat(korma.findValuesAsText("kitchenName")).containsExactlyInAnyOrder("腰果咖喱", "虾", "杏仁");
    savingChangesNothing("Korma");
    browser.type("#menu-search", "181 咖喱");
    browser.awaitText("[data-dish]:not([hidden])", "腰果咖喱 #181");
    browser.picture("editor-long-list");
    assertThat(browser.complaints()).allMatch(complaint -> complaint.contains("422"));
  }

  /** The price of an extra follows its variant to a new name. */
  private void addTheKorma() {
    browser.click("#variants-fold > summary");
    addVariant("Vegetable", "7.90", "");
    addVariant("Prawn", "10.90", "");
    String prawn = "#variants li:nth-child(2) ";
    browser.click(prawn + "summary");
    browser.click(prawn + "input[value=some]");
    browser.click(prawn + "input[value=crustaceans]");
    browser.click(prawn + "summary");
    browser.click("#variants-fold [data-option=kitchen-names]");
    browser.type(prawn + "[data-choice=kitchen-name]", "虾");
    browser.type("#variants-name", "Main ingredient");
    browser.click("#options-fold > summary");
    browser.click("#options-add");
    browser.press("Extras");
    browser.click("[data-option=by-size]");
    browser.type("[data-choice=name]", "Almonds");
    browser.click("#options [data-option=kitchen-names]");
    browser.type("#options [data-choice=kitchen-name]", "杏仁");
    browser.type("[data-size=Prawn]", "50p");
    look("own-option", "#options-fold");
    browser.type(prawn + "[data-variant=name]", "vegetable");
    browser.click("#save-dish");
    browser.awaitText(prawn + ".wrong", "cannot have the same name");
    browser.type(prawn + "[data-variant=name]", "King prawn", Keys.TAB);
    look("curry", "#variants-fold");
    save("Korma", "from £7.90");
  }

  private void open(Dimension size, String rows) {
    String file =
        rows.lines()
            .map(row -> (Object[]) row.replace(".", "").split(","))
            .map("{\"section\":\"%s\",\"name\":\"%s\",\"pricePence\":%s}"::formatted)
            .collect(Collectors.joining(",", "{\"dishes\":[", "]}"));
    String key = UUID.randomUUID().toString();
    Customer.post(api("/import?replace=true"), file, owner[0], owner[1], "Idempotency-Key", key);
    browser = Browser.open(size);
    Workers.logIn(browser, home + "/kitchen", "Olga");
    browser.visit(home + "/kitchen#/menu/" + Customer.RESTAURANT);
  }

  private void beginDishWithVariants(String name, String heading) {
    browser.click("#new-dish");
    browser.type("#dish-name", name);
    browser.type("#dish-heading", heading);
    browser.click("#variants-fold > summary");
  }

  private void saveAndCopy(String name, String nameOfCopy) {
    browser.click("[data-do=save-and-copy]");
    browser.awaitText("#main", "This is a copy of " + name);
    browser.type("#dish-name", nameOfCopy);
  }

  private void addVariant(String name, String price, String collection) {
    browser.click("#variants-add");
    browser.press(name, Keys.TAB, price, Keys.TAB, collection);
  }

  private void edit(String name) {
    browser.click(row(name) + "//h3/a");
    browser.awaitText("h1", name);
  }

  private void save(String name, String shown) {
    browser.click("#save-dish");
    browser.find(row(name) + "[contains(., '%s')]".formatted(shown));
  }

  private void savingChangesNothing(String name) {
    JsonNode before = dish(name);
    edit(name);
    save(name, name);
    assertThat(dish(name)).isEqualTo(before);
  }

  private void look(String view, String top) {
    Workers.look(browser, view);
    browser.run("document.querySelector(arguments[0]).scrollIntoView(); scrollBy(0, -150)", top);
    browser.picture("editor-" + view);
  }

  private static String row(String name) {
    return "//li[@data-dish][.//h3[.='%s']]".formatted(name);
  }

  private static JsonNode dish(String name) {
    return read("/items")
        .path("items")
        .valueStream()
        .filter(dish -> dish.path("name").asText().equals(name))
        .findFirst()
        .orElseThrow();
  }

  private static JsonNode read(String path) {
    return Customer.send("GET", api(path), "", owner);
  }

  private static String api(String path) {
    return home + "/v1/restaurants/" + Customer.RESTAURANT + "/menu" + path;
  }
}
