package grapevine.serve;

import grapevine.common.HeapBudget;
import grapevine.common.link.NameLookups;
import grapevine.common.machine.JoinCode;
import grapevine.common.machine.MachineSettings;
import grapevine.replica.process.ExitCode;
import grapevine.replica.process.ReplicaFailure;
import grapevine.serve.StandingOptions.Obstacle;
import grapevine.serve.host.NewDirectory;
import grapevine.serve.host.ServeFailure;
import grapevine.serve.host.ShopDirectory;
import grapevine.serve.host.StoredOptions;
import grapevine.serve.https.SiteHttps;
import grapevine.serve.key.NextKey;
import grapevine.serve.move.Move;
import grapevine.serve.move.OldInstallation;
import grapevine.serve.upgrade.UpgradeTrial;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code grapevine serve}: runs one machine of a real shop, or installs the service that does. */
@Command(
    name = "grapevine serve",
    description = {
      "Runs a real shop on this machine, with https and certificates that renew themselves.",
      "With the Debian package, as root and without --data, it also does --install.",
      "The directory remembers the name and all options. The value 'none' removes an option."
    },
    sortOptions = false,
    abbreviateSynopsis = true,
    footerHeading = "%nExamples:%n",
    footer = {
      "  grapevine serve order.example.org      a shop on the internet",
      "  grapevine serve --data trial           a trial at http://127.0.0.1:8080",
      "  grapevine serve --join CODE            one more machine for a shop",
      "",
      "It also takes most options of 'grapevine replica' and 'grapevine frontend'."
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:done, or this machine has left the shop",
      "1:a check has failed, or something is wrong; the message says what to do",
      "2:wrong arguments",
      "3-10:the replica manager has stopped; see grapevine replica --help",
      "75:the service restarts itself after an update"
    })
public final class ServeMain extends ShopCommand {
  @Parameters(
      arity = "0..1",
      paramLabel = "NAME",
      description =
          "the shop's host name, whose DNS record points to this machine; without one, the shop is plain http on 127.0.0.1")
  private @Nullable String name;

  @Option(
      names = "--install",
      description = "run it as the systemd service 'grapevine', which starts at every boot")
  private boolean isInstall;

  @Option(
      names = "--join",
      arity = "1..*",
      paramLabel = "CODE",
      description =
          "add this machine to a shop, with the code from 'grapevine cluster add-machine'")
  private String @Nullable [] join;

  @Option(
      names = "--from",
      paramLabel = "DIR",
      description =
          "stop the cluster of launch.sh or 'grapevine up' in DIR, and take over its data")
  private @Nullable Path from;

  @Option(names = "--no-demo", description = "take over data even if it was used as the demo")
  private boolean isDemoAccepted;

  @Mixin private StatusOptions reports;
  @Mixin private BackupOptions backups;
  @Mixin private StandingOptions standing;
  @Mixin private UpgradeOptions upgrades;
  @Mixin private AccessRecovery recovery;

  private volatile @Nullable Machine running;

  /** The script {@code grapevine} sends its commands restore and doctor here too. */
  public static void main(String[] arguments) {
    NameLookups.forgetFailures();
    HeapBudget.followHeap();
    CommandLine other =
        switch (arguments.length == 0 ? "" : arguments[0]) {
          case "restore" -> new KitRestoreCommand().commandLine();
          case "doctor" -> new DoctorCommand().commandLine();
          default -> null;
        };
    System.exit(
        other == null
            ? UpgradeTrial.around(() -> serve().execute(arguments))
            : other.execute(Arrays.copyOfRange(arguments, 1, arguments.length)));
  }

  static CommandLine serve() {
    CommandLine line = new ServeMain().commandLine();
    StoredOptions.addTo(line.getCommandSpec());
    return line;
  }

  @Override
  int run() throws IOException, InterruptedException {
    ShopDirectory directory = directory();
    if (upgrades.isAnyGiven()) {
      upgrades.carryOut(spec.commandLine().getParseResult(), directory, dataOption());
      return 0;
    }
    if (reports.isAnyGiven()) {
      return reports.carryOut(this, spec.commandLine().getOut());
    }
    if (recovery.isAnyGiven()) {
      return recover(directory);
    }
    if (standing.isLostOrders) {
      return standing.listLostOrders(this, reports.isJson);
    }
    checked(backups::destination);
    if (isOnlyAboutBackups() && directory.isInUse()) {
      backups.carryOut(new LocalApi(settingsIn(directory), directory.key()), dataOption());
      return 0;
    }
    return start(directory);
  }

