package grapevine.benchmark;

import grapevine.benchmark.http.FrontEndAddress;
import grapevine.benchmark.load.LoadGenerator;
import grapevine.benchmark.load.LoadSettings;
import grapevine.benchmark.load.StepResult;
import grapevine.benchmark.micro.LookupsCommand;
import grapevine.benchmark.micro.MicroCommand;
import grapevine.benchmark.report.LatencyPlot;
import grapevine.benchmark.report.RunResult;
import grapevine.benchmark.report.TextReport;
import grapevine.common.Json;
import grapevine.common.release.VersionText;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The command {@code grapevine bench}. */
@Command(
    name = "grapevine bench",
    mixinStandardHelpOptions = true,
    versionProvider = VersionText.class,
    sortOptions = false,
    usageHelpAutoWidth = true,
    description = {
      "Put load on the front ends of a running cluster and measure throughput and latency; "
          + "with 'micro', measure parts of the program.",
      "",
      "With --rate, requests are sent on a fixed schedule, however slow the answers are. Latency "
          + "counts from the scheduled time, so a stall shows in every request that was due then.",
      ""
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  grapevine bench --rate 500",
      "  grapevine bench --rates 500,1000,2000,4000 --duration 30 --plot latency.svg",
      "  grapevine bench --find-peak --json",
      "  grapevine bench --closed-loop 64,256 --mix read",
      "  grapevine bench --rate 2000 --duration 60 --json | jq '.steps[0].perSecond'",
      "  grapevine bench micro codec",
      "",
      "good/s: answers with a status of 2xx; only these count in the percentiles.",
      "unsent: requests that were due while all --connections were busy; if there are many, the "
          + "latencies are too low.",
      "sent late: delay in this program; if it is close to the latencies, the machine lacked CPU.",
      "",
      "Exit codes: 0 measured, 1 no request succeeded, 2 wrong arguments, 3 cluster not ready."
    },
    subcommands = {MicroCommand.class, LookupsCommand.class, GenerateCityCommand.class})
public final class BenchMain implements Callable<Integer> {
  // The exit codes. Scripts rely on the numbers.
  private static final int MEASURED = 0;

  /** No request succeeded, or the load generator itself failed. */
  private static final int NOTHING_SUCCEEDED = 1;

  private static final int NOT_READY = 3;

  private static final int RATE_MAX = 1_000_000;
  private static final int STEPS_MAX = 100;
  private static final int BODY_BYTES_MAX = 32 << 10;

  @Spec private CommandSpec spec;

  // Required, except for the subcommand 'micro'. So call() checks it, not picocli.
  @ArgGroup(multiplicity = "0..1")
  private Load load;

  @Mixin private LoadOptions options;

  @Option(
      names = "--postcode",
      paramLabel = "CODE",
      defaultValue = "DH1 3LE",
      description = "Place orders at restaurants that deliver there. Default: ${DEFAULT-VALUE}")
  private String postcode;

  @Option(
      names = "--body",
      paramLabel = "FILE",
      description = "JSON order to place, instead of orders at the cluster's own restaurants.")
  private Path body;

  @Option(names = "--json", description = "Print JSON, with the counts of every second.")
  private boolean isJson;

  @Option(
      names = "--plot",
      paramLabel = "FILE",
      description = "Also write latency against load as an SVG picture.")
  private Path plot;

  private static final class Load {
    @Option(
        names = {"--rate", "--rates"},
        paramLabel = "N",
        splitSynopsisLabel = ",",
        split = ",",
        description = "Open loop with N requests per second; one step for each N.")
    private List<Double> rates;

    @Option(
        names = "--closed-loop",
        paramLabel = "N",
        splitSynopsisLabel = ",",
        split = ",",
        description = "Closed loop: N connections, one request at a time on each; one step per N.")
    private List<Integer> closedLoop;

    // Never read: the group has exactly one option, so this one is set when the others are not.
    @SuppressWarnings("UnusedVariable")
    @Option(
        names = "--find-peak",
        description = "Closed loops with more and more connections, until throughput stops rising.")
    private boolean findPeak;
  }

  public static void main(String[] args) {
    System.exit(commandLine().execute(args));
  }

  static CommandLine commandLine() {
    CommandLine line = new CommandLine(new BenchMain());
    line.setCaseInsensitiveEnumValuesAllowed(true);
    line.setParameterExceptionHandler(
        (failure, given) -> {
          line.getErr()
              .println(
                  "grapevine bench: " + failure.getMessage() + " (see grapevine bench --help)");
          return CommandLine.ExitCode.USAGE;
        });
    line.setExecutionExceptionHandler(
        (failure, command, given) -> {
          line.getErr().println("grapevine bench: " + failure.getMessage());
          return failure instanceof BenchFailure ? NOT_READY : NOTHING_SUCCEEDED;
        });
    return line;
  }

