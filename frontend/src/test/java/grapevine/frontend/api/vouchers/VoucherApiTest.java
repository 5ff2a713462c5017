package grapevine.frontend.api.vouchers;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.frontend.fake.FakeCluster;
import grapevine.frontend.fake.HttpAnswer;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.frontend.fake.Shop;
import grapevine.ordering.Bounds;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.vouchers.EndVoucher;
import grapevine.ordering.vouchers.IssueVoucher;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Vouchers of one restaurant, the lists, and the end of a voucher. */
class VoucherApiTest {
  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();
  private Shop shop;
  private String pie;
  private String operator;

  @BeforeEach
  void open() {
    frontEnd.cluster().raiseLevel();
    shop = new Shop(frontEnd);
    pie = shop.addDish("Pies", "Leek pie", 600);
    operator = frontEnd.bearer("boss", Role.OPERATOR);
  }

  private HttpAnswer issue(String restaurantId, String code, String session) {
    return shop.post(
        "/v1/restaurants/" + restaurantId + "/vouchers",
        "{\"code\":\"" + code + "\",\"discountPence\":200,\"limit\":5}",
        session);
  }

  private HttpAnswer end(String code, String session) {
    return frontEnd.send(
        frontEnd.request("/v1/vouchers/" + code, "Authorization", session).delete().build());
  }

  private JsonNode all(String query) {
    return Shop.done(frontEnd.get("/v1/vouchers?" + query, "Authorization", operator));
  }

  private ObjectNode basket(String code) {
    return shop.basket(pie).put("voucher", code);
  }

  @Test
  void a_restaurants_voucher_is_valid_only_there() {
    Shop.done(issue(shop.id(), "OAK-2", shop.owner()));
    Shop.done(issue(FakeCluster.RESTAURANT, "VINE-2", operator));
    assertThat(shop.order("ann", basket("oak2")).text("totalPence")).isEqualTo("400");
    assertThat(shop.get("/vouchers").findValuesAsText("used")).containsExactly("1");

    JsonNode elsewhere = shop.quote("ann", basket("VINE-2"));
    assertThat(elsewhere.path("discountPence").asInt()).isZero();
    assertThat(elsewhere.at("/issues/0/detail").asText()).isEqualTo("it is for another restaurant");
    assertThat(shop.order("ann", basket("VINE-2")).refusal()).isEqualTo("422 NOT_ORDERABLE");
  }

  @Test
  void an_owner_can_neither_take_nor_end_the_voucher_of_another() {
    Shop.done(issue(FakeCluster.RESTAURANT, "VINE-2", operator));
    shop.issueVoucher("EVERYBODY", 100, 5, 1);
    assertThat(issue(shop.id(), "VINE-2", shop.owner()).refusal()).isEqualTo("409 VOUCHER_TAKEN");
    assertThat(end("VINE-2", shop.owner()).refusal()).isEqualTo("403 NOT_ALLOWED");
    assertThat(end("EVERYBODY", shop.owner()).refusal()).isEqualTo("403 NOT_ALLOWED");
    assertThat(end("NONE", shop.owner()).refusal()).isEqualTo("404 VOUCHER_UNKNOWN");
    assertThat(shop.get("/vouchers").path("items")).isEmpty();
  }

  @Test
  void an_ended_voucher_stays_ended_when_a_use_comes_back() {
    Shop.done(issue(shop.id(), "OAK-2", shop.owner()));
    String order = shop.order("ann", basket("OAK-2")).text("id");
    assertThat(end("oak2", shop.owner()).text("ended")).isEqualTo("true");
    Shop.done(shop.post("/v1/orders/" + order + "/reject", "{\"reason\":\"Busy\"}", shop.owner()));
    assertThat(shop.get("/vouchers").findValuesAsText("used")).containsExactly("0");
    assertThat(shop.quote("ann", basket("OAK-2")).at("/issues/0/detail").asText())
        .isEqualTo("it has ended");
    assertThat(issue(shop.id(), "OAK-2", shop.owner()).refusal()).isEqualTo("409 VOUCHER_TAKEN");
  }

  @Test
  void an_order_that_was_priced_before_the_end_and_is_decided_after_it_is_refused() {
    Shop.done(issue(shop.id(), "OAK-2", shop.owner()));
    String ann = frontEnd.bearer("ann", Role.CUSTOMER);
    frontEnd.cluster().beforeNextDecision(() -> frontEnd.cluster().force(new EndVoucher("OAK-2")));
    assertThat(shop.post("/v1/orders", basket("OAK-2").toString(), ann).refusal())
        .isEqualTo("409 VOUCHER_USED_UP");
  }

  @Test
  void operators_list_all_in_pages_and_find_those_of_earlier_releases_by_their_code() {
    frontEnd.cluster().force(new IssueVoucher("OLD-1", 100, 5));
    shop.issueVoucher("FIRST", 100, 5, 1);
    Shop.done(issue(shop.id(), "SECOND", shop.owner()));
    Shop.done(issue(shop.id(), "THIRD", shop.owner()));
    JsonNode page = all("limit=2");
    assertThat(page.findValuesAsText("code")).containsExactly("THIRD", "SECOND");
    JsonNode last = all("cursor=" + page.path("nextCursor").asText());
    assertThat(last.findValuesAsText("code")).containsExactly("FIRST");
    assertThat(last.path("nextCursor").isNull()).isTrue();
    assertThat(frontEnd.get("/v1/vouchers?cursor=x", "Authorization", operator).refusal())
        .isEqualTo("400 PARAMETER_INVALID");

    assertThat(shop.order("ann", basket("old1")).text("totalPence")).isEqualTo("500");
    assertThat(all("code=old1").findValuesAsText("used")).containsExactly("1");
    assertThat(end("OLD-1", operator).text("ended")).isEqualTo("true");
  }

  @Test
  void a_restaurant_can_issue_only_so_many() {
    for (int n = 1; n < Bounds.RESTAURANT_VOUCHERS; n++) {
      frontEnd.cluster().force(new IssueVoucher("OAK" + n, 100, 5, null, null, shop.id()));
    }
    assertThat(issue(shop.id(), "LAST", shop.owner()).status()).isEqualTo(201);
    assertThat(issue(shop.id(), "LAST", shop.owner()).status()).isEqualTo(201);
    assertThat(issue(shop.id(), "MORE", shop.owner()).refusal()).isEqualTo("409 VOUCHERS_FULL");
  }
}
