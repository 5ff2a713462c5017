package grapevine.frontend.api.takings;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.common.region.Region;
import grapevine.frontend.fake.HttpAnswer;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.frontend.fake.Shop;
import grapevine.ordering.BusinessDay;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.orders.OrderStatus;
import grapevine.ordering.orders.QuarterHour;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.regex.Pattern;
import okhttp3.Response;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Quotes, orders, exports and takings agree, whatever happens to the orders. */
class MoneyAddsUpTest {
  private static final List<String> AMOUNTS =
      List.of(
          "subtotalPence",
          "discountPence",
          "deliveryFeePence",
          "serviceFeePence",
          "tipPence",
          "totalPence");
  private static final Pattern BETWEEN_CELLS = Pattern.compile(",(?=(?:[^\"]*\"[^\"]*\")*[^\"]*$)");
  private static final int STATUS = 3;
  private static final int FIRST_AMOUNT = 10;
  private static final int ID = 16;
  private static final int WANTED = 17;
  private static final int LIVES = 60;
  private static final int DAYS = 5;
  private static final int HOUR = 3_600_000;

  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();

  private Shop shop;
  private List<String> dishes;

  @BeforeEach
  void open() {
    shop = new Shop(frontEnd);
    dishes =
        List.of(
            shop.addDish("Starters", "Tikka", 455),
            shop.addDish("Mains", "Tikka", 2_495),
            shop.addDish("Sides", "Chips", 99));
  }

  @Test
  void an_order_for_later_is_in_the_file_of_its_day_and_does_not_end_that_file()
      throws IOException {
    shop.setClock("2027-01-15T12:00:00Z");
    String later = place(shop.basket(dishes.get(0)).put("wantedAt", "2027-01-17T19:00:00Z"));
    String friday = place(shop.basket(dishes.get(0)));
    shop.setClock("2027-01-17T12:00:00Z");
    for (int i = 0; i < 130; i++) {
      place(shop.basket(dishes.get(2)));
    }

    assertThat(export("from=2027-01-15&to=2027-01-16").keySet()).containsExactly(friday);
    assertThat(export("from=2027-01-17")).hasSize(131).containsKey(later);
    assertThat(export("from=2027-01-15&to=2027-01-17")).hasSize(132);
  }

  @Test
  void two_columns_say_for_when_it_was_ordered_in_london_and_whether_by_telephone()
      throws IOException {
    shop.setClock("2027-07-02T12:00:00Z");
    String later = place(shop.basket(dishes.get(0)).put("wantedAt", "2027-07-04T18:00:00Z"));
    ObjectNode call = shop.basket(dishes.get(1));
    call.putObject("deliverTo").put("name", "Ada");
    String soon =
        Shop.done(shop.post("/v1/telephone-orders", call.toString(), shop.owner()))
            .path("id")
            .asText();
    Map<String, List<String>> rows = export("from=2027-07-02&to=2027-07-04");
    assertThat(rows.get(later))
        .contains("2027-07-02 13:00", "1 x Tikka (Starters)")
        .containsSequence(later, "2027-07-04 19:00", "");
    assertThat(rows.get(soon).get(WANTED + 1)).isEqualTo("Yes");
    assertThat(rows.get(soon).get(WANTED)).isEmpty();
  }

  /** The clocks change in the second night, as they do after 29 October. */
  @ParameterizedTest
  @ValueSource(strings = "2027-03-26")
  void parts_give_totals_and_the_rows_of_an_export_give_the_takings(String date)
      throws IOException {
    Random dice = new Random(date.hashCode());
    BusinessDay first = new BusinessDay(LocalDate.parse(date), Region.byDefault().zone());
    shop.put("/terms", "{'minimumOrderPence':0,'bands':[{'minimumAmountPence':0,'feePence':249}]}");
    shop.issueVoucher("TEN", 1_000, 8, 2);
    Map<String, JsonNode> orders = new HashMap<>();
    for (int i = 0; i < LIVES; i++) {
      // Most are near 04:00, when a day ends.
      long night = first.plus(i * 3 / LIVES).endMillis();
      frontEnd.setClock(Math.max(frontEnd.nowMillis(), night + (i % 20 - 14) * (HOUR / 4L)));
      live(dice).ifPresent(order -> orders.put(order.path("id").asText(), order));
    }
    assertThat(orders.values())
        .extracting(order -> order.path("status").asText())
        .contains("COMPLETED", "CANCELLED", "PLACED", "REJECTED", "EXPIRED");

    frontEnd.setClock(first.plus(DAYS + 2).startMillis());
    List<String> exported = new ArrayList<>();
    for (int day = 0; day < DAYS; day++) {
      exported.addAll(requireAgreement("from=" + first.plus(day).date(), orders));
    }
    assertThat(exported).containsExactlyInAnyOrderElementsOf(orders.keySet());
    assertThat(requireAgreement("from=" + date + "&to=" + first.plus(DAYS).date(), orders))
        .isEqualTo(exported);
  }

