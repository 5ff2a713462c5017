package grapevine.frontend.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class OutboxBacklogTest {
  @Test
  void a_report_counts_until_the_next_one_is_overdue() {
    OutboxBacklog backlog = new OutboxBacklog();

    backlog.heard(800, 0);

    assertThat(backlog.nanos(OutboxBacklog.EXPIRY_NANOS)).isEqualTo(800_000_000);
    assertThat(backlog.nanos(2 * OutboxBacklog.EXPIRY_NANOS)).isZero();
  }
}
