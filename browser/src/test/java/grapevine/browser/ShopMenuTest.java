package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.client.endtoend.RunningCluster;
import grapevine.common.time.TestClock;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Dimension;

/** A customer orders from a menu with variants, shared options, lunch hours, a deal and beer. */
class ShopMenuTest {
  private static final ZoneId LONDON = ZoneId.of("Europe/London");
  private static final Dimension TABLET = new Dimension(820, 1180);

  /** Lunch is never served while the tests run. */
  private static LocalTime lunchTime;

  private static final String FIRST_DISH =
      """
      {"dishes":[{"section":"Sides","name":"Rice","pricePence":300,"diet":["vegan"],"allergens":[]}]}""";

  private static final String TOPPINGS =
      """
      {"name":"Toppings","min":0,"max":2,"choices":[
      {"name":"Olives","pricePence":100,"pricesByVariant":{"14 INCH":150},"diet":["vegan"],"allergens":[]},
      {"name":"Extra cheese","pricePence":120},{"name":"Ham","pricePence":150,"allergens":[]},
      {"name":"Anchovies","pricePence":150,"allergens":["fish"]}]}""";

  private static final List<String> DISHES =
      List.of(
          """
          {"category":"Mains","name":"Korma","description":"Mild, with coconut and cardamom","options":[
          {"name":"Main ingredient","variants":true,"choices":[
          {"name":"Vegetable","fullPrice":{"pricePence":850},"diet":["vegan"],"allergens":["nuts"]},
          {"name":"Chicken","fullPrice":{"pricePence":950},"diet":["halal"],"allergens":["nuts"]},
          {"name":"Prawn","fullPrice":{"pricePence":1150},"allergens":["crustaceans","nuts"]}]}]}""",
          """
          {"category":"Mains","name":"Margherita","description":"Tomato, mozzarella and basil","diet":["vegetarian"],
          "allergens":["gluten","milk"],"optionGroupIds":["<Toppings>"],"options":[{"name":"Size","variants":true,"choices":[
          {"name":"10 inch","fullPrice":{"pricePence":800,"collectionPricePence":700}},
          {"name":"14 inch","fullPrice":{"pricePence":1200,"collectionPricePence":1000}}]}]}""",
          """
          {"category":"Mains","name":"Soup","options":[{"name":"Kind","variants":true,"choices":[
          {"name":"Mussel","fullPrice":{"pricePence":500},"allergens":["molluscs"]},
          {"name":"Of the day","fullPrice":{"pricePence":500}}]}]}""",
          """
          {"category":"Lunch","name":"Thali","pricePence":695,"diet":["vegetarian"],"allergens":["milk"]}""",
          """
          {"category":"Drinks","name":"Lager","pricePence":400,"allergens":["gluten"],"rules":{"adultsOnly":true}}""",
          """
          {"category":"Drinks","name":"Milkshake","pricePence":350,"allergens":["milk"],
          "rules":{"availability":{"services":["COLLECTION"]}}}""",
          """
          {"category":"Deals","name":"Meal for two","pricePence":1800,"options":[
          {"name":"Curries","min":2,"max":2,"choices":[
          {"name":"Chicken Korma","dish":{"itemId":"<Korma>","variantId":"<Chicken>"}},
          {"name":"Prawn Korma","pricePence":200,"dish":{"itemId":"<Korma>","variantId":"<Prawn>"}}]},
          {"name":"Side","min":1,"max":1,"choices":[{"name":"Rice","dish":{"itemId":"rice"}}]}]}""",
          """
          {"category":"Deals","name":"Supper","pricePence":800,"options":[{"name":"Curry","min":1,"max":1,
          "choices":[{"name":"Vegetable curry","dish":{"itemId":"<Korma>","variantId":"<Vegetable>"}}]}]}""",
          """
          {"category":"Deals","name":"Banquet","pricePence":900,"options":[{"name":"Side","min":1,"max":1,
          "choices":[{"name":"Rice","dish":{"itemId":"rice"}}]}]}""",
          """
          {"category":"Drinks","name":"Latte","pricePence":300,"diet":["vegan"],"allergens":[],"allergensStated":true,
          "options":[{"name":"Milk","min":1,"max":1,"choices":[{"name":"Whole milk","diet":["vegetarian"],"allergens":["milk"]},
          {"name":"Soya milk","pricePence":40,"diet":["vegan"],"allergens":["soya"]}]}]}""",
          """
          {"category":"Deals","name":"Pizza night","pricePence":2000,"options":[
          {"name":"Pizzas","min":2,"max":2,"choices":[{"name":"Large Margherita","dish":{"itemId":"<Margherita>","variantId":"<14 inch>"}}]},
          {"name":"Coffee","min":1,"max":1,"choices":[{"name":"Latte","dish":{"itemId":"<Latte>"}}]}]}""",
          """
          {"category":"Deals","name":"Feast","pricePence":3000,"options":[{"name":"Curry","min":1,"max":1,
          "choices":[{"name":"Chicken Korma","dish":{"itemId":"<Korma>","variantId":"<Chicken>"}}]}]}""");

