package grapevine.replica.loop;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.metrics.ProcessMetrics;
import grapevine.common.time.VirtualTime;
import grapevine.protocol.Payload;
import grapevine.protocol.ReplicaStatus;
import grapevine.replica.input.InFlightCalls;
import grapevine.replica.input.InputQueue;
import grapevine.replica.status.OverloadDetector;
import grapevine.replica.status.ReplicaMetrics;
import org.junit.jupiter.api.Test;

/** The bounds of the queue before the readers, which never begin to read here. */
class QueryReadersTest {
  private static final InFlightCalls.Origin ORIGIN = new InFlightCalls.Origin(null, 1, 0, 0);

  private final VirtualTime time = new VirtualTime();
  private final QueryReaders readers =
      new QueryReaders(
          "rm1",
          () -> null,
          new ReplicaMetrics(new ProcessMetrics(), time),
          InputQueue.CALL_WAIT_NANOS_MAX,
          time);

  @Test
  void a_full_queue_takes_no_more() {
    for (int i = 0; i < QueryReaders.WAITING_MAX; i++) {
      assertThat(readers.offer(ORIGIN, Payload.EMPTY)).isTrue();
    }
    assertThat(readers.offer(ORIGIN, Payload.EMPTY)).isFalse();
  }

  @Test
  void queries_that_nobody_takes_are_an_overload() {
    assertThat(readers.status(time.nanos())).isEqualTo(ReplicaStatus.ACTIVE);
    assertThat(readers.offer(ORIGIN, Payload.EMPTY)).isTrue();
    long later = time.nanos() + 2 * OverloadDetector.OVERLOADED_NANOS;
    assertThat(readers.status(later)).isEqualTo(ReplicaStatus.OVERLOADED);
  }
}