  @Override
  public Integer call() throws IOException {
    if (load == null) {
      throw new ParameterException(
          spec.commandLine(), "choose a load: --rate N, --closed-loop N or --find-peak");
    }
    LoadSettings settings = options.settings(System.getenv());
    requireSteps(settings);
    String startedAt = Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
    List<StepResult> steps;
    try (LoadGenerator generator = new LoadGenerator(settings, bodies(settings))) {
      if (settings.mix().reads()) {
        say("placing a first order for each of " + settings.customers() + " customers");
      }
      int without = generator.prepare();
      if (without > 0) {
        throw new BenchFailure(
            without + " customers could not place a first order; is the cluster overloaded?");
      }
      steps = measure(generator, settings);
    }
    RunResult result = result(settings, startedAt, steps);
    if (plot != null) {
      Files.writeString(plot, LatencyPlot.svg(steps));
    }
    if (isJson) {
      out().println(Json.text(result));
    } else {
      TextReport.lines(result).forEach(out()::println);
    }
    boolean isAnySuccess = steps.stream().anyMatch(step -> step.total().succeeded() > 0);
    return isAnySuccess ? MEASURED : NOTHING_SUCCEEDED;
  }

  private void requireSteps(LoadSettings settings) {
    List<? extends Number> wanted = load.rates != null ? load.rates : load.closedLoop;
    if (wanted == null) {
      return;
    }
    options.requireRange("the number of steps", wanted.size(), 1, STEPS_MAX);
    for (Number each : wanted) {
      if (load.rates != null) {
        options.requireRange("--rate", each.doubleValue(), 1, RATE_MAX);
      } else {
        options.requireRange("--closed-loop", each.intValue(), 1, settings.connectionsMax());
      }
    }
  }

  private List<byte[]> bodies(LoadSettings settings) throws IOException {
    if (body != null && Files.size(body) > BODY_BYTES_MAX) {
      throw new IOException(body + " is longer than " + BODY_BYTES_MAX + " bytes");
    }
    try (LoadSetupClient api = new LoadSetupClient()) {
      settings.frontEnds().forEach(frontEnd -> api.requireReady(frontEnd.url()));
      return body != null
          ? List.of(Files.readAllBytes(body))
          : new BasketFinder(api, settings.frontEnds().get(0).url(), postcode).bodies();
    }
  }

  private List<StepResult> measure(LoadGenerator generator, LoadSettings settings)
      throws IOException {
    if (load.rates == null && load.closedLoop == null) {
      return new PeakSearch(settings.connectionsMax())
          .run(connections -> closed(generator, connections));
    }
    List<StepResult> steps = new ArrayList<>();
    if (load.rates != null) {
      for (double rate : load.rates) {
        say("sending " + Math.round(rate) + " requests per second");
        steps.add(reported(generator.open(rate)));
      }
    } else {
      for (int connections : load.closedLoop) {
        steps.add(closed(generator, connections));
      }
    }
    return steps;
  }

  private StepResult closed(LoadGenerator generator, int connections) throws IOException {
    say("sending requests over " + connections + " connections");
    return reported(generator.closed(connections));
  }

  private StepResult reported(StepResult step) {
    say(
        String.format(
            "  %.0f successful answers per second, p99 %.1f ms",
            step.total().goodPerSecond(), step.total().latency().p99Micros() / 1_000.0));
    return step;
  }

  private RunResult result(LoadSettings settings, String startedAt, List<StepResult> steps) {
    boolean isPeakSought = load.rates == null && load.closedLoop == null;
    return new RunResult(
        startedAt,
        settings.frontEnds().stream().map(FrontEndAddress::url).toList(),
        settings.mix(),
        load.rates == null ? "closed loop" : settings.isPoisson() ? "poisson" : "even",
        settings.customers(),
        settings.connectionsMax(),
        settings.timeoutSeconds(),
        settings.warmUpSeconds(),
        settings.seed(),
        isPeakSought ? PeakSearch.peakPerSecond(steps) : null,
        steps);
  }

  private void say(String progress) {
    PrintWriter err = spec.commandLine().getErr();
    err.println(progress);
    err.flush();
  }

  private PrintWriter out() {
    return spec.commandLine().getOut();
  }
}
