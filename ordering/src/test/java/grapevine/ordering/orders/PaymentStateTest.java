package grapevine.ordering.orders;

import static grapevine.ordering.migration.ReleasedPaymentSync.orderState;
import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.Hash128;
import grapevine.common.Json;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.Operation;
import grapevine.ordering.migration.ReleasedPaymentSync;
import grapevine.ordering.payments.Payment;
import grapevine.ordering.payments.PaymentMethod;
import grapevine.ordering.state.OperationRow;
import grapevine.protocol.CallId;
import grapevine.protocol.Payload;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What follows from an order's rows for its money, one rule a test. */
class PaymentStateTest {
  private static final String ORDER = DerivedIds.orderId(new Hash128(1, 2));
  private static final PaymentState ONLINE = new PaymentState(true, null, 0, null, 0);
  private static final PayAtDoor CASH = new PayAtDoor(ORDER, PaymentMethod.CASH, 7);
  private static final PayAtDoor CARD = new PayAtDoor(ORDER, PaymentMethod.CARD_AT_DOOR, 8);

  @Test
  void an_order_for_the_door_needs_no_book() {
    assertThat(PaymentState.NOT_ONLINE.isHidden()).isFalse();
    assertThat(isBehind(PaymentState.NOT_ONLINE, OrderStatus.READY)).isFalse();
  }

  @Test
  void only_a_hold_shows_an_online_order_and_an_end_does_not() {
    assertThat(List.of(ONLINE, booked(null, 5L), booked(5L, null)))
        .extracting(paying -> paying.status() + (paying.isHidden() ? ", hidden" : ""))
        .containsExactly("awaiting payment, hidden", "expired, hidden", "placed");
  }

  @Test
  void paying_at_the_door_wins_over_a_hold_and_over_the_end() {
    for (PaymentState paying : List.of(booked(5L, null), booked(null, 5L))) {
      assertThat(after(paying, CASH).status()).isEqualTo(OrderStatus.PLACED);
      assertThat(orderState(after(paying, CASH), OrderStatus.READY))
          .isEqualTo(ReleasedPaymentSync.AT_DOOR);
    }
  }

  @Test
  void the_first_choice_counts_in_any_sequence() {
    assertThat(after(after(ONLINE, CARD), CASH))
        .isEqualTo(after(after(ONLINE, CASH), CARD))
        .isEqualTo(after(ONLINE, CASH));
  }

  @Test
  void the_book_follows_when_the_order_is_ready_or_lost() {
    assertThat(isBehind(ONLINE, OrderStatus.AWAITING_PAYMENT)).isTrue();
    assertThat(
            Stream.of(OrderStatus.values()).filter(status -> !isBehind(booked(5L, null), status)))
        .containsExactly(
            OrderStatus.AWAITING_PAYMENT,
            OrderStatus.PLACED,
            OrderStatus.ACCEPTED,
            OrderStatus.PREPARING);
  }

  @Test
  void a_shortening_concerns_the_book_only_when_the_order_is_ready() {
    PaymentState held = booked(5L, null);
    PaymentState shortened = after(held, new RemoveOrderItems(ORDER, List.of(), null, 9));
    assertThat(isBehind(shortened, OrderStatus.PREPARING)).isFalse();
    assertThat(orderState(shortened, OrderStatus.READY))
        .isNotEqualTo(orderState(held, OrderStatus.READY));
    assertThat(orderState(held, OrderStatus.COMPLETED))
        .isEqualTo(orderState(held, OrderStatus.READY));
  }

  @Test
  void another_record_of_a_ready_order_concerns_the_book_if_its_total_differs() {
    assertThat(orderState(PaymentState.of(placed(900)), OrderStatus.READY))
        .isNotEqualTo(orderState(PaymentState.of(placed(1000)), OrderStatus.READY));
  }

  private static boolean isBehind(PaymentState paying, OrderStatus status) {
    return paying.isBehind(status, List.of());
  }

  private static PlaceOrder placed(long totalPence) {
    return Json.read(
"""
{"op": "place-order", "lines": [], "placedAtMillis": 1, "subtotalPence": %d, "discountPence": 0, "deliveryFeePence": 0,
 "serviceFeePence": 0, "tipPence": 0, "totalPence": %d, "billing": {"method": "ONLINE"}}
"""
            .formatted(totalPence, totalPence),
        PlaceOrder.class);
  }

  private static PaymentState booked(Long heldAtMillis, Long endedAtMillis) {
    return new PaymentState(
        true,
        new Payment(
            ORDER,
            "r",
            null,
            null,
            heldAtMillis,
            endedAtMillis,
            null,
            List.of(),
            0,
            null,
            null,
            null),
        1,
        null,
        0);
  }

  private static PaymentState after(PaymentState paying, Operation event) {
    return paying.after(
        event,
        new OperationRow(1, new CallId(1, 2), null, 1, 0, Payload.of(Json.bytes(event)), null));
  }
}