  @SuppressWarnings("try") // the new directory is only closed
  private int start(ShopDirectory directory) throws IOException, InterruptedException {
    Preparation preparation =
        new Preparation(
            directory,
            checked(() -> Optional.ofNullable(name).map(StoredOptions::site)).orElse(null),
            checked(() -> StoredOptions.given(spec)));
    standing.prepareStart(directory);
    int exitCode = 0;
    if (obstacle().isEmpty()) {
      boolean isService = isInstall || (data == null && SystemdService.isExpected());
      try (NewDirectory unused = new NewDirectory(directory)) {
        exitCode = isService ? install(preparation) : runHere(preparation);
      }
    }
    // The machine may have found out just now.
    Optional<Obstacle> obstacle = obstacle();
    obstacle.ifPresent(found -> fail(found.text()));
    return obstacle.map(found -> found.exitCode().number()).orElse(exitCode);
  }

  @Override
  ShopDirectory directory() {
    return isInstall && data == null
        ? new ShopDirectory(SystemdService.USUAL_DIRECTORY)
        : super.directory();
  }

  /** That needs no restart. */
  private boolean isOnlyAboutBackups() {
    return backups.isAnyGiven() && hasOnly(BackupOptions.NAMES);
  }

  private boolean hasOnly(Set<String> options) {
    return name == null
        && spec.commandLine().getParseResult().matchedOptions().stream()
            .allMatch(option -> options.contains(option.longestName()));
  }

  private int recover(ShopDirectory directory) throws IOException, InterruptedException {
    if (!hasOnly(AccessRecovery.NAMES)) {
      throw wrong(
          "--revoke-kit, --reset-password and --reset-second-factor go only with --data and --save-kit");
    }
    MachineSettings settings = settingsIn(directory);
    if (!directory.isInUse()) {
      return fail("The shop is not running. " + howToStart());
    }
    recovery.carryOut(directory, settings, backups, dataOption());
    return 0;
  }

  private MachineSettings prepare(Preparation preparation, boolean isRunning)
      throws IOException, InterruptedException {
    ShopDirectory directory = preparation.directory();
    Move.finish(directory);
    Optional<MachineSettings> stored = directory.settings();
    if (join != null) {
      if (name != null || from != null) {
        throw wrong("--join takes the name and the data from the shop: give only the code");
      }
      JoinCode code = checked(() -> JoinCode.parse(String.join("", join)));
      boolean hasJoined =
          stored.isPresent()
              && stored.get().number() == code.number()
              && code.isFromAnyRevisionOf(directory.key());
      if (!hasJoined) {
        return preparation.join(code);
      }
    }
    if (from != null && !new ShopDirectory(from).equals(directory)) {
      return preparation.move(OldInstallation.inDirectory(new ShopDirectory(from)), isDemoAccepted);
    }
    if (stored.isPresent()) {
      return preparation.resume(stored.get(), isRunning);
    }
    Optional<OldInstallation> old = preparation.oldInstallationHere();
    return old.isPresent() ? preparation.move(old.get(), isDemoAccepted) : preparation.found();
  }

  @SuppressWarnings("try") // the lock is only held
  private int runHere(Preparation preparation) throws IOException, InterruptedException {
    ShopDirectory directory = preparation.directory();
    requireOwnDirectory(directory);
    try (FileChannel unused = lock(directory)) {
      Optional<MachineSettings> before = directory.settings();
      MachineSettings settings = prepare(preparation, false);
      NextKey.catchUp(directory);
      // Only for a person: a supervisor that keeps restarting would use up the authority's limits.
      if (StatusReport.isOnTerminal()) {
        SiteHttps.endPauses(directory.path());
      }
      int exitCode;
      try (Machine machine = machine(directory, settings)) {
        if (!before.equals(Optional.of(settings))) {
          directory.save(settings);
        }
        running = machine;
        Runtime.getRuntime().addShutdownHook(new Thread(this::stop, "stop"));
        exitCode = run(machine, report(directory, settings));
      } catch (ReplicaFailure e) {
        exitCode = e.report(settings.replicaManager());
      }
      while (exitCode == Machine.NEXT_KEY) {
        exitCode = runWithNextKey(directory, settings);
      }
      UpgradeTrial.ended(directory.path(), exitCode);
      StandingOptions.nameMissingOrders(directory, settings);
      // Otherwise every later start would repeat an option that the cluster has refused.
      if (exitCode == ExitCode.WRONG_ARGUMENTS.number() && before.isPresent()) {
        directory.save(before.get());
      }
      return exitCode;
    }
  }

