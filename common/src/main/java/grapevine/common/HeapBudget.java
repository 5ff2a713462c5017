package grapevine.common;

import org.jspecify.annotations.NullMarked;

/**
 * Scales the limits of caches and queues to the heap. {@code grapevine serve} gets a heap that
 * follows its machine's memory. Separate processes have fixed heaps, and keep the usual limits.
 */
@NullMarked
public final class HeapBudget {
  /** The heap for which the usual limits of a replica manager and a front end are made. */
  private static final long USUAL_HEAP_BYTES = 768L << 20;

  private static volatile long heapBytes = USUAL_HEAP_BYTES;

  private HeapBudget() {}

  /** Call this before any cache is made. */
  public static void followHeap() {
    heapBytes = Runtime.getRuntime().maxMemory();
  }

  public static long scale(long usualLimit) {
    return scale(usualLimit, heapBytes);
  }

  static long scale(long usualLimit, long heapBytes) {
    return (long) ((double) heapBytes / USUAL_HEAP_BYTES * usualLimit);
  }

  /** For a limit that other things than memory bound too, such as open files. */
  public static int scaleDown(int usualLimit) {
    return (int) Math.min(usualLimit, scale(usualLimit));
  }
}
