package grapevine.faults;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.common.Json;
import grapevine.standin.Payment;
import grapevine.standin.Payment.Refund;
import grapevine.standin.Payment.State;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** Each kind of wrong is put into a ledger, and the judge must find just that. */
class PaymentReconcilerTest {
  private static final long PRICE = 2_000;
  private static final String GOOD = "0 twice, 0 lost, 0 kept without food";
  private static final String TWICE = "1 twice, 0 lost, 0 kept without food";
  private static final String LOST = "0 twice, 1 lost, 0 kept without food";
  private static final String KEPT = "0 twice, 0 lost, 1 kept without food";

  private static final ObservedPayment SERVED =
      new ObservedPayment("o", "COMPLETED", PRICE, true, 0, Map.of());
  private static final ObservedPayment SHORTENED =
      new ObservedPayment("o", "COMPLETED", 1_500, true, 0, Map.of());
  private static final ObservedPayment AT_DOOR =
      new ObservedPayment("o", "COMPLETED", PRICE, false, PRICE, Map.of());
  private static final ObservedPayment REJECTED =
      new ObservedPayment("o", "REJECTED", PRICE, true, 0, Map.of());
  private static final ObservedPayment REFUNDED =
      new ObservedPayment("o", "COMPLETED", PRICE, true, 0, Map.of("r", 100L));

  private static final Payment HELD = payment(State.HELD, 0);
  private static final Payment RELEASED = payment(State.CANCELLED, 0);
  private static final Payment UNUSED = payment(State.OPEN, 0);

  private boolean hadPartitions;

  @Test
  void a_right_ledger_has_no_finding() {
    assertThat(verdict(SERVED, UNUSED, taken(PRICE))).isEqualTo("1 paid, " + GOOD);
    assertThat(verdict(SHORTENED, taken(1_500))).endsWith(GOOD);
    assertThat(verdict(AT_DOOR, RELEASED)).isEqualTo("0 paid, " + GOOD);
    assertThat(verdict(REJECTED, RELEASED)).endsWith(GOOD);
    assertThat(verdict(REJECTED, taken(PRICE, refund("auto-1", PRICE)))).endsWith(GOOD);
    assertThat(verdict(REFUNDED, taken(PRICE, refund("r", 100)))).endsWith(GOOD);
  }

  @Test
  void a_second_payment_is_twice_even_if_it_was_released() {
    assertThat(verdict(SERVED, taken(PRICE), taken(PRICE))).endsWith(TWICE);
    assertThat(verdict(SERVED, taken(PRICE), RELEASED)).endsWith(TWICE);
  }

  @Test
  void more_than_the_price_is_twice() {
    assertThat(verdict(SHORTENED, taken(PRICE))).endsWith(TWICE);
    assertThat(verdict(AT_DOOR, taken(PRICE))).endsWith(TWICE);
    assertThat(verdict(AT_DOOR, HELD)).endsWith(TWICE);
  }

  @Test
  void a_doubled_refund_is_twice_under_any_id() {
    assertThat(verdict(REFUNDED, taken(PRICE, refund("r", 100), refund("r", 100)))).endsWith(TWICE);
    assertThat(verdict(REFUNDED, taken(PRICE, refund("r", 100), refund("s", 100)))).endsWith(TWICE);
  }

  @Test
  void a_payment_or_refund_that_stripe_lacks_is_lost() {
    assertThat(verdict(REJECTED, UNUSED)).endsWith(LOST);
    assertThat(verdict(REFUNDED, taken(PRICE))).endsWith(LOST);
    assertThat(verdict(REFUNDED, taken(PRICE, refund("r", 99)))).endsWith(LOST);
  }

  @Test
  void food_without_money_is_lost_unless_the_order_says_so() {
    assertThat(verdict(SERVED, RELEASED)).endsWith(LOST);
    assertThat(verdict(SERVED, HELD)).endsWith(LOST);
    assertThat(verdict(SERVED, taken(PRICE - 1))).endsWith(LOST);
    assertThat(verdict(SERVED, order -> order.put("unpaidPence", PRICE), RELEASED)).endsWith(GOOD);
  }

  @Test
  void money_goes_back_after_a_switch_to_the_door_only_in_a_partition_and_with_the_debt_shown() {
    ObservedPayment switched = new ObservedPayment("o", "COMPLETED", PRICE, false, 0, Map.of());
    Payment returned = taken(PRICE, refund("auto-1", PRICE));
    UnaryOperator<ObjectNode> unpaid = order -> order.put("unpaidPence", PRICE);

    assertThat(verdict(switched, unpaid, returned)).endsWith(TWICE);
    hadPartitions = true;
    assertThat(verdict(switched, unpaid, returned)).endsWith(GOOD);
    assertThat(verdict(switched, returned)).endsWith(LOST);
    assertThat(verdict(SERVED, unpaid, returned)).endsWith(TWICE);
  }