  @TempDir static Path folder;

  @RegisterExtension
  private static final RunningCluster cluster = new RunningCluster(() -> folder, 1, 1);

  /** The ids of dishes, variants and groups by name. */
  private static final Map<String, String> IDS = new HashMap<>();

  private static String[] ann;

  @AutoClose private final Browser browser = Browser.open(Browser.PHONE);

  @BeforeAll
  static void serve() {
    lunchTime =
        LocalTime.ofInstant(TestClock.now(), LONDON).truncatedTo(ChronoUnit.HOURS).plusHours(4);
    Workers.owner(cluster.frontEnd(1), "Ann");
    ann = Workers.session(cluster.frontEnd(1), "Ann");
    change("POST", "/menu/import?replace=true", FIRST_DISH);
    JsonNode group = change("POST", "/menu/option-groups", TOPPINGS);
    String groupId = group.path("id").asText();
    IDS.putAll(
        Map.of("Rice", "rice", "Toppings", groupId, "Ham", group.at("/choices/2/id").asText()));
    for (String dish : DISHES) {
      String json =
          Pattern.compile("<([\\w ]+)>").matcher(dish).replaceAll(name -> IDS.get(name.group(1)));
      JsonNode added = change("POST", "/menu/items", json);
      IDS.put(added.path("name").asText(), added.path("id").asText());
      added
          .at("/options/0/choices")
          .forEach(it -> IDS.putIfAbsent(it.path("name").asText(), it.path("id").asText()));
    }
    change(
        "PUT",
        "/menu/option-groups/%s/choices/%s/availability"
            .formatted(groupId, group.at("/choices/3/id").asText()),
        "{\"inStock\":false}");
    change(
        "PUT",
        "/menu/headings",
        "{\"name\":\"Lunch\",\"availability\":{\"hours\":{\"mon-sun\":[[\"%s\",\"%s\"]]}}}"
            .formatted(lunchTime, lunchTime.plusHours(1)));
    change("PUT", "/profile", "{\"outcodes\":[\"DH1\",\"DH7\"]}");
    change(
        "PUT",
        "/terms",
        """
        {"minimumOrderPence":0,"bands":[{"minimumAmountPence":0,"feePence":500}],"districts":[
        {"outcodes":["DH1"],"feePence":200,"minimumOrderPence":300},
        {"outcodes":["DH7"],"feePence":350,"minimumOrderPence":1500}]}""");
  }

  @BeforeEach
  void visit() {
    browser.beforePages(ShopPageTest.WATCH);
    browser.visit(cluster.frontEnd(1) + "/r/" + Customer.RESTAURANT);
    browser.find(".shop[data-live]");
  }

  @Test
  void the_server_and_the_script_say_what_holds_for_all_variants_and_what_for_some() {
    assertThat(browser.run("return served.isConnected")).as("both draw the same").isEqualTo(true);
    assertThat(row("Korma"))
        .contains("from £8.50", "Contains nuts · Some options contain crustaceans · Vegan option");
    assertThat(row("Margherita")).contains("from £8.00", "Collection from £7.00");
    assertThat(row("Soup"))
        .contains("£5.00", "Some options contain molluscs · Other allergens not stated")
        .doesNotContain("from", "None");
    assertThat(row("Meal for two"))
        .contains("from £18.00", "Contains nuts")
        .doesNotContain("not stated");
    assertThat(row("Feast")).as("it costs more than its parts").contains("not stated");
    assertThat(row("Lager")).contains("18+ only");
    assertThat(row("Milkshake")).contains("Collection only");
    assertThat(row("Thali")).contains("Order for later");
    assertThat(browser.text(".served")).startsWith(lunchTime + "–" + lunchTime.plusHours(1));
    look("shop");
    browser.resize(TABLET);
    look("shop-tablet");
  }

