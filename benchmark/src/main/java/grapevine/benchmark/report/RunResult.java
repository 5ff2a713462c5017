package grapevine.benchmark.report;

import grapevine.benchmark.load.RequestMix;
import grapevine.benchmark.load.StepResult;
import java.util.List;

/**
 * The result of a whole run, as {@code --json} prints it.
 *
 * @param peakPerSecond the highest goodput of the steps of --find-peak; null without it
 */
public record RunResult(
    String startedAt,
    List<String> frontEnds,
    RequestMix mix,
    String arrivals,
    int customers,
    int connectionsMax,
    int timeoutSeconds,
    int warmUpSeconds,
    long seed,
    Double peakPerSecond,
    List<StepResult> steps) {
  public RunResult {
    frontEnds = List.copyOf(frontEnds);
    steps = List.copyOf(steps);
  }
}
