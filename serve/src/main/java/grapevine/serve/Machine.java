package grapevine.serve;

import grapevine.common.HostPort;
import grapevine.common.Json;
import grapevine.common.machine.MachineSettings;
import grapevine.common.machine.OfficeCall;
import grapevine.common.release.ClusterFeatureLevel;
import grapevine.common.security.ClusterKey;
import grapevine.common.time.HostClock;
import grapevine.common.time.Scheduler;
import grapevine.common.time.ThreadScheduler;
import grapevine.common.tls.ClusterTls;
import grapevine.common.tls.ReplicaCaller;
import grapevine.frontend.AccessOptions;
import grapevine.frontend.FrontEndMain;
import grapevine.frontend.FrontEndProcess;
import grapevine.frontend.http.AccessSettings;
import grapevine.protocol.DiskFullException;
import grapevine.replica.ReplicaOptions;
import grapevine.replica.ReplicaProcess;
import grapevine.replica.RunningReplica;
import grapevine.replica.endpoint.MachineEndpoint;
import grapevine.replica.erasure.DateKeeper;
import grapevine.replica.member.MemberListResponse;
import grapevine.replica.process.ExitCode;
import grapevine.replica.process.ReplicaFailure;
import grapevine.serve.backup.BackupJob;
import grapevine.serve.backup.GenerationWatch;
import grapevine.serve.backup.Standing;
import grapevine.serve.host.OldCopies;
import grapevine.serve.host.ServeFailure;
import grapevine.serve.host.ShopDirectory;
import grapevine.serve.host.StoredOptions;
import grapevine.serve.https.CertificateKeeper.Copy;
import grapevine.serve.https.SiteHttps;
import grapevine.serve.join.MachineAdmission;
import grapevine.serve.key.KeyChanger;
import grapevine.serve.key.KitDownloads;
import grapevine.serve.key.NextKey;
import grapevine.serve.migration.RiseToFloor;
import grapevine.serve.problems.ClosingAlert;
import grapevine.serve.problems.MachineReport;
import grapevine.serve.problems.ProblemMonitor;
import grapevine.serve.upgrade.AutomaticRestart;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One running machine of a shop: a replica manager, a front end, backups, the list of problems, and
 * https if the shop has a name. One thread starts it; any thread may close it.
 */
final class Machine implements AutoCloseable {
  static final String STATUS = MachineEndpoint.PREFIX + "status";
  static final String CERTIFICATE = MachineEndpoint.PREFIX + "certificate";

  /** In place of an exit code: close the machine, switch to its next key, and start another. */
  static final int NEXT_KEY = -1;

  private static final Duration CERTIFICATE_PAUSE = Duration.ofSeconds(5);
  private static final Duration OLD_COPIES_PAUSE = Duration.ofMinutes(10);
  private static final Duration PEER_PATIENCE = Duration.ofSeconds(5);
  private static final Logger LOG = LoggerFactory.getLogger(Machine.class);

  private final MachineSettings settings;
  private final ClusterKey key;
  private final ReplicaCaller peers;
  private final ReplicaProcess replica;
  private final Callable<FrontEndProcess> frontEnd;
  private final Optional<SiteHttps> https;
  private final MachineAdmission admission;
  private final ProblemMonitor.Host host;
  private final Standing standing;
  private volatile @Nullable GenerationWatch generation;
  private volatile @Nullable BackupJob backupJob;
  private volatile @Nullable OfficeService office;
  private volatile @Nullable MachineUpgrade upgrade;
  private volatile @Nullable KeyChanger keys;
  private volatile @Nullable DateKeeper dates;
  private volatile boolean hasServed;
  private volatile @Nullable ClusterFeatureLevel level;
  private final AtomicReference<@Nullable FrontEndProcess> serving = new AtomicReference<>();
  private final Deque<AutoCloseable> started = new ConcurrentLinkedDeque<>();
  private final CompletableFuture<Integer> exitCode = new CompletableFuture<>();

  /**
   * Starts nothing yet.
   *
   * @throws IllegalArgumentException if an option is wrong
   */
  Machine(ShopDirectory directory, MachineSettings settings) throws IOException {
    this.settings = settings;
    key = directory.key();
    standing = Standing.of(directory.path());
    peers = new ReplicaCaller(ClusterTls.ofOperator(key), PEER_PATIENCE);
    admission = new MachineAdmission(settings, directory.keyFile(), key, HostClock.SYSTEM);
    ReplicaOptions options = StoredOptions.fill(new ReplicaOptions(), settings);
    replica =
        options.process(placeOf(directory, settings), ReplicaOptions.Teaching.NONE, () -> key);
    https =
        Optional.ofNullable(settings.site())
            .map(
                site ->
                    new SiteHttps(
                        settings,
                        site,
                        directory.path(),
                        key,
                        () -> !otherMembers().isEmpty(),
                        this::copiesOfPeers));
    FrontEndProcess.Identity identity =
        new FrontEndProcess.Identity(
            settings.frontEnd(), settings.frontEndListen(), Optional.of(settings.publicUrl()));
    AccessSettings access =
        StoredOptions.fill(new AccessOptions(), settings)
            .access(https.map(SiteHttps::certificates), /* isPlayground= */ false);
    Map<String, HostPort> replicas = Map.of(settings.replicaManager(), settings.localReplica());
    frontEnd =
        () ->
            FrontEndMain.start(
                identity, access, replicas, Optional.of(replica), options.fanOut(), key);
    host =
        new ProblemMonitor.Host(
            directory.path(),
            settings,
            key,
            replica::members,
            () -> https.map(SiteHttps::states).orElse(List.of()),
            https.map(site -> SiteHttps.acmeDirectory(settings)),
            peers);
  }

