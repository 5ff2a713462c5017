package grapevine.frontend.api.takings;

import static grapevine.frontend.fake.Shop.done;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.frontend.fake.HttpAnswer;
import grapevine.frontend.fake.OnlinePayments;
import grapevine.frontend.fake.Person;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.frontend.fake.Shop;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.accounts.Role;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A marketplace's restaurant that sells a pie for 12.35 and a salad for 3.15, and delivers for
 * 2.49.
 */
@NullMarked
final class MarketplaceShop {
  static final int PIE = 1235;
  static final int SALAD = 315;
  static final int DELIVERY = 249;

  final Shop shop;
  final String pie;
  final String salad;

  private final RunningFrontEnd frontEnd;

  MarketplaceShop(RunningFrontEnd frontEnd, boolean addsTax) {
    this.frontEnd = frontEnd;
    shop = new Shop(frontEnd);
    pie = shop.addDish("Hot", "Pie", PIE);
    salad = shop.addDish("Cold", "Salad", SALAD);
    shop.put(
        "/vat",
        addsTax
            ? "{'added':true,'rates':[{'of':'ALL_DISHES','name':'HST','percent':13}]}"
            : "{'number':'GB 123 4567 89','address':'1 Elvet Bridge','rates':[{'of':'ALL_DISHES','percent':20}]}");
    shop.put("/payments", "{'methods':['CASH','CARD_AT_DOOR']}");
    shop.put("/terms", "{'minimumOrderPence':0,'bands':[{'minimumAmountPence':0,'feePence':249}]}");
  }

  /** A shop with online payments on the evening of 30 January 2027. The site must have them on. */
  static MarketplaceShop openInJanuary(RunningFrontEnd frontEnd) {
    frontEnd.cluster().reportAllChanges();
    frontEnd.setClock(Rfc3339.toMillis("2027-01-30T18:00:00Z"));
    MarketplaceShop opened = new MarketplaceShop(frontEnd, false);
    opened.takeOnlinePayments();
    return opened;
  }

  /** The site must have online payments switched on. */
  void takeOnlinePayments() {
    done(Person.withCredential(frontEnd).put(path() + "/stripe-account", "{'account':'acct_oak'}"));
    shop.put("/payments", "{'methods':['CASH','CARD_AT_DOOR','ONLINE']}");
  }

  /** Returns the id of an order that is ready. It is charged if the basket is paid online. */
  String ready(String customer, ObjectNode basket, OnlinePayments payments) {
    String id = done(shop.order(customer, basket)).path("id").asText();
    if (basket.path("paymentMethod").asText().equals("ONLINE")) {
      payments.run();
      payments.provider().pay(payments.statement(id).checkoutId());
      payments.ask(id);
    }
    shop.work(id, "accept", "prepare", "ready");
    payments.run();
    return id;
  }

  String path() {
    return "/v1/restaurants/" + shop.id();
  }

  /** A new session each time, because tests move the clock by days. */
  Person owner() {
    return Person.account(frontEnd, "owner", Role.RESTAURANT);
  }

  JsonNode statement(String month) {
    return done(owner().get(path() + "/statements/" + month));
  }

  /** Two refunds in Stripe's dashboard, which one report brings, are left to a manager. */
  void causeSurprise(String id, int pence, OnlinePayments payments) {
    for (int part : List.of(1, pence - 1)) {
      payments.provider().refundAtProvider(payments.statement(id).checkoutId(), part);
    }
    payments.ask(id);
  }

  /** Settles a surprise with a price of 0. */
  HttpAnswer settleAsFree(String id, String method) {
    String path = "/v1/orders/" + id + "/settlement";
    HttpAnswer offer = owner().get(path + "?soldPence=0");
    return offer.json().at("/choices/0") instanceof ObjectNode choice
        ? owner().post(path, choice.put("method", method).toString())
        : offer;
  }

  List<JsonNode> statementOrders(String month) {
    String path = path() + "/statements/" + month + "/orders";
    List<JsonNode> all = new ArrayList<>();
    for (String query = ""; ; ) {
      JsonNode page = done(Person.withCredential(frontEnd).get(path + query));
      page.path("items").forEach(all::add);
      if (page.path("nextCursor").isNull()) {
        return all;
      }
      query = "?cursor=" + page.path("nextCursor").asText();
    }
  }

  void hire(String driver) {
    String invitation =
        "{'purpose':'STAFF','restaurantId':'%s','job':'DRIVER'}".formatted(shop.id());
    String secret = done(owner().post("/v1/links", invitation)).path("secret").asText();
    done(
        Person.account(frontEnd, driver, Role.COURIER)
            .post("/v1/links/use", "{'secret':'%s'}".formatted(secret)));
    // A front end trusts what it knows of a session for five seconds.
    frontEnd.skipMillis(6_000);
  }

  /** Returns the order, which is accepted. */
  JsonNode accept(String customer, ObjectNode basket) {
    JsonNode order = done(shop.order(customer, basket));
    shop.work(order.path("id").asText(), "accept");
    return order;
  }

  /**
   * Returns the completed order.
   *
   * @param courier null for a collection
   */
  JsonNode handOver(String id, @Nullable String courier) {
    shop.work(id, "prepare", "ready");
    if (courier == null) {
      shop.work(id, "collect");
    } else {
      Person.account(frontEnd, courier, Role.COURIER).work(id, "claim", "pick-up", "deliver");
    }
    return done(owner().get("/v1/orders/" + id));
  }

  /** A pie that was sold for cash on a device some time ago, and is sent only now. */
  JsonNode sendLateSale(Duration age) {
    return sendLateSale(age, 0);
  }

  JsonNode sendLateSale(Duration age, int discountPence) {
    return done(sendLateSale(age, "", discountPence));
  }

  /** The same a moment ago, with a voucher's code. */
  HttpAnswer sendLateSale(String voucher, int discountPence) {
    return sendLateSale(Duration.ofMinutes(1), "'voucher':'%s',".formatted(voucher), discountPence);
  }

  private HttpAnswer sendLateSale(Duration age, String fields, int discountPence) {
    String sale =
        "{'counter':{%s'restaurantId':'%s','paymentMethod':'CASH','handedOver':true,'lines':[{'itemId':'%s','quantity':1}]},'at':'%s',"
            + "'charged':{'lines':[{'name':'Pie','choices':[],'unitPricePence':%d}],"
            + "'discountPence':%d,'deliveryFeePence':0,'serviceFeePence':0,'cashStepPence':1}}";
    String at = Rfc3339.ofMillis(frontEnd.nowMillis() - age.toMillis());
    return owner()
        .post("/v1/device-orders", sale.formatted(fields, shop.id(), pie, at, PIE, discountPence));
  }
}
