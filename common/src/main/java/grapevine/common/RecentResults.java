package grapevine.common;

import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Remembers a few recent results of a pure function, so no result can be stale. It is for functions
 * that take only microseconds, where the bookkeeping of {@link Caches} or the lock of {@link
 * LruMaps} would use up the gain. Each input has one slot, and displaces whatever was there.
 * Thread-safe, if inputs and results never change.
 */
@NullMarked
public final class RecentResults<I, R> {
  private record Result<I, R>(I input, R value) {}

  private final AtomicReferenceArray<@Nullable Result<I, R>> slots;
  private final Function<I, R> function;

  public RecentResults(int resultsMax, Function<I, R> function) {
    this.slots = new AtomicReferenceArray<>(resultsMax);
    this.function = function;
  }

  /** If the function throws, nothing is remembered. */
  public R of(I input) {
    int slot = Math.floorMod(input.hashCode(), slots.length());
    Result<I, R> last = slots.get(slot);
    if (last == null || !input.equals(last.input)) {
      last = new Result<>(input, function.apply(input));
      slots.set(slot, last);
    }
    return last.value;
  }
}