  @ParameterizedTest
  @Tag("long")
  @ValueSource(strings = {"2027-10-29", "2027-12-30"})
  void parts_give_totals_and_the_rows_of_an_export_give_the_takings_with_more_seeds(String date)
      throws IOException {
    parts_give_totals_and_the_rows_of_an_export_give_the_takings(date);
  }

  /** Returns the order at the end of its life. Empty if it was refused, as its quote had said. */
  private Optional<JsonNode> live(Random dice) {
    String customer = "customer" + dice.nextInt(4);
    ObjectNode basket = basket(dice);
    JsonNode quote = shop.quote(customer, basket);
    requireSum(quote);
    HttpAnswer placed = shop.order(customer, basket);
    assertThat(placed.status() == 201)
        .as("%s, but %s", quote, placed.json())
        .isEqualTo(quote.path("orderable").asBoolean());
    if (placed.status() != 201) {
      return Optional.empty();
    }
    assertThat(amounts(placed.json())).isEqualTo(amounts(quote));
    assertThat(placed.json().path("lines")).isEqualTo(quote.path("lines"));
    String path = placed.header("Location");
    String session = frontEnd.bearer(customer, Role.CUSTOMER);
    switch (dice.nextInt(10)) {
      case 0 -> Shop.done(shop.post(path + "/cancel", "{}", session));
      case 1 -> Shop.done(shop.post(path + "/reject", "{\"reason\":\"Full\"}", shop.owner()));
      case 2 -> frontEnd.cluster().expire(placed.text("id"), customer);
      case 3 -> {} // nobody answers
      default -> cook(dice, placed);
    }
    JsonNode order = Shop.done(frontEnd.get(path, "Authorization", session));
    requireSum(order);
    return Optional.of(order);
  }

  private ObjectNode basket(Random dice) {
    ObjectNode basket = shop.basket(dishes.get(dice.nextInt(2)), dishes.get(2));
    basket.withObject("/lines/0").put("quantity", 1 + dice.nextInt(3));
    if (dice.nextBoolean()) {
      basket.put("service", "DELIVERY").put("tipPence", dice.nextInt(300));
    }
    if (dice.nextBoolean()) {
      basket.put("voucher", List.of("TEN", "WELCOME10", "FREEDEL").get(dice.nextInt(3)));
    }
    if (dice.nextInt(3) == 0) {
      int ahead = HOUR + dice.nextInt(dice.nextBoolean() ? 3 * HOUR : 30 * HOUR);
      basket.put("wantedAt", Rfc3339.ofMillis(QuarterHour.of(frontEnd.nowMillis() + ahead)));
    }
    return basket;
  }

  private void cook(Random dice, HttpAnswer placed) {
    String id = placed.text("id");
    String path = placed.header("Location");
    shop.work(id, "accept");
    if (dice.nextBoolean()) {
      String left = "{\"lines\":[{\"line\":0,\"quantity\":" + dice.nextInt(2) + "}]}";
      requireSum(Shop.done(shop.post(path + "/shorten", left, shop.owner())));
    }
    shop.work(id, "prepare", "ready");
    int end = dice.nextInt(8);
    if (end == 0) {
      shop.work(id, "cancel");
    } else if (end == 1) {
      Shop.done(
          shop.post(
              path + "/cancel", "{\"reason\":\"Fraud\"}", frontEnd.bearer("boss", Role.OPERATOR)));
    } else if (placed.text("service").equals("COLLECTION")) {
      shop.work(id, "collect");
    } else if (end == 2) {
      String courier = frontEnd.bearer("rider", Role.COURIER);
      frontEnd.cluster().claim(id, "rider");
      frontEnd.cluster().move(id, OrderStatus.OUT_FOR_DELIVERY);
      Shop.done(shop.post(path + "/fail", "{\"reason\":\"Nobody in\"}", courier));
    } else {
      frontEnd.cluster().move(id, OrderStatus.COMPLETED);
    }
  }