  @Test
  void a_filter_keeps_a_dish_with_one_variant_that_suits_and_rules_out_the_others() {
    filterBy("crustaceans");
    assertThat(allowed("Korma")).isEqualTo(List.of("Vegetable", "Chicken"));
    assertThat(allowed("Soup")).as("the other states nothing").isEqualTo(List.of("Mussel"));
    filterBy("vegetarian");
    assertThat(allowed("Korma")).isEqualTo(List.of("Vegetable"));
    assertThat(browser.text(".menu-list")).doesNotContain("Soup");
    assertThat(browser.text(".menu-list"))
        .as("a deal that costs more than its dishes has other food too")
        .contains("Supper")
        .doesNotContain("Banquet", "Meal for two");
    filterBy("nuts");
    assertThat(browser.text(".menu-list")).contains("Margherita").doesNotContain("Korma");
  }

  @Test
  void the_basket_has_the_price_and_the_allergens_of_the_chosen_variant() {
    open("Korma");
    browser.awaitText("dialog fieldset", "Prawn Contains crustaceans, nuts £11.50");
    look("variants");
    browser.click("dialog .main");
    browser.awaitText("dialog .notice.bad", "Main ingredient: choose 1.");
    choose("Vegetable");
    browser.click("dialog .main");
    browser.awaitText(".basket .line", "Vegan · Contains nuts £8.50");
  }

  @Test
  void toppings_follow_the_size_and_an_extra_hides_no_known_allergen() {
    open("Margherita");
    browser.awaitText("dialog", "from +£1.00");
    assertThat(browser.text(choice("Anchovies") + "[input[@disabled]]")).contains("Sold out");
    List.of("Olives", "14 inch", "Extra cheese").forEach(this::choose);
    assertThat(browser.text(choice("Olives"))).contains("+£1.50");
    browser.find(choice("Ham") + "[input[@disabled]]");
    browser.awaitText("dialog .main", "£14.70");
    look("toppings");
    browser.click("dialog .main");
    String known = "Contains gluten, milk · Ask the restaurant about Extra cheese";
    browser.awaitText(".basket .line", known);

    toCheckout();
    browser.awaitText(".sums", "Subtotal £14.70");
    browser.click("input[value=COLLECTION]");
    browser.awaitText(".basket .line", "£12.70");
    assertThat(browser.text(".quote")).contains("£12.70").doesNotContain("is now");
    place();
    browser.awaitText("aside", known);
    browser.click("#reorder");
    browser.awaitText(".sums", "Subtotal £12.70");
    assertThat(browser.text("main")).doesNotContain("is now");
  }

  @Test
  void a_choice_that_sells_out_is_said_once_and_leaves_its_dish_in_the_basket() {
    // The price of a dish with limited stock is never cached.
    String stock = "/menu/items/" + IDS.get("Margherita") + "/stock";
    change("PUT", stock, "{\"portions\":9}");
    open("Margherita");
    List.of("14 inch", "Olives", "Ham").forEach(this::choose);
    browser.click("dialog .main");
    toCheckout();
    Customer.sayWhere(browser);
    browser.find("#place:enabled");
    String ham =
        "/menu/option-groups/%s/choices/%s/availability"
            .formatted(IDS.get("Toppings"), IDS.get("Ham"));
    change("PUT", ham, "{\"inStock\":false}");
    try {
      browser.click("#place:enabled");
      browser.awaitText(".fault button", "Remove Ham");
      browser.awaitText("#said", "not placed");
      assertThat(browser.text("main")).containsOnlyOnce("Ham is sold out");
      browser.click("#why-not a");
      browser.picture("menu-sold-out-choice");
      browser.click(".fault button:focus");
      browser.awaitText(".sums", "Subtotal £13.50");
      assertThat(browser.text("main"))
          .contains("14 inch, Olives")
          .doesNotContain("Ham", "not placed");
    } finally {
      change("PUT", ham, "{\"inStock\":true}");
      change("PUT", stock, "{\"portions\":null}");
    }
  }

