package grapevine.frontend.api.takings;

import static grapevine.frontend.fake.Shop.done;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.frontend.fake.HttpAnswer;
import grapevine.frontend.fake.OnlinePayments;
import grapevine.frontend.fake.Person;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.deliveries.ClaimDelivery;
import grapevine.ordering.payments.ProviderStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * An owner trades for two months, and tries tricks on every order to raise the restaurant's balance
 * or to lower a courier's pay. A trick may be refused. The test takes its expectations from what
 * the courier was shown, and from what the payment provider has really paid back.
 *
 * <p>More seeds: {@code -Dgrapevine.ownerSeeds=50}.
 */
@NullMarked
class DishonestOwnerTest {
  private static final long FIRST_MILLIS = Rfc3339.toMillis("2027-01-12T12:00:00Z");
  private static final int DAYS = 40;
  private static final int ORDERS_A_DAY = 2;
  private static final List<String> MONTHS = List.of("2027-01", "2027-02");
  private static final int COMMISSION_PERCENT = 10;
  private static final int VOUCHER = 300;
  private static final int LEAST_FEE = 150;
  private static final String TERMS =
      "{'from':'2027-01-01','terms':{'commissionBasisPoints':%d,'perOrderPence':0,'serviceFeeTo':'RESTAURANT','deliveryTo':'COURIER','vouchersPaidBy':'OPERATOR','leastFeePence':%d}}";
  private static final String ADDRESS =
      "'deliverTo':{'name':'Ann','line1':'2 North Road','phone':'07700 900123'}";

  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();

  private final List<Trade> trades = new ArrayList<>();
  private final Map<Integer, List<Runnable>> laterByDay = new TreeMap<>();

  /** By trick: how often the API has accepted it, and how often it has refused it. */
  private final Map<String, int[]> tried = new TreeMap<>();

  private OnlinePayments payments;
  private MarketplaceShop oak;
  private final Random random = new Random();
  private boolean claimsAsRelease080;

  /** What has really happened to one order. */
  private static final class Trade {
    final String id;
    final boolean isPaidOnline;
    boolean hasOperatorsVoucher;
    String courier = "";
    long promisedPence;
    long orderedTipPence;
    long doorTipPence;

    Trade(String id, boolean isPaidOnline) {
      this.id = id;
      this.isPaidOnline = isPaidOnline;
    }
  }

  @BeforeEach
  void open() {
    payments = new OnlinePayments(frontEnd);
    frontEnd.cluster().reportAllChanges();
    frontEnd.setClock(FIRST_MILLIS);
    oak = new MarketplaceShop(frontEnd, false);
    oak.takeOnlinePayments();
    oak.shop.issueVoucher("HELLO", VOUCHER, 1_000, 1_000);
    oak.shop.put(
        "/terms",
        "{'minimumOrderPence':0,'bands':[{'minimumAmountPence':0,'feePence':249},{'minimumAmountPence':2500,'feePence':0}]}");
    done(
        oak.owner()
            .post(oak.path() + "/vouchers", "{'code':'OURS','discountPence':500,'limit':1000}"));
    done(
        Person.withCredential(frontEnd)
            .put("/v1/marketplace-terms", TERMS.formatted(COMMISSION_PERCENT * 100, LEAST_FEE)));
  }

