package grapevine.benchmark.compare;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/**
 * The comparison of all systems: one row for each operation, number of connections and system, as
 * they first appear in the measurements. A ratio compares runs of the same round only, because
 * those runs were close together in time and suffered from the same noise.
 */
record Comparison(List<Row> rows) {
  /** The system that the others are compared with. */
  static final String BASELINE = "grapevine";

  /**
   * One system with one operation and number of connections. The ratios are Grapevine's figure
   * divided by this system's. They are null for Grapevine itself, and if one of the figures is not
   * valid.
   */
  record Row(
      String operation,
      int connections,
      String system,
      long errors,
      long ordersOnOneDisk,
      boolean valid,
      MedianAndRange requestsPerSecond,
      double p50Millis,
      double p99Millis,
      double cpuMicrosPerRequest,
      MedianAndRange throughputRatio,
      MedianAndRange p99Ratio,
      MedianAndRange cpuRatio) {}

  private record Setting(String operation, int connections) {}

  Comparison {
    rows = List.copyOf(rows);
  }

  static Comparison of(List<Measurement> measurements) {
    Map<Setting, Map<String, List<Measurement>>> settings = new LinkedHashMap<>();
    for (Measurement run : measurements) {
      settings
          .computeIfAbsent(
              new Setting(run.operation(), run.connections()), setting -> new LinkedHashMap<>())
          .computeIfAbsent(run.system(), system -> new ArrayList<>())
          .add(run);
    }
    List<Row> rows = new ArrayList<>();
    for (Map<String, List<Measurement>> systems : settings.values()) {
      List<Measurement> baseline = systems.getOrDefault(BASELINE, List.of());
      systems.values().forEach(runs -> rows.add(row(baseline, runs)));
    }
    return new Comparison(rows);
  }

  boolean isValid() {
    return rows.stream().allMatch(Row::valid);
  }

  private static Row row(List<Measurement> baseline, List<Measurement> runs) {
    Measurement first = runs.get(0);
    return new Row(
        first.operation(),
        first.connections(),
        first.system(),
        runs.stream().mapToLong(Measurement::errors).sum(),
        runs.stream().mapToLong(Measurement::ordersOnOneDisk).sum(),
        areValid(runs),
        spread(runs, Measurement::requestsPerSecond),
        spread(runs, Measurement::p50Millis).median(),
        spread(runs, Measurement::p99Millis).median(),
        spread(runs, Measurement::cpuMicrosPerRequest).median(),
        ratio(baseline, runs, Measurement::requestsPerSecond),
        ratio(baseline, runs, Measurement::p99Millis),
        ratio(baseline, runs, Measurement::cpuMicrosPerRequest));
  }

  private static boolean areValid(List<Measurement> runs) {
    return runs.stream().allMatch(Measurement::isValid);
  }

  private static MedianAndRange spread(
      List<Measurement> runs, ToDoubleFunction<Measurement> figure) {
    return MedianAndRange.of(runs.stream().map(figure::applyAsDouble).toList());
  }

  private static MedianAndRange ratio(
      List<Measurement> baseline, List<Measurement> runs, ToDoubleFunction<Measurement> figure) {
    if (runs.get(0).system().equals(BASELINE) || !areValid(baseline) || !areValid(runs)) {
      return null;
    }
    List<Double> ratios = new ArrayList<>();
    for (Measurement ours : baseline) {
      for (Measurement theirs : runs) {
        if (ours.round() == theirs.round()) {
          ratios.add(figure.applyAsDouble(ours) / figure.applyAsDouble(theirs));
        }
      }
    }
    return ratios.isEmpty() ? null : MedianAndRange.of(ratios);
  }
}