  @Test
  void a_variant_that_sells_out_is_chosen_again() {
    open("Korma");
    choose("Vegetable");
    browser.click("dialog .main");
    String vegetable =
        "/menu/items/%s/choices/%s/availability".formatted(IDS.get("Korma"), IDS.get("Vegetable"));
    change("PUT", vegetable, "{\"inStock\":false}");
    try {
      toCheckout();
      browser.click(".fault [data-do=change]");
      browser.find(choice("Vegetable") + "[input[@disabled]]");
      choose("Chicken");
      browser.click("dialog .main");
      browser.awaitText(".sums", "Subtotal £9.50");
    } finally {
      change("PUT", vegetable, "{\"inStock\":true}");
    }
  }

  @Test
  void lunch_is_ordered_for_later() {
    add("Thali");
    toCheckout();
    browser.find("#first-time");
    assertThat(browser.text("#time")).doesNotContain("ASAP");
    look("lunch");
    assertThat(browser.text("main")).containsOnlyOnce("is served only");
    assertThat(browser.find("#first-time").getLocation().y).isLessThan(Browser.PHONE.height);
    browser.click("#first-time");
    browser.awaitText("#time option:checked", lunchTime.toString());
    assertThat(browser.count("#time option")).as("one hour of quarters").isEqualTo(4);
    JsonNode order = place();
    assertThat(LocalTime.ofInstant(Instant.parse(order.path("wantedAt").asText()), LONDON))
        .isEqualTo(lunchTime);
  }

  @Test
  void a_dish_for_collection_only_says_so_until_collection_is_chosen() {
    add("Milkshake");
    toCheckout();
    browser.awaitText(".line .fault", "Milkshake is for collection only");
    browser.click("input[value=COLLECTION]");
    browser.awaitGone(".line .fault");
    browser.find("#place:enabled");
  }

  @Test
  void a_deal_takes_one_dish_twice_and_beer_needs_a_confirmation() {
    open("Meal for two");
    choose("Prawn Korma");
    browser.click("[aria-label='One more: Prawn Korma']");
    browser.awaitText("dialog .main", "£22.00");
    look("deal");
    browser.click("dialog .main");
    add("Lager");
    toCheckout();
    browser.awaitText(".basket .line", "2 × Prawn Korma Rice Contains crustaceans, nuts");
    assertThat(browser.count(".basket .deal-part")).isEqualTo(2);
    Customer.sayWhere(browser);
    browser.click("#place:enabled");
    browser.find("#adult:focus:invalid");
    browser.click("#adult");
    look("adults");
    browser.resize(TABLET);
    browser.run("scrollTo(0, 0)");
    look("checkout-tablet");
    browser.resize(Browser.PHONE);
    assertThat(place().path("subtotalPence").asLong()).isEqualTo(2_600);
    browser.awaitText("#have-id", "Have photo ID ready");
    look("tracking");
    browser.click("#reorder");
    browser.awaitText(".sums", "Subtotal £26.00");
  }

  @Test
  void a_deal_asks_for_the_options_of_each_portion() {
    open("Pizza night");
    browser.awaitText("dialog", "Latte Vegetarian · Some options contain milk, soya");
    browser.find(".portion [value$=anchovies]:disabled");
    browser.click(".portion:nth-child(2) [value$=olives]");
    browser.awaitText("dialog .main", "£21.50");
    look("deal-toppings");
    browser.click("dialog .main");
    browser.awaitText("dialog .notice", "Milk: choose 1.");
    look("deal-milk");
    browser.click(".portion [value$=soya-milk]");
    browser.click("dialog .main");
    toCheckout();
    String chosen = "Large Margherita Large Margherita + Olives Latte + Soya milk";
    browser.awaitText(".basket .line", chosen + " Vegetarian · Contains gluten, milk, soya");
    Customer.sayWhere(browser);
    assertThat(place().path("subtotalPence").asLong()).isEqualTo(2_190);
    browser.click("#reorder");
    browser.awaitText(".basket .line", chosen);
    browser.awaitText(".sums", "Subtotal £21.90");
    Workers.logIn(browser, cluster.frontEnd(1) + "/kitchen", "Ann");
    browser.click("#restaurants a");
    browser.awaitText("main", "1 × Large Margherita Olives 1 × Latte Soya milk");
    browser.picture("menu-deal-card");
  }

