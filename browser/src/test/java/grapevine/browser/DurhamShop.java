package grapevine.browser;

import com.fasterxml.jackson.databind.JsonNode;
import org.jspecify.annotations.NullMarked;

/**
 * A shop without a menu that is always open, and has its own drivers. Requests may use single
 * quotes.
 */
@NullMarked
final class DurhamShop {
  final String home;
  final String id;
  final String[] owner;

  DurhamShop(String home, String name, String ownerName) {
    this.home = home;
    Workers.account(home, ownerName, "RESTAURANT");
    owner = Workers.session(home, ownerName);
    String profile = "{'name':'%s','postcode':'DH1 3LE','outcodes':['DH1']}".formatted(name);
    id = send("POST", "/v1/restaurants", profile).path("restaurantId").asText();
    at("PUT", "/hours", "{'hours':'24/7'}");
    at("PUT", "/drivers", "{'drivers':'OWN'}");
    at("PUT", "/payments", "{'methods':['CASH','CARD_AT_DOOR']}");
    at(
        "PUT",
        "/terms",
        "{'minimumOrderPence':0,'bands':[{'minimumAmountPence':0,'feePence':200}]}");
  }

  JsonNode at(String method, String path, String json) {
    return send(method, "/v1/restaurants/" + id + path, json);
  }

  JsonNode send(String method, String path, String json) {
    return Customer.send(method, home + path, json.replace('\'', '"'), owner);
  }
}
