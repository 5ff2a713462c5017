package grapevine.benchmark.load;

/** Decides when requests are due. Guarded by the loop's lock. */
interface Pace {
  /** No request is due now. */
  long NOTHING = Long.MIN_VALUE;

  /** Takes the next due request: returns its due time, or {@link #NOTHING} if none is due yet. */
  long takeDue(long nowNanos, int outstanding);

  /** Whether no more requests will be due. */
  boolean isOver(long nowNanos);
}