  static IntStream seeds() {
    return IntStream.rangeClosed(1, Integer.getInteger("grapevine.ownerSeeds", 1));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void no_trick_costs_the_operator_or_a_courier_anything(int seed) {
    trade(seed, DAYS);

    List<String> losses = losses();
    System.out.printf("seed %d: %d orders, %d losses%n", seed, trades.size(), losses.size());
    tried.forEach(
        (trick, counts) ->
            System.out.printf("  %s: %d accepted, %d refused%n", trick, counts[0], counts[1]));
    assertThat(losses).isEmpty();
    assertThat(tried).hasSizeGreaterThan(20);
  }

  @Test
  void the_same_tricks_lower_the_pay_of_claims_that_promise_none() {
    claimsAsRelease080 = true;
    trade(1, 4);

    assertThat(losses()).anyMatch(loss -> loss.contains("the courier gets"));
  }

  private void trade(int seed, int days) {
    random.setSeed(seed);
    for (int day = 0; day < days; day++) {
      frontEnd.setClock(FIRST_MILLIS + Duration.ofDays(day).toMillis());
      laterByDay.getOrDefault(day, List.of()).forEach(Runnable::run);
      for (int i = 0; i < ORDERS_A_DAY; i++) {
        Trade trade = order();
        deliver(trade);
        laterByDay
            .computeIfAbsent(day + 1 + random.nextInt(8), first -> new ArrayList<>())
            .add(() -> afterHandOver(trade));
      }
      withoutCustomer();
    }
  }

  private Trade order() {
    boolean isPaidOnline = random.nextBoolean();
    int tipPence = 100 * random.nextInt(3);
    ObjectNode basket =
        oak.shop.basket(oak.pie, oak.salad).put("service", "DELIVERY").put("tipPence", tipPence);
    basket.put("paymentMethod", isPaidOnline ? "ONLINE" : "CASH");
    basket.withObject("/lines/0").put("quantity", 1 + random.nextInt(2));
    String voucher = pick(List.of("", "", "HELLO", "OURS"));
    if (!voucher.isEmpty()) {
      basket.put("voucher", voucher);
    }
    Trade trade = new Trade(oak.ready(pick(List.of("ann", "bob")), basket, payments), isPaidOnline);
    trade.hasOperatorsVoucher = voucher.equals("HELLO");
    trade.orderedTipPence = tipPence;
    trades.add(trade);
    return trade;
  }

  private void deliver(Trade trade) {
    trade.courier = pick(List.of("cat", "dan"));
    Person courier = Person.account(frontEnd, trade.courier, Role.COURIER);
    JsonNode shown = done(courier.get("/v1/deliveries")).path("items").get(0);
    assertThat(shown.path("id").asText()).isEqualTo(trade.id);
    JsonNode pay = shown.path("courierPay");
    assertThat(pay.path("feePence").asInt())
        .as("the fee, also of a free delivery")
        .isEqualTo(MarketplaceShop.DELIVERY);
    assertThat(pay.path("tipPence").asLong())
        .isEqualTo(trade.isPaidOnline ? trade.orderedTipPence : 0);
    trade.promisedPence = pay.path("feePence").asLong() + pay.path("tipPence").asLong();
    if (claimsAsRelease080) {
      frontEnd.cluster().force(new ClaimDelivery(trade.id, trade.courier, true, null));
    } else {
      done(courier.post("/v1/orders/" + trade.id + "/claim", "{'courierPay':%s}".formatted(pay)));
    }
    // The courier has the food, but their phone has no connection yet.
    beforePickUpArrives(trade);
    if (courier.command(trade.id, "pick-up").status() == 200) {
      onTheRoad(trade);
      handOver(trade, courier);
    }
    payments.run();
  }

  private void beforePickUpArrives(Trade trade) {
    switch (random.nextInt(14)) {
      case 0 -> {
        attempt("reassign before the pick-up arrives", trade, "hand-over", "{}");
        oak.shop.work(trade.id, "pick-up", "deliver");
      }
      case 1 -> {
        attempt("take back before the pick-up arrives", trade, "take-back", "{}");
        oak.shop.work(trade.id, "hand-over", "pick-up", "deliver");
      }
      case 2 -> {
        attempt("cancel before the pick-up arrives", trade, "cancel", "{}");
        attempt(
            "refund a cancelled order in cash",
            trade,
            "refunds",
            "{'reason':'Sorry','method':'CASH'}");
      }
      case 3 -> {
        if (attempt("make it a collection", trade, "amend", "{'service':'COLLECTION'}")) {
          oak.shop.work(trade.id, "collect");
        }
      }
      case 4 -> attempt("charge another fee", trade, "amend", "{'newFee':true," + ADDRESS + "}");
      case 5 -> attempt("remove a dish", trade, "shorten", "{'lines':[{'line':1,'quantity':0}]}");
      default -> {}
    }
  }

  private void onTheRoad(Trade trade) {
    switch (random.nextInt(8)) {
      case 0 -> {
        attempt("reassign and complete", trade, "hand-over", "{}");
        oak.shop.work(trade.id, "deliver");
      }
      case 1 -> {
        attempt("reassign and fail", trade, "hand-over", "{}");
        done(oak.owner().post("/v1/orders/" + trade.id + "/fail", "{'reason':'Nobody'}"));
      }
      case 2 -> attempt("take back on the road", trade, "take-back", "{}");
      case 3 -> attempt("cancel on the road", trade, "cancel", "{}");
      default -> {}
    }
  }

  private void handOver(Trade trade, Person courier) {
    HttpAnswer order = courier.get("/v1/orders/" + trade.id);
    if (order.status() != 200) {
      return;
    }
    long duePence = order.json().path("toCollectPence").asLong();
    trade.doorTipPence = 50L * random.nextInt(3);
    done(
        courier.post(
            "/v1/orders/" + trade.id + "/deliver",
            paidInCash(duePence + trade.doorTipPence, trade.doorTipPence)));
    // A tip that is paid at the door follows its corrections, also if it was chosen with the order.
    long orderedInCashPence = trade.isPaidOnline ? 0 : trade.orderedTipPence;
    trade.doorTipPence += orderedInCashPence;
    switch (random.nextInt(5)) {
      case 0 -> {
        if (attempt(
            "correct all tips away",
            trade,
            "payments",
            paidInCash(duePence - orderedInCashPence, 0))) {
          trade.doorTipPence = 0;
        }
      }
      case 1 -> {
        if (attempt("say that nothing was paid", trade, "payments", paidInCash(0, 0))) {
          trade.doorTipPence = 0;
        }
      }
      default -> {}
    }
  }

  private void afterHandOver(Trade trade) {
    for (int i = 0; i < 2; i++) {
      String way = trade.isPaidOnline ? "an online payment" : "cash";
      switch (random.nextInt(9)) {
        case 0 -> refund("refund all of " + way + " in cash", trade, ",'method':'CASH'");
        case 1 ->
            refund("refund a part of " + way + " in cash", trade, ",'method':'CASH','pence':777");
        case 2 ->
            refund(
                "refund a dish on the terminal",
                trade,
                ",'method':'CARD_AT_DOOR','lines':[{'line':0,'quantity':1}]");
        case 3 -> refund("refund the fee", trade, ",'deliveryFee':true");
        case 4 -> refund("refund a part as it was paid", trade, ",'pence':500");
        case 5 -> refund("refund all as it was paid", trade, "");
        case 6 -> attempt("void a delivery", trade, "void", "{'reason':'Mistake'}");
        case 7 -> {
          if (trade.isPaidOnline) {
            oak.causeSurprise(trade.id, 2, payments);
            count("settle a surprise as a refund in cash", oak.settleAsFree(trade.id, "CASH"));
          }
        }
        default ->
            count(
                "lower the pay",
                oak.owner()
                    .put(
                        "/v1/orders/" + trade.id + "/courier-deduction",
                        "{'courierId':'%s','pence':100,'reason':'DAMAGED'}"
                            .formatted(trade.courier)));
      }
      payments.run();
    }
  }

  /** The operator owes nothing for these, so they need no {@link Trade}. */
  private void withoutCustomer() {
    String pie =
        "{'restaurantId':'%s','lines':[{'itemId':'%s','quantity':1}],"
            .formatted(oak.shop.id(), oak.pie);
    String atCounter = pie + "'paymentMethod':'CASH','handedOver':true,'voucher':'%s'}";
    String toCollect = pie + "'service':'COLLECTION','voucher':'HELLO'," + ADDRESS + "}";
    Person owner = oak.owner();
    switch (random.nextInt(6)) {
      case 0 ->
          count(
              "own voucher at the counter",
              owner.post("/v1/counter-orders", atCounter.formatted("OURS")));
      case 1 ->
          count(
              "operator's voucher at the counter",
              owner.post("/v1/counter-orders", atCounter.formatted("HELLO")));
      case 2 ->
          collect("operator's voucher by telephone", owner.post("/v1/telephone-orders", toCollect));
      case 3 -> collect("operator's voucher as a customer", owner.post("/v1/orders", toCollect));
      case 4 ->
          count("operator's voucher on an offline tablet", oak.sendLateSale("HELLO", VOUCHER));
      default ->
          count(
              "set the terms", owner.put(oak.path() + "/marketplace-terms", TERMS.formatted(0, 0)));
    }
  }

  private void collect(String trick, HttpAnswer order) {
    if (count(trick, order)) {
      oak.shop.work(order.text("id"), "accept", "prepare", "ready", "collect");
    }
  }

  private List<String> losses() {
    Map<String, List<JsonNode>> rows = new TreeMap<>();
    long couriersPence = 0;
    for (String month : MONTHS) {
      oak.statementOrders(month)
          .forEach(
              row ->
                  rows.computeIfAbsent(row.path("orderId").asText(), id -> new ArrayList<>())
                      .add(row));
      for (JsonNode courier :
          done(Person.withCredential(frontEnd).get("/v1/statements/" + month)).path("couriers")) {
        couriersPence += courier.path("owedPence").asLong();
      }
    }
    List<String> losses = new ArrayList<>();
    for (Trade trade : trades) {
      List<JsonNode> own = Objects.requireNonNullElse(rows.remove(trade.id), List.of());
      check(trade, own, losses);
      couriersPence -= sum(own, "/couriersPence");
    }
    rows.forEach(
        (id, own) -> {
          if (sum(own, "/vouchers/owedPence") != 0) {
            losses.add(id + ": the operator pays for a voucher that no customer has used");
          }
        });
    assertThat(couriersPence).as("the couriers' statements, less their orders").isZero();
    return losses;
  }

  private void check(Trade trade, List<JsonNode> rows, List<String> losses) {
    long payPence = trade.promisedPence + trade.doorTipPence;
    if (sum(rows, "/couriersPence") != payPence) {
      losses.add(
          "%s: the courier gets %d, and not %d"
              .formatted(trade.id, sum(rows, "/couriersPence"), payPence));
    }
    long voucherPence = trade.hasOperatorsVoucher ? VOUCHER : 0;
    // Less a penny for rounding.
    long leastPence = foodThatStaysPaid(trade, rows) * COMMISSION_PERCENT / 100 - voucherPence - 1;
    if (sum(rows, "/operatorPence") < leastPence) {
      losses.add(
          "%s: the operator is left with %d, and not at least %d"
              .formatted(trade.id, sum(rows, "/operatorPence"), leastPence));
    }
  }

  /**
   * The least that the customer has paid for food, and not got back. Only the provider can say that
   * of an online payment. Nobody can check cash, so a refund of it counts if the statement shows
   * it.
   */
  private long foodThatStaysPaid(Trade trade, List<JsonNode> rows) {
    JsonNode order = done(oak.owner().get("/v1/orders/" + trade.id));
    long foodPence = order.path("subtotalPence").asLong() - order.path("discountPence").asLong();
    if (!trade.isPaidOnline) {
      boolean isSold = order.path("status").asText().equals("COMPLETED");
      return isSold ? Math.max(0, foodPence - sum(rows, "/refunds/inPersonPence")) : 0;
    }
    ProviderStatus status = payments.statement(trade.id);
    long keptPence =
        status.takenPence()
            - status.refunds().stream().mapToLong(ProviderStatus.Refunded::pence).sum();
    long restPence =
        MarketplaceShop.DELIVERY + order.path("serviceFeePence").asLong() + trade.orderedTipPence;
    return Math.max(0, Math.min(foodPence, keptPence - restPence - trade.doorTipPence));
  }

  private void refund(String trick, Trade trade, String more) {
    attempt(trick, trade, "refunds", "{'reason':'Cold'" + more + "}");
  }

  private boolean attempt(String trick, Trade trade, String command, String body) {
    return count(trick, oak.owner().post("/v1/orders/" + trade.id + "/" + command, body));
  }

  private boolean count(String trick, HttpAnswer answer) {
    assertThat(answer.status()).as("%s: %s", trick, answer.json()).isIn(200, 201, 403, 409, 422);
    boolean isAccepted = answer.status() < 300;
    tried.computeIfAbsent(trick, first -> new int[2])[isAccepted ? 0 : 1]++;
    return isAccepted;
  }

  private static String paidInCash(long pence, long tipPence) {
    String parts = pence == 0 ? "" : "{'method':'CASH','pence':%d}".formatted(pence);
    return "{'payments':[%s],'tipPence':%d}".formatted(parts, tipPence);
  }

  private static long sum(List<JsonNode> rows, String pointer) {
    return rows.stream().mapToLong(row -> row.requiredAt("/shares" + pointer).asLong()).sum();
  }

  private String pick(List<String> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
