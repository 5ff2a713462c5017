package grapevine.frontend.api.orders;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.frontend.fake.Basket;
import grapevine.frontend.fake.HttpAnswer;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.ordering.accounts.Role;
import java.nio.charset.StandardCharsets;
import java.util.List;
import okhttp3.RequestBody;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** When the answer to a cancellation comes, the same can be ordered again. */
class ReservationReleaseTest {
  private static final String GUEST = "Grapevine-Guest";
  private static final String CREDENTIAL = "Grapevine-Credential";

  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();

  @BeforeEach
  void raiseLevel() {
    frontEnd.cluster().raiseLevel();
  }

  @Test
  void a_rejected_order_gives_its_voucher_back_once() {
    String basket = basketWithSingleVoucher();
    String owner = frontEnd.bearer("owner", Role.RESTAURANT);
    frontEnd.cluster().give("vine", "owner");
    String first = order("k1", basket).header("Location");
    assertThat(order("k2", basket).refusal()).isEqualTo("409 VOUCHER_USED_UP");

    for (String key : List.of("reject", "again")) {
      HttpAnswer rejected =
          frontEnd.post(
              first + "/reject",
              "{\"reason\":\"Too busy\"}",
              "Idempotency-Key",
              key,
              "Authorization",
              owner);
      assertThat(rejected.text("status")).isEqualTo("REJECTED");
    }

    assertThat(order("k3", basket).json().path("discountPence").asInt()).isEqualTo(300);
    assertThat(order("k4", basket).refusal()).isEqualTo("409 VOUCHER_USED_UP");
  }

  @Test
  void a_customer_who_was_shown_no_discount_gets_one_that_comes_back() {
    String basket = basketWithSingleVoucher();
    frontEnd.cluster().giveBackBeforeNextDecision(order("k1", basket).text("id"));

    HttpAnswer placed = order("k2", expecting(2035, basket));

    assertThat(placed.status()).isEqualTo(201);
    assertThat(placed.json().path("totalPence").asInt()).isEqualTo(2035 - 300);
  }

  @Test
  void a_voucher_that_comes_back_places_no_order_above_the_agreed_total() {
    String basket = basketWithSingleVoucher();
    frontEnd.cluster().giveBackBeforeNextDecision(order("k1", basket).text("id"));
    frontEnd.cluster().setPrice(2000);

    HttpAnswer refused = order("k2", expecting(2035, basket));

    assertThat(refused.refusal()).isEqualTo("422 NOT_ORDERABLE");
    assertThat(refused.json().path("issues").findValuesAsText("code"))
        .containsExactly("VOUCHER_USED_UP");
    assertThat(frontEnd.cluster().orderCount()).isEqualTo(1);
  }

  @Test
  void a_cancelled_order_gives_its_portions_back() {
    put("/menu/items/chana/stock", "{\"portions\":2}");
    requireOnlyOneAtATime("409 SOLD_OUT");
  }

  @Test
  void a_cancelled_order_gives_its_place_back() {
    put("/slots", "{\"perQuarter\":1}");
    requireOnlyOneAtATime("409 QUARTER_FULL");
  }

  private void requireOnlyOneAtATime(String refusal) {
    HttpAnswer first = order("k1", Basket.order());
    assertThat(order("k2", Basket.order()).refusal()).isEqualTo(refusal);

    HttpAnswer cancelled =
        frontEnd.post(
            first.header("Location") + "/cancel",
            "{}",
            "Idempotency-Key",
            "c",
            GUEST,
            first.header(GUEST));
    assertThat(cancelled.text("status")).isEqualTo("CANCELLED");

    assertThat(order("k3", Basket.order()).status()).isEqualTo(201);
    assertThat(order("k4", Basket.order()).refusal()).isEqualTo(refusal);
  }

  private String basketWithSingleVoucher() {
    String voucher = "{\"code\":\"LUCKY\",\"discountPence\":300,\"limit\":1}";
    frontEnd.post(
        "/v1/vouchers",
        voucher,
        "Idempotency-Key",
        "v",
        CREDENTIAL,
        RunningFrontEnd.KEY.linkCredential());
    return Basket.order().replace("\"voucher\":null", "\"voucher\":\"LUCKY\"");
  }

  private static String expecting(long totalPence, String basket) {
    return basket.replace("\"voucher\"", "\"expectedTotalPence\":" + totalPence + ",\"voucher\"");
  }

  private HttpAnswer order(String key, String basket) {
    return frontEnd.post("/v1/orders", basket, "Idempotency-Key", key);
  }

  private void put(String part, String json) {
    RequestBody body =
        RequestBody.create(json.getBytes(StandardCharsets.UTF_8), RunningFrontEnd.JSON);
    HttpAnswer answer =
        frontEnd.send(
            frontEnd
                .request(
                    "/v1/restaurants/vine" + part, CREDENTIAL, RunningFrontEnd.KEY.linkCredential())
                .put(body)
                .build());
    assertThat(answer.status()).isEqualTo(200);
  }
}
