package grapevine.benchmark.report;

import grapevine.benchmark.load.Latency;
import grapevine.benchmark.load.RefusalCount;
import grapevine.benchmark.load.RequestCounts;
import grapevine.benchmark.load.RequestKind;
import grapevine.benchmark.load.StepResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Prints the result as a table for the terminal, at most 100 columns wide. */
public final class TextReport {
  private static final long LAG_MICROS_MAX = 5_000;

  private TextReport() {}

  public static List<String> lines(RunResult run) {
    List<String> lines = new ArrayList<>();
    boolean isOpen = run.steps().stream().anyMatch(step -> step.offeredPerSecond() != null);
    lines.add(
        line(
            isOpen ? "offered/s" : "connect.",
            "what",
            "good/s",
            "p50 ms",
            "p90",
            "p99",
            "p99.9",
            "max",
            "refused",
            "timeout",
            "broken",
            "unsent"));
    for (StepResult step : run.steps()) {
      step.byKind().forEach((kind, counts) -> lines.add(row(step, kind, counts)));
    }
    run.steps().forEach(step -> lines.addAll(notes(step)));
    if (run.peakPerSecond() != null) {
      lines.add(
          "peak: "
              + NumberFormatter.perSecond(run.peakPerSecond())
              + " successful answers per second");
    }
    return lines;
  }

  private static String row(StepResult step, RequestKind kind, RequestCounts counts) {
    Latency latency = counts.latency();
    return line(
        load(step),
        kind.name().toLowerCase(Locale.ROOT),
        NumberFormatter.perSecond(counts.goodPerSecond()),
        NumberFormatter.millis(latency.p50Micros()),
        NumberFormatter.millis(latency.p90Micros()),
        NumberFormatter.millis(latency.p99Micros()),
        NumberFormatter.millis(latency.p999Micros()),
        NumberFormatter.millis(latency.maxMicros()),
        NumberFormatter.count(counts.refused()),
        NumberFormatter.count(counts.timedOut()),
        NumberFormatter.count(counts.broken()),
        NumberFormatter.count(counts.notSent()));
  }

  private static String load(StepResult step) {
    return step.offeredPerSecond() != null
        ? NumberFormatter.perSecond(step.offeredPerSecond())
        : NumberFormatter.count(step.connections());
  }

  private static List<String> notes(StepResult step) {
    List<String> notes = new ArrayList<>();
    for (Map.Entry<RequestKind, RequestCounts> kind : step.byKind().entrySet()) {
      for (RefusalCount refusal : kind.getValue().refusals()) {
        notes.add(
            String.format(
                Locale.ROOT,
                "%9s %-5s refused %d %s: %s, p50 %s ms, p99 %s, p99.9 %s, max %s",
                load(step),
                kind.getKey().name().toLowerCase(Locale.ROOT),
                refusal.status(),
                refusal.code(),
                NumberFormatter.count(refusal.count()),
                NumberFormatter.millis(refusal.latency().p50Micros()),
                NumberFormatter.millis(refusal.latency().p99Micros()),
                NumberFormatter.millis(refusal.latency().p999Micros()),
                NumberFormatter.millis(refusal.latency().maxMicros())));
      }
    }
    notes.add(
        String.format(
            Locale.ROOT,
            "%9s generator: %s us of CPU per request, late by p50 %s ms, p99 %s, max %s",
            load(step),
            step.generatorCpuMicrosPerRequest(),
            NumberFormatter.millis(step.lag().p50Micros()),
            NumberFormatter.millis(step.lag().p99Micros()),
            NumberFormatter.millis(step.lag().maxMicros())));
    if (step.lag().p99Micros() > LAG_MICROS_MAX) {
      notes.add(String.format(Locale.ROOT, "%9s generator: it had too little CPU", load(step)));
    }
    return notes;
  }

  private static String line(Object... cells) {
    return String.format(Locale.ROOT, "%9s %-5s %8s %7s %7s %7s %7s %7s %8s %7s %7s %7s", cells);
  }
}
