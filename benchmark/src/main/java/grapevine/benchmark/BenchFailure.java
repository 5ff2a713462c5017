package grapevine.benchmark;

/** Thrown when the benchmark cannot run. The message tells the user why. */
final class BenchFailure extends RuntimeException {
  private static final long serialVersionUID = 1;

  BenchFailure(String message) {
    super(message);
  }
}
