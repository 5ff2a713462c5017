package grapevine.frontend.api.orders;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.common.Json;
import grapevine.common.region.Region;
import grapevine.frontend.api.PhoneNumbers;
import grapevine.frontend.fake.HttpAnswer;
import grapevine.frontend.fake.Person;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.frontend.fake.Shop;
import grapevine.ordering.cluster.ChangeSettings;
import grapevine.ordering.limits.UnpaidLimits;
import grapevine.ordering.restaurants.SetStock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Unpaid orders have limits from the first day. No client in these tests sends its token. */
@NullMarked
@Timeout(60)
class UnpaidLimitsTest {
  private static final String NUMBER = "07700 900123";
  private static final String LIMIT = "409 UNPAID_LIMIT";

  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd(PieShop.BEHIND_PROXY);
  private PieShop shop;

  @BeforeEach
  void open() {
    shop = new PieShop(frontEnd);
  }

  @Test
  void a_guest_has_ten_open_orders_and_another_as_soon_as_one_ends() {
    Person guest = shop.guest();
    assertThat(taken(50, i -> shop.order(guest, PieShop.number(i)))).isEqualTo(10);
    assertThat(shop.order(guest, NUMBER).text("detail"))
        .isEqualTo(
            "You have too many open orders that are not paid yet. Please call the restaurant.");

    guest.work(shop.openOrders().get(0), "cancel");
    assertThat(taken(2, i -> shop.order(guest, NUMBER))).isOne();
  }

  @Test
  void fifty_guests_with_one_number_in_any_spelling_get_thirty_orders_but_a_regular_gets_more() {
    Person regular = shop.regular();
    List<String> spellings = List.of(NUMBER, "+44 7700 900123", "7700900123", NUMBER + " ext 4");

    assertThat(taken(50, i -> shop.order(shop.guest(), spellings.get(i % 4)))).isEqualTo(30);
    assertThat(shop.order(regular, NUMBER).status()).isEqualTo(201);
  }

  @Test
  void all_ipv6_networks_of_a_home_are_one_address_and_a_private_address_is_none() {
    limit("5", "15", "2", "null");

    assertThat(
            taken(
                4, i -> shop.order(shop.guest().at("2001:db8:1:" + i + "::1"), PieShop.number(i))))
        .isEqualTo(2);
    assertThat(taken(4, i -> shop.order(shop.guest().at("192.168.0.9"), PieShop.number(i))))
        .isEqualTo(4);
  }

  @Test
  void requests_that_run_at_once_do_not_exceed_a_limit() {
    List<Person> guests = Stream.generate(shop::guest).limit(12).toList();
    limit("5", "3", "null", "null");

    List<CompletableFuture<HttpAnswer>> answers =
        guests.stream()
            .map(
                guest ->
                    CompletableFuture.supplyAsync(
                        () -> shop.order(guest, NUMBER), task -> new Thread(task).start()))
            .toList();

    answers.forEach(CompletableFuture::join);
    assertThat(shop.openOrders()).hasSize(3);
  }

  @Test
  void a_large_total_is_not_paid_at_the_door_until_the_owner_raises_the_limit() {
    shop.takePaymentsOnline("['CASH','ONLINE']");
    Person guest = shop.guest();
    guest.ask("/v1/quotes", shop.settings().basket(shop.pie()).toString());

    assertThat(shop.order(guest, NUMBER, 40, "CASH").status()).isEqualTo(201);
    assertThat(shop.order(guest, NUMBER, 41, "").text("detail"))
        .isEqualTo(
            "An order of more than £400.00 cannot be paid in person. Please pay online, or call the restaurant.");
    String online = Shop.done(shop.order(guest, NUMBER, 41, "ONLINE")).path("id").asText();
    assertThat(switchToDoor(guest, online).refusal()).isEqualTo(LIMIT);

    limit("5", "15", "30", "50000");
    assertThat(switchToDoor(guest, online).status()).isEqualTo(200);
  }

  @Test
  void orders_that_await_a_payment_have_limits_of_their_own_and_count_when_they_switch() {
    shop.takePaymentsOnline("['CASH','ONLINE']");
    limit("5", "2", "null", "null");
    shop.placed(shop.guest(), NUMBER);
    Person guest = shop.guest();

    assertThat(taken(4, i -> shop.order(guest, NUMBER, 1, "ONLINE"))).isEqualTo(2);
    List<String> waiting = guest.ids("/v1/orders");
    assertThat(switchToDoor(guest, waiting.get(0)).status()).isEqualTo(200);
    assertThat(switchToDoor(guest, waiting.get(1)).refusal()).isEqualTo(LIMIT);
  }

  @Test
  void a_retry_gets_its_order_although_the_limit_is_reached() {
    limit("1", "1", "1", "null");
    Person guest = shop.guest();
    String body = shop.body(NUMBER, 1, "CASH");
    String id = guest.post("/v1/orders", body, "lunch").text("id");
    limit("1", "1", "1", "1");

    assertThat(guest.post("/v1/orders", body, "lunch").text("id")).isEqualTo(id);
  }

  @Test
  void an_order_that_finds_no_portion_does_not_count() {
    limit("1", "1", "1", "null");
    Person guest = shop.guest();
    frontEnd.cluster().force(new SetStock(shop.settings().id(), shop.pie(), 1));

    assertThat(shop.order(guest, NUMBER, 2, "CASH").refusal()).isEqualTo("409 SOLD_OUT");
    assertThat(shop.order(guest, NUMBER).status()).isEqualTo(201);
    assertThat(shop.order(guest, NUMBER).refusal()).isEqualTo(LIMIT);
  }

