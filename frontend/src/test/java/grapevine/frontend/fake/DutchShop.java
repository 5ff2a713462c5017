package grapevine.frontend.fake;

import static grapevine.frontend.fake.Shop.done;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.common.region.Region;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** A shop in Amsterdam with a pizza at 9 % VAT and a beer at 21 %. Bodies have single quotes. */
@NullMarked
public final class DutchShop {
  public static final int PIZZA = 1182;
  public static final int BEER = 448;

  public final Shop shop;
  public final String pizza;
  public final String beer;
  private final RunningFrontEnd frontEnd;

  public DutchShop(RunningFrontEnd frontEnd) {
    this.frontEnd = frontEnd;
    frontEnd.cluster().beginIn(Region.of("NL", "Europe/Amsterdam"));
    frontEnd.cluster().reportAllChanges();
    shop = new Shop(frontEnd, "1012 AB");
    shop.setClock("2027-01-11T17:00:00Z");
    pizza = shop.addDish("Pizza", "Margherita", PIZZA);
    beer = shop.addDish("Drinks", "Beer", BEER);
    shop.put("/terms", "{'minimumOrderPence':0,'bands':[{'minimumAmountPence':0,'feePence':0}]}");
    shop.put("/payments", "{'methods':['CASH','CARD_AT_DOOR']}");
    shop.put(
        "/vat",
        "{'number':'NL123456789B01','address':'Here','rates':[{'of':'ALL_DISHES','percent':9},{'of':'DISH','which':'%s','percent':21}]}"
            .formatted(beer));
  }

  /** Returns the id of an order of one pizza that is not accepted yet. */
  public String order(String service, String method) {
    ObjectNode basket = shop.basket(pizza).put("service", service).put("postcode", "1012 AB");
    return done(shop.order("ann", basket.put("paymentMethod", method))).path("id").asText();
  }

  /** Sells these dishes at the counter, with more fields for the body. */
  public HttpAnswer sell(String more, String... itemIds) {
    String lines = shop.basket(itemIds).path("lines").toString();
    return post(
        "/v1/counter-orders",
        "{'restaurantId':'%s','lines':%s,%s}".formatted(shop.id(), lines, more));
  }

  public HttpAnswer addBeer(String orderId) {
    return send(orderId, "amend", "{'lines':[{'itemId':'%s','quantity':1}]}".formatted(beer));
  }

  public HttpAnswer send(String orderId, String command, String body) {
    return post("/v1/orders/" + orderId + "/" + command, body);
  }

  public HttpAnswer post(String path, String body) {
    return shop.post(path, body.replace('\'', '"'), shop.owner());
  }

  public JsonNode read(String orderId) {
    return done(frontEnd.get("/v1/orders/" + orderId, "Authorization", shop.owner()));
  }

  public JsonNode ledger() {
    return shop.get("/takings").path("ledger");
  }

  /** Such as "CASH 500, ONLINE 682", from a list of payments or of a ledger's ways. */
  public static String parts(JsonNode payments) {
    List<String> all = new ArrayList<>();
    payments.forEach(
        it -> all.add(it.path(it.has("way") ? "way" : "method").asText() + " " + it.path("pence")));
    return String.join(", ", all);
  }
}
