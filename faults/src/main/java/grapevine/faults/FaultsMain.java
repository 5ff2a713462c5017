package grapevine.faults;

import java.nio.file.Files;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command {@code grapevine check}. */
@Command(
    name = "grapevine check",
    description = {
      "Act as customers of a running cluster, record every answer, and read everything back at the "
          + "end, to find writes that were lost, duplicated or shown out of order.",
      ""
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  grapevine check --front-ends http://127.0.0.1:8080 --seconds 30",
      "  grapevine check --front-ends http://127.0.0.1:8080,http://127.0.0.1:8081 --json",
      "  grapevine check race --help        many clients compete for limited resources",
      "  grapevine check pay --help         customers pay through the stand-in for Stripe",
      "  grapevine check erase --help       customers are erased, and their files searched",
      "  grapevine check requests --help    fuzz the API with generated requests",
      "  grapevine check history --help     check the history of a storm again",
      "",
      "The load ends after --seconds, on TERM or on Ctrl-C.",
      "Exit codes: 0 nothing is wrong; 1 writes were lost, duplicated or shown out of order,",
      "the replica managers did not become equal, or there were too few writes; 2 wrong arguments."
    })
public final class FaultsMain extends AbstractCheckCommand {
  @Mixin private final LoadOptions load = new LoadOptions();

  @Option(
      names = "--seconds",
      paramLabel = "N",
      description = "length of the load (default: until TERM or the control file ends it)")
  private Long seconds;

  @Option(
      names = "--sessions",
      defaultValue = "9",
      paramLabel = "N",
      description = "number of concurrent customer sessions (default: ${DEFAULT-VALUE})")
  private int sessions;

  @Option(
      names = "--names",
      defaultValue = "0",
      paramLabel = "N",
      description = "names per second that two more customers compete for (default: none)")
  private int names;

  @Option(
      names = "--seed",
      paramLabel = "N",
      description = "random seed for the choices of all sessions (default: random)")
  private Long seed;

  @Option(
      names = "--disks-fail",
      description = "expect lost disks: a write acknowledged on only one disk may be missing")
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
          case "pay" -> new PaymentCheckMain().commandLine("--help").execute(rest);
          case "erase" -> new ErasureCheckMain().commandLine("--help").execute(rest);
          case "storm" -> new StormMain().commandLine("faults/storm.sh --help").execute(rest);
          case "history" -> new StormHistoryMain().commandLine("--help").execute(rest);
          case "requests" -> new ApiFuzzMain().commandLine("--help").execute(rest);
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
    require(names >= 0, "--names must not be negative");
    Duration timeout = Duration.ofSeconds(Math.min(load.patience, 2));
    long chosen = seed == null ? System.nanoTime() : seed;
    ConsistencySettings settings =
        load.settings(this, sessions, names, chosen, timeout, doDisksFail);
    long began = System.nanoTime();
    Runtime.getRuntime().addShutdownHook(new Thread(this::endBySignal, "on-signal"));
    ConsistencyReport report =
        new ConsistencyRun(settings, load.atLeast, () -> stage(began), load.progressFile()::write)
            .go();
    print(isJson ? List.of(report.json()) : report.lines());
    return report.isGood();
  }

  private RunStage stage(long beganNanos) {
    if (isStopping) {
      return RunStage.READ_BACK;
    }
    if (load.control != null && Files.exists(load.control)) {
      return RunStage.in(load.control);
    }
    boolean isOver =
        seconds != null && System.nanoTime() - beganNanos > TimeUnit.SECONDS.toNanos(seconds);
    return isOver ? RunStage.READ_BACK : RunStage.LOAD;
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
