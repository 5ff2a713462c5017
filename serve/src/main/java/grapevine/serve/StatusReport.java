package grapevine.serve;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.common.machine.DateStatus;
import grapevine.common.machine.MachineSettings;
import grapevine.serve.backup.Standing;
import grapevine.serve.host.OldCopies;
import grapevine.serve.host.ServeFailure;
import grapevine.serve.host.ShopDirectory;
import grapevine.serve.https.CertificateKeeper;
import grapevine.serve.upgrade.UpgradeFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Waits for a machine to be ready, and tells the operator where it stands and what comes next. */
final class StatusReport {
  private static final long PAUSE_MILLIS = 500;
  private static final Duration PROGRESS_PAUSE = Duration.ofSeconds(10);

  /** After a start, links to the other machines open within this time. */
  private static final Duration PEERS_MAX = Duration.ofSeconds(8);

  private static final Duration WAIT_MAX = Duration.ofMinutes(10);
  private static final Path OUTPUT = Path.of("/dev/fd/1");

  private final ShopDirectory directory;
  private final MachineSettings settings;
  private final LocalApi api;
  private final String dataOption;

  /** Tells whether the machine is still trying. */
  interface Liveness {
    boolean isAlive() throws IOException, InterruptedException;
  }

  /**
   * @param dataOption what commands need to find the directory; empty for the usual one
   */
  StatusReport(ShopDirectory directory, MachineSettings settings, String dataOption)
      throws IOException {
    this.directory = directory;
    this.settings = settings;
    this.api = new LocalApi(settings, directory.key());
    this.dataOption = dataOption;
  }

  LocalApi api() {
    return api;
  }

  /** Also returns if it waits for other machines. Empty if the machine has ended first. */
  Optional<MachineStatus> awaitReady(Liveness machine) throws IOException, InterruptedException {
    long beganNanos = System.nanoTime();
    long saidNanos = beganNanos;
    long unheardNanos = 0;
    long belowFloorNanos = 0;
    while (machine.isAlive()) {
      String awaited = "the shop to start";
      try {
        MachineStatus status = api.status();
        awaited = status.active() ? "a certificate" : "a copy of the shop's data";
        if (status.isSettled()) {
          awaited = "the shop to take orders";
        }
        if (status.waitsForOthers()) {
          belowFloorNanos += Duration.ofMillis(PAUSE_MILLIS).toNanos();
          if (belowFloorNanos > PEERS_MAX.toNanos()) {
            return Optional.of(status);
          }
        } else if (status.isSettled() && api.isTakingCalls()) {
          JsonNode shop = api.shopSettings();
          unheardNanos += Duration.ofMillis(PAUSE_MILLIS).toNanos();
          boolean isComplete =
              status.silent().isEmpty() && (settings.site() == null || shop.has("publicUrl"));
          if (isComplete || unheardNanos > PEERS_MAX.toNanos()) {
            return Optional.of(status);
          }
        }
      } catch (IOException e) {
        // It is not listening yet.
      }
      if (System.nanoTime() - beganNanos > WAIT_MAX.toNanos()) {
        throw new ServeFailure(
            "The machine runs, but is still waiting for %s. Its log says why; 'grapevine serve --status%s' shows when it is ready."
                .formatted(awaited, dataOption));
      }
      if (System.nanoTime() - saidNanos > PROGRESS_PAUSE.toNanos()) {
        saidNanos = System.nanoTime();
        System.out.println("Waiting for " + awaited + " ...");
      }
      Thread.sleep(PAUSE_MILLIS);
    }
    return Optional.empty();
  }