  @Test
  void the_limits_need_no_majority_and_do_not_bind_staff() {
    frontEnd.cluster().loseMajority();
    limit("1", "1", "1", "1000");

    assertThat(taken(3, i -> shop.order(shop.guest(), NUMBER))).isOne();
    assertThat(taken(3, i -> shop.order(shop.owner(), NUMBER, 2, "CASH"))).isEqualTo(3);
    assertThat(
            taken(3, i -> shop.owner().post("/v1/telephone-orders", shop.body(NUMBER, 2, "CASH"))))
        .isEqualTo(3);
  }

  @Test
  void a_row_of_zeros_is_no_telephone_number() {
    for (String filler : List.of("00000000000", "+44 0000 000000", "09999 999999")) {
      assertThat(shop.order(shop.guest(), filler).text("pointer"))
          .as(filler)
          .isEqualTo("/deliverTo/phone");
    }
  }

  @Test
  void a_number_that_only_ends_in_zeros_is_taken() {
    for (String number : List.of("0191 000 0000", "07700 000000")) {
      assertThat(shop.order(shop.guest(), number).status()).as(number).isEqualTo(201);
      assertThat(PhoneNumbers.isFiller(number, Region.of("IE", null))).as(number).isFalse();
    }
  }

  @Test
  void a_shop_can_take_online_payment_only_if_it_has_any() {
    assertThat(shop.owner().put(shop.path("/payments"), "{'methods':['ONLINE']}").text("pointer"))
        .isEqualTo("/methods");
    shop.takePaymentsOnline("['ONLINE']");
    Person guest = shop.guest();

    assertThat(shop.order(guest, NUMBER, 1, "").text("detail"))
        .isEqualTo(
            "This restaurant takes only online payment. Please pay online, or call the restaurant.");
    String online = Shop.done(shop.order(guest, NUMBER, 1, "ONLINE")).path("id").asText();
    assertThat(switchToDoor(guest, online).refusal()).isEqualTo("409 PAYMENT_METHOD_REFUSED");
    assertThat(shop.owner().post("/v1/telephone-orders", shop.body(NUMBER, 1, "CASH")).status())
        .isEqualTo(201);

    frontEnd.cluster().force(new ChangeSettings(null, null, null, null, false, null, null, null));
    JsonNode quote = shop.settings().quote("ann", shop.settings().basket(shop.pie()));
    assertThat(quote.at("/issues/0/detail").asText()).endsWith("Please call the restaurant.");
  }

  @Test
  void on_the_day_after_an_upgrade_no_limit_applies_because_the_owner_could_not_change_it() {
    shop.takePaymentsOnline("['CASH','ONLINE']");
    frontEnd.cluster().isOnWaitingDay(Duration.ofHours(1));
    Person guest = shop.guest();
    String id = shop.placed(guest, NUMBER);

    assertThat(shop.order(guest, NUMBER, 41, "CASH").status()).isEqualTo(201);
    String online = Shop.done(shop.order(guest, NUMBER, 41, "ONLINE")).path("id").asText();
    assertThat(switchToDoor(guest, online).status()).isEqualTo(200);
    assertThat(frontEnd.cluster().rows()).noneMatch(row -> row.mentions("regular"));
    assertThat(
            List.of(
                shop.owner().get(shop.path("/unpaid-limits")),
                shop.owner().post("/v1/orders/" + id + "/block", "{'mode':'REFUSE'}"),
                shop.owner().put(shop.path("/payments"), "{'methods':['ONLINE']}")))
        .map(HttpAnswer::refusal)
        .containsOnly("503 UPGRADE_UNDER_WAY");
  }

  @Test
  void the_usual_total_suits_the_currency() {
    assertThat(UnpaidLimits.usual(new Region("IT", "EUR", 2, "UTC")).doorTotalPence())
        .isEqualTo(400_00);
    assertThat(UnpaidLimits.usual(new Region("JP", "JPY", 0, "UTC")).doorTotalPence())
        .isEqualTo(60_000);
    assertThat(UnpaidLimits.usual(new Region("HU", "HUF", 2, "UTC")).doorTotalPence())
        .isEqualTo(150_000_00);
  }

  @Test
  void the_currency_of_every_country_has_a_usual_total_of_its_own() {
    JsonNode totals = Json.resource(UnpaidLimits.class, "door-totals.json", JsonNode.class);

    assertThat(Region.countries())
        .map(country -> Region.of(country, Region.timeZonesOf(country).get(0)))
        .map(Region::currency)
        .allMatch(totals::has);
  }

  /** Returns how many of the orders were taken. All others must have met a limit. */
  private static int taken(int tries, IntFunction<HttpAnswer> order) {
    List<HttpAnswer> refused =
        IntStream.range(0, tries).mapToObj(order).filter(answer -> answer.status() != 201).toList();
    assertThat(refused).map(HttpAnswer::refusal).allMatch(LIMIT::equals);
    return tries - refused.size();
  }

  private void limit(String customer, String number, String address, String total) {
    shop.settings()
        .put(
            "/unpaid-limits",
            "{'perCustomer':%s,'perNumber':%s,'perAddress':%s,'doorTotalPence':%s}"
                .formatted(customer, number, address, total));
  }

  private static HttpAnswer switchToDoor(Person customer, String orderId) {
    return customer.post("/v1/orders/" + orderId + "/pay-at-door", "{'method':'CASH'}");
  }
}