  private static ReplicaOptions.Place placeOf(ShopDirectory directory, MachineSettings settings) {
    Path data = directory.replica(settings);
    List<URI> join =
        settings
            .option(StoredOptions.JOIN)
            .filter(members -> !ShopDirectory.hasDatabase(data))
            .stream()
            .flatMap(members -> Arrays.stream(members.split(",")))
            .map(URI::create)
            .toList();
    return new ReplicaOptions.Place(
        settings.replicaManager(),
        settings.replicaListen(),
        Optional.of(settings.replicaAddress()),
        data,
        join);
  }

  /** After a failure, close the machine. */
  void start() throws InterruptedException {
    https.ifPresent(
        site -> {
          started.push(site);
          site.listen();
          replica.beforeReturn(() -> requireOwnName(site));
        });
    replica.fetchSnapshotsInPlace();
    replica.serveAlso(this::answer);
    replica.extendWith(this::startSafeguards);
    started.push(replica);
    replica.start();
    started.push(replica::abandon);
    runInBackground(this::awaitReplica);
    // U7: a restore would lose the orders that a rolled-back disk takes before it finds out.
    if (!Objects.requireNonNull(generation).awaitSettled()) {
      return;
    }
    // Parts close in reverse order, so the last backup has all that the front end has taken.
    started.push(this::backUpBeforeStop);
    FrontEndProcess running = startFrontEnd();
    Scheduler scheduler = new ThreadScheduler(settings.label());
    if (https.isPresent()) {
      SiteHttps site = https.get();
      running.changeUrl(site.frontEndUrl());
      scheduler.repeat(
          "certificates",
          Duration.ZERO,
          CERTIFICATE_PAUSE,
          () -> {
            site.look();
            running.changeUrl(site.frontEndUrl());
          });
      scheduler.pace("public-address", Duration.ZERO, new LocalApi(settings, key)::storeAddress);
    }
    started.push(scheduler);
  }

  /**
   * Only if a person stops the machine. One that ends by itself has failed, or is about to restart.
   */
  private void backUpBeforeStop() throws InterruptedException {
    if (hasServed && !exitCode.isDone()) {
      Objects.requireNonNull(backupJob).backUpBeforeStop();
    }
  }

  private static void runInBackground(Runnable work) {
    Thread thread = new Thread(work);
    thread.setDaemon(true);
    thread.start();
  }

  private void awaitReplica() {
    try {
      exitCode.complete(replica.awaitEnd().report(settings.replicaManager()));
    } catch (CompletionException e) {
      LOG.debug("the machine was closed", e);
    }
  }

  /**
   * A replaced machine may boot again by itself. Without its DNS record, it would join and never
   * become active, because the others could not call it.
   */
  private void requireOwnName(SiteHttps site) {
    if (!site.checkOwnName().isReachable()) {
      throw new ReplicaFailure(
          ExitCode.RETIRED,
          "this machine was removed from the shop. Erase it; or, to bring it back with any orders that only it has, point %s to it again and run 'grapevine serve'"
              .formatted(settings.ownHost().orElseThrow()),
          null);
    }
  }

  private void startSafeguards(RunningReplica running) {
    try {
      RiseToFloor.prepare(host.data(), running.database());
    } catch (IOException | DiskFullException e) {
      throw new ReplicaFailure(
          ExitCode.FAILED,
          "cannot copy the database before its upgrade, so nothing was changed: "
              + e.getMessage()
              + "; free some space, and start again",
          e);
    }
    level = running.level();
    dates = running.dates();
    startOldCopies(running);
    ClosingAlert alert = new ClosingAlert(host, running);
    GenerationWatch watch =
        new GenerationWatch(
            host.data(),
            settings.replicaManager(),
            key,
            running,
            standing,
            reason -> runInBackground(() -> stopFor(reason, alert)));
    generation = watch;
    BackupJob backups = new BackupJob(host.data(), settings, key, running, watch);
    backupJob = backups;
    MachineUpgrade made =
        MachineUpgrade.of(host, running, () -> exitCode.complete(AutomaticRestart.EXIT_CODE));
    upgrade = made;
    ProblemMonitor monitor = new ProblemMonitor(host, running, backups, made.watch());
    KeyChanger changer = new KeyChanger(host, running, () -> exitCode.complete(NEXT_KEY));
    KitDownloads downloads = new KitDownloads(host, running, watch::mayAlert);
    keys = changer;
    office = new OfficeService(host, running, backups, monitor, changer, downloads);
    changer.start();
    downloads.start();
    backups.start();
    monitor.start();
  }

