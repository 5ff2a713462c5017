package grapevine.benchmark.load;

import java.util.concurrent.locks.LockSupport;

/**
 * Rings when a request is due, so that it is sent on time. The loop's selector waits in whole
 * milliseconds, which would add too much to the latency. The clock has a pace of its own, with the
 * same due times as the loop's.
 */
final class AlarmClock implements AutoCloseable {
  private final Thread thread;
  private volatile boolean isStopped;

  AlarmClock(OpenPace pace, Runnable ring) {
    thread = new Thread(() -> run(pace, ring), "alarm clock");
    thread.setDaemon(true);
  }

  void start() {
    thread.start();
  }

  private void run(OpenPace pace, Runnable ring) {
    while (!isStopped && !pace.isOver(0)) {
      long now = System.nanoTime();
      long wait = pace.next() - now;
      if (wait > 0) {
        LockSupport.parkNanos(wait);
      } else {
        takeAllDue(pace, now); // one ring is enough for all of them
        ring.run();
      }
    }
  }

  private static void takeAllDue(OpenPace pace, long now) {
    long due;
    do {
      due = pace.takeDue(now, 0);
    } while (due != Pace.NOTHING);
  }

  @Override
  public void close() {
    isStopped = true;
    LockSupport.unpark(thread);
  }
}
