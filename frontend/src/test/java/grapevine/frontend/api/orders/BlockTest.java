package grapevine.frontend.api.orders;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.common.Json;
import grapevine.common.security.ClusterKey;
import grapevine.common.security.GuestIdSigner;
import grapevine.common.upkeep.TrustedDate;
import grapevine.frontend.fake.HttpAnswer;
import grapevine.frontend.fake.OnlinePayments;
import grapevine.frontend.fake.Person;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.frontend.fake.Shop;
import grapevine.ordering.limits.Block;
import grapevine.ordering.limits.EndedBlockFinder;
import grapevine.ordering.limits.LiftBlock;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A restaurant can stop somebody, and sees on each card what it knows of the customer. */
@NullMarked
@Timeout(60)
class BlockTest {
  private static final String NUMBER = "07700 900123";
  private static final String ADDRESS = "203.0.113.7";
  private static final String BLOCKED = "409 CUSTOMER_BLOCKED";

  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd(PieShop.BEHIND_PROXY);
  private PieShop shop;

  @BeforeEach
  void open() {
    shop = new PieShop(frontEnd);
  }

  @Test
  void a_block_ends_their_orders_and_refuses_guest_and_number_but_not_a_regular_with_that_number() {
    Person regular = shop.regular();
    String honest = shop.placed(regular, NUMBER);
    Person prankster = shop.guest();
    String first = shop.placed(prankster, NUMBER);
    shop.owner().work(shop.placed(prankster, PieShop.number(1)), "accept", "prepare");
    shop.placed(shop.guest(), "+447700900123");

    String blockId = block(first, "{'mode':'REFUSE'}").at("/block/id").asText();

    assertThat(shop.openOrders()).containsExactly(honest);
    assertThat(shop.order(prankster, PieShop.number(2)).refusal()).isEqualTo(BLOCKED);
    assertThat(shop.order(shop.guest(), "7700 900123").refusal()).isEqualTo(BLOCKED);
    assertThat(shop.order(regular, NUMBER).status()).isEqualTo(201);

    assertThat(shop.owner().ids(shop.path("/blocks"))).containsExactly(blockId);
    Shop.done(shop.owner().delete(shop.path("/blocks/" + blockId)));
    assertThat(shop.order(prankster, NUMBER).status()).isEqualTo(201);
    assertThat(frontEnd.cluster().rows())
        .anyMatch(row -> row.mentions("CUSTOMER_BLOCKED"))
        .anyMatch(row -> row.mentions("BLOCK_LIFTED"));
  }

  @Test
  void somebody_who_may_only_pay_online_cannot_switch_to_the_door() {
    shop.takePaymentsOnline("['CASH','ONLINE']");
    Person prankster = shop.guest();
    block(shop.placed(prankster, NUMBER), "{'mode':'ONLINE_ONLY'}");

    assertThat(shop.order(prankster, NUMBER).text("detail")).contains("Please pay online");
    Person again = shop.guest();
    String online = Shop.done(shop.order(again, NUMBER, 1, "ONLINE")).path("id").asText();
    assertThat(again.post("/v1/orders/" + online + "/pay-at-door", "{'method':'CASH'}").refusal())
        .isEqualTo(BLOCKED);
  }

  @Test
  void refusing_somebody_also_ends_their_order_that_awaits_a_payment() {
    shop.takePaymentsOnline("['CASH','ONLINE']");
    Person prankster = shop.guest();
    String online = Shop.done(shop.order(prankster, NUMBER, 1, "ONLINE")).path("id").asText();

    block(shop.placed(prankster, NUMBER), "{'mode':'REFUSE'}");

    assertThat(prankster.get("/v1/orders/" + online).text("status")).isEqualTo("REJECTED");
    assertThat(shop.order(prankster, NUMBER, 1, "ONLINE").refusal()).isEqualTo(BLOCKED);
  }

  @Test
  void refusing_somebody_leaves_their_paid_order_open() {
    OnlinePayments payments = new OnlinePayments(frontEnd);
    shop.takePaymentsOnline("['CASH','ONLINE']");
    String paid = Shop.done(shop.order(shop.guest(), NUMBER, 1, "ONLINE")).path("id").asText();
    payments.run();
    payments.provider().pay(payments.statement(paid).checkoutId());
    payments.ask(paid);

    assertThat(block(paid, "{'mode':'REFUSE'}").at("/keptOrderIds/0").asText()).isEqualTo(paid);
    assertThat(shop.openOrders()).containsExactly(paid);
  }

  @Test
  void ten_orders_with_ten_guests_and_numbers_are_stopped_at_once_and_their_address_for_a_day() {
    Person regular = shop.regular().at(ADDRESS);
    String stranger = shop.placed(shop.guest().at("203.0.113.8"), NUMBER);
    List<String> pranks =
        IntStream.range(1, 11)
            .mapToObj(i -> shop.placed(shop.guest().at(ADDRESS), PieShop.number(i)))
            .toList();

    ObjectNode request = Json.mapper().createObjectNode().put("mode", "REFUSE");
    for (JsonNode other :
        Shop.done(shop.owner().get("/v1/orders/" + pranks.get(0) + "/related")).path("items")) {
      if (other.hasNonNull("shared")) {
        request.withArray("alsoOrderIds").add(other.path("id"));
      }
    }
    block(pranks.get(0), request.toString());

    assertThat(shop.openOrders()).containsExactly(stranger);
    assertThat(shop.order(shop.guest().at(ADDRESS), PieShop.number(20)).refusal())
        .isEqualTo(BLOCKED);
    assertThat(shop.order(regular, PieShop.number(1)).status()).isEqualTo(201);
    frontEnd.skipMillis(Block.NETWORK_LIFE.toMillis());
    assertThat(shop.order(shop.guest().at(ADDRESS), PieShop.number(20)).status()).isEqualTo(201);
  }