  private static void requireSum(JsonNode priced) {
    List<Long> pence = amounts(priced);
    assertThat(sum(priced.path("lines").valueStream().toList(), "linePence"))
        .isEqualTo(pence.get(0));
    assertThat(pence.get(0) - pence.get(1) + pence.get(2) + pence.get(3) + pence.get(4))
        .as("%s", priced)
        .isEqualTo(pence.get(5));
    // Free delivery stays free, however little food is left. Any other discount is off the food.
    if (priced.at("/breakdown/offers/0/type").asText().equals("FREE_DELIVERY")) {
      assertThat(pence.get(1)).isEqualTo(pence.get(2));
    } else {
      assertThat(pence.get(1)).isBetween(0L, pence.get(0));
    }
  }

  /** Compares the export of some days with the orders and the takings. Returns its ids. */
  private List<String> requireAgreement(String days, Map<String, JsonNode> orders)
      throws IOException {
    Map<String, List<String>> rows = export(days);
    List<JsonNode> completed = new ArrayList<>();
    rows.forEach(
        (id, row) -> {
          assertThat(
                  row.subList(FIRST_AMOUNT, ID).stream()
                      .map(pounds -> new BigDecimal(pounds).movePointRight(2).longValueExact()))
              .isEqualTo(amounts(orders.get(id)));
          if (row.get(STATUS).equals("COMPLETED")) {
            completed.add(orders.get(id));
          }
        });
    JsonNode takings = shop.get("/takings?" + days);
    assertThat(sum(takings.at("/money/ways").valueStream().toList(), "totalPence"))
        .isEqualTo(sum(completed, "totalPence"));
    assertThat(completed).hasSize(takings.path("orders").asInt());
    assertThat(rows)
        .hasSize(completed.size() + takings.path("open").asInt() + takings.path("lost").asInt());
    for (String amount : List.of("totalPence", "tipPence", "deliveryFeePence", "discountPence")) {
      assertThat(takings.path(amount).asLong()).as(amount).isEqualTo(sum(completed, amount));
    }
    for (String dish : dishes) {
      List<JsonNode> lines =
          completed.stream().flatMap(order -> linesOf(dish, order.path("lines")).stream()).toList();
      List<JsonNode> sold = linesOf(dish, takings.path("dishes"));
      assertThat(sum(sold, "totalPence")).isEqualTo(sum(lines, "linePence"));
      assertThat(sum(sold, "quantity")).isEqualTo(sum(lines, "quantity"));
    }
    return List.copyOf(rows.keySet());
  }

  private static List<JsonNode> linesOf(String dish, JsonNode lines) {
    return lines.valueStream().filter(line -> line.path("itemId").asText().equals(dish)).toList();
  }

  private static long sum(List<JsonNode> all, String field) {
    return all.stream().mapToLong(each -> each.required(field).asLong()).sum();
  }

  private static List<Long> amounts(JsonNode priced) {
    return AMOUNTS.stream().map(amount -> priced.required(amount).asLong()).toList();
  }

  private String place(ObjectNode basket) {
    return Shop.done(shop.order("ann", basket)).path("id").asText();
  }

  /** The rows by their orders' ids, in the file's order. */
  private Map<String, List<String>> export(String days) throws IOException {
    String path = "/v1/restaurants/" + shop.id() + "/orders/export?" + days;
    Map<String, List<String>> rows = new LinkedHashMap<>();
    try (Response file = frontEnd.stream(path, "Authorization", shop.owner())) {
      List<String> lines = file.body().string().lines().toList();
      assertThat(lines.get(0)).contains(",Id,Wanted (London),By telephone,");
      for (String line : lines.subList(1, lines.size())) {
        List<String> row = List.of(BETWEEN_CELLS.split(line, -1));
        assertThat(rows.put(row.get(ID), row)).as("a second row of an order").isNull();
      }
    }
    return rows;
  }
}
