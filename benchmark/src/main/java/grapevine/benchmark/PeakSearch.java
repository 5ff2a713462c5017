package grapevine.benchmark;

import grapevine.benchmark.load.StepResult;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds the highest throughput of the cluster: runs closed loops, each with twice as many
 * connections as the one before, until the throughput stops rising.
 */
record PeakSearch(int connectionsMax) {
  private static final int CONNECTIONS_FIRST = 8;
  private static final double GAIN_LEAST = 1.03;

  interface Step {
    StepResult run(int connections) throws IOException;
  }

  /** Returns all steps. The best of them is the peak. */
  List<StepResult> run(Step step) throws IOException {
    List<StepResult> steps = new ArrayList<>();
    double best = 0;
    int stale = 0;
    // Stops only after two steps without a gain, because other work on the machine may slow one.
    for (int n = CONNECTIONS_FIRST; n <= connectionsMax && stale < 2; n *= 2) {
      StepResult result = step.run(n);
      steps.add(result);
      stale = result.total().goodPerSecond() < best * GAIN_LEAST ? stale + 1 : 0;
      best = Math.max(best, result.total().goodPerSecond());
    }
    return steps;
  }

  static double peakPerSecond(List<StepResult> steps) {
    return steps.stream().mapToDouble(step -> step.total().goodPerSecond()).max().orElse(0);
  }
}
