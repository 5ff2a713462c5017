package grapevine.frontend.api.tablets;

import static grapevine.frontend.fake.Shop.done;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.common.Json;
import grapevine.frontend.fake.HttpAnswer;
import grapevine.frontend.fake.Person;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.frontend.fake.Shop;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.accounts.SetStaffRole;
import grapevine.ordering.accounts.StaffRole;
import java.time.DayOfWeek;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** A shop with the tablets Counter and Kitchen, the cooks kim and lee, and the manager mia. */
@NullMarked
final class TwoTablets {
  final RunningFrontEnd frontEnd;
  final Shop shop;
  final String at;
  final String pie;
  final JsonNode counter;
  final JsonNode kitchen;

  TwoTablets(RunningFrontEnd frontEnd) {
    this.frontEnd = frontEnd;
    frontEnd.cluster().raiseLevel();
    frontEnd.setClock(DayOfWeek.TUESDAY, "18:00");
    shop = new Shop(frontEnd);
    at = "/v1/restaurants/" + shop.id();
    pie = shop.addDish("Pies", "Leek pie", 600);
    for (String name : List.of("kim", "lee", "mia")) {
      frontEnd.bearer(name, Role.CUSTOMER);
      frontEnd
          .cluster()
          .force(
              new SetStaffRole(
                  shop.id(), name, name.equals("mia") ? StaffRole.MANAGER : StaffRole.COOK));
    }
    counter = done(pair("Counter"));
    kitchen = done(pair("Kitchen"));
  }

  Person person(String name) {
    return Person.account(frontEnd, name, Role.CUSTOMER);
  }

  HttpAnswer pair(String name) {
    return person("mia").post(at + "/tablets", "{'name':'" + name + "'}");
  }

  static String bearer(JsonNode tablet) {
    return "Bearer " + tablet.path("session").asText();
  }

  /** The header of a tap that is so many minutes old. */
  static String by(String author, long minutes) {
    return "{'author':'%s','agoMillis':%d}".formatted(author, minutes * 60_000);
  }

  /** The order, after a request that has left its money to a manager. */
  static JsonNode waiting(HttpAnswer answer) {
    assertThat(answer.status()).as(answer.json().toString()).isEqualTo(202);
    return answer.json();
  }

  HttpAnswer tap(JsonNode tablet, String tap, String path, String body) {
    return frontEnd.post(
        path,
        body.replace('\'', '"'),
        "Authorization",
        bearer(tablet),
        "Grapevine-Tap",
        tap.replace('\'', '"'),
        "Idempotency-Key",
        UUID.randomUUID().toString());
  }

  /** A pie for cash, at the menu's price. */
  ObjectNode sale() {
    String sale =
        "{'counter':{'restaurantId':'%s','paymentMethod':'CASH','lines':[{'itemId':'%s','quantity':1}]},"
            + "'charged':{'lines':[{'name':'Leek pie','choices':[],'unitPricePence':600}],"
            + "'discountPence':0,'deliveryFeePence':0,'serviceFeePence':0,'cashStepPence':1}}";
    return Json.read(sale.formatted(shop.id(), pie).replace('\'', '"'), ObjectNode.class);
  }

  JsonNode sell(String tap, ObjectNode sale) {
    return done(tap(counter, tap, "/v1/device-orders", sale.toString()));
  }

  /** Returns the order's path. */
  String sell(String tap) {
    return "/v1/orders/" + sell(tap, sale()).path("id").asText();
  }

  HttpAnswer report(JsonNode tablet, String body) {
    return frontEnd.put(
        "/v1/tablet/report", body.replace('\'', '"'), "Authorization", bearer(tablet));
  }

  /** Each item of today's list, as its kind, its amount and its author. */
  List<String> listed() {
    return shop.get("/takings")
        .at("/ledger/till/items")
        .valueStream()
        .map(
            it ->
                it.path("kind").asText()
                    + " "
                    + it.path("pence")
                    + " "
                    + it.path("accountName").asText())
        .toList();
  }
}
