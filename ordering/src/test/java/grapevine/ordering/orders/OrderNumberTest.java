package grapevine.ordering.orders;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import grapevine.common.Hash128;
import grapevine.ordering.DerivedIds;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

class OrderNumberTest {
  private static final int ORDERS = 2_000;

  private static String id(int order) {
    return DerivedIds.orderId(DerivedIds.callId("ann", "key " + order));
  }

  @Test
  void an_order_has_the_same_number_for_ever() {
    assertThat(OrderNumber.of(DerivedIds.orderId(new Hash128(0, 5)))).isEqualTo("DD 000");
    assertThat(OrderNumber.of(DerivedIds.orderId(new Hash128(63_999, 5)))).isEqualTo("XX 999");
    assertThat(OrderNumber.of(DerivedIds.orderId(new Hash128(-1, 5)))).isEqualTo("RX 615");
  }

  @Test
  void a_number_is_two_clear_letters_and_three_digits() {
    for (int order = 0; order < ORDERS; order++) {
      assertThat(OrderNumber.of(id(order))).matches("[DFHKMRWX]{2} [0-9]{3}");
    }
  }

  @Test
  void orders_rarely_share_a_number() {
    Set<String> numbers = new HashSet<>();
    for (int order = 0; order < ORDERS; order++) {
      numbers.add(OrderNumber.of(id(order)));
    }
    assertThat(numbers).hasSizeGreaterThan(ORDERS * 96 / 100);
  }

  @Test
  void a_number_is_understood_as_people_type_it() {
    for (String typed : new String[] {"KD 471", "kd471", " Kd-471 ", "#KD 471", "kd\u2013471"}) {
      assertThat(OrderNumber.parse(typed)).as(typed).contains("KD 471");
    }
    for (String typed : new String[] {"", "471", "KD 47", "KD 4711", "AB 471", "Kidd 471"}) {
      assertThat(OrderNumber.parse(typed)).as(typed).isEmpty();
    }
  }

  @Test
  void only_orders_have_a_number() {
    assertThatThrownBy(() -> OrderNumber.of("dh1-3le-burger"))
        .isInstanceOf(IllegalArgumentException.class);
  }
}