  /** The process stays, because nothing would start a foreground {@code serve} again. */
  private int runWithNextKey(ShopDirectory directory, MachineSettings settings)
      throws IOException, InterruptedException {
    NextKey.switchTo(directory);
    try (Machine machine = machine(directory, settings)) {
      running = machine;
      machine.start();
      return machine.exitCode().join();
    } catch (ReplicaFailure e) {
      return e.report(settings.replicaManager());
    }
  }

  private void stop() {
    Optional.ofNullable(running).ifPresent(Machine::close);
  }

  private int run(Machine machine, StatusReport report) throws IOException, InterruptedException {
    machine.start();
    CompletableFuture<Integer> exitCode = machine.exitCode();
    try {
      Optional<MachineStatus> status = report.awaitReady(() -> !exitCode.isDone());
      if (status.filter(MachineStatus::waitsForOthers).isPresent()) {
        System.out.println(report.text(status.get()));
      }
      while (status.filter(MachineStatus::waitsForOthers).isPresent()) {
        status = report.awaitReady(() -> !exitCode.isDone());
      }
      if (status.isPresent() && !exitCode.isDone()) {
        if (UpgradeTrial.isOn()) {
          UpgradeTrial.pass(directory().path(), report.api().upgrade().level());
        }
        System.out.println(report.text(status.get()));
        printNextStep(status.get());
        backups.carryOut(report.api(), dataOption());
      }
    } catch (ServeFailure | IOException e) {
      // A report that fails is no reason to close the shop.
      fail(e.getMessage());
    }
    return exitCode.join();
  }

  @SuppressWarnings("try") // the lock is only held
  private int install(Preparation preparation) throws IOException, InterruptedException {
    ShopDirectory directory = preparation.directory();
    SystemdService service = new SystemdService(directory);
    service.requirePossible();
    Optional<MachineSettings> before = directory.settings();
    boolean isRunning = directory.isInUse() && service.isRunning();
    ServiceUpgrade upgrade = new ServiceUpgrade(directory, dataOption());
    MachineSettings settings;
    try (FileChannel unused = isRunning ? null : lock(directory)) {
      settings = prepare(preparation, isRunning);
      machine(directory, settings).close(); // refuses wrong options while the shop still runs
      service.copyProgram();
      upgrade.backUp(isRunning);
      settings = service.withOwnFiles(settings);
      directory.save(settings);
    }
    SiteHttps.endPauses(directory.path());
    System.out.println((isRunning ? "Restarting" : "Starting") + " the service grapevine ...");
    upgrade.restart(before);
    StatusReport report = report(directory, settings);
    Optional<MachineStatus> status = report.awaitReady(service::isRunning);
    if (obstacle().isPresent()) {
      return ExitCode.RETIRED.number();
    }
    if (status.isEmpty()) {
      String log = service.lastLogLines();
      if (before.isPresent() && !before.get().equals(settings)) {
        directory.save(before.get());
        service.restart();
        log += "\nIt has been started again with its earlier options.";
      }
      return fail("The service has stopped. Its log ends with:\n" + log);
    }
    System.out.println(report.text(status.get()));
    System.out.println("  service It starts at every boot. Its log: journalctl -u grapevine");
    printNextStep(status.get());
    backups.carryOut(report.api(), dataOption());
    return status.get().hasCertificates() ? 0 : ExitCode.FAILED.number();
  }

  private Machine machine(ShopDirectory directory, MachineSettings settings) throws IOException {
    try {
      return new Machine(directory, settings);
    } catch (IllegalArgumentException e) {
      throw wrong(e.getMessage());
    }
  }

  private void printNextStep(MachineStatus status) {
    if (join != null && !status.certificates().isEmpty()) {
      System.out.printf(
          "Last step: add one more A record for %s, with this machine's address.%n",
          status.certificates().get(0).host());
    }
  }

  private FileChannel lock(ShopDirectory directory) throws IOException {
    return directory
        .lock()
        .orElseThrow(
            () ->
                new ServeFailure(
                    "The shop in %s is already running; 'grapevine serve --status%s' shows it."
                        .formatted(directory, dataOption())));
  }

  /** Files that root made in the service's directory would keep the service from starting. */
  private static void requireOwnDirectory(ShopDirectory directory) throws IOException {
    Path settings = directory.settingsFile();
    if (Files.exists(settings) && System.getProperty("user.name").equals("root")) {
      String owner = Files.getOwner(settings).getName();
      if (!owner.equals("root")) {
        throw new ServeFailure(
            "%s belongs to the user %s. Run the command as that user, or add --install to run it as the service."
                .formatted(directory, owner));
      }
    }
  }

  private StatusReport report(ShopDirectory directory, MachineSettings settings)
      throws IOException {
    return new StatusReport(directory, settings, dataOption());
  }
}