  @Test
  void a_topping_that_sells_out_leaves_its_deal_in_the_basket() {
    open("Pizza night");
    List.of("Olives", "Ham", "Soya milk").forEach(this::choose);
    browser.click("dialog .main");
    String ham =
        "/menu/option-groups/%s/choices/%s/availability"
            .formatted(IDS.get("Toppings"), IDS.get("Ham"));
    change("PUT", ham, "{\"inStock\":false}");
    try {
      toCheckout();
      browser.awaitText(".fault button", "Remove Ham");
      browser.click(".fault button");
      browser.awaitText(".sums", "Subtotal £21.90");
    } finally {
      change("PUT", ham, "{\"inStock\":true}");
    }
  }

  @Test
  void choosing_another_milk_keeps_the_rest_of_the_deal() {
    open("Pizza night");
    List.of("Olives", "Soya milk").forEach(this::choose);
    browser.click("dialog .main");
    String soya =
        "/menu/items/%s/choices/%s/availability".formatted(IDS.get("Latte"), IDS.get("Soya milk"));
    change("PUT", soya, "{\"inStock\":false}");
    try {
      toCheckout();
      browser.click(".fault [data-do=change]");
      browser.click(".portion [type=radio]:enabled");
      browser.click("dialog .main");
      browser.awaitGone(".fault [data-do=change]");
      assertThat(browser.text("main")).contains("Margherita + Olives").doesNotContain("Soya milk");
    } finally {
      change("PUT", soya, "{\"inStock\":true}");
    }
  }

  @Test
  void the_fee_and_the_minimum_are_the_lowest_until_the_district_is_known() {
    browser.awaitText(
        "#terms", "From £2.00 delivery + £0.50–£1.99 service fee From £3.00 minimum order");
    add("Rice");
    browser.click(".to-basket .button");
    browser.type("#deliver-postcode", "DH7 8AA");
    browser.awaitText(".sums", "Delivery £3.50");
    browser.awaitText("#why-not", "Add £12.00");
    browser.click("#back");
    browser.awaitText("#terms", "£3.50 delivery + £0.50–£1.99 service fee £15.00 minimum order");
  }

  private void filterBy(String need) {
    browser.click("#dish-filters");
    browser.click("dialog input[value=" + need + "]");
    browser.click("#filters-done");
  }

  private Object allowed(String dish) {
    open(dish);
    Object names =
        browser.run(
            "return [...document.querySelectorAll('dialog :enabled + span')].map(it => it.firstChild.data)");
    browser.click("dialog .shut");
    return names;
  }

  private String row(String dish) {
    return browser.text("[data-dish='" + IDS.get(dish) + "']");
  }

  private void add(String dish) {
    browser.click("[data-do=add][data-on='" + IDS.get(dish) + "']");
  }

  private void open(String dish) {
    add(dish);
    browser.find("dialog fieldset");
  }

  private static String choice(String name) {
    return "//dialog//label[starts-with(., '" + name + "')]";
  }

  private void choose(String name) {
    browser.click(choice(name) + "/input");
  }

  private void toCheckout() {
    browser.click(".to-basket .button");
    browser.type("#deliver-postcode", Customer.POSTCODE);
    browser.awaitText("#place", "Order and pay");
  }

  private JsonNode place() {
    if (browser.isShown("#deliver-line1")) {
      Customer.sayWhere(browser);
    } else {
      browser.type("#deliver-name", "Ada King");
    }
    browser.click("#place:enabled");
    return Workers.seen(cluster.frontEnd(1), Customer.placed(browser), ann);
  }

  private void look(String view) {
    browser.picture("menu-" + view);
    Workers.look(browser, view);
    assertThat(browser.complaints()).isEmpty();
  }

  private static JsonNode change(String method, String path, String json) {
    String url = cluster.frontEnd(1) + "/v1/restaurants/" + Customer.RESTAURANT + path;
    JsonNode answer = Customer.send(method, url, json, ann);
    cluster.awaitConvergence();
    return answer;
  }
}
