package grapevine.browser;

import com.fasterxml.jackson.databind.JsonNode;
import org.jspecify.annotations.NullMarked;

/** A shop that is always open, set up through the API. Requests may use single quotes. */
@NullMarked
class OpenShop {
  final String home;
  final String id;
  final String[] owner;

  /**
   * @param role of the owner's account
   */
  OpenShop(String home, String ownerName, String role, String profile) {
    this.home = home;
    Workers.account(home, ownerName, role);
    owner = Workers.session(home, ownerName);
    id = send("POST", "/v1/restaurants", profile).path("restaurantId").asText();
    at("PUT", "/hours", "{'hours':'24/7'}");
  }

  /** A shop without a menu that has its own drivers. */
  static OpenShop inDurham(String home, String name, String ownerName) {
    String profile = "{'name':'%s','postcode':'DH1 3LE','outcodes':['DH1']}".formatted(name);
    OpenShop shop = new OpenShop(home, ownerName, "RESTAURANT", profile);
    shop.at("PUT", "/drivers", "{'drivers':'OWN'}");
    shop.takeCashAndCards();
    shop.deliver(0, 200);
    return shop;
  }

  final void takeCashAndCards() {
    at("PUT", "/payments", "{'methods':['CASH','CARD_AT_DOOR']}");
  }

  final void deliver(int minimumPence, int feePence) {
    String terms =
        "{'minimumOrderPence':%1$d,'bands':[{'minimumAmountPence':%1$d,'feePence':%2$d}]}";
    at("PUT", "/terms", terms.formatted(minimumPence, feePence));
  }

  /** Returns the dish's id. */
  final String addDish(String json) {
    return at("POST", "/menu/items", json).path("id").asText();
  }

  final JsonNode at(String method, String path, String json) {
    return send(method, "/v1/restaurants/" + id + path, json);
  }

  final JsonNode send(String method, String path, String json) {
    return Customer.send(method, home + path, json.replace('\'', '"'), owner);
  }
}
