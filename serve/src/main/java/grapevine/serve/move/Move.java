package grapevine.serve.move;

import grapevine.common.machine.MachineSettings;
import grapevine.database.DurableFiles;
import grapevine.database.Folders;
import grapevine.replica.start.LauncherSettings;
import grapevine.replica.start.StoppedCatalogue;
import grapevine.serve.host.OldCopies;
import grapevine.serve.host.Programs;
import grapevine.serve.host.ServeFailure;
import grapevine.serve.host.ShopDirectory;
import grapevine.serve.host.StoredOptions;
import java.io.IOException;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Makes an old installation one machine of {@code serve}. All work happens on a copy, so the old
 * data stays usable whatever fails. At the end the old data is renamed, because two copies of one
 * replica manager must never run.
 */
public record Move(OldInstallation old, ShopDirectory target, boolean isDemoAccepted) {
  private static final String STAGING = "moving";
  private static final String KEPT = OldCopies.BEFORE_SERVE;

  /** These describe how customers came in before the shop had a name and its own https. */
  private static final Set<String> WITHOUT_NAME_ONLY =
      Set.of(MachineSettings.PORT, "--trusted-proxy", "--url");

  /** The settings that the old installation leads to. It changes nothing. */
  public MachineSettings plan(@Nullable String site) throws IOException {
    List<Integer> members = old.members();
    if (old.demoOption().orElse(false)) {
      requireDemoAccepted("it was started as the demo");
    }
    // The data is checked too, but only once the old installation has been stopped.
    if (old.demoOption().isEmpty() && old.answersAsDemo()) {
      requireDemoAccepted("its front end says so");
    }
    if (members.size() > 1 && old.hasOtherHosts()) {
      throw new ServeFailure(
          "This host of the cluster has several replica managers. Remove all but one with 'grapevine cluster leave', and delete their directories.");
    }
    Optional<MachineSettings> served = old.directory().settings();
    String before = served.map(MachineSettings::site).orElse(null);
    Map<String, String> options = new TreeMap<>(old.options());
    if (site != null && before == null) {
      options.keySet().removeAll(WITHOUT_NAME_ONLY);
    }
    options.keySet().removeIf(name -> !StoredOptions.isStored(name));
    return new MachineSettings(members.get(0), site == null ? before : site, options);
  }

  /** Stops the old installation, and leaves the target ready to start. */
  public void run(MachineSettings settings) throws IOException, InterruptedException {
    List<String> dropped =
        old.options().keySet().stream().filter(name -> settings.option(name).isEmpty()).toList();
    if (!dropped.isEmpty()) {
      System.out.println("These options are no longer used: " + String.join(", ", dropped));
    }
    if (!old.stopCommand().isEmpty()) {
      System.out.println("Stopping the old installation ...");
      Programs.run(old.stopCommand());
    }
    ShopDirectory staging = new ShopDirectory(target.path().resolve(STAGING));
    try {
      stage(staging, settings);
    } catch (ServeFailure | IOException e) {
      throw new ServeFailure(
          "%s%nThe data in %s is unchanged, but nothing runs there now. Run this command again, or start it as before."
              .formatted(e instanceof ServeFailure ? e.getMessage() : e, old.directory()));
    }
    finish(target);
    Path kept = target.path().resolve(KEPT);
    if (!old.directory().equals(target)) {
      Path aside = keepAside(old.directory());
      try {
        takeAlong(aside, kept);
      } catch (IOException e) {
        // The move itself is done, so the shop must start.
        System.out.printf(
            "WARNING: %s cannot be moved (%s). Delete it yourself once the shop works, because erasures do not reach it.%n",
            aside, e);
        return;
      }
    }
    System.out.printf(
        "The old data stays in %s for a week. Erasures wait for that, so delete it sooner once the shop works.%n",
        kept);
  }

