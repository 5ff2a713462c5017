package grapevine.frontend.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.time.Scheduler;
import grapevine.common.time.TestClock;
import grapevine.common.time.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class CombiningLoopTest {
  private static final long NEVER_NANOS = TimeUnit.HOURS.toNanos(1);

  private final AtomicInteger emptyTurns = new AtomicInteger();
  private final AtomicReference<Optional<Throwable>> end = new AtomicReference<>();
  private volatile long waitNanos = NEVER_NANOS;
  private volatile boolean isCrowded;
  private final VirtualTime time = new VirtualTime();
  private final CombiningLoop.Loop loop =
      new CombiningLoop.Loop() {
        @Override
        public long turn(List<Runnable> inputs) {
          if (inputs.isEmpty()) {
            emptyTurns.incrementAndGet();
          }
          inputs.forEach(Runnable::run);
          return time.nanos() + waitNanos;
        }

        @Override
        public boolean isCrowded() {
          return isCrowded;
        }

        @Override
        public void ended(Optional<Throwable> defect) {
          end.set(defect);
        }
      };
  private final CombiningLoop turns = new CombiningLoop(time.scheduler(), "loop", loop);

  @AfterEach
  void close() {
    turns.close();
  }

  @Test
  void the_thread_that_brings_an_input_handles_it() {
    AtomicReference<Thread> handler = new AtomicReference<>();
    assertThat(turns.offer(() -> handler.set(Thread.currentThread()))).isTrue();
    assertThat(handler).hasValue(Thread.currentThread());
  }

  @Test
  void inputs_of_a_crowded_loop_wait_for_its_own_thread() {
    isCrowded = true;
    for (int i = 0; i < 3; i++) {
      assertThat(turns.offer(() -> {})).isTrue();
    }
    assertThat(turns.waiting()).isEqualTo(2);
    time.runDue();
    assertThat(turns.waiting()).isZero();
  }

  @Test
  void an_input_that_comes_during_a_turn_is_handled_after_it() {
    List<String> order = new ArrayList<>();
    assertThat(
            turns.offer(
                () -> {
                  assertThat(turns.offer(() -> order.add("second"))).isTrue();
                  order.add("first");
                }))
        .isTrue();
    assertThat(order).containsExactly("first", "second");
  }

  /** The counts have no locks of their own: two turns at once would lose some. */
  @Test
  void many_threads_inputs_are_handled_once_each_in_order_and_one_at_a_time() throws Exception {
    int threads = 8;
    int each = 20_000;
    int[] handled = new int[threads];
    int[] disorder = new int[1];
    CountDownLatch done = new CountDownLatch(threads * each);
    Scheduler scheduler = TestClock.scheduler("test");
    CombiningLoop real = new CombiningLoop(scheduler, "loop", loop);
    real.start();
    List<Thread> senders = new ArrayList<>();
    for (int i = 0; i < threads; i++) {
      int sender = i;
      senders.add(
          new Thread(
              () -> {
                for (int n = 0; n < each; n++) {
                  int number = n;
                  real.offerPatiently(
                      () -> {
                        disorder[0] += handled[sender]++ == number ? 0 : 1;
                        done.countDown();
                      });
                }
              }));
    }
    senders.forEach(Thread::start);
    for (Thread sender : senders) {
      sender.join();
    }
    done.await();
    real.close();
    scheduler.close();
    assertThat(handled).containsOnly(each);
    assertThat(disorder).containsExactly(0);
  }

  @Test
  void a_turn_comes_when_it_is_due_without_an_input() {
    waitNanos = TimeUnit.MILLISECONDS.toNanos(1);
    turns.start();
    time.advance(Duration.ofMillis(3));
    assertThat(emptyTurns).hasValue(4);
  }

  @Test
  void a_sleeping_loop_notices_that_the_next_turn_is_due_earlier() {
    turns.start();
    time.runDue();
    waitNanos = TimeUnit.MILLISECONDS.toNanos(1);
    assertThat(turns.offer(() -> {})).isTrue();
    time.runDue();
    emptyTurns.set(0);
    time.advance(Duration.ofMillis(1));
    assertThat(emptyTurns).hasValue(1);
  }

  @Test
  void a_defect_ends_the_loop_and_is_told() {
    IllegalStateException defect = new IllegalStateException("a bug");
    turns.start();
    assertThat(
            turns.offer(
                () -> {
                  throw defect;
                }))
        .isTrue();

    assertThat(end.get()).contains(defect);
    assertThat(turns.offer(() -> {})).isFalse();
  }
}
