package grapevine.protocol;

import java.util.ArrayDeque;

/**
 * Decides which records may be executed (R6a). Clients see a record only after it is executed, so
 * they see only data that is on two disks. A record that this member created waits until enough
 * other members have it on disk. A record received from a different member is on two disks already,
 * so its execution waits only if the cluster must survive the loss of more than one disk.
 *
 * <p>While no other member is available to store records, this replica manager is <em>degraded</em>
 * and executes records without waiting for a second copy.
 */
final class RecordVisibility {
  private static final long NONE = Long.MAX_VALUE;

  private final int degradedAfterTicks;
  private final int tolerated;
  private final MemberId me;
  private final TimestampTable table;
  // The last own record logged in each tick. Confirmed ones are removed from the head.
  private final ArrayDeque<LoggedRecord> unconfirmed = new ArrayDeque<>();
  private long released;
  private long confirmed;
  private long last;
  private boolean isDegraded;
  // Since when another member's record has waited for more disks.
  private long blockedSinceTick = NONE;
  private boolean isBlocked;

  private record LoggedRecord(long n, long tick) {}

  RecordVisibility(
      ReplicaSettings settings,
      MemberId me,
      TimestampTable table,
      DurableState.Timestamps recovered,
      long last) {
    this.degradedAfterTicks = settings.degradedAfterTicks();
    this.tolerated = settings.tolerated();
    this.me = me;
    this.table = table;
    this.released = recovered.released();
    this.confirmed = recovered.confirmed();
    logged(last, 0);
  }

  /** Whether enough disks hold this record to show it. */
  boolean isVisible(MemberId origin, long n) {
    if (origin.equals(me)) {
      return n <= released;
    }
    boolean isVisible = tolerated < 2 || isDegraded || table.countHolding(origin, n) >= tolerated;
    isBlocked |= !isVisible;
    return isVisible;
  }

  /**
   * Ends a round in which {@link #isVisible} was called for all records that are ready. Notes since
   * when one of them has waited for more disks.
   */
  void endRound(long tick) {
    blockedSinceTick = isBlocked ? Math.min(blockedSinceTick, tick) : NONE;
    isBlocked = false;
  }

  long released() {
    return released;
  }

  long confirmed() {
    return confirmed;
  }

  boolean isDegraded() {
    return isDegraded;
  }

  /** An own record was logged. */
  void logged(long n, long tick) {
    last = n;
    if (n > confirmed) {
      if (!unconfirmed.isEmpty() && unconfirmed.peekLast().tick == tick) {
        unconfirmed.pollLast();
      }
      unconfirmed.addLast(new LoggedRecord(n, tick));
    }
    forgetOverdue(tick);
    release();
  }

  /** One overdue record says as much as many. A member without peers would collect them forever. */
  private void forgetOverdue(long tick) {
    LoggedRecord newestOverdue = null;
    while (!unconfirmed.isEmpty() && tick - unconfirmed.peekFirst().tick >= degradedAfterTicks) {
      newestOverdue = unconfirmed.pollFirst();
    }
    if (newestOverdue != null) {
      unconfirmed.addFirst(newestOverdue);
    }
  }

  /**
   * Enough other members have my records up to {@code n} on disk. If that is more than before, the
   * degraded state ends.
   */
  void confirmed(long n) {
    if (n > confirmed) {
      confirmed = n;
      isDegraded = false;
      while (!unconfirmed.isEmpty() && unconfirmed.peekFirst().n <= n) {
        unconfirmed.pollFirst();
      }
      release();
    }
  }

  /** Whether a record waits for more disks. In the degraded state, own records do not. */
  boolean isWaiting() {
    return (!unconfirmed.isEmpty() && !isDegraded) || blockedSinceTick != NONE;
  }

  /** Enters the degraded state if nobody can confirm records, or nobody has for too long. */
  void check(boolean isAlone, long tick) {
    LoggedRecord oldest = unconfirmed.peekFirst();
    long sinceTick = Math.min(blockedSinceTick, oldest == null ? NONE : oldest.tick);
    if (isAlone || (sinceTick != NONE && tick - sinceTick >= degradedAfterTicks)) {
      isDegraded = true;
      release();
    } else if (sinceTick == NONE) {
      // No record waits, so no confirmation can arrive and end the degraded state. An open link to
      // another member is enough to end it.
      isDegraded = false;
    }
  }

  private void release() {
    released = Math.max(released, isDegraded ? last : confirmed);
  }
}