  @Test
  void a_payment_that_was_charged_at_once_gets_back_exactly_what_the_order_is_not_worth() {
    Refund dish = refund("auto-1", 500);
    Refund all = refund("auto-1", PRICE);
    assertThat(verdict(SHORTENED, byIdeal(dish))).endsWith(GOOD);
    assertThat(verdict(AT_DOOR, byIdeal(all))).endsWith(GOOD);
    assertThat(verdict(REJECTED, byIdeal(all))).endsWith(GOOD);

    assertThat(verdict(SHORTENED, byIdeal())).endsWith(TWICE);
    assertThat(verdict(AT_DOOR, byIdeal())).endsWith(TWICE);
    assertThat(verdict(REJECTED, byIdeal(dish))).endsWith(KEPT);
    Payment doubled = byIdeal(dish, refund("auto-2", 500));
    assertThat(verdict(SHORTENED, order -> order.put("unpaidPence", 500), doubled)).endsWith(TWICE);
  }

  @Test
  void what_is_missing_from_the_order_is_lost() {
    Payment right = taken(PRICE, refund("r", 100));
    assertThat(verdict(REFUNDED, order -> null, right)).endsWith(LOST);
    assertThat(verdict(REFUNDED, order -> order.put("status", "READY"), right)).endsWith(LOST);
    assertThat(verdict(REFUNDED, order -> order.put("totalPence", 1), right)).endsWith(LOST);
    assertThat(verdict(REFUNDED, without("online"), right)).endsWith(LOST);
    assertThat(verdict(REFUNDED, without("refunds"), right)).endsWith(LOST);
  }

  @Test
  void money_for_an_order_that_came_to_nothing_is_kept_without_food() {
    assertThat(verdict(REJECTED, HELD)).endsWith(KEPT);
    assertThat(verdict(REJECTED, taken(PRICE))).endsWith(KEPT);
    assertThat(verdict(REJECTED, taken(PRICE, refund("auto-1", PRICE - 1)))).endsWith(KEPT);
    assertThat(new PaymentReconciler(List.of(), List.of(HELD), false).lastLine()).endsWith(KEPT);
  }

  @Test
  void a_run_fails_with_a_finding_a_violation_or_too_few_payments() {
    List<Payment> ledger = List.of(taken(PRICE));
    PaymentReconciler right = new PaymentReconciler(List.of(SERVED), ledger, false);
    PaymentReconciler wrong = new PaymentReconciler(List.of(REJECTED), ledger, false);

    assertThat(new PaymentCheckReport(right, ledger, List.of(), 1).isGood()).isTrue();
    assertThat(new PaymentCheckReport(right, ledger, List.of(), 2).isGood()).isFalse();
    assertThat(new PaymentCheckReport(right, ledger, List.of("refused"), 1).isGood()).isFalse();
    assertThat(new PaymentCheckReport(wrong, ledger, List.of(), 1).isGood()).isFalse();
    assertThat(new PaymentCheckReport(wrong, ledger, List.of(), 1).lines())
        .endsWith("KEPT WITHOUT FOOD o: it is REJECTED, and 2000p are kept", "1 paid, " + KEPT);
  }

  private String verdict(ObservedPayment told, Payment... ledger) {
    return verdict(told, UnaryOperator.identity(), ledger);
  }

  /** The order is read back as it agrees with the ledger, and then changed. */
  private String verdict(
      ObservedPayment told, UnaryOperator<ObjectNode> change, Payment... ledger) {
    ObjectNode order = Json.mapper().createObjectNode();
    order.put("status", told.status()).put("totalPence", told.pricePence());
    ObjectNode book = order.putObject("payment");
    Map<String, Long> refunds = new TreeMap<>();
    for (Payment payment : ledger) {
      if (payment.state() == State.CAPTURED) {
        book.put("online", "TAKEN");
      }
      payment.refunds().forEach(made -> refunds.merge(made.id(), made.pence(), Long::sum));
    }
    refunds.forEach(
        (id, pence) ->
            book.withArray("refunds")
                .addObject()
                .put("id", id)
                .put("pence", pence)
                .put("state", "DONE"));
    PaymentReconciler judge = new PaymentReconciler(List.of(told), List.of(ledger), hadPartitions);
    judge.readBack(told, "fe1", Optional.ofNullable(change.apply(order)));
    return judge.lastLine();
  }

  private static UnaryOperator<ObjectNode> without(String ofPayment) {
    return order -> {
      order.withObjectProperty("payment").remove(ofPayment);
      return order;
    };
  }

  private static Payment taken(long pence, Refund... refunds) {
    return payment(State.CAPTURED, pence, refunds);
  }

  private static Payment byIdeal(Refund... refunds) {
    return new Payment(
        "t", "", UNUSED.terms(), 0, State.CAPTURED, 0L, 0L, PRICE, List.of(refunds), null, "ideal");
  }

  private static Payment payment(State state, long takenPence, Refund... refunds) {
    Map<String, String> metadata = Map.of("grapevine_order", "o");
    var terms =
        new Payment.Terms(
            PRICE, "Food", null, true, null, null, 0, metadata, metadata, "gbp", null, null, null);
    Long paidAt = state == State.OPEN ? null : Long.valueOf(0);
    return new Payment(
        "t", "", terms, 0, state, paidAt, paidAt, takenPence, List.of(refunds), null);
  }

  private static Refund refund(String id, long pence) {
    return new Refund(id, pence, "succeeded", 0, Map.of("grapevine_refund", id));
  }
}
