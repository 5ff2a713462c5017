package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.client.endtoend.RunningCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * The counter adds up, taxes and words its lines as the server does, for seeded prices and baskets.
 * With {@code -Dgrapevine.menu=FILE}, the dishes of that menu file are among them.
 */
@NullMarked
class CounterPricesTest {
  /** In these templates, # is a price for a dish, and ~ one for an extra. */
  private static final String PIZZA =
      """
      {'category':'Pizza','name':'%s',%s'options':[
        {'name':'Size','variants':true,'choices':[{'id':'s','name':'Small','fullPrice':{'pricePence':#}},
          {'id':'l','name':'Large','kitchenName':'大','fullPrice':{'pricePence':#,'collectionPricePence':#}}]},
        {'name':'Toppings','repeatable':true,'free':%d,'choices':[{'id':'cheese','name':'Cheese','max':2,'pricePence':~,'pricesByVariant':{'Large':~}},
          {'id':'ham','name':'Ham','kitchenName':'火腿','pricePence':~,'rules':{'halfPrice':{'pricePence':~,'pricesByVariant':{'large':~}}}},
          {'id':'olives','name':'Olives','pricePence':~,'rules':{'halfPrice':{'pricePence':~},'notWith':['Small']}}]},
        {'name':'Without','choices':[{'id':'onions','name':'Onions','kitchenName':'洋葱'},{'id':'basil','name':'Basil'}]}]}""";

  private static final String HALF =
      """
      {'name':'%1$s half','half':'%2$s','choices':[{'id':'%1$s-1','name':'One','dish':{'itemId':'%3$s'}},
        {'id':'%1$s-2','name':'Other','pricePence':~,'dish':{'itemId':'%4$s'}}]}""";
  private static final String HALVES =
      """
      {'category':'Pizza','name':'Halves %s','pricePence':0,'options':[
        {'name':'Size','variants':true,'choices':[{'id':'s','name':'Small'},{'id':'l','name':'Large'}]},%s,%s]}""";
  private static final String DEAL =
      """
      {'category':'Deals','name':'Night in','number':'S1','pricePence':#,'rules':{'collectionPricePence':#},'options':[
        {'name':'Pizzas','min':2,'max':2,'free':1,'choices':[{'id':'one','name':'One','dish':{'itemId':'%s','variantId':'s'}},
          {'id':'other','name':'Other','pricePence':~,'dish':{'itemId':'%s','variantId':'l'}},
          {'id':'halves','name':'Halves','kitchenName':'双拼','pricePence':~,'dish':{'itemId':'%s','variantId':'l'}}]}]}""";

  /** The water has no rate, and the two pizzas' different taxes have the same sum. */
  private static final String TAXES =
      """
      {'added':true,'rates':[{'of':'HEADING','which':'Pizza','name':'GST','percent':5},{'of':'HEADING','which':'Deals','percent':8.875},
        {'of':'DISH','which':'%1$s','name':'PST','percent':9.975},{'of':'DISH','which':'%2$s','name':'City','percent':9.975},
        {'of':'DISH','which':'%2$s','atTable':true,'name':'HST','percent':13},
        {'of':'OPTION','which':'%1$s','option':'%3$s','percent':0},{'of':'OPTION','which':'%2$s','option':'ham','name':'PST','percent':7}]}""";

  @TempDir static Path folder;

  @RegisterExtension
  private static final RunningCluster cluster = new RunningCluster(() -> folder, 1, 1);

  private final String home = cluster.frontEnd(1);
  private final Random random = new Random(95);
  @AutoClose private final Browser browser = Browser.open(Browser.TABLET);

  @Test
  void sizes_toppings_free_choices_halves_deals_and_rounded_cash_cost_and_read_as_the_server_says()
      throws IOException {
    Workers.owner(home, "Nina");
    String[] nina = Workers.session(home, "Nina");
    String shop = home + "/v1/restaurants/" + Customer.RESTAURANT;
    String file = System.getProperty("grapevine.menu");
    String menu = file == null ? "Name,Price\nWater,1.23\n" : Files.readString(Path.of(file));
    Customer.post(shop + "/menu/import?replace=true", menu, nina);
    Customer.send("PUT", shop + "/payments", "{\"methods\":[\"CASH\"],\"cashStepPence\":5}", nina);
    String dips =
        "{'name':'Dips','free':1,'choices':[{'name':'Garlic','kitchenName':'蒜','pricePence':60},{'name':'Chilli','pricePence':75}]}";
    String group =
        Customer.post(shop + "/menu/option-groups", dips.replace('\'', '"'), nina)
            .path("id")
            .asText();
    String one =
        add(
            PIZZA.formatted(
                "One", "'number':'18','kitchenName':'一号','optionGroupIds':['" + group + "'],", 0),
            nina);
    String other = add(PIZZA.formatted("Other", "", 2), nina);
    String halves = "";
    for (String pricing : List.of("HIGHER", "AVERAGE")) {
      halves =
          add(
              HALVES.formatted(
                  pricing,
                  HALF.formatted("left", pricing, one, other),
                  HALF.formatted("right", pricing, one, other)),
              nina);
    }
    add(DEAL.formatted(one, other, halves), nina);
    Workers.logIn(browser, home + "/kitchen", "Nina");

    int baskets = Integer.getInteger("grapevine.baskets", 150);
    compare(baskets);

    String dearerSize =
        Customer.send("GET", shop + "/vat", "", nina)
            .path("dishes")
            .valueStream()
            .filter(dish -> dish.path("id").asText().equals(one))
            .map(dish -> dish.at("/options/0/id").asText())
            .findFirst()
            .orElseThrow();
    String taxes = TAXES.formatted(one, other, dearerSize).replace('\'', '"');
    Customer.send("PUT", shop + "/vat", taxes, nina);
    compare(baskets / 2);
  }

  private void compare(int baskets) throws IOException {
    String script =
        Files.readString(Path.of("src/test/resources/offline/baskets.js")).replace("export ", "");
    browser.driver().manage().timeouts().scriptTimeout(Duration.ofMinutes(5));
    Map<?, ?> result =
        (Map<?, ?>)
            browser.run(
                script + "return compareBaskets(...arguments);", Customer.RESTAURANT, baskets);

    System.out.println("Lines compared: " + result.get("compared"));
    assertThat((List<?>) result.get("differences")).isEmpty();
    assertThat(((Map<?, ?>) Objects.requireNonNull(result.get("compared"))).values())
        .hasSize(7)
        .allMatch(count -> (Long) count >= 10);
  }

  private String add(String template, String[] owner) {
    String dish =
        Pattern.compile("[#~]")
            .matcher(template.replace('\'', '"'))
            .replaceAll(
                mark ->
                    String.valueOf(
                        mark.group().equals("#")
                            ? 700 + random.nextInt(900)
                            : random.nextInt(250)));
    return Customer.post(
            home + "/v1/restaurants/" + Customer.RESTAURANT + "/menu/items", dish, owner)
        .path("id")
        .asText();
  }
}
