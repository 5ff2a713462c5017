package grapevine.faults;

import grapevine.common.release.VersionText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command {@code grapevine check}. */
@Command(
    name = "grapevine check",
    mixinStandardHelpOptions = true,
    versionProvider = VersionText.class,
    sortOptions = false,
    description = {
      "Act as customers of a running cluster, record every answer, and read everything back at the "
          + "end, to find writes that were lost, done twice or shown out of sequence.",
      ""
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  grapevine check --front-ends http://127.0.0.1:8080 --seconds 30",
      "  grapevine check --front-ends http://127.0.0.1:8080,http://127.0.0.1:8081 --json",
      "  grapevine check race --help        many clients compete for the same things",
      "  grapevine check requests --help    send requests that are made from the contract",
      "",
      "The load ends after --seconds, on TERM or on Ctrl-C.",
      "Exit codes: 0 nothing is wrong; 1 writes were lost, duplicated or shown out of sequence,",
      "the replica managers did not become equal, or there were too few writes; 2 wrong arguments."
    })
public final class FaultsMain extends CheckCommand {

  @Option(
      names = "--front-ends",
      required = true,
      split = ",",
      paramLabel = "URL",
      description = "front ends that the customers use")
  private List<String> frontEnds = new ArrayList<>();

  @Option(
      names = "--read-back",
      split = ",",
      paramLabel = "URL",
      description = "front ends that everything is read back from at the end (default: the same)")
  private List<String> readBack = new ArrayList<>();

  @Option(
      names = "--seconds",
      paramLabel = "N",
      description = "length of the load (default: until TERM or the control file ends it)")
  private Long seconds;

  @Option(
      names = "--control",
      paramLabel = "FILE",
      description = "'rest' in this file ends the load, 'read' reads everything back")
  private Path control;

  @Option(
      names = "--progress",
      paramLabel = "FILE",
      description = "file that always holds the number of acknowledged writes")
  private Path progress;

  @Option(
      names = "--history",
      paramLabel = "FILE",
      description = "file for every event, one line of JSON each")
  private Path history;

  @Option(
      names = "--sessions",
      defaultValue = "9",
      paramLabel = "N",
      description = "customers' sessions at the same time (default: ${DEFAULT-VALUE})")
  private int sessions;

  @Option(
      names = "--rate",
      defaultValue = "60",
      paramLabel = "N",
      description = "operations per second, all sessions together (default: ${DEFAULT-VALUE})")
  private int rate;

  @Option(
      names = "--names",
      defaultValue = "0",
      paramLabel = "N",
      description = "names per second that two more customers compete for (default: none)")
  private int names;

  @Option(
      names = "--seed",
      paramLabel = "N",
      description = "repeats the same choices of all sessions (default: random)")
  private Long seed;

  @Option(
      names = "--patience",
      defaultValue = "10",
      paramLabel = "SECONDS",
      description = "time limit of an operation with all its retries (default: ${DEFAULT-VALUE})")
  private int patience;

  @Option(
      names = "--convergence",
      defaultValue = "60",
      paramLabel = "SECONDS",
      description = "time limit for replica managers to become equal (default: ${DEFAULT-VALUE})")
  private int convergence;

  @Option(
      names = "--at-least",
      defaultValue = "1",
      paramLabel = "N",
      description = "fail with fewer acknowledged writes (default: ${DEFAULT-VALUE})")
  private long atLeast;

  @Option(
      names = "--disks-fail",
      description = "disks are lost: a write acknowledged on only one disk may be missing")
  private boolean doDisksFail;

  @Option(names = "--json", description = "print the result as JSON")
  private boolean isJson;

  private final CountDownLatch printed = new CountDownLatch(1);
  private volatile boolean isStopping;
  private volatile int exitCode = WRONG;

  public static void main(String[] args) {
    // Not subcommands to picocli, which would ask for the options of both.
    String[] rest = Arrays.copyOfRange(args, Math.min(1, args.length), args.length);
    System.exit(
        switch (args.length == 0 ? "" : args[0]) {
          case "race" -> new RaceMain().commandLine("--help").execute(rest);
          case "requests" -> new RequestsMain().commandLine("--help").execute(rest);
          default -> commandLine().execute(args);
        });
  }

  static CommandLine commandLine() {
    return new FaultsMain().commandLine("grapevine check --help");
  }

  @Override
  public Integer call() throws InterruptedException {
    try {
      exitCode = super.call();
      return exitCode;
    } finally {
      printed.countDown();
    }
  }

  @Override
  boolean check() throws InterruptedException {
    require(sessions >= 1, "--sessions must be at least 1");
    require(rate >= 1, "--rate must be at least 1");
    require(names >= 0, "--names must not be negative");
    require(patience >= 1, "--patience must be at least 1");
    require(convergence >= 1, "--convergence must be at least 1");
    requireUrls(frontEnds);
    requireUrls(readBack);
    long began = System.nanoTime();
    Runtime.getRuntime().addShutdownHook(new Thread(this::endBySignal, "on-signal"));
    ProgressFile acknowledged = new ProgressFile(Optional.ofNullable(progress));
    Report report = new Run(settings(), atLeast, () -> stage(began), acknowledged::write).go();
    print(isJson ? List.of(report.json()) : report.lines());
    return report.isGood();
  }

  private Settings settings() {
    return new Settings(
        frontEnds,
        readBack.isEmpty() ? frontEnds : readBack,
        sessions,
        rate,
        names,
        seed == null ? System.nanoTime() : seed,
        Duration.ofSeconds(patience),
        Duration.ofSeconds(Math.min(patience, 2)),
        Duration.ofSeconds(convergence),
        doDisksFail,
        Optional.ofNullable(history));
  }

  private Stage stage(long beganNanos) {
    if (isStopping) {
      return Stage.READ_BACK;
    }
    if (control != null && Files.exists(control)) {
      return stageIn(control);
    }
    boolean isOver =
        seconds != null && System.nanoTime() - beganNanos > TimeUnit.SECONDS.toNanos(seconds);
    return isOver ? Stage.READ_BACK : Stage.LOAD;
  }

  private static Stage stageIn(Path control) {
    try {
      String word = Files.readString(control).strip();
      return word.equals("read") ? Stage.READ_BACK : word.equals("rest") ? Stage.REST : Stage.LOAD;
    } catch (IOException e) {
      return Stage.LOAD; // somebody is writing the file
    }
  }

  /** Waits until the result is printed, because the process ends together with this hook. */
  private void endBySignal() {
    isStopping = true;
    try {
      printed.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    Runtime.getRuntime().halt(exitCode);
  }
}
