package grapevine.ordering.orders;

import static grapevine.ordering.orders.OrderStatus.ACCEPTED;
import static grapevine.ordering.orders.OrderStatus.CANCELLED_BY_CUSTOMER;
import static grapevine.ordering.orders.OrderStatus.CANCELLED_BY_RESTAURANT;
import static grapevine.ordering.orders.OrderStatus.COMPLETED;
import static grapevine.ordering.orders.OrderStatus.DELIVERY_FAILED;
import static grapevine.ordering.orders.OrderStatus.EXPIRED;
import static grapevine.ordering.orders.OrderStatus.OUT_FOR_DELIVERY;
import static grapevine.ordering.orders.OrderStatus.PLACED;
import static grapevine.ordering.orders.OrderStatus.PREPARING;
import static grapevine.ordering.orders.OrderStatus.READY;
import static grapevine.ordering.orders.OrderStatus.REJECTED;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class OrderStatusTest {
  @Test
  void the_ranks_are_those_that_stored_logs_rely_on() {
    assertThat(OrderStatus.values())
        .containsExactly(
            OrderStatus.AWAITING_PAYMENT,
            PLACED,
            ACCEPTED,
            EXPIRED,
            REJECTED,
            CANCELLED_BY_CUSTOMER,
            PREPARING,
            READY,
            CANCELLED_BY_RESTAURANT,
            OUT_FOR_DELIVERY,
            DELIVERY_FAILED,
            COMPLETED,
            OrderStatus.CANCELLED_BY_OPERATOR);
  }

  @Test
  void join_is_commutative_associative_idempotent_and_never_falls() {
    for (OrderStatus a : OrderStatus.values()) {
      assertThat(a.join(a)).isEqualTo(a);
      for (OrderStatus b : OrderStatus.values()) {
        assertThat(a.join(b)).isEqualTo(b.join(a)).isGreaterThanOrEqualTo(a);
        for (OrderStatus c : OrderStatus.values()) {
          assertThat(a.join(b).join(c)).isEqualTo(a.join(b.join(c)));
        }
      }
    }
  }

  @Test
  void a_cancel_beats_a_concurrent_accept_and_a_started_kitchen_beats_a_concurrent_cancel() {
    assertThat(CANCELLED_BY_CUSTOMER.join(ACCEPTED)).isEqualTo(CANCELLED_BY_CUSTOMER);
    assertThat(CANCELLED_BY_CUSTOMER.join(PREPARING)).isEqualTo(PREPARING);
  }

  @Test
  void clients_see_one_kind_of_cancelled() {
    assertThat(CANCELLED_BY_CUSTOMER.publicName()).isEqualTo("CANCELLED");
    assertThat(CANCELLED_BY_RESTAURANT.publicName()).isEqualTo("CANCELLED");
    assertThat(OUT_FOR_DELIVERY.publicName()).isEqualTo("OUT_FOR_DELIVERY");
  }
}
