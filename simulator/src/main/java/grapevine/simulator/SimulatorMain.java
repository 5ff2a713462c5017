package grapevine.simulator;

import grapevine.common.Json;
import grapevine.common.release.VersionText;
import grapevine.simulator.diagram.Diagram;
import grapevine.simulator.diagram.DiagramPageRenderer;
import grapevine.simulator.mutant.Mutant;
import grapevine.simulator.mutant.MutantCompiler;
import grapevine.simulator.mutant.MutantIndex;
import grapevine.simulator.mutant.MutantRefusedException;
import grapevine.simulator.mutant.MutantResult;
import grapevine.simulator.mutant.MutantRun;
import grapevine.simulator.mutant.MutantTable;
import grapevine.simulator.scenario.ScenarioCheck;
import grapevine.simulator.scenario.Scenarios;
import grapevine.simulator.upkeep.UpkeepCampaign;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import picocli.CommandLine;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The command {@code grapevine simulate}. */
@Command(
    name = "grapevine simulate",
    mixinStandardHelpOptions = true,
    versionProvider = VersionText.class,
    description = {
      "Run the real replica managers and front ends in virtual time with all kinds of faults, and "
          + "check every promise of the protocol after every step.",
      ""
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  grapevine simulate --seeds 1..20000",
      "  grapevine simulate --seeds 1..15000 --payments",
      "  grapevine simulate --seeds 1..5000 --erasures",
      "  grapevine simulate --seeds 1..5000 --kitchens",
      "  grapevine simulate --seeds 1..10000 --upkeep",
      "  grapevine simulate --seed 4711 --replay",
      "  grapevine simulate --seed 4711 --trace | less",
      "  grapevine simulate --seed 4711 --html run.html",
      "  grapevine simulate --mutant gaps-accepted --html bug.html",
      "  grapevine simulate --mutants",
      "",
      "Exit codes: 0 nothing is wrong; 1 a violation, a mutant that was not caught,",
      "or too few rare events to prove anything; 2 wrong arguments."
    })
public final class SimulatorMain implements Callable<Integer> {
  private static final int WELL = 0;
  private static final int WRONG = 1;
  private static final int AVAILABILITY_SEEDS = 30;
  private static final Duration PROGRESS_EVERY = Duration.ofSeconds(5);

  @Spec private CommandSpec spec;

  @ArgGroup(multiplicity = "1")
  private What what;

  @Option(
      names = "--threads",
      paramLabel = "N",
      description = "Number of seeds or mutants to run at the same time. Default: one per core.")
  private int threads = Runtime.getRuntime().availableProcessors();

  @Option(names = "--trace", description = "With --seed: print every step on a line.")
  private boolean isTraced;

  @Option(
      names = "--replay",
      description =
          "With --seed: run it twice, compare both runs, and print the last "
              + SeedReplayResult.LAST_STEPS
              + " steps.")
  private boolean isReplayed;

  @Option(names = "--json", description = "With --seeds: print the result as JSON.")
  private boolean isJson;

  @Option(
      names = "--payments",
      description =
          "With --seeds: make only the runs in which people pay. Every third seed has one.")
  private boolean isOnlyPayments;

  @Option(
      names = "--erasures",
      description = "With --seeds or --seed: make other runs, in which people are erased.")
  private boolean isErasing;

  @Option(
      names = "--kitchens",
      description =
          "With --seeds or --seed: make other runs, in which a kitchen reaches only some front ends.")
  private boolean hasKitchens;

  @Option(
      names = "--upkeep",
      description =
          "With --seeds or --seed: make other runs, each a year of backups, restores and certificates.")
  private boolean isUpkeep;

  @Option(
      names = "--project",
      paramLabel = "DIR",
      defaultValue = "${env:GRAPEVINE_PROJECT:-.}",
      description = "With --mutants: directory of the sources. Default: this project.")
  private Path project;

