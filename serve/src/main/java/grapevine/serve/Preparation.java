package grapevine.serve;

import grapevine.common.machine.JoinCode;
import grapevine.common.machine.MachineSettings;
import grapevine.common.security.ClusterKey;
import grapevine.replica.start.LauncherSettings;
import grapevine.serve.host.ServeFailure;
import grapevine.serve.host.ShopDirectory;
import grapevine.serve.host.StoredOptions;
import grapevine.serve.https.OtherNames;
import grapevine.serve.https.SiteHttps;
import grapevine.serve.https.StartChecks;
import grapevine.serve.join.MachineJoin;
import grapevine.serve.move.Move;
import grapevine.serve.move.OldInstallation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Brings a directory to the point where a {@link Machine} can start from it: as a new shop, as a
 * new machine of a shop, from an old installation, or as it was. Checks come before changes.
 *
 * @param site the name on the command line
 * @param options those on the command line
 */
record Preparation(ShopDirectory directory, @Nullable String site, Map<String, String> options) {
  /**
   * @param isRunning whether the service runs, and so holds its ports
   */
  MachineSettings resume(MachineSettings stored, boolean isRunning) throws IOException {
    MachineSettings settings =
        new MachineSettings(stored.number(), site == null ? stored.site() : site, stored.options())
            .with(options);
    boolean isRenamed = !Objects.equals(settings.site(), stored.site());
    if (isRenamed && stored.site() == null && !options.containsKey(MachineSettings.PORT)) {
      settings = settings.with(Map.of(MachineSettings.PORT, "none"));
    }
    boolean holdsPort80 = isRunning && stored.site() != null;
    Set<Integer> unchecked = new TreeSet<>(isRunning ? StartChecks.portsOf(stored) : Set.of());
    if (!isRenamed) {
      // A shop that has its certificate can open without port 80.
      unchecked.add(SiteHttps.httpPort(settings));
    }
    StartChecks.requireFreePorts(settings, unchecked);
    if (isRenamed) {
      StartChecks.requireNameLeadsHere(
          Objects.requireNonNull(site), settings, directory.key().clusterId(), holdsPort80);
    }
    if (isRenamed && stored.site() != null) {
      if (!options.containsKey(StoredOptions.OLD_NAMES)) {
        settings = OtherNames.remember(settings, stored.site());
      }
      System.out.println(OtherNames.describeChange(stored, settings));
    }
    return settings;
  }

  MachineSettings found() throws IOException {
    MachineSettings settings = new MachineSettings(1, site, Map.of()).with(options);
    StartChecks.requireFreePorts(settings, Set.of());
    if (site != null) {
      StartChecks.requireNameLeadsHere(site, settings, UUID.randomUUID().toString(), false);
    }
    directory.createKeyIfMissing();
    return settings;
  }

  MachineSettings join(JoinCode code) throws IOException {
    requireNoShop();
    MachineSettings settings = new MachineJoin(directory, code).run(options);
    // The code is used up, so a wrong option must not make this machine forget that it has joined.
    directory.save(settings);
    return settings;
  }

  /** The installation that has used this directory before {@code serve}, if any. */
  Optional<OldInstallation> oldInstallationHere() throws IOException, InterruptedException {
    if (directory.databases().isEmpty()) {
      return Optional.empty();
    }
    boolean isOfPackage =
        directory.path().equals(SystemdService.USUAL_DIRECTORY)
            && Files.notExists(directory.path().resolve(LauncherSettings.NAME))
            && Files.notExists(directory.keyFile());
    return Optional.of(
        isOfPackage
            ? OldInstallation.ofServices(
                directory, SystemdService.OLD_OPTIONS, SystemdService.oldUnits())
            : OldInstallation.inDirectory(directory));
  }

  MachineSettings move(OldInstallation old, boolean isDemoAccepted)
      throws IOException, InterruptedException {
    if (!old.directory().equals(directory)) {
      requireNoShop();
    }
    Move move = new Move(old, directory, isDemoAccepted);
    MachineSettings settings = move.plan(site).with(options);
    ClusterKey key = ShopDirectory.readKey(old.keyFile());
    StartChecks.requireFreePorts(settings, old.ports());
    // The shared name of several hosts may lead to those that have not moved yet.
    Optional<String> host =
        old.hasOtherHosts() ? settings.ownHost() : Optional.ofNullable(settings.site());
    if (host.isPresent()) {
      StartChecks.requireNameLeadsHere(host.get(), settings, key.clusterId(), false);
    }
    move.run(settings);
    return settings;
  }

  private void requireNoShop() throws IOException {
    Path settings = directory.settingsFile();
    if (!directory.databases().isEmpty() || Files.exists(settings)) {
      throw new ServeFailure(
          "%s already holds a shop. Choose another directory with --data; or, if that shop is not needed, stop it and delete the directory."
              .formatted(directory));
    }
  }
}