  @Test
  void a_block_outlasts_an_erasure_without_the_number_and_is_deleted_after_a_year() {
    Person prankster = shop.guest().at(ADDRESS);
    block(shop.placed(prankster, NUMBER), "{'mode':'REFUSE'}");
    GuestIdSigner keys = new GuestIdSigner(RunningFrontEnd.KEY);
    String number = keys.callerOf("7700900123");
    assertThat(stored()).contains(number, keys.networkOf(ADDRESS)).doesNotContain(ADDRESS);

    assertThat(prankster.post("/v1/erasures", "{}").status()).isBetween(200, 202);
    frontEnd.cluster().erase();

    assertThat(stored())
        .contains(Block.keyOf(number))
        .doesNotContain(NUMBER, number, keys.networkOf(ADDRESS));
    assertThat(shop.order(shop.guest(), NUMBER).refusal()).isEqualTo(BLOCKED);

    frontEnd.skipMillis(Block.LIFE.toMillis());
    assertThat(shop.order(shop.guest(), NUMBER).status()).isEqualTo(201);
    frontEnd.cluster().erase();
    assertThat(stored()).doesNotContain(Block.keyOf(number));
  }

  @Test
  void a_clock_that_has_jumped_deletes_no_block() {
    block(shop.placed(shop.guest(), NUMBER), "{'mode':'REFUSE'}");
    long now = frontEnd.nowMillis();
    TrustedDate jumped = new TrustedDate(now, now + 2 * Block.LIFE.toMillis());

    Optional<LiftBlock> step =
        frontEnd.cluster().states().newest(state -> new EndedBlockFinder().look(state, jumped));

    assertThat(step).isEmpty();
  }

  @Test
  void the_hashes_of_numbers_and_addresses_outlast_a_change_of_the_cluster_key() {
    String text = "a key for tests, long enough";
    GuestIdSigner before = new GuestIdSigner(ClusterKey.of(text));
    GuestIdSigner after =
        new GuestIdSigner(ClusterKey.of(ClusterKey.nextText(text, Instant.EPOCH)));

    assertThat(after.callerOf(NUMBER)).isEqualTo(before.callerOf(NUMBER));
    assertThat(after.networkOf(ADDRESS)).isEqualTo(before.networkOf(ADDRESS));
  }

  @Test
  void without_a_majority_the_orders_are_ended_and_the_answer_says_that_the_block_is_missing() {
    String prank = shop.placed(shop.guest(), NUMBER);
    frontEnd.cluster().loseMajority();

    HttpAnswer answer = shop.owner().post("/v1/orders/" + prank + "/block", "{'mode':'REFUSE'}");

    assertThat(answer.text("detail")).contains("the block was not saved");
    assertThat(shop.openOrders()).isEmpty();
  }

  @Test
  void only_the_kitchen_reads_that_it_is_a_first_order_or_that_one_was_not_collected() {
    Person regular = shop.regular();
    Person guest = shop.guest();
    String missed = shop.placed(guest, NUMBER);
    assertThat(markOf(missed)).isEqualTo("FIRST_ORDER");
    assertThat(guest.get("/v1/orders/" + missed).json().has("customerMark")).isFalse();

    shop.owner().work(missed, "accept", "prepare", "ready");
    Shop.done(
        shop.owner()
            .post("/v1/orders/" + missed + "/cancel", "{'reason':'The order was not collected.'}"));

    assertThat(markOf(shop.placed(shop.guest(), NUMBER))).isEqualTo("NUMBER_NOT_COLLECTED");
    assertThat(markOf(shop.placed(regular, NUMBER))).isEmpty();
    String second = shop.placed(guest, PieShop.number(1));
    assertThat(markOf(second)).isEqualTo("NOT_COLLECTED");
    shop.complete(second);
    String third = shop.placed(guest, NUMBER);
    assertThat(markOf(third)).isEmpty();

    shop.complete(third);
    guest.post("/v1/erasures", "{}");
    frontEnd.cluster().erase();
    assertThat(markOf(shop.placed(shop.guest(), NUMBER))).isEqualTo("FIRST_ORDER");
  }

  private JsonNode block(String orderId, String body) {
    return Shop.done(shop.owner().post("/v1/orders/" + orderId + "/block", body));
  }

  private String markOf(String orderId) {
    return Shop.done(shop.owner().get("/v1/orders/" + orderId)).path("customerMark").asText();
  }

  private String stored() {
    return frontEnd.cluster().rows().stream()
        .map(row -> new String(row.body().bytes(), StandardCharsets.UTF_8))
        .collect(Collectors.joining());
  }
}