  @Option(
      names = "--save-seeds",
      description =
          "With --mutants: note in the sources which seed caught each mutant, to try it first next time.")
  private boolean isSavingSeeds;

  @Option(
      names = "--html",
      paramLabel = "FILE",
      description = "With --seed, --mutant or --scenario: write a web page that plays the run.")
  private Path page;

  private static final class What {
    @Option(names = "--seeds", paramLabel = "A..B", description = "Run all seeds from A to B.")
    private String seeds;

    @Option(names = "--seed", paramLabel = "S", description = "Run one seed.")
    private Long seed;

    @Option(
        names = "--mutants",
        description = "Put known bugs into the sources, one at a time; each must be caught.")
    private boolean mutants;

    @Option(
        names = "--mutant",
        paramLabel = "NAME",
        description = "Put one known bug into the sources, and find a run that catches it.")
    private String mutant;

    @Option(
        names = "--scenario",
        paramLabel = "FILE",
        description = "Play a scenario of your own, and compare what happens with what you wrote.")
    private Path scenario;

    // Never read: the group has exactly one option, so this one is set when the others are not.
    @SuppressWarnings("UnusedVariable")
    @Option(names = "--scenarios", description = "Run all scenarios and compare their output.")
    private boolean scenarios;

    @Option(
        names = "--availability",
        description =
            "Measure the share of calls that are answered within a second while one replica "
                + "manager fails.")
    private boolean availability;

    @Option(
        names = "--gossip",
        description =
            "Measure the messages for each update in clusters of up to 33, and how long a replica "
                + "manager lags behind for several intervals of gossip.")
    private boolean gossip;
  }

  public static void main(String[] args) {
    // A simulated crash closes the database and cuts no power, so syncs would only cost time.
    System.setProperty("grapevine.unsafe.synchronous", "OFF");
    System.exit(commandLine().execute(args));
  }

  static CommandLine commandLine() {
    CommandLine line = new CommandLine(new SimulatorMain());
    line.setParameterExceptionHandler(
        (failure, given) -> {
          line.getErr()
              .println(
                  "grapevine simulate: "
                      + failure.getMessage()
                      + " (see grapevine simulate --help)");
          return CommandLine.ExitCode.USAGE;
        });
    return line;
  }

  @Override
  public Integer call() throws InterruptedException {
    if (page != null && what.seed == null && what.mutant == null && what.scenario == null) {
      throw usage("--html needs --seed, --mutant or --scenario");
    }
    if (isSavingSeeds && !what.mutants) {
      throw usage("--save-seeds needs --mutants");
    }
    if (isOnlyPayments && what.seeds == null) {
      throw usage("--payments needs --seeds");
    }
    if (isErasing && (isOnlyPayments || (what.seeds == null && what.seed == null))) {
      throw usage("--erasures needs --seeds or --seed, and does not go with --payments");
    }
    if (hasKitchens && (isErasing || isOnlyPayments || (what.seeds == null && what.seed == null))) {
      throw usage("--kitchens needs --seeds or --seed, and goes with no other kind of run");
    }
    if (threads < 1) {
      throw usage("--threads must be at least 1");
    }
    if (isUpkeep) {
      return runUpkeep();
    }
    if (what.seeds != null) {
      return runSeeds(range());
    }
    if (what.seed != null) {
      return runSeed(what.seed);
    }
    if (what.mutant != null) {
      return runMutant(what.mutant);
    }
    if (what.scenario != null) {
      return playScenario(what.scenario);
    }
    if (what.availability) {
      return measureAvailability();
    }
    if (what.gossip) {
      GossipMeasurement.print(out()::println);
      return WELL;
    }
    return what.mutants ? runMutants() : playScenarios();
  }

  private ParameterException usage(String message) {
    return new ParameterException(spec.commandLine(), message);
  }

  private SeedRange range() {
    return SeedRange.parse(what.seeds)
        .orElseThrow(() -> usage("--seeds needs a range such as 1..300, not " + what.seeds));
  }

