package grapevine.launcher;

/** Measures elapsed whole seconds, unaffected by changes to the system clock. */
final class Stopwatch {
  private long startNanos = System.nanoTime();

  long seconds() {
    return (System.nanoTime() - startNanos) / 1_000_000_000;
  }

  void restart() {
    startNanos = System.nanoTime();
  }
}
