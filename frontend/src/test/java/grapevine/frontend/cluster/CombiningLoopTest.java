package grapevine.frontend.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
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
  private final CombiningLoop turns =
      new CombiningLoop(
          "turns-test",
          new CombiningLoop.Loop() {
            @Override
            public long turn(List<Runnable> inputs) {
              if (inputs.isEmpty()) {
                emptyTurns.incrementAndGet();
              }
              inputs.forEach(Runnable::run);
              return System.nanoTime() + waitNanos;
            }

            @Override
            public boolean isCrowded() {
              return isCrowded;
            }

            @Override
            public void ended(Optional<Throwable> defect) {
              end.set(defect);
            }
          });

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
    AtomicReference<String> handler = new AtomicReference<>();
    for (int i = 0; i < 3; i++) {
      assertThat(turns.offer(() -> handler.set(Thread.currentThread().getName()))).isTrue();
    }
    assertThat(turns.waiting()).isEqualTo(2);
    turns.start();
    await().until(() -> handler.get().equals("turns-test"));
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
    turns.start();
    List<Thread> senders = new ArrayList<>();
    for (int i = 0; i < threads; i++) {
      int sender = i;
      senders.add(
          new Thread(
              () -> {
                for (int n = 0; n < each; n++) {
                  int number = n;
                  turns.offerPatiently(() -> disorder[0] += handled[sender]++ == number ? 0 : 1);
                }
              }));
    }
    senders.forEach(Thread::start);
    for (Thread sender : senders) {
      sender.join();
    }
    await().until(() -> turns.waiting() == 0);
    turns.close();
    assertThat(handled).containsOnly(each);
    assertThat(disorder).containsExactly(0);
  }

  @Test
  void a_turn_comes_when_it_is_due_without_an_input() {
    waitNanos = TimeUnit.MILLISECONDS.toNanos(1);
    turns.start();
    await().until(() -> emptyTurns.get() > 3);
  }

  @Test
  void a_sleeping_loop_notices_that_the_next_turn_is_due_earlier() {
    turns.start();
    await().until(() -> emptyTurns.get() == 1);
    waitNanos = TimeUnit.MILLISECONDS.toNanos(1);
    assertThat(turns.offer(() -> {})).isTrue();
    await().until(() -> emptyTurns.get() > 1);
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
    await().until(() -> end.get() != null);
    assertThat(end.get()).contains(defect);
    assertThat(turns.offer(() -> {})).isFalse();
  }
}