  private void stage(ShopDirectory staging, MachineSettings settings)
      throws IOException, InterruptedException {
    System.out.println("Copying the data of " + old.directory() + " ...");
    Folders.delete(staging.path());
    Files.createDirectories(staging.path());
    staging.saveKey(Files.readString(old.keyFile()));
    for (Path data : old.directory().databases()) {
      if (ShopDirectory.isLocked(data.resolve("replica.lock"))) {
        throw new ServeFailure("A process still uses " + data + ". Stop it first.");
      }
      copy(data, staging.path().resolve(data.getFileName()));
    }
    // The options of a cluster that was running say more than a guess from its data.
    boolean ranAsRealShop =
        !old.stopCommand().isEmpty() && old.demoOption().equals(Optional.of(false));
    Optional<StoppedCatalogue> demo =
        StoppedCatalogue.ofDirectory(staging.replica(settings), settings.replicaManager())
            .filter(catalogue -> catalogue.isDemo() && (catalogue.isStored() || !ranAsRealShop));
    demo.ifPresent(catalogue -> requireDemoAccepted(catalogue.demoReason()));
    List<Integer> members = old.members();
    if (members.size() > 1) {
      System.out.println("Merging its " + members.size() + " replica managers into one ...");
      new MemberMerge(staging, settings).run(members);
    }
    // From here on, the move is finished even after a crash.
    staging.save(settings);
  }

  private void requireDemoAccepted(String reason) {
    if (!isDemoAccepted) {
      throw new ServeFailure(
          "%s holds the demo (%s), and serve runs only real shops. For a new shop, choose an empty directory with --data. To keep the accounts and orders, and remove the invented restaurants and vouchers, add --no-demo."
              .formatted(old.directory(), reason));
    }
  }

  /** Puts a completed copy in place, if there is one. Each step can be repeated. */
  public static void finish(ShopDirectory target) throws IOException {
    ShopDirectory staging = new ShopDirectory(target.path().resolve(STAGING));
    Optional<MachineSettings> settings = staging.settings();
    if (settings.isEmpty()) {
      return;
    }
    Path merged = staging.replica(settings.get());
    if (Files.exists(merged)) {
      for (Path data : target.databases()) {
        moveInto(target.path().resolve(KEPT), data);
      }
      moveInto(target.path().resolve(KEPT), target.path().resolve(LauncherSettings.NAME));
      moveInto(target.path(), merged);
    }
    target.saveKey(Files.readString(staging.keyFile()));
    moveInto(target.path(), staging.settingsFile());
    Folders.delete(staging.path());
  }

  /** Within the directory, because it may be a mount point. */
  private static Path keepAside(ShopDirectory source) throws IOException {
    Path kept = source.path().resolve(KEPT);
    for (Path data : source.databases()) {
      moveInto(kept, data);
    }
    moveInto(kept, source.path().resolve(LauncherSettings.NAME));
    moveInto(kept, source.settingsFile());
    return kept;
  }

  /** The shop looks after the old data only in its own directory, which may be on another disk. */
  private static void takeAlong(Path from, Path kept) throws IOException {
    Path to = Files.exists(kept) ? Files.createTempDirectory(kept, "from").resolve(KEPT) : kept;
    try {
      DurableFiles.move(from, to);
    } catch (AtomicMoveNotSupportedException e) {
      copy(from, to);
      DurableFiles.syncDirectory(to.resolve(".."));
      Folders.delete(from);
    }
  }

  private static void moveInto(Path folder, Path file) throws IOException {
    if (Files.exists(file)) {
      Files.createDirectories(folder);
      Files.move(file, folder.resolve(file.getFileName()), StandardCopyOption.ATOMIC_MOVE);
      DurableFiles.syncDirectory(folder);
    }
  }

  private static void copy(Path from, Path to) throws IOException {
    if (Files.isDirectory(from)) {
      Files.createDirectory(to);
      for (Path entry : DurableFiles.list(from, "*")) {
        copy(entry, to.resolve(entry.getFileName()));
      }
      DurableFiles.syncDirectory(to);
    } else {
      DurableFiles.sync(Files.copy(from, to));
    }
  }
}
