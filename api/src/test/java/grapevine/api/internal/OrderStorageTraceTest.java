package grapevine.api.internal;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** The trace's line about the copies of an order. */
@NullMarked
class OrderStorageTraceTest {
  private final OrderStorageTrace trace = new OrderStorageTrace();

  @Test
  void an_order_never_shows_fewer_copies_than_before() {
    assertThat(line("o-1", 2)).contains("at 2 replica managers");
    assertThat(line("o-1", 1)).contains("at 2 replica managers");
    assertThat(line("o-2", 1)).contains("at 1 replica manager,");
    assertThat(line("o-1", 3)).contains("at 3 replica managers");
  }

  private String line(String id, int disks) {
    return trace
        .lineOf(JsonNodeFactory.instance.objectNode().put("id", id).put("durability", disks))
        .orElseThrow();
  }
}
