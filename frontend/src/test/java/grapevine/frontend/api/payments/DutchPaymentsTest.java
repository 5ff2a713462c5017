package grapevine.frontend.api.payments;

import static grapevine.frontend.fake.DutchShop.BEER;
import static grapevine.frontend.fake.DutchShop.PIZZA;
import static grapevine.frontend.fake.DutchShop.parts;
import static grapevine.frontend.fake.Shop.done;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.frontend.fake.DutchShop;
import grapevine.frontend.fake.OnlinePayments;
import grapevine.frontend.fake.Person;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.orders.PayAtDoor;
import grapevine.ordering.orders.RemoveOrderItems;
import grapevine.ordering.orders.RemoveOrderItems.RemainingQuantity;
import grapevine.ordering.payments.PaymentMethod;
import grapevine.ordering.payments.ProviderStatus;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Payments that are charged at once, and online payments with a top-up at the door. */
@NullMarked
class DutchPaymentsTest {
  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();

  private DutchShop dutch;
  private OnlinePayments payments;

  @BeforeEach
  void open() {
    dutch = new DutchShop(frontEnd);
    payments = new OnlinePayments(frontEnd);
    dutch.shop.put("/payments", "{'methods':['CASH','ONLINE']}");
    done(
        Person.account(frontEnd, "boss", Role.OPERATOR)
            .put(
                "/v1/restaurants/" + dutch.shop.id() + "/stripe-account", "{'account':'acct_nl'}"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"reject", "accept cancel", "accept prepare ready cancel"})
  void an_order_that_comes_to_nothing_is_refunded_once(String steps) {
    String id = chargedAtOnce();

    for (String step : steps.split(" ", -1)) {
      done(
          dutch.send(
              id, step, List.of("reject", "cancel").contains(step) ? "{'reason':'No'}" : "{}"));
      payments.run();
    }
    payments.ask(id);

    assertThat(refunds(id)).containsExactly((long) PIZZA);
    assertThat(dutch.ledger().at("/totals/grossPence").asInt(-1)).isZero();
    assertThat(dutch.ledger().path("ways")).isEmpty();
    assertNoIssues();
  }

  @Test
  void a_payment_that_crosses_the_switch_to_the_door_is_refunded() {
    String id = dutch.order("COLLECTION", "ONLINE");
    payments.run();
    payments.provider().payAtOnce(payments.statement(id).checkoutId());

    frontEnd.cluster().make(new PayAtDoor(id, PaymentMethod.CASH, frontEnd.nowMillis()));
    payments.run();

    assertThat(refunds(id)).containsExactly((long) PIZZA);
    assertThat(dutch.read(id).path("toCollectPence").asInt()).isEqualTo(PIZZA);
  }

  @Test
  void a_cheaper_dish_in_place_of_a_removed_one_refunds_the_difference() {
    String id = chargedAtOnce();
    dutch.shop.work(id, "accept");
    done(dutch.addBeer(id));
    done(dutch.send(id, "shorten", "{'lines':[{'line':0,'quantity':0}]}"));

    dutch.shop.work(id, "prepare", "ready");
    payments.run();

    assertThat(refunds(id)).containsExactly((long) PIZZA - BEER);
    assertThat(dutch.read(id).path("paid").asBoolean()).isTrue();
    assertNoIssues();
  }

  @Test
  void a_card_gives_only_what_was_approved_and_the_rest_is_paid_and_refunded_by_hand() {
    String id = dutch.order("COLLECTION", "ONLINE");
    payments.run();
    payments.provider().pay(payments.statement(id).checkoutId());
    payments.ask(id);
    dutch.shop.work(id, "accept");

    assertThat(done(dutch.addBeer(id)).path("toCollectPence").asInt()).isEqualTo(BEER);
    dutch.shop.work(id, "prepare", "ready");
    payments.run();
    JsonNode order =
        done(dutch.send(id, "collect", "{'payments':[{'method':'CASH','pence':448}]}"));

    assertThat(payments.statement(id).takenPence()).isEqualTo(PIZZA);
    assertThat(parts(order.path("payments"))).isEqualTo("ONLINE 1182, CASH 448");
    assertNoIssues();
    done(dutch.send(id, "refunds", "{'reason':'Cold'}"));
    payments.run();

    assertThat(refunds(id)).containsExactly((long) PIZZA);
    assertThat(dutch.ledger().path("ways")).isEmpty();
    assertThat(dutch.ledger().at("/totals/grossPence").asInt(-1)).isZero();
  }

  /** Seed 9443424. The refund has counted towards the removal, so it does not count again. */
  @Test
  void a_dish_that_is_added_after_a_refund_and_a_removal_is_due_in_full() {
    ObjectNode basket =
        dutch.shop.basket(dutch.pizza).put("service", "COLLECTION").put("postcode", "1012 AB");
    ((ObjectNode) basket.at("/lines/0")).put("quantity", 2);
    String id =
        chargedAtOnce(
            done(dutch.shop.order("ann", basket.put("paymentMethod", "ONLINE")))
                .path("id")
                .asText());
    dutch.shop.work(id, "accept", "prepare", "ready");
    payments.run();
    done(dutch.send(id, "refunds", "{'pence':200,'reason':'Cold'}"));

    List<RemainingQuantity> left = List.of(new RemainingQuantity(0, 1));
    frontEnd.cluster().make(new RemoveOrderItems(id, left, null, frontEnd.nowMillis()));
    payments.run();

    assertThat(done(dutch.addBeer(id)).path("toCollectPence").asInt()).isEqualTo(BEER);
    done(dutch.send(id, "collect", "{'payments':[{'method':'CASH','pence':448}]}"));

    assertThat(refunds(id)).containsExactly(200L, PIZZA - 200L);
    assertThat(parts(dutch.ledger().path("ways"))).contains("ONLINE 1182", "CASH 448");
    assertThat(dutch.ledger().at("/totals/grossPence").asInt()).isEqualTo(PIZZA + BEER);
    assertNoIssues();
  }

  private String chargedAtOnce() {
    return chargedAtOnce(dutch.order("COLLECTION", "ONLINE"));
  }

  private String chargedAtOnce(String id) {
    payments.run();
    assertThat(payments.provider().payAtOnce(payments.statement(id).checkoutId())).isTrue();
    payments.ask(id);
    return id;
  }

  private List<Long> refunds(String id) {
    return payments.statement(id).refunds().stream().map(ProviderStatus.Refunded::pence).toList();
  }

  private void assertNoIssues() {
    assertThat(dutch.shop.get("/money-cases").path("items")).isEmpty();
  }
}