  private void startOldCopies(RunningReplica running) {
    OldCopies copies = new OldCopies(host.data());
    running.purge().awaitEndOf(copies::list);
    running
        .scheduler()
        .repeat(
            "old-copies",
            OLD_COPIES_PAUSE,
            OLD_COPIES_PAUSE,
            () -> {
              try {
                // A machine that still waits for the rise to the floor needs its copy.
                if (!running.level().isDataBelowFloor()) {
                  copies.deleteExpired(running.dates().read());
                }
              } catch (IOException e) {
                LOG.warn("cannot delete an old copy of the data: {}", e.toString());
              }
            });
  }

  /** An operator who has restored the shop knows why the old server stops. Others must be told. */
  private void stopFor(Standing.Kind reason, ClosingAlert alert) {
    try {
      if (reason != Standing.Kind.REPLACED) {
        stopFrontEnd();
        alert.send(!otherMembers().isEmpty());
      }
    } catch (Exception e) {
      LOG.warn("error while stopping: {}", e.toString());
    } finally {
      exitCode.complete(ExitCode.RETIRED.number());
    }
  }

  private FrontEndProcess startFrontEnd() {
    FrontEndProcess running;
    try {
      running = frontEnd.call();
    } catch (Exception e) {
      throw new ServeFailure("Cannot listen on " + settings.frontEndListen() + ": " + e);
    }
    serving.set(running);
    hasServed = true;
    started.push(this::stopFrontEnd);
    var unused =
        running
            .ended()
            .whenComplete(
                (none, error) -> {
                  if (serving.get() != null) {
                    exitCode.complete(ExitCode.FAILED.number());
                  }
                });
    return running;
  }

  private void stopFrontEnd() throws Exception {
    FrontEndProcess running = serving.getAndSet(null);
    if (running != null) {
      running.stop();
    }
  }

  /** Completes when the replica manager or the front end has ended. */
  CompletableFuture<Integer> exitCode() {
    return exitCode.copy();
  }

  private Object answer(String path, byte[] body) throws MachineEndpoint.Refused {
    MemberListResponse members =
        replica
            .members()
            .orElseThrow(() -> new MachineEndpoint.Refused("The machine is starting. Try again."));
    KeyChanger changer = Objects.requireNonNull(keys);
    return switch (path) {
      case MachineEndpoint.JOIN ->
          changer.whileUnchanged(
              () -> admission.answer(Json.read(body, MachineAdmission.Request.class), members));
      case KeyChanger.MEMBERS -> changer.members();
      case KeyChanger.STAGE -> changer.stage(Json.read(body, NextKey.class));
      case STATUS -> status(members);
      case OfficeCall.PATH ->
          Objects.requireNonNull(office).answer(Json.read(body, OfficeCall.class));
      case MachineReport.PATH -> Objects.requireNonNull(office).report();
      case MachineUpgrade.STATUS, MachineUpgrade.FINISH ->
          Objects.requireNonNull(upgrade).answer(path);
      case CERTIFICATE ->
          https
              .flatMap(site -> site.copy(Json.read(body, SiteHttps.CopyRequest.class)))
              .orElseThrow(
                  () -> new MachineEndpoint.Refused("This machine has no such certificate."));
      default -> throw new MachineEndpoint.Refused("This release does not know " + path);
    };
  }

  /** A machine is not ready while it may still find that it is not the shop. */
  private MachineStatus status(MemberListResponse members) throws MachineEndpoint.Refused {
    if (!Objects.requireNonNull(generation).isSettled()) {
      throw new MachineEndpoint.Refused("The machine is starting. Try again.");
    }
    return MachineStatus.of(
        settings,
        members,
        https,
        Objects.requireNonNull(level).isDataBelowFloor(),
        Objects.requireNonNull(dates).status());
  }

  private List<MemberListResponse.Entry> otherMembers() {
    return replica.members().stream()
        .flatMap(list -> list.members().stream())
        .filter(member -> member.isIn() && !member.name().equals(settings.replicaManager()))
        .toList();
  }

  private List<Copy> copiesOfPeers(SiteHttps.CopyRequest request) {
    List<Copy> copies = new ArrayList<>();
    for (MemberListResponse.Entry member : otherMembers()) {
      try {
        copies.add(peers.post(HostPort.parse(member.address()), CERTIFICATE, request, Copy.class));
      } catch (IOException | IllegalArgumentException e) {
        LOG.debug("{} has sent no certificate", member.name(), e);
      }
    }
    return copies;
  }

  /** The front end stops before its replica manager, so that open requests get their answers. */
  @Override
  public synchronized void close() {
    // A signal leaves the exit code unset.
    boolean isPlanned =
        List.of(0, NEXT_KEY, AutomaticRestart.EXIT_CODE).contains(exitCode.getNow(0));
    if (isPlanned && upgrade != null) {
      upgrade.watch().hold().stop();
    }
    for (AutoCloseable part = started.poll(); part != null; part = started.poll()) {
      try {
        part.close();
      } catch (Exception e) {
        LOG.warn("error while stopping: {}", e.toString());
      }
    }
  }
}
