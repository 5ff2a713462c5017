package grapevine.benchmark.compare;

import grapevine.common.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Prints the result of {@code failover.sh} as a table. The first word of an input line says what it
 * is: a note (#), a {@link FailoverPhase}, an {@link OrderOutcome}, or a missing order with its
 * system and id.
 */
@NullMarked
@Command(
    name = "failover",
    mixinStandardHelpOptions = true,
    description = "Print the result of benchmark/failover.sh as a table.",
    footer = "Exit code 3 if a confirmed order was lost, or orders failed while all machines ran.")
public final class FailoverReportMain implements Callable<Integer> {
  private static final int NOT_PASSED = 3;
  private static final String ROW = "%-10s %8s %8s %14s %10s %14s %8s %5s %7s%n";

  @Parameters(paramLabel = "FILE", description = "File with the phases and the orders.")
  private Path input;

  @Option(names = "--json", paramLabel = "FILE", description = "Also write the result as JSON.")
  private @Nullable Path output;

  record Report(List<String> notes, List<FailoverPhase.Result> phases, List<String> missing) {
    static Report of(List<String> lines) {
      List<OrderOutcome> orders =
          lines.stream()
              .filter(line -> line.startsWith(OrderOutcome.WORD))
              .map(OrderOutcome::parse)
              .toList();
      List<FailoverPhase.Result> phases =
          lines.stream()
              .filter(line -> line.startsWith(FailoverPhase.WORD))
              .map(FailoverPhase::parse)
              .map(
                  phase ->
                      phase.result(
                          orders,
                          Set.copyOf(after("missing " + phase.system() + " ", lines).toList())))
              .toList();
      return new Report(after("# ", lines).toList(), phases, after("missing ", lines).toList());
    }

    /** An order of the warm-up is in no phase, but must not be missing either. */
    boolean passes() {
      return missing.isEmpty()
          && phases.stream().noneMatch(FailoverPhase.Result::failsWithAllMachines);
    }

    private static Stream<String> after(String prefix, List<String> lines) {
      return lines.stream()
          .filter(line -> line.startsWith(prefix))
          .map(line -> line.substring(prefix.length()));
    }
  }

  public static void main(String[] args) {
    System.exit(new CommandLine(new FailoverReportMain()).execute(args));
  }

  @Override
  public Integer call() throws IOException {
    Report report = Report.of(Files.readAllLines(input));
    report.notes().forEach(System.out::println);
    System.out.println();
    System.out.println(table(report.phases()));
    System.out.println(
        "A gap is a time without a confirmed order; \"over\" means that it lasted to the end of the phase."
            + " A refused order is one that the client gave up. A lost order was confirmed, but the last"
            + " machine does not have it.");
    if (!report.passes()) {
      System.out.println(
          "FAILED: orders failed while all machines ran, or confirmed ones are missing ("
              + report.missing().size()
              + ").");
    }
    if (output != null) {
      Files.write(output, Json.bytes(report));
    }
    return report.passes() ? 0 : NOT_PASSED;
  }

  static String table(List<FailoverPhase.Result> phases) {
    StringBuilder text =
        new StringBuilder(
            ROW.formatted(
                "system",
                "machines",
                "seconds",
                "longest gap, s",
                "confirmed",
                "with one copy",
                "refused",
                "lost",
                "p50 ms"));
    for (FailoverPhase.Result phase : phases) {
      text.append(
          ROW.formatted(
              phase.system(),
              phase.machines(),
              Math.round(phase.seconds()),
              String.format(
                  Locale.ROOT,
                  phase.gapLastedToTheEnd() ? "over %.2f" : "%.2f",
                  phase.longestGapSeconds()),
              phase.confirmed(),
              phase.confirmedWithOneCopy(),
              phase.refused(),
              phase.lost(),
              phase.medianMillis() == null ? "-" : Math.round(phase.medianMillis())));
    }
    return text.toString();
  }
}
