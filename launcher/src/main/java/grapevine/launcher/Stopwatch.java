package grapevine.launcher;

/** Counts whole seconds, whatever happens to the system's clock. */
final class Stopwatch {
  private long startNanos = System.nanoTime();

  long seconds() {
    return (System.nanoTime() - startNanos) / 1_000_000_000;
  }

  void restart() {
    startNanos = System.nanoTime();
  }
}
