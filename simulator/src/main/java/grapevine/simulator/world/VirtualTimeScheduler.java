package grapevine.simulator.world;

import java.util.PriorityQueue;

/**
 * The simulator's virtual clock, in microseconds, and its queue of scheduled events. Events with
 * the same time run in the order in which they were scheduled.
 */
public final class VirtualTimeScheduler {
  public static final long MILLI = 1_000;
  public static final long SECOND = 1_000_000;

  private final PriorityQueue<Event> events = new PriorityQueue<>();
  private long nowMicros;
  private long planned;

  private record Event(long micros, long number, Runnable action) implements Comparable<Event> {
    @Override
    public int compareTo(Event other) {
      int byTime = Long.compare(micros, other.micros);
      return byTime != 0 ? byTime : Long.compare(number, other.number);
    }
  }

  public long nowMicros() {
    return nowMicros;
  }

  /** The number of all events, past and future. */
  public long planned() {
    return planned;
  }

  public void after(long delayMicros, Runnable action) {
    events.add(new Event(nowMicros + Math.max(0, delayMicros), planned++, action));
  }

  /** Runs all events up to this time. */
  public void runUntil(long micros) {
    while (!events.isEmpty() && events.peek().micros <= micros) {
      Event next = events.poll();
      nowMicros = next.micros;
      next.action.run();
    }
    nowMicros = Math.max(nowMicros, micros);
  }

  public void runFor(long micros) {
    runUntil(nowMicros + micros);
  }
}
