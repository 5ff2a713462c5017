package grapevine.faults;

import grapevine.common.release.VersionText;
import grapevine.common.security.ClusterKey;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The command {@code grapevine check race}. */
@Command(
    name = "grapevine check race",
    mixinStandardHelpOptions = true,
    versionProvider = VersionText.class,
    sortOptions = false,
    description = {
      "Many clients race for one delivery, one name, ten portions of one dish and the last place of "
          + "a quarter of an hour. Exactly so many must win, all others must be refused, and a retry "
          + "with the same key must get the same answer.",
      ""
    },
    footerHeading = "%nExample:%n",
    footer = {
      "  grapevine check race --cluster-key data/cluster.key \\",
      "    --front-ends http://127.0.0.1:8080,http://127.0.0.1:8081",
      "",
      "Exit codes: 0 nothing is wrong; 1 something is wrong, or the race could not start;",
      "2 wrong arguments."
    })
public final class RaceMain implements Callable<Integer> {
  @Spec private CommandSpec spec;

  @Option(
      names = "--front-ends",
      required = true,
      split = ",",
      paramLabel = "URL",
      description = "front ends; the clients are spread over them")
  private List<String> frontEnds = new ArrayList<>();

  @Option(
      names = "--cluster-key",
      required = true,
      paramLabel = "FILE",
      description = "the cluster's key, needed to set the number of portions")
  private Path clusterKey;

  @Option(
      names = "--clients",
      defaultValue = "200",
      paramLabel = "N",
      description = "clients in the race (default: ${DEFAULT-VALUE})")
  private int clients;

  @Option(
      names = "--patience",
      defaultValue = "60",
      paramLabel = "SECONDS",
      description = "time limit for each outcome (default: ${DEFAULT-VALUE})")
  private int patience;

  @Option(
      names = "--progress",
      paramLabel = "FILE",
      description = "file that always holds the number of known outcomes")
  private Path progress;

  @Option(names = "--json", description = "print the result as JSON")
  private boolean isJson;

  static CommandLine commandLine() {
    CommandLine line = new CommandLine(new RaceMain());
    line.setParameterExceptionHandler(
        (failure, given) -> {
          line.getErr().println("grapevine check race: " + failure.getMessage() + " (see --help)");
          return CommandLine.ExitCode.USAGE;
        });
    return line;
  }

  @Override
  public Integer call() throws InterruptedException {
    requireArguments();
    PrintWriter out = spec.commandLine().getOut();
    ProgressFile known = new ProgressFile(Optional.ofNullable(progress));
    String run = Long.toString(System.nanoTime() & Long.MAX_VALUE, Character.MAX_RADIX);
    Duration all = Duration.ofSeconds(patience);
    try {
      RaceReport report =
          new Race(frontEnds, clients, run, credential(), all, Duration.ofSeconds(2), known::write)
              .go();
      if (isJson) {
        out.println(report.json());
      } else {
        report.lines().forEach(out::println);
      }
      out.flush();
      return report.isGood() ? 0 : 1;
    } catch (CannotRun e) {
      spec.commandLine().getErr().println("grapevine check race: " + e.getMessage());
      return 1;
    }
  }

  private String credential() {
    try {
      return ClusterKey.read(clusterKey).linkCredential();
    } catch (IOException | IllegalArgumentException e) {
      throw new ParameterException(
          spec.commandLine(), "cannot read " + clusterKey + ": " + e.getMessage());
    }
  }

  private void requireArguments() {
    if (clients < 1 || clients > 1_000 || patience < 1) {
      throw new ParameterException(
          spec.commandLine(), "--clients must be from 1 to 1000, --patience at least 1");
    }
    FaultsMain.requireUrls(spec, frontEnds);
  }
}
