package grapevine.frontend.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;

class WorkerPoolTest {
  private final AtomicLong nanos = new AtomicLong();
  private final WorkerPool thread = new WorkerPool("test", 1, 100, nanos::get);
  private final CompletableFuture<Void> gate = new CompletableFuture<>();
  private final List<Integer> done = new ArrayList<>();

  @Test
  void work_is_done_in_the_order_in_which_it_came() {
    CompletableFuture<Void> first = thread.run(gate::join);
    List<CompletableFuture<Boolean>> waiting = new ArrayList<>();
    for (int i = 0; i < 60; i++) {
      int number = i;
      waiting.add(thread.run(() -> done.add(number)));
    }
    gate.complete(null);
    first.join();
    waiting.forEach(CompletableFuture::join);
    assertThat(done).hasSize(60).isSorted();
  }

  @Test
  void a_thread_that_gives_way_pauses_in_proportion_to_its_work_but_only_while_others_wait() {
    AtomicBoolean areOthersWaiting = new AtomicBoolean();
    List<Duration> pauses = new ArrayList<>();
    WorkerPool polite =
        new WorkerPool(
            "test",
            1,
            9,
            nanos::get,
            areOthersWaiting::get,
            pause -> pauses.add(Duration.ofNanos(pause)));
    BiConsumer<Integer, Boolean> work =
        (millis, isBusy) ->
            polite
                .run(
                    () -> {
                      areOthersWaiting.set(isBusy);
                      return nanos.addAndGet(Duration.ofMillis(millis).toNanos());
                    })
                .join();

    work.accept(50, false);
    work.accept(100, true);
    work.accept(5_000, true);
    work.accept(0, false);

    assertThat(pauses).containsExactly(Duration.ofMillis(400), Duration.ofSeconds(1));
  }

  @Test
  void work_that_nobody_waits_for_any_more_is_refused() {
    CompletableFuture<Void> begun = new CompletableFuture<>();
    CompletableFuture<Void> first =
        thread.run(
            () -> {
              begun.complete(null);
              return gate.join();
            });
    begun.join();
    CompletableFuture<Boolean> late = thread.run(() -> done.add(1));
    nanos.addAndGet(WorkerPool.WAIT_MAX_NANOS + 1);
    CompletableFuture<Boolean> fresh = thread.run(() -> done.add(2));
    gate.complete(null);
    first.join();
    assertThat(fresh.join()).isTrue();
    assertThatThrownBy(late::join).hasMessageContaining("OVERLOADED");
    assertThat(done).containsExactly(2);
  }
}
