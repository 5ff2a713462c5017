package grapevine.browser;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.common.region.Region;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** A pizza and kebab shop in Lyon, opened through the API. Its owner is Karim. */
@NullMarked
final class LyonShop extends OpenShop {
  static final Region FRANCE = Region.of("FR", null);
  static final List<String> DISHES = List.of("Margherita", "Reine", "Kebab", "Frites", "Tiramisu");

  private final Map<String, String> dishes = new TreeMap<>();

  /**
   * @param role of the owner's account
   */
  LyonShop(String home, String role) {
    super(
        home,
        "Karim",
        role,
        "{'name':'Chez Karim','cuisines':['pizza','kebab'],'address':'12 rue Paul Bert, Lyon','postcode':'69003',"
            + "'outcodes':['69003','69007','69008'],'phone':'04 78 58 12 34',"
            + "'description':'Pizzas au feu de bois et kebab maison depuis 2009.'}");
    Workers.give(home, id, "Karim");
    at("PUT", "/drivers", "{'drivers':'OWN'}");
    takeCashAndCards();
    deliver(1500, 250);
    add(
        "Pizzas",
        "Margherita",
        850,
        ",'allergens':['gluten','milk'],'description':'Tomate, mozzarella, basilic'");
    add(
        "Pizzas",
        "Reine",
        1050,
        ",'allergens':['gluten','milk'],'description':'Tomate, mozzarella, jambon'");
    add("Pizzas", "Kebab", 750, ",'allergens':['gluten'],'description':'Salade, tomate, oignon'");
    add("Pizzas", "Frites", 300, ",'description':'Maison'");
    add("Desserts", "Tiramisu", 450, ",'allergens':['eggs','milk']");
    at(
        "PUT",
        "/vat",
        "{'number':'FR40303265045','rates':[{'of':'ALL_DISHES','percent':10},{'of':'HEADING','which':'Desserts','percent':5.5},"
            + "{'of':'ALL_DISHES','percent':10,'atTable':true}]}");
    at(
        "POST",
        "/offers",
        "{'name':'Emporter','reward':{'type':'PERCENT','percent':10},'conditions':{'service':'COLLECTION'}}");
  }

  /**
   * Clears the board, and opens it as the owner, in English or French.
   *
   * @param seen orders whose notices are not to be shown, because they would cover the buttons
   */
  void openBoard(Browser browser, String language, List<String> seen) {
    Workers.clearBoard(home, id, owner);
    browser.readIn(language);
    Workers.logIn(browser, home + "/kitchen", "Karim");
    browser.run("localStorage.setItem('grapevine.seen', JSON.stringify(arguments[0]))", seen);
    browser.click("#restaurants a");
    browser.click("#no-ring");
    browser.awaitText("#live", language.equals("fr") ? "En direct" : "Live");
  }

  String dish(String name) {
    return dishes.getOrDefault(name, name);
  }

  /** The selector of a dish's button at the counter. */
  String tile(String name) {
    return "[data-dish='" + dish(name) + "']";
  }

  JsonNode seen(String order) {
    return Workers.seen(home, order, owner);
  }

  void setPrice(String pizza, int pence) {
    at(
        "PUT",
        "/menu/items/" + dish(pizza),
        "{'category':'Pizzas','name':'%s','pricePence':%d}".formatted(pizza, pence));
  }

  /** Places an online order, to be paid in cash, and returns its id. */
  String order(String service, String... names) {
    List<String> lines =
        Stream.of(names).map(name -> "{'itemId':'" + dish(name) + "','quantity':1}").toList();
    return orderOf(service, "", lines);
  }

  String orderOf(String service, String note, List<String> lines) {
    String order =
        "{'restaurantId':'%s','service':'%s','postcode':'69003','paymentMethod':'CASH','note':'%s','lines':%s,"
            + "'deliverTo':{'name':'Elodie Martin','line1':'4 rue Duguesclin','phone':'06 12 34 56 78'}}";
    return send("POST", "/v1/orders", order.formatted(id, service, note, lines))
        .path("id")
        .asText();
  }

  void work(String order, String... commands) {
    Stream.of(commands).forEach(command -> Workers.move(home, order, command, owner));
  }

  /** Sends a command with a body, as another tablet would. */
  void command(String order, String name, String json) {
    send("POST", "/v1/orders/" + order + "/" + name, json);
  }

  void addTo(String order, String name) {
    command(order, "amend", "{'lines':[{'itemId':'" + dish(name) + "','quantity':1}]}");
  }

  /** Takes a collection by telephone, without a payment method, and returns its id. */
  String orderByTelephone(String name) {
    String order =
        "{'restaurantId':'%s','service':'COLLECTION','lines':[{'itemId':'%s','quantity':1}],"
            + "'deliverTo':{'name':'Paul'}}";
    return send("POST", "/v1/telephone-orders", order.formatted(id, dish(name)))
        .path("id")
        .asText();
  }

  /** Sells a dish at the counter, which the kitchen still has to cook, and returns its id. */
  String sell(String name, String method) {
    String order =
        "{'restaurantId':'%s','paymentMethod':'%s','lines':[{'itemId':'%s','quantity':1}]}";
    return send("POST", "/v1/counter-orders", order.formatted(id, method, dish(name)))
        .path("id")
        .asText();
  }

  private void add(String heading, String name, int pence, String more) {
    String dish =
        "{'category':'%s','name':'%s','pricePence':%d%s}".formatted(heading, name, pence, more);
    dishes.put(name, addDish(dish));
  }
}