  /** The whole report. It fails while the front end starts, so that nobody sees half of one. */
  String text(MachineStatus status) throws IOException {
    if (status.waitsForOthers()) {
      return waitingText(status);
    }
    // A machine that is still copying cannot tell, and its front end may not answer for long.
    boolean needsSetUp = status.active() && api.needsSetUp();
    List<String> lines = new ArrayList<>();
    if (!status.active()) {
      lines.add(status.machine() + " is still copying the shop's data.");
    } else if (status.hasCertificates()) {
      lines.add(status.machine() + " is ready at " + status.url());
    } else {
      lines.add(status.machine() + " runs, but lacks a certificate. It keeps trying.");
    }
    status.certificates().forEach(state -> lines.add(line("https", describe(state))));
    if (status.terms() != null) {
      lines.add(
          line("terms", "Using a certificate accepts its authority's terms: " + status.terms()));
    }
    if (Standing.of(directory.path()).kind() == Standing.Kind.COPY) {
      lines.add(line("orders", "This is a copy. Nothing that you do here reaches the real shop."));
    } else if (status.active()) {
      lines.add(
          line(
              "orders",
              status.silent().isEmpty()
                  ? describeMachines(api.machines())
                  : "They are on fewer machines than usual. Payments go on only while more than half of the machines run."));
    }
    for (String silent : status.silent()) {
      lines.add(
          line(
              "warning",
              "%s does not answer. Start it, or finish upgrading all machines. If it is lost, replace it: grapevine cluster add-machine --replace %1$s%s"
                  .formatted(silent, dataOption)));
    }
    DateStatus date = status.unconfirmedDate();
    if (date != null) {
      lines.add(
          line(
              "warning",
              "The date has jumped from %s to %s, so no old data is deleted. If it is wrong, set the clock. If it is right, type today's date: grapevine serve%s --confirm-date YYYY-MM-DD"
                  .formatted(
                      DateStatus.dayOf(date.expected()),
                      DateStatus.dayOf(date.clock()),
                      dataOption)));
    }
    new OldCopies(directory.path())
        .beforeServe()
        .map(
            "%s will be deleted within a week. To keep that old data, move it elsewhere."
                ::formatted)
        .ifPresent(warning -> lines.add(line("warning", warning)));
    UpgradeReport.of(directory, api)
        .sentences(dataOption)
        .forEach(sentence -> lines.add(line("upgrade", sentence)));
    if (needsSetUp) {
      lines.add(line("set up", setUpLine()));
    }
    return String.join("\n", lines);
  }

  private String waitingText(MachineStatus status) throws IOException {
    String undo =
        new UpgradeFile(directory.path()).state() == UpgradeFile.State.STARTED
            ? "grapevine serve%s --go-back".formatted(dataOption)
            : "stop this machine, and start the old release on its data.";
    return String.join(
        "\n",
        status.machine() + " runs the new release, but takes no orders yet.",
        line(
            "upgrade",
            "It opens by itself as soon as more than half of the machines run this release. Install the package, and run 'grapevine serve%s', on: %s"
                .formatted(dataOption, String.join(", ", status.silent()))),
        line("undo", "If too many of them are lost: " + undo));
  }

  private static String line(String topic, String text) {
    return "  %-7s %s".formatted(topic, text);
  }

  private static String describe(CertificateKeeper.State state) {
    String until = state.validUntil();
    String problem = state.problem() + (state.advice() == null ? "" : " " + state.advice());
    if (until == null) {
      return state.host()
          + " has no certificate yet. "
          + (state.problem() == null ? "It is being ordered." : problem);
    }
    return "%s %shas a certificate until %s%s"
        .formatted(
            state.host(),
            state.redirectsTo() == null ? "" : "redirects to " + state.redirectsTo() + ", and ",
            until.replaceAll("T.*", ""),
            state.problem() == null
                ? ", which renews itself."
                : ", which could not be renewed. " + problem);
  }

  private String describeMachines(int machines) {
    String add = "grapevine cluster add-machine" + dataOption;
    return switch (machines) {
      case 1 ->
          "One machine holds the orders, so it needs backups; 'grapevine doctor"
              + dataOption
              + "' checks them. Add a second with: "
              + add;
      case 2 ->
          "Two machines hold the orders, which keeps them safe. Payments need three to survive the loss of one: "
              + add;
      default -> machines + " machines hold the orders. If one is lost, everything goes on.";
    };
  }

  /** The link makes its reader the operator, so it stays out of files and the journal. */
  private String setUpLine() throws IOException {
    String command = "grapevine serve --set-up" + dataOption;
    if (Files.isRegularFile(OUTPUT) || isInJournal()) {
      return "'" + command + "' prints the link; it is kept out of files and logs.";
    }
    try {
      return api.newSetUpLink() + " (open it in a browser; it works once)";
    } catch (IOException e) {
      return "There is no link yet (" + e.getMessage() + "). Try: " + command;
    }
  }

  /** Whether a person reads the output, and so has probably typed the command. */
  static boolean isOnTerminal() throws IOException {
    return Files.isSymbolicLink(OUTPUT)
        && Files.readSymbolicLink(OUTPUT).toString().matches("/dev/(pts/|tty).*");
  }

  private static boolean isInJournal() throws IOException {
    String journal = System.getenv("JOURNAL_STREAM");
    return journal != null && journal.endsWith(":" + Files.getAttribute(OUTPUT, "unix:ino"));
  }
}
