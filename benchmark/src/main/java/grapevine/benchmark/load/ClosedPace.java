package grapevine.benchmark.load;

/** Closed loop: each connection gets its next request as soon as the last one is answered. */
final class ClosedPace implements Pace {
  private final int connections;
  private final long endNanos;
  private long left;

  /**
   * @param requestsMax ends the loop after this many requests, if the time has not ended it before
   */
  ClosedPace(int connections, long endNanos, long requestsMax) {
    this.connections = connections;
    this.endNanos = endNanos;
    this.left = requestsMax;
  }

  @Override
  public long takeDue(long nowNanos, int outstanding) {
    if (outstanding >= connections || isOver(nowNanos)) {
      return NOTHING;
    }
    left--;
    return nowNanos;
  }

  @Override
  public boolean isOver(long nowNanos) {
    return left == 0 || nowNanos - endNanos >= 0;
  }
}
