package grapevine.frontend.http;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.StandingDelay;
import grapevine.common.time.VirtualTime;
import grapevine.frontend.http.AdmissionControl.Verdict;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Queue;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Runs the admission control between a model of the sockets and a model of the cluster, in virtual
 * time. The callers never back off, and refusals and lookups cost time too. The costs are about
 * those of nine members that share two slow cores with their front end.
 */
@NullMarked
class FloodOfOrdersTest {
  private static final Reply CREATED = Reply.json(201, Map.of());

  private static final int CLUSTER_ORDERS_A_SECOND = 160;
  private static final int CLUSTER_MICROS_OF_ORDER = 1_000_000 / CLUSTER_ORDERS_A_SECOND;
  private static final int CLUSTER_MICROS_OF_LOOKUP = CLUSTER_MICROS_OF_ORDER / 2;
  private static final long CALLER_TIMEOUT_NANOS = 5_000_000_000L;
  private static final int STEP_MICROS = 100;

  private record Call(long sentNanos, long admittedNanos, boolean isLookup) {
    int clusterMicros() {
      return isLookup ? CLUSTER_MICROS_OF_LOOKUP : CLUSTER_MICROS_OF_ORDER;
    }
  }

  private final VirtualTime time = new VirtualTime();
  private final StandingDelay turns = new StandingDelay();
  private final AdmissionControl admission =
      new AdmissionControl(time, () -> socketWaitNanos() / 1e9, () -> 0);
  // When each waiting request was sent.
  private final Queue<Long> inSockets = new ArrayDeque<>();
  private final Queue<Call> inCluster = new ArrayDeque<>();
  private int connections = 1_000;
  private int microsOfRefusal;
  private int microsOfCall = 3_000;
  private int leftInTurn;
  private long turnBeganNanos;
  private long frontEndBusyMicros;
  private long clusterWorkedMicros;
  private long lastOrder;
  private int placed;
  private int placedTooLate;
  private int refused;

  @Test
  void lookups_for_refused_orders_do_not_take_the_cluster_from_admitted_ones() {
    microsOfCall = 0;
    offer(150, 15);

    assertThat(offer(1_600, 15)).isGreaterThan(0.8 * CLUSTER_ORDERS_A_SECOND);
  }

  @ParameterizedTest
  @CsvSource({"400, 1000", "1000, 500", "1000, 1000"})
  void a_front_end_that_cannot_refuse_fast_enough_keeps_its_rate_of_orders(
      int openConnections, int refusalMicros) {
    connections = openConnections;
    microsOfRefusal = refusalMicros;
    offer(150, 15);
    offer(0, 4);

    assertThat(offer(1_600, 15)).isGreaterThan(0.8 * CLUSTER_ORDERS_A_SECOND);
    assertThat(offer(1_600, 60)).isGreaterThan(0.8 * CLUSTER_ORDERS_A_SECOND);
  }

  @Test
  void a_front_end_that_is_slow_with_admitted_orders_refuses_some_until_its_sockets_are_in_time() {
    microsOfCall = 12_000;
    offer(150, 60);

    assertThat(refused).isPositive();
    assertThat(inSockets).hasSizeLessThan(2 * 150);
  }

  @Test
  void a_slow_front_end_places_hardly_any_order_whose_caller_has_given_up() {
    microsOfCall = 7_000;
    microsOfRefusal = 800;
    offer(120, 15);
    offer(0, 4);

    assertThat(offer(1_400, 15)).isGreaterThan(0.6 * 1_000_000 / microsOfCall);
    assertThat(placedTooLate).isLessThan(placed / 100);
  }

  @Test
  void a_takeaways_orders_are_not_refused_by_a_front_end_that_is_a_hundred_times_slower() {
    microsOfCall = 300_000;
    offer(3, 60);

    assertThat(placed).isGreaterThan(170);
    assertThat(refused).isZero();
  }

  /** Returns how many orders were placed in a second. */
  private double offer(int perSecond, int seconds) {
    int placedBefore = placed;
    for (long micros = 0; micros < seconds * 1_000_000L; micros += STEP_MICROS) {
      time.advance(Duration.ofNanos(STEP_MICROS * 1_000));
      boolean isDue = micros * perSecond % 1_000_000 < (long) STEP_MICROS * perSecond;
      if (isDue && inSockets.size() + inCluster.size() < connections) {
        inSockets.add(time.nanos());
      }
      stepFrontEnd();
      stepCluster();
    }
    return (double) (placed - placedBefore) / seconds;
  }

  private long socketWaitNanos() {
    return turns.nanosDuring(turnBeganNanos, time.nanos());
  }

  /** As in {@link TimedConnector}, a turn reads all requests that were waiting when it began. */
  private void stepFrontEnd() {
    frontEndBusyMicros = Math.max(0, frontEndBusyMicros - STEP_MICROS);
    if (frontEndBusyMicros > 0) {
      return;
    }
    if (leftInTurn == 0) {
      turns.record(turnBeganNanos, time.nanos());
      turnBeganNanos = time.nanos();
      leftInTurn = inSockets.size();
    }
    if (leftInTurn > 0) {
      leftInTurn--;
      read(inSockets.remove());
    }
  }

  private void read(long sentNanos) {
    Verdict verdict = admission.enterOrder(++lastOrder, "");
    refused += verdict == Verdict.ADMITTED ? 0 : 1;
    if (verdict == Verdict.REFUSED) {
      frontEndBusyMicros = microsOfRefusal;
    } else {
      frontEndBusyMicros = microsOfCall;
      inCluster.add(new Call(sentNanos, time.nanos(), verdict == Verdict.LOOK_UP_ONLY));
    }
  }

  private void stepCluster() {
    Call first = inCluster.peek();
    if (first == null) {
      return;
    }
    clusterWorkedMicros += STEP_MICROS;
    if (clusterWorkedMicros >= first.clusterMicros()) {
      clusterWorkedMicros -= first.clusterMicros();
      inCluster.remove();
      admission.leave(first.admittedNanos, first.isLookup ? null : CREATED);
      if (!first.isLookup) {
        placed++;
        placedTooLate += time.nanos() - first.sentNanos > CALLER_TIMEOUT_NANOS ? 1 : 0;
      }
    }
  }
}