  private int runUpkeep() {
    boolean hasOther = isErasing || isOnlyPayments || hasKitchens || isReplayed || page != null;
    if (hasOther || (what.seeds == null && what.seed == null)) {
      throw usage("--upkeep needs --seeds or --seed, and goes only with --trace and --json");
    }
    SeedRange range = what.seed == null ? range() : new SeedRange(what.seed, what.seed);
    ProgressLine progress = new ProgressLine(err(), PROGRESS_EVERY);
    long beganNanos = System.nanoTime();
    UpkeepCampaign.Result result =
        UpkeepCampaign.run(
            range.first(),
            range.last(),
            threads,
            isTraced && what.seed != null ? out()::println : null,
            years ->
                progress.show(
                    Duration.ofNanos(System.nanoTime() - beganNanos), () -> years + " years"));
    (isJson ? List.of(Json.text(result)) : result.lines()).forEach(out()::println);
    return result.violations().isEmpty() ? WELL : WRONG;
  }

  private int runSeeds(SeedRange range) throws InterruptedException {
    ProgressLine progress = new ProgressLine(err(), PROGRESS_EVERY);
    SeedCampaign.Result result =
        SeedCampaign.run(
            runs(),
            range.first(),
            range.last(),
            threads,
            now -> progress.show(now.elapsed(), () -> SeedCampaignReport.progress(now)));
    for (SeedCampaign.Violation violation : result.violations()) {
      explain(replay(violation.seed(), line -> {}), violation.what());
    }
    if (isJson) {
      out().println(Json.text(result));
    } else {
      SeedCampaignReport.lines(result).forEach(out()::println);
    }
    return result.isGood() ? WELL : WRONG;
  }

  private SeedCampaign.Runs runs() {
    if (hasKitchens) {
      return SeedCampaign.Runs.KITCHENS;
    }
    if (isErasing) {
      return SeedCampaign.Runs.ERASURES;
    }
    return isOnlyPayments ? SeedCampaign.Runs.PAYMENTS : SeedCampaign.Runs.ALL;
  }

  private SeedReplayResult replay(long seed, Consumer<String> lines) {
    return switch (runs()) {
      case ALL, PAYMENTS -> SeedReplayResult.of(seed, lines);
      case ERASURES -> SeedReplayResult.ofErasures(seed, lines);
      case KITCHENS -> SeedReplayResult.ofKitchens(seed, lines);
    };
  }

  private int runSeed(long seed) {
    if (page != null) {
      writePage(
          switch (runs()) {
            case ALL, PAYMENTS -> new SeedDiagramPage().apply(seed);
            case ERASURES -> new SeedDiagramPage.Erasures().apply(seed);
            case KITCHENS -> new SeedDiagramPage.Kitchens().apply(seed);
          });
    }
    SeedReplayResult replay = replay(seed, isTraced ? out()::println : line -> {});
    if (isReplayed && !replay(seed, line -> {}).equals(replay)) {
      err()
          .println("two runs of seed " + seed + " differ: something depends on more than the seed");
      return WRONG;
    }
    if (replay.violation().isPresent()) {
      explain(replay, replay.violation().get());
      return WRONG;
    }
    if (isReplayed) {
      replay.lastSteps().forEach(out()::println);
    }
    String twice = isReplayed ? ", twice the same" : "";
    out().println("seed " + seed + twice + ": " + replay.steps() + " steps, no violation");
    return WELL;
  }

  private void explain(SeedReplayResult replay, String violation) {
    PrintWriter err = err();
    err.println("VIOLATION in seed " + replay.seed() + ": " + violation);
    err.println("The last steps before it:");
    replay.lastSteps().forEach(line -> err.println("  " + line));
    if (replay.violation().isEmpty()) {
      err.println(
          "A second run had no violation. The runs of one seed must not differ: fix that first.");
    }
    String options = (isErasing ? " --erasures" : hasKitchens ? " --kitchens" : "") + " --replay";
    err.println("See it again: ./grapevine simulate --seed " + replay.seed() + options);
    err.println();
  }

