package grapevine.frontend.api.takings;

import static grapevine.frontend.fake.Shop.done;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.frontend.fake.FakeCluster;
import grapevine.frontend.fake.Person;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.accounts.Role;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Two restaurants trade for two months. One includes its tax and has the default terms, which
 * change in February. The other adds its tax, and has terms of its own. The test keeps its own sums
 * from the menu's prices and from what it has asked for, and never reads the ledger.
 */
@NullMarked
class SeededMonthsTest {
  private static final long FIRST_MILLIS = Rfc3339.toMillis("2027-01-11T12:00:00Z");
  private static final long DAY_MILLIS = Duration.ofDays(1).toMillis();
  private static final int DAYS = 45;
  private static final int VOUCHER = 300;
  private static final String OWN_DRIVER = "eve";
  private static final List<String> MONTHS = List.of("2027-01", "2027-02");
  private static final List<String> FIELDS =
      List.of(
          "orders",
          "deliveries",
          "paidPence",
          "commission/basisPence",
          "commission/owedPence",
          "perOrderPence",
          "serviceFees/owedPence",
          "vouchers/owedPence",
          "deliveryFees/owedPence",
          "tips/owedPence",
          "couriersPence");

  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();

  /** By month, restaurant or courier, and field. */
  private final Map<String, Long> expected = new TreeMap<>();

  private final Map<Integer, List<Runnable>> refundsByDay = new TreeMap<>();
  private final List<MarketplaceShop> shops = new ArrayList<>();
  private final Map<String, Integer> happened = new TreeMap<>();
  private int day;

  private record Terms(int basisPoints, int perOrder, boolean isOperators, String deliveryTo) {
    String json(String from) {
      String party = isOperators ? "OPERATOR" : "RESTAURANT";
      return "{'from':'%s','terms':{'commissionBasisPoints':%d,'perOrderPence':%d,'serviceFeeTo':'%s','deliveryTo':'%s','vouchersPaidBy':'%s'}}"
          .formatted(from, basisPoints, perOrder, party, deliveryTo, party);
    }
  }

  private static final Terms JANUARY = new Terms(1250, 20, true, "COURIER");
  private static final Terms FEBRUARY = new Terms(1475, 25, true, "OPERATOR");
  private static final Terms OWN = new Terms(833, 0, false, "COURIER");

  /** What is still sold of an order, without added tax. */
  private final class Sold {
    final MarketplaceShop at;
    final Terms terms;
    final @Nullable String courier;
    long food;
    long service;
    long fee;
    long tip;
    long voucher;
    long paid;

    private Map<String, Long> booked = Map.of();

    Sold(MarketplaceShop at, String month, @Nullable String courier) {
      this.at = at;
      this.terms = at != shops.get(0) ? OWN : month.equals("2027-01") ? JANUARY : FEBRUARY;
      this.courier = OWN_DRIVER.equals(courier) ? null : courier;
    }

