package grapevine.benchmark.evening;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.common.Json;
import grapevine.ordering.orders.DeliverTo;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RetentionRunTest {
  private static final DeliverTo ERASED = new DeliverTo("Erased", "Erased", null, null);

  @Test
  void an_order_counts_as_erased_only_if_it_has_lost_its_customer_and_kept_its_total() {
    JsonNode before = order(OrderLifecycle.DOOR, 500);
    DeliverTo withPhone = new DeliverTo("Erased", "Erased", null, OrderLifecycle.DOOR.phone());

    assertThat(RetentionRun.isErased(before, order(ERASED, 500))).isTrue();
    assertThat(RetentionRun.isErased(before, order(withPhone, 500))).isFalse();
    assertThat(RetentionRun.isErased(before, order(ERASED, 0))).isFalse();
    assertThat(RetentionRun.isErased(order(ERASED, 500), order(ERASED, 500))).isFalse();
  }

  private static JsonNode order(DeliverTo to, int pence) {
    return Json.mapper().valueToTree(Map.of("deliverTo", to, "totalPence", pence));
  }
}
