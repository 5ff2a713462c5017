package grapevine.ordering.takings;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.Json;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class SharesTest {
  @Test
  void the_computed_amounts_are_written_in_the_same_order_in_every_run() {
    assertThat(Json.text(Shares.ZERO))
        .startsWith("{\"orders\":0,\"deliveries\":0,")
        .endsWith("},\"balancePence\":0,\"operatorPence\":0,\"restaurantPence\":0}");
  }
}