    /** Adds to the month what has changed since the last call. */
    void book(String month) {
      long stands = food > 0 ? 1 : 0;
      long isPublic = courier == null ? 0 : 1;
      long toOperator = terms.isOperators ? 1 : 0;
      long toCourier = terms.deliveryTo.equals("COURIER") ? isPublic * (fee + tip) : 0;
      long[] amounts = {
        stands,
        isPublic,
        paid,
        food,
        Math.round(food * terms.basisPoints / 10_000.0),
        stands * terms.perOrder,
        toOperator * service,
        -toOperator * stands * voucher,
        isPublic * fee,
        isPublic * tip,
        toCourier
      };
      Map<String, Long> now = new TreeMap<>();
      for (int i = 0; i < amounts.length; i++) {
        now.put(at.shop.id() + " " + FIELDS.get(i), amounts[i]);
      }
      now.put(courier + " owedPence", toCourier);
      now.put(courier + " tipPence", terms.deliveryTo.equals("COURIER") ? isPublic * tip : 0);
      now.forEach(
          (key, pence) ->
              expected.merge(month + " " + key, pence - booked.getOrDefault(key, 0L), Long::sum));
      booked = now;
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void an_independent_sum_agrees_to_the_cent_and_the_shares_add_up(int seed) {
    Random random = new Random(seed);
    open();
    for (day = 0; day < DAYS; day++) {
      frontEnd.setClock(FIRST_MILLIS + day * DAY_MILLIS);
      refundsByDay.getOrDefault(day, List.of()).forEach(Runnable::run);
      if (today().equals("2027-02-01")) {
        setTerms("/v1", FEBRUARY.json("2027-02-01"));
      }
      for (MarketplaceShop at : shops) {
        sell(at, random);
      }
      if (today().equals("2027-02-01")) {
        sendSaleOfJanuary();
      }
    }
    forgetPeople();

    MONTHS.forEach(this::compare);
    assertThat(happened)
        .containsKeys(
            "voucher", "added", "removed", "whole refund", "by line", "by amount", "next month");
  }

  private void open() {
    frontEnd.cluster().raiseLevel();
    frontEnd.cluster().reportAllChanges();
    frontEnd.setClock(FIRST_MILLIS);
    shops.add(new MarketplaceShop(frontEnd, false));
    shops.add(new MarketplaceShop(frontEnd, true));
    shops.forEach(at -> at.hire(OWN_DRIVER));
    shops.get(0).shop.issueVoucher("HELLO", VOUCHER, 1_000, 1_000);
    setTerms("/v1", JANUARY.json("2027-01-01"));
    setTerms(shops.get(1).path(), OWN.json("2027-01-01"));
  }

  private void sell(MarketplaceShop at, Random random) {
    String courier =
        random.nextInt(3) == 0 ? null : List.of("cat", "dan", OWN_DRIVER).get(random.nextInt(3));
    Sold sold = new Sold(at, month(), courier);
    int pies = 2 + random.nextInt(3);
    ObjectNode basket = at.shop.basket(at.pie, at.salad);
    basket.withObject("/lines/0").put("quantity", pies);
    basket.put("paymentMethod", random.nextBoolean() ? "CASH" : "CARD_AT_DOOR");
    if (courier != null) {
      sold.tip = 50L * random.nextInt(4);
      sold.fee = MarketplaceShop.DELIVERY;
      basket.put("service", "DELIVERY").put("tipPence", sold.tip);
    }
    if (happens("voucher", random)) {
      sold.voucher = VOUCHER;
      basket.put("voucher", "HELLO");
    }
    JsonNode order = at.accept(random.nextBoolean() ? "ann" : "bob", basket);
    String path = "/v1/orders/" + order.path("id").asText();
    sold.service = order.path("serviceFeePence").asLong();
    sold.food = (long) pies * MarketplaceShop.PIE + MarketplaceShop.SALAD - sold.voucher;
    if (happens("removed", random)) {
      done(
          at.owner()
              .post(path + "/shorten", "{'lines':[{'line':0,'quantity':%d}]}".formatted(pies - 1)));
      sold.food -= MarketplaceShop.PIE;
    }
    if (happens("added", random)) {
      done(
          at.owner()
              .post(
                  path + "/amend", "{'lines':[{'itemId':'%s','quantity':1}]}".formatted(at.salad)));
      sold.food += MarketplaceShop.SALAD;
    }
    sold.paid = at.handOver(order.path("id").asText(), courier).path("totalPence").asLong();
    sold.book(month());
    if (random.nextInt(2) == 0) {
      int kind = random.nextInt(3);
      String soldIn = month();
      refundsByDay
          .computeIfAbsent(day + 1 + random.nextInt(20), first -> new ArrayList<>())
          .add(() -> refund(sold, path, kind, soldIn));
    }
  }

  /** Only refunds whose parts need no rounding, so that the test need not copy that rule. */
  private void refund(Sold sold, String path, int kind, String soldIn) {
    boolean isOnlyFood = sold.fee == 0 && sold.at == shops.get(0);
    String fields = "";
    if (kind > 0 && isOnlyFood) {
      count("by amount");
      fields = ",'pence':333";
      sold.food -= 333;
    } else if (kind > 0 && sold.voucher == 0) {
      count("by line");
      fields = ",'lines':[{'line':1,'quantity':1}]";
      sold.food -= MarketplaceShop.SALAD;
    } else {
      count("whole refund");
      // The courier keeps fee and tip.
      sold.food = sold.service = 0;
    }
    JsonNode refunded =
        done(sold.at.owner().post(path + "/refunds", "{'reason':'Cold'" + fields + "}"));
    sold.paid -= refunded.at("/payment/refunds/0/pence").asLong();
    sold.book(month());
    count(month().equals(soldIn) ? "same month" : "next month");
  }

  private void sendSaleOfJanuary() {
    Sold sold = new Sold(shops.get(0), "2027-01", null);
    sold.food = sold.paid = MarketplaceShop.PIE;
    sold.at.sendLateSale(Duration.ofHours(15));
    sold.book("2027-01");
  }

  /** A customer and a courier are erased, and the restaurants' own driver leaves. */
  private void forgetPeople() {
    for (String name : List.of("ann", "dan")) {
      Person person =
          Person.account(frontEnd, name, name.equals("ann") ? Role.CUSTOMER : Role.COURIER);
      assertThat(
              person
                  .post("/v1/erasures", "{'password':'%s'}".formatted(FakeCluster.PASSWORD))
                  .status())
          .isEqualTo(202);
    }
    shops.forEach(at -> done(at.owner().delete(at.path() + "/staff/" + OWN_DRIVER)));
    frontEnd.cluster().erase();
    frontEnd.skipMillis(10_000);
    frontEnd.cluster().erase();
  }

  private void compare(String month) {
    JsonNode all = done(Person.withCredential(frontEnd).get("/v1/statements/" + month));
    assertThat(all.path("nextCursor").isNull()).isTrue();
    assertThat(all.path("restaurants")).hasSize(2);
    long couriersPence = 0;
    for (JsonNode statement : all.path("restaurants")) {
      String id = statement.path("restaurantId").asText();
      JsonNode shares = statement.path("shares");
      List<JsonNode> orders =
          shops.get(id.equals(shops.get(0).shop.id()) ? 0 : 1).statementOrders(month);
      for (String field : FIELDS) {
        long pence = shares.at("/" + field).asLong();
        assertThat(pence)
            .as("%s %s", month, field)
            .isEqualTo(expected.get(month + " " + id + " " + field));
        assertThat(orders.stream().mapToLong(it -> it.at("/shares/" + field).asLong()).sum())
            .as("the orders of %s", field)
            .isEqualTo(pence);
      }
      long owedPence =
          Stream.of("commission", "serviceFees", "vouchers", "deliveryFees", "tips")
                  .mapToLong(line -> shares.path(line).path("owedPence").asLong())
                  .sum()
              + shares.path("perOrderPence").asLong();
      assertThat(shares.path("balancePence").asLong()).isEqualTo(owedPence);
      assertThat(
              Stream.of("restaurantPence", "couriersPence", "operatorPence")
                  .mapToLong(party -> shares.path(party).asLong())
                  .sum())
          .isEqualTo(expected.get(month + " " + id + " paidPence"));
      boolean hasLateSale = month.equals("2027-01") && id.equals(shops.get(0).shop.id());
      assertThat(statement.path("lateOrders").asInt()).isEqualTo(hasLateSale ? 1 : 0);
      couriersPence += shares.path("couriersPence").asLong();
    }
    assertThat(all.path("couriers").findValuesAsText("id")).containsExactly("cat", "dan");
    for (JsonNode courier : all.path("couriers")) {
      for (String field : List.of("owedPence", "tipPence")) {
        assertThat(courier.path(field).asLong())
            .isEqualTo(expected.get(month + " " + courier.path("id").asText() + " " + field));
      }
      couriersPence -= courier.path("owedPence").asLong();
    }
    assertThat(couriersPence).isZero();
  }

  private void setTerms(String path, String json) {
    done(Person.withCredential(frontEnd).put(path + "/marketplace-terms", json));
  }

  private boolean happens(String what, Random random) {
    boolean happens = random.nextInt(4) == 0;
    if (happens) {
      count(what);
    }
    return happens;
  }

  private void count(String what) {
    happened.merge(what, 1, Integer::sum);
  }

  private String today() {
    return Rfc3339.ofMillis(frontEnd.nowMillis()).substring(0, 10);
  }

  private String month() {
    return today().substring(0, 7);
  }
}
