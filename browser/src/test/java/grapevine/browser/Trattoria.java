package grapevine.browser;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** An Italian takeaway at the end of an evening, with a menu and orders that a shop could have. */
@NullMarked
final class Trattoria extends OpenShop {
  /** Category, name, price in pence, and allergens if they are stated. */
  private static final String MENU =
      """
      Starters|Garlic bread|450|gluten milk
      Starters|Bruschetta|550|gluten
      Starters|Arancini|650
      Starters|Calamari|795|gluten molluscs
      Starters|Marinated olives|350
      Pizza|Margherita|895|gluten milk
      Pizza|Diavola|1095|gluten milk
      Pizza|Prosciutto e funghi|1150|gluten milk
      Pizza|Quattro formaggi|1195|gluten milk
      Pizza|Ortolana|1050
      Pizza|Napoli|995|gluten milk fish
      Pasta|Lasagne|1150|gluten milk eggs celery
      Pasta|Spaghetti carbonara|1095|gluten milk eggs
      Pasta|Penne arrabbiata|895|gluten
      Pasta|Mushroom risotto|1125
      Desserts|Tiramisu|550|gluten milk eggs
      Desserts|Panna cotta|495|milk
      Drinks|Lemonade|220
      Drinks|Sparkling water|180""";

  Trattoria(String home) {
    super(
        home,
        "Rosa",
        "RESTAURANT",
        "{'name':'Trattoria Rosa','postcode':'DH1 3LE','outcodes':['DH1']}");
    at("PUT", "/drivers", "{'drivers':'OWN'}");
    takeCashAndCards();
    deliver(0, 250);
    at(
        "POST",
        "/menu/import",
        "{'dishes':%s}".formatted(MENU.lines().map(Trattoria::dish).toList()));
    at(
        "PUT",
        "/vat",
        "{'number':'GB123456789','address':'1 Elvet Bridge','rates':[{'of':'ALL_DISHES','percent':20}]}");
    Workers.employ(home, id, "Noor", "COOK");
    Workers.employ(home, id, "Sam", "DRIVER");
  }

  /** Sells at the counter, and returns the order's id. */
  String sell(String method, String... dishes) {
    String sale = "{'restaurantId':'%s','paymentMethod':'%s','handedOver':true,'lines':%s}";
    return send("POST", "/v1/counter-orders", sale.formatted(id, method, lines(dishes)))
        .path("id")
        .asText();
  }

  /**
   * A new voucher pays for all of the dish, and the customer gives a tip. Returns the order's id.
   */
  String sellForVoucher(String dish) {
    at("POST", "/vouchers", "{'code':'TREAT','discountPence':5000,'limit':1}");
    String sale =
        "{'restaurantId':'%s','paymentMethod':'CASH','handedOver':true,'voucher':'TREAT','tipPence':100,'lines':%s}";
    return send("POST", "/v1/counter-orders", sale.formatted(id, lines(dish))).path("id").asText();
  }

  /** Sam delivers an online order and takes cash for it. Returns the order's id. */
  String deliverTo(String name, String... dishes) {
    String basket =
        "{'restaurantId':'%s','service':'DELIVERY','postcode':'DH1 3LE','paymentMethod':'CASH','lines':%s,"
            + "'deliverTo':{'name':'%s','line1':'1 North Road','phone':'0191 496 0000'}}";
    String order =
        send("POST", "/v1/orders", basket.formatted(id, lines(dishes), name)).path("id").asText();
    List.of("accept", "prepare", "ready").forEach(step -> Workers.move(home, order, step, owner));
    String[] driver = Workers.session(home, "Sam");
    List.of("claim", "pick-up", "deliver").forEach(step -> Workers.move(home, order, step, driver));
    return order;
  }

  /**
   * A device sells a pizza offline at an old price. Returns the order's id.
   *
   * @param cashStepPence the device's smallest coin, which is 1 in the shop's settings
   */
  String sellOffline(Instant now, int cashStepPence) {
    String sale =
        "{'counter':{'restaurantId':'%s','paymentMethod':'CASH','lines':%s},'at':'%s',"
            + "'charged':{'lines':[{'name':'Diavola','unitPricePence':995}],'discountPence':0,'deliveryFeePence':0,'serviceFeePence':0,'cashStepPence':%d}}";
    return send(
            "POST",
            "/v1/device-orders",
            sale.formatted(id, lines("Diavola"), now.minusSeconds(20), cashStepPence))
        .path("id")
        .asText();
  }

  /** A cook who has not made the sale undoes it, so the void waits for the owner. */
  void undo(String order) {
    String login = "{'name':'Noor','password':'%s'}".formatted(Workers.PASSWORD);
    String session =
        Customer.post(home + "/v1/sessions", login.replace('\'', '"')).path("session").asText();
    Customer.post(
        home + "/v1/orders/" + order + "/cancel",
        "{\"reason\":\"Undone at once\"}",
        "Authorization",
        "Bearer " + session);
  }

  /** A manager pairs a tablet and then leaves, so the owner has to check its access. */
  void loseManager() {
    Workers.employ(home, id, "Marta", "MANAGER");
    Customer.post(
        home + "/v1/restaurants/" + id + "/tablets",
        "{\"name\":\"Counter\"}",
        Workers.session(home, "Marta"));
    at("DELETE", "/staff/Marta", "");
  }

  private static List<String> lines(String... dishes) {
    return Stream.of(dishes)
        .map(name -> name.toLowerCase(Locale.ROOT).replace(' ', '-'))
        .map("{'itemId':'%s','quantity':1}"::formatted)
        .toList();
  }

  private static String dish(String row) {
    String[] cells = row.split("\\|", -1);
    String allergens =
        cells.length < 4
            ? ""
            : Stream.of(cells[3].split(" ", -1))
                .collect(Collectors.joining("','", ",'allergens':['", "']"));
    return "{'section':'%s','name':'%s','pricePence':%s%s}"
        .formatted(cells[0], cells[1], cells[2], allergens);
  }
}