  private int runMutant(String name) {
    try {
      MutantRun run = new MutantRun(new MutantCompiler(project), MutantRun.SEEDS_MAX);
      Mutant mutant = Mutant.named(name);
      if (page != null && mutant.isOfUpkeep()) {
        throw usage("--html cannot draw a year of backups and certificates");
      }
      MutantResult result = run.run(mutant);
      MutantTable.lines(List.of(result)).forEach(out()::println);
      if (page != null && result.caught().isPresent()) {
        writePage(run.page(mutant, result.caught().get()));
      }
      return result.caught().isPresent() ? WELL : WRONG;
    } catch (MutantRefusedException refused) {
      err().println(refused.getMessage());
      return WRONG;
    }
  }

  private int playScenario(Path file) {
    try {
      String difference = Scenarios.check(file);
      out().println(difference == null ? "It happened as you wrote." : difference);
      if (page != null) {
        String about = "Your scenario " + file.getFileName();
        Diagram diagram = Scenarios.diagram(file);
        writePage(DiagramPageRenderer.whole(about, "", diagram, 0));
      }
      return difference == null ? WELL : WRONG;
    } catch (IOException e) {
      err().println("cannot read " + file + ": choose another file");
      return WRONG;
    }
  }

  private void writePage(String html) {
    try {
      Files.writeString(page, html);
      out().println("Open " + page.toAbsolutePath() + " in a browser.");
    } catch (IOException e) {
      throw usage("--html: cannot write " + page + ": choose another file");
    }
  }

  private int runMutants() throws InterruptedException {
    MutantRun run = new MutantRun(new MutantCompiler(project), MutantRun.SEEDS_MAX);
    List<String> names = Mutant.names();
    List<MutantResult> results;
    try {
      results =
          run.runAll(
              names,
              threads,
              done -> {
                String name = done.mutant().name();
                String verdict = done.caught().isPresent() ? "" : " MISSED";
                err()
                    .printf(
                        "%d of %d: %s%s%n", names.indexOf(name) + 1, names.size(), name, verdict);
              });
      if (isSavingSeeds) {
        Files.writeString(project.resolve(MutantIndex.FILE), MutantIndex.text(results));
      }
    } catch (MutantRefusedException refused) {
      err().println(refused.getMessage());
      return WRONG;
    } catch (IOException e) {
      err().println("--save-seeds: cannot write " + project.resolve(MutantIndex.FILE));
      return WRONG;
    }
    MutantTable.lines(results).forEach(out()::println);
    return results.stream().allMatch(result -> result.caught().isPresent()) ? WELL : WRONG;
  }

  private int playScenarios() {
    ScenarioCheck check = new ScenarioCheck();
    int wrong = 0;
    for (String name : Scenarios.names()) {
      String difference = check.apply(name);
      out().println((difference == null ? "ok        " : "DIFFERENT ") + name);
      if (difference != null) {
        out().println(difference);
        wrong++;
      }
    }
    out().println(Scenarios.names().size() + " scenarios, " + wrong + " different");
    return wrong == 0 ? WELL : WRONG;
  }

  private int measureAvailability() {
    List<AvailabilityMeasurement.Share> shares = new ArrayList<>();
    for (int replicas : List.of(3, 5)) {
      for (AvailabilityMeasurement.Failure failure : AvailabilityMeasurement.Failure.values()) {
        err().println(replicas + " replica managers, " + failure);
        shares.add(AvailabilityMeasurement.measure(replicas, failure, AVAILABILITY_SEEDS));
      }
    }
    AvailabilityMeasurement.lines(shares).forEach(out()::println);
    return WELL;
  }

  private PrintWriter out() {
    return spec.commandLine().getOut();
  }

  private PrintWriter err() {
    return spec.commandLine().getErr();
  }
}
