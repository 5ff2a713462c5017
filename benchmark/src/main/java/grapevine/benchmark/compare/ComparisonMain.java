package grapevine.benchmark.compare;

import grapevine.common.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.function.ToDoubleFunction;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Prints the runs of {@code compare.sh} as a table. An input line with a # is a note, one that
 * begins with "checked" is an {@link OrderCheck}, and every other line is one benchmark run.
 */
@Command(
    name = "comparison",
    mixinStandardHelpOptions = true,
    description = "Print the result of benchmark/compare.sh as a table.",
    footer =
        "Exit codes: 0 all figures are valid, 3 some are not, because requests failed or orders are missing.")
public final class ComparisonMain implements Callable<Integer> {
  private static final int NOT_VALID = 3;
  private static final String NOTE = "#";

  @Parameters(paramLabel = "FILE", description = "File with the runs.")
  private Path input;

  @Option(names = "--json", paramLabel = "FILE", description = "Also write everything as JSON.")
  private Path output;

  private record Report(
      List<String> notes, Comparison comparison, List<OrderCheck> checks, List<Measurement> runs) {}

  public static void main(String[] args) {
    System.exit(new CommandLine(new ComparisonMain()).execute(args));
  }

  @Override
  public Integer call() throws IOException {
    List<String> lines = Files.readAllLines(input);
    List<String> notes =
        lines.stream()
            .filter(line -> line.startsWith(NOTE))
            .map(line -> line.substring(NOTE.length()).strip())
            .toList();
    List<Measurement> runs =
        lines.stream()
            .filter(
                line ->
                    !line.startsWith(NOTE) && !line.startsWith(OrderCheck.WORD) && !line.isBlank())
            .map(Measurement::parse)
            .toList();
    if (runs.isEmpty()) {
      System.err.println("comparison: nothing was measured");
      return CommandLine.ExitCode.SOFTWARE;
    }
    Comparison comparison = Comparison.of(runs);
    List<OrderCheck> checks =
        lines.stream()
            .filter(line -> line.startsWith(OrderCheck.WORD))
            .map(OrderCheck::parse)
            .toList();
    print(notes, runs, comparison);
    checks.forEach(check -> System.out.println(check.text()));
    if (output != null) {
      Files.write(output, Json.bytes(new Report(notes, comparison, checks, runs)));
    }
    return comparison.isValid() && checks.stream().allMatch(check -> check.missing() == 0)
        ? 0
        : NOT_VALID;
  }

  private static void print(List<String> notes, List<Measurement> runs, Comparison comparison) {
    notes.forEach(System.out::println);
    System.out.println();
    System.out.println(ComparisonText.of(comparison));
    System.out.println(
        "All figures are medians of the rounds, ratios are median (least..most). CPU is the"
            + " processor time of all processes of a system, per request.");
    System.out.println(
        String.format(
            Locale.ROOT,
            "CPU used by the systems that were not being measured: %s; by other processes of this"
                + " machine: %s.",
            share(runs, Measurement::idleSystemsCpuShare),
            share(runs, Measurement::othersCpuShare)));
    if (!comparison.isValid()) {
      System.out.println("Ignore INVALID figures: some of their requests failed.");
    }
  }

  private static String share(List<Measurement> runs, ToDoubleFunction<Measurement> figure) {
    MedianAndRange spread = MedianAndRange.of(runs.stream().map(figure::applyAsDouble).toList());
    return String.format(
        Locale.ROOT, "%.1f %% (at most %.1f %%)", spread.median() * 100, spread.max() * 100);
  }
}
