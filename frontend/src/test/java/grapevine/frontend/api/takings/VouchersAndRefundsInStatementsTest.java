package grapevine.frontend.api.takings;

import static grapevine.frontend.fake.Shop.done;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.common.release.FeatureLevel;
import grapevine.frontend.fake.HttpAnswer;
import grapevine.frontend.fake.OnlinePayments;
import grapevine.frontend.fake.Person;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.payments.ProviderStatus;
import grapevine.ordering.payments.Refund;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The operator takes 10 % and 0.20 for each order, and pays for its own vouchers. */
@NullMarked
class VouchersAndRefundsInStatementsTest {
  private static final int PIE = MarketplaceShop.PIE;

  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();

  private OnlinePayments payments;
  private MarketplaceShop oak;

  @BeforeEach
  void open() {
    payments = new OnlinePayments(frontEnd);
    oak = MarketplaceShop.openInJanuary(frontEnd);
    oak.shop.issueVoucher("SORRY", 2000, 9, 9);
    done(
        Person.withCredential(frontEnd)
            .put(
                "/v1/marketplace-terms",
                "{'from':'2027-01-01','terms':{'commissionBasisPoints':1000,'perOrderPence':20,'serviceFeeTo':'OPERATOR','deliveryTo':'COURIER','vouchersPaidBy':'OPERATOR'}}"));
  }

  @Test
  void a_restaurant_pays_for_its_own_vouchers() {
    done(
        oak.owner()
            .post(oak.path() + "/vouchers", "{'code':'OURS','discountPence':5000,'limit':9}"));
    oak.handOver(
        oak.accept("ann", oak.shop.basket(oak.pie).put("voucher", "OURS")).path("id").asText(),
        null);
    done(enter("counter", "OURS", "'paymentMethod':'CASH','handedOver':true"));

    assertThat(shares("/vouchers/basisPence", "/balancePence")).containsExactly(0, 2 * 20);
  }

  @ParameterizedTest
  @ValueSource(ints = {FeatureLevel.FLOOR, FeatureLevel.KNOWN})
  void staff_cannot_redeem_the_operators_voucher_in_any_way(int level) {
    frontEnd.cluster().hasLevel(level);
    String to =
        "'service':'COLLECTION','deliverTo':{'name':'Ann','line1':'1 North Road','phone':'07700 900123'}";
    List<HttpAnswer> entered =
        List.of(
            enter("counter", "SORRY", "'paymentMethod':'CASH'"), enter("telephone", "SORRY", to));
    HttpAnswer online = oak.owner().post("/v1/orders", order("SORRY", to));

    assertThat(entered)
        .map(it -> it.json().at("/issues/0/detail").asText())
        .allMatch(it -> it.contains("staff cannot redeem it"));
    assertThat(online.text("detail")).startsWith("You work at this restaurant");
  }

