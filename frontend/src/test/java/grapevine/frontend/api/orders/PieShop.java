package grapevine.frontend.api.orders;

import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.common.net.AddressRange;
import grapevine.common.region.Region;
import grapevine.frontend.fake.HttpAnswer;
import grapevine.frontend.fake.Person;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.frontend.fake.Shop;
import grapevine.frontend.http.AccessSettings;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.cluster.ChangeSettings;
import grapevine.ordering.restaurants.RestaurantEdit;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** A real shop with the default limits, behind a trusted proxy. A pie costs 10.00. */
@NullMarked
final class PieShop {
  static final AccessSettings BEHIND_PROXY =
      new AccessSettings(Optional.empty(), List.of(AddressRange.parse("127.0.0.1")));

  private final RunningFrontEnd frontEnd;
  private final Shop shop;
  private final String pie;

  PieShop(RunningFrontEnd frontEnd) {
    this.frontEnd = frontEnd;
    frontEnd.cluster().beginIn(Region.byDefault());
    shop = new Shop(frontEnd);
    pie = shop.addDish("Pies", "Leek pie", 1_000);
    shop.put("/payments", "{'methods':['CASH']}");
  }

  static String number(int index) {
    return "07700 9%05d".formatted(1_000 + index);
  }

  Shop settings() {
    return shop;
  }

  String pie() {
    return pie;
  }

  String path(String rest) {
    return "/v1/restaurants/" + shop.id() + rest;
  }

  Person owner() {
    return Person.account(frontEnd, "owner", Role.RESTAURANT);
  }

  Person guest() {
    return Person.guest(frontEnd);
  }

  /** A guest who has completed an order. */
  Person regular() {
    Person guest = guest();
    complete(placed(guest, number(0)));
    return guest;
  }

  void takePaymentsOnline(String methods) {
    frontEnd.cluster().force(new ChangeSettings(null, null, null, null, true, null, null, null));
    frontEnd.cluster().make(new RestaurantEdit.SetStripeAccount(shop.id(), "acct_1", 1));
    shop.put("/payments", "{'methods':" + methods + "}");
  }

  /** An empty method is left out. */
  String body(String phone, int pies, String method) {
    ObjectNode order = shop.basket(pie);
    ((ObjectNode) order.at("/lines/0")).put("quantity", pies);
    order.putObject("deliverTo").put("name", "Ann").put("phone", phone);
    return (method.isEmpty() ? order : order.put("paymentMethod", method)).toString();
  }

  HttpAnswer order(Person customer, String phone) {
    return order(customer, phone, 1, "CASH");
  }

  HttpAnswer order(Person customer, String phone, int pies, String method) {
    return customer.post("/v1/orders", body(phone, pies, method));
  }

  /** Returns the id of an order that must be taken. */
  String placed(Person customer, String phone) {
    return Shop.done(order(customer, phone)).path("id").asText();
  }

  void complete(String orderId) {
    owner().work(orderId, "accept", "prepare", "ready", "collect");
  }

  List<String> openOrders() {
    return owner().ids(path("/orders?status=open&limit=100"));
  }
}
