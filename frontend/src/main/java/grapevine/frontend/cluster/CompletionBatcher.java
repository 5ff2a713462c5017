package grapevine.frontend.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/**
 * Collects the futures that one iteration of the event loop completes and passes them to the
 * executor in batches, because waking a thread costs more than completing one call. Used only by
 * the loop's thread.
 */
final class CompletionBatcher {
  /** A larger group would delay the last answers in it. */
  private static final int HANDED_OVER_MAX = 16;

  private final Executor executor;
  private List<Runnable> waiting = new ArrayList<>();

  CompletionBatcher(Executor executor) {
    this.executor = executor;
  }

  <T> void add(CompletableFuture<T> future, T value) {
    waiting.add(() -> future.complete(value));
    if (waiting.size() == HANDED_OVER_MAX) {
      handOver();
    }
  }

  void handOver() {
    if (waiting.isEmpty()) {
      return;
    }
    List<Runnable> ready = waiting;
    waiting = new ArrayList<>();
    Runnable completeAll = () -> ready.forEach(Runnable::run);
    try {
      executor.execute(completeAll);
    } catch (RejectedExecutionException e) {
      completeAll.run(); // the executor has stopped already
    }
  }
}