  @ParameterizedTest
  @ValueSource(ints = {FeatureLevel.FLOOR, FeatureLevel.KNOWN})
  void a_quote_for_staff_has_no_discount_from_the_operators_voucher(int level) {
    frontEnd.cluster().hasLevel(level);
    for (String channel : List.of("counter", "telephone")) {
      String more = channel.equals("counter") ? "'paymentMethod':'CASH'" : "'service':'COLLECTION'";
      JsonNode quote =
          done(frontEnd.post(
                  "/v1/" + channel + "-orders/quotes",
                  order("SORRY", more).replace('\'', '"'),
                  "Authorization",
                  oak.shop.owner()))
              .path("quote");

      assertThat(quote.path("discountPence").asInt(-1)).isZero();
      assertThat(quote.path("issues").findValuesAsText("code"))
          .containsExactly("VOUCHER_NOT_APPLICABLE");
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {FeatureLevel.FLOOR, FeatureLevel.KNOWN})
  void the_restaurant_bears_the_operators_voucher_that_an_offline_device_has_taken(int level) {
    frontEnd.cluster().hasLevel(level);

    JsonNode sale = done(oak.sendLateSale("SORRY", PIE));

    assertThat(sale.path("discountPence").asInt()).isEqualTo(PIE);
    assertThat(shares("/vouchers/owedPence", "/orders")).containsExactly(0, 1);
  }

  @Test
  void on_a_site_for_one_restaurant_staff_redeem_every_voucher() {
    done(Person.withCredential(frontEnd).put("/v1/settings", "{'business':'ONE_RESTAURANT'}"));

    assertThat(
            done(enter("counter", "SORRY", "'paymentMethod':'CASH'")).path("discountPence").asInt())
        .isEqualTo(PIE);
  }

  @Test
  void a_voucher_that_has_paid_all_the_food_stays_when_the_fees_are_refunded() {
    String id = delivered(basket("CASH").put("voucher", "SORRY"));
    JsonNode order = done(oak.owner().get("/v1/orders/" + id));
    refund(id, ",'pence':" + order.at("/balance/refundablePence").asInt());

    assertThat(shares("/vouchers/owedPence", "/orders")).containsExactly(-PIE, 1);
  }

  @Test
  void a_refund_of_the_whole_order_takes_back_the_food_that_a_voucher_has_paid() {
    String id = delivered(basket("CASH").put("voucher", "SORRY"));
    refund(id, "");

    assertThat(shares("/vouchers/owedPence", "/orders")).containsExactly(0, 0);
  }

  @Test
  void a_voucher_that_has_paid_all_the_food_stays_when_an_added_dish_is_refunded() {
    String id =
        oak.accept("ann", oak.shop.basket(oak.pie).put("voucher", "SORRY")).path("id").asText();
    String salad = "{'lines':[{'itemId':'" + oak.salad + "','quantity':1}]}";
    done(oak.owner().post("/v1/orders/" + id + "/amend", salad));
    oak.handOver(id, null);

    refund(id, ",'lines':[{'line':1,'quantity':1}]");

    assertThat(shares("/vouchers/owedPence", "/orders")).containsExactly(-PIE, 1);
  }

  @Test
  void a_voucher_that_has_paid_all_the_food_leaves_with_the_refund_that_names_the_last_dish() {
    String id =
        delivered(
            oak.shop
                .basket(oak.pie, oak.salad)
                .put("service", "DELIVERY")
                .put("paymentMethod", "ONLINE")
                .put("tipPence", 100)
                .put("voucher", "SORRY"));
    int foodPence = PIE + MarketplaceShop.SALAD;

    refund(id, ",'lines':[{'line':0,'quantity':1}],'tipPence':100");
    assertThat(shares("/vouchers/owedPence", "/orders")).containsExactly(-foodPence, 1);
    int balance = shares("/balancePence").get(0);

    frontEnd.setClock(Rfc3339.toMillis("2027-02-02T18:00:00Z"));
    int restPence =
        done(oak.owner().get("/v1/orders/" + id)).at("/balance/refundablePence").asInt();
    refund(id, ",'lines':[{'line':1,'quantity':1}],'pence':" + restPence);

    assertThat(shares("/balancePence")).containsExactly(balance);
    JsonNode february = oak.statement("2027-02").path("shares");
    assertThat(february.at("/vouchers/owedPence").asInt()).isEqualTo(foodPence);
    assertThat(february.path("orders").asInt()).isEqualTo(-1);
  }

  @Test
  void a_voucher_that_the_customer_gets_back_leaves_the_statement() {
    oak.shop.issueVoucher("HELLO", 300, 1, 1);
    String id = delivered(basket("CASH").put("voucher", "HELLO"));
    assertThat(shares("/vouchers/owedPence")).containsExactly(-300);

    refund(id, ",'lines':[{'line':0,'quantity':1}]");

    assertThat(shares("/vouchers/owedPence")).containsExactly(0);
  }

  @Test
  void an_online_payment_that_is_refunded_in_cash_keeps_its_commission() {
    String id = delivered(basket("ONLINE"));
    List<Integer> before = shares("/balancePence", "/couriersPence", "/paidPence");

    refund(id, ",'method':'CASH','pence':500");
    assertThat(shares("/balancePence")).containsExactly(before.get(0));
    refund(id, ",'method':'CASH'");

    assertThat(shares("/balancePence", "/couriersPence", "/refunds/inPersonPence"))
        .isEqualTo(before);
    assertThat(oak.shop.get("/statements/2027-01/orders?line=REFUNDS").findValuesAsText("orderId"))
        .containsExactly(id);
  }

  @Test
  void a_refund_through_stripe_returns_its_commission_and_is_shown() throws IOException {
    String id = delivered(basket("ONLINE"));
    refund(id, ",'lines':[{'line':0,'quantity':1}]");

    assertThat(shares("/commission/owedPence", "/refunds/pence", "/refunds/inPersonPence"))
        .containsExactly(0, PIE, 0);
    assertThat(oak.owner().rows(oak.path() + "/statements/2027-01/export").get(0))
        .containsEntry("Refunds (£)", "12.35");
  }

  @Test
  void cash_for_a_cancelled_online_payment_keeps_its_commission_too() {
    String id = oak.ready("ann", basket("ONLINE"), payments);
    oak.shop.work(id, "cancel");
    refund(id, ",'method':'CASH'");

    assertThat(shares("/commission/owedPence", "/paidPence")).containsExactly(124, 0);
  }

  @Test
  void a_settled_surprise_returns_the_commission_only_as_far_as_stripe_has_paid() {
    String inCash = delivered(basket("ONLINE"));
    oak.causeSurprise(inCash, 2, payments);
    done(oak.settleAsFree(inCash, "CASH"));
    assertThat(shares("/commission/owedPence")).containsExactly(124);

    String online = delivered(basket("ONLINE"));
    oak.causeSurprise(online, 1000, payments);
    done(oak.settleAsFree(online, "ONLINE"));
    assertThat(shares("/commission/owedPence", "/paidPence")).containsExactly(124, 0);
  }

  @ParameterizedTest
  @CsvSource({"FAILED, 0", "CANCELLED, 124"})
  void a_failed_refund_returns_its_commission_and_a_cancelled_one_does_not(
      Refund.State end, int commission) {
    String id = delivered(basket("ONLINE"));
    refund(id, "");
    ProviderStatus status = payments.statement(id);
    payments.provider().endRefund(status.checkoutId(), status.refunds().get(0).id(), end);
    payments.ask(id);

    assertThat(shares("/commission/owedPence", "/refunds/pence")).containsExactly(commission, 0);
  }

  private ObjectNode basket(String method) {
    return oak.shop.basket(oak.pie).put("service", "DELIVERY").put("paymentMethod", method);
  }

  private String delivered(ObjectNode basket) {
    String id = oak.ready("ann", basket, payments);
    Person.account(frontEnd, "cat", Role.COURIER).work(id, "claim", "pick-up", "deliver");
    return id;
  }

  private void refund(String id, String more) {
    done(oak.owner().post("/v1/orders/" + id + "/refunds", "{'reason':'Cold'" + more + "}"));
    payments.run();
  }

  private HttpAnswer enter(String channel, String voucher, String more) {
    return oak.owner().post("/v1/" + channel + "-orders", order(voucher, more));
  }

  private String order(String voucher, String more) {
    return "{'restaurantId':'%s','lines':[{'itemId':'%s','quantity':1}],'voucher':'%s',%s}"
        .formatted(oak.shop.id(), oak.pie, voucher, more);
  }

  private List<Integer> shares(String... pointers) {
    JsonNode shares = oak.statement("2027-01").path("shares");
    return Stream.of(pointers).map(pointer -> shares.requiredAt(pointer).asInt()).toList();
  }
}
