package grapevine.serve.problems;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import grapevine.common.HostPort;
import grapevine.common.machine.MachineSettings;
import grapevine.common.release.ProcessRelease;
import grapevine.common.security.ClusterKey;
import grapevine.common.time.HostClock;
import grapevine.common.time.Scheduler;
import grapevine.common.tls.ReplicaCaller;
import grapevine.database.StateFile;
import grapevine.ordering.connections.Connections;
import grapevine.ordering.state.CommittedStateSource;
import grapevine.replica.RunningReplica;
import grapevine.replica.member.MemberListResponse;
import grapevine.serve.backup.BackupJob;
import grapevine.serve.host.OldCopies;
import grapevine.serve.https.CertificateKeeper;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the list of problems. Each machine finds its own problems and those of the whole shop, and
 * fetches the other machines' own, so every machine has the whole list. Thread-safe.
 */
public final class ProblemMonitor {
  static final Duration PAUSE = Duration.ofSeconds(10);

  private static final Duration UPGRADE_MAX = Duration.ofHours(1);
  private static final Logger LOG = LoggerFactory.getLogger(ProblemMonitor.class);

  /**
   * What the monitor needs of its machine.
   *
   * @param members empty while the replica manager starts
   * @param timeUrl a server whose Date header is right; empty if the shop calls none
   */
  public record Host(
      Path data,
      MachineSettings settings,
      ClusterKey key,
      Supplier<Optional<MemberListResponse>> members,
      Supplier<List<CertificateKeeper.State>> certificates,
      Optional<String> timeUrl,
      ReplicaCaller peers) {}

  /**
   * @param starts by key
   */
  @JsonIgnoreProperties(ignoreUnknown = true)
  record Saved(Map<String, String> starts, List<AlertSchedule.Notice> notices) {}

  private record Heard(MachineReport report, long aheadMillis) {}

  private final Host host;
  private final RunningReplica replica;
  private final CommittedStateSource states;
  private final HostClock clock;
  private final long startedNanos;
  private final BackupJob backups;
  private final UpgradeWatch upgrade;
  private final ServiceChecks services;
  private final ClockCheck clockCheck;
  private final Optional<NameWatch> name;
  private final AlertSchedule schedule;
  private final AlertJob alerts;
  private final StateFile<Saved> file;
  private final Map<String, String> starts = new TreeMap<>();

  private volatile List<Heard> peers = List.of();
  private volatile List<Problem> all = List.of();
  private volatile long sameReleaseNanos;

  public ProblemMonitor(
      Host host, RunningReplica replica, BackupJob backups, UpgradeWatch upgrade) {
    this.upgrade = upgrade;
    this.host = host;
    this.replica = replica;
    this.backups = backups;
    states = replica.readers().get();
    clock = replica.scheduler().clock();
    startedNanos = clock.nanos();
    sameReleaseNanos = startedNanos;
    services =
        new ServiceChecks(
            replica.services(), replica.readers().get(), clock, host.settings.label());
    clockCheck =
        new ClockCheck(
            clock, () -> host.timeUrl.map(ClockCheck::dateAt).orElse(OptionalLong.empty()));
    name = NameWatch.of(host.settings, host.key.clusterId(), clock);
    schedule = new AlertSchedule(clock);
    alerts = new AlertJob(schedule, replica, host.key, host.settings.publicUrl());
    file = new StateFile<>(host.data.resolve("problems.json"), Saved.class);
    Optional<Saved> saved = file.read();
    saved.map(Saved::starts).ifPresent(starts::putAll);
    saved.map(Saved::notices).ifPresent(schedule::merge);
  }

  /** Each job has its own thread, so a server that hangs delays no other check. */
  public void start() {
    for (Problem.Code code : Problem.Code.values()) {
      replica
          .metrics()
          .gauge(
              "grapevine.problems",
              "open problems with this code",
              () -> count(code),
              "code",
              code.name());
    }
    Scheduler scheduler = replica.scheduler();
    Duration first = Duration.ofSeconds(2);
    scheduler.repeat("problems", first, PAUSE, this::look);
    scheduler.repeat("alerts-of-problems", first, PAUSE, this::alert);
    name.ifPresent(watch -> scheduler.repeat("name", PAUSE, NameWatch.PAUSE, watch::look));
    scheduler.repeat(
        "service-checks",
        PAUSE,
        PAUSE,
        () -> {
          if (replica.services().mayCall()) {
            services.look();
          }
          clockCheck.look();
        });
  }

  public MachineReport report() {
    return new MachineReport(
        host.settings.number(),
        ProcessRelease.HERE,
        clock.millis(),
        isSettled(),
        all.stream().filter(problem -> host.settings.label().equals(problem.machine())).toList(),
        schedule.notices(),
        backups.state(),
        upgrade.restart().isAnnounced(),
        backups.watch().missing(),
        backups.formerDestinations().get());
  }

  /** How many email addresses and devices get alerts. */
  public AlertJob.Reach reach() {
    return alerts.reach();
  }

  /** The list as it is now, the serious problems first. */
  public synchronized List<Problem> refresh() {
    Optional<MemberListResponse> members = host.members.get();
    if (members.isEmpty()) {
      return all;
    }
    String me = host.settings.label();
    Map<String, Problem> found = new LinkedHashMap<>();
    Stream.of(
            ofShop(members.get()),
            ofThisMachine().map(problem -> problem.seenBy(me)),
            peers.stream().flatMap(peer -> peer.report.problems().stream()))
        .flatMap(Function.identity())
        .forEach(problem -> found.putIfAbsent(problem.key(), problem.startingAt(startOf(problem))));
    List<Problem> now =
        found.values().stream()
            .sorted(Comparator.comparing(Problem::severity).thenComparing(Problem::since))
            .toList();
    logChanges(all, now);
    all = now;
    // Just after a start, a problem that is missing may only not have been found again.
    if (isSettled()) {
      starts.keySet().retainAll(found.keySet());
    }
    save();
    return now;
  }

  private synchronized void save() {
    file.write(new Saved(new TreeMap<>(starts), schedule.notices()));
  }

  private void look() throws InterruptedException {
    Optional<MemberListResponse> members = host.members.get();
    if (members.isPresent()) {
      List<Heard> heard = new ArrayList<>();
      others(members.get())
          .filter(member -> !MachineSettings.isSilent(member.lastHeardMillis()))
          .forEach(member -> ask(member).ifPresent(heard::add));
      peers = heard;
      heard.forEach(peer -> schedule.merge(peer.report.notices()));
      heard.stream()
          .flatMap(peer -> Stream.ofNullable(peer.report.formerDestinations()))
          .forEach(theirs -> backups.formerDestinations().update(theirs::merge));
      backups.watch().heard(heard.stream().map(peer -> peer.report.missing()).toList());
      // Links open within seconds of a start. Until then, silence says nothing.
      if (heard.size() == others(members.get()).count() || upNanos() > PAUSE.toNanos()) {
        backups.heard(heard.stream().map(peer -> peer.report.backups()).toList());
      }
      upgrade.look(
          host.settings.label(),
          others(members.get()).toList(),
          heard.stream().map(Heard::report).toList(),
          refresh());
    }
  }

  private Stream<MemberListResponse.Entry> others(MemberListResponse list) {
    return list.members().stream()
        .filter(member -> member.isIn() && !member.name().equals(list.name()));
  }

  private Optional<Heard> ask(MemberListResponse.Entry member) {
    try {
      MachineReport report =
          host.peers.post(
              HostPort.parse(member.address()), MachineReport.PATH, Map.of(), MachineReport.class);
      return Optional.of(new Heard(report, clock.millis() - report.atMillis()));
    } catch (IOException | IllegalArgumentException e) {
      LOG.debug("{} has sent no report", member.name(), e);
      return Optional.empty();
    }
  }

  /** Of the machines that hear each other, the first whose mail works speaks for all. */
  private void alert() {
    Optional<MemberListResponse> members = host.members.get();
    if (members.isEmpty() || !backups.watch().mayAlert()) {
      return;
    }
    List<MachineReport> settled =
        Stream.concat(Stream.of(report()), peers.stream().map(Heard::report))
            .filter(MachineReport::settled)
            .toList();
    Set<String> unheard =
        others(members.get())
            .map(member -> MachineSettings.labelOf(member.name()))
            .collect(Collectors.toCollection(TreeSet::new));
    settled.forEach(report -> unheard.remove(report.label()));
    boolean isMyTurn =
        settled.stream()
            .min(
                Comparator.comparing(MachineReport::hasFailingMail)
                    .thenComparing(MachineReport::number))
            .filter(first -> first.number() == host.settings.number())
            .isPresent();
    alerts.look(all, unheard, isMyTurn);
    save();
  }

  private Stream<Problem> ofShop(MemberListResponse members) {
    // The usual problems of silent machines would say that this one still takes orders.
    if (replica.level().isDataBelowFloor()) {
      return upNanos() > MachineProblems.SILENCE_MAX.toNanos()
          ? Stream.of(MachineProblems.belowFloor(host.settings.label()))
          : Stream.empty();
    }
    long nowMillis = clock.millis();
    List<Problem> found =
        new ArrayList<>(
            MachineProblems.ofSilence(members, TimeUnit.NANOSECONDS.toMillis(upNanos())));
    boolean isOneMachine = others(members).findAny().isEmpty();

    found.addAll(
        BackupProblems.ofShop(
            states.newest(Connections::in).safeguardsOrNone(),
            backups.state(),
            isOneMachine,
            host.data,
            nowMillis));
    backups.formerDestinationsWithBackups().stream()
        .map(destination -> BackupProblems.ofFormerDestination(destination, host.data))
        .forEach(found::add);
    found.addAll(states.newest(state -> ShopProblems.in(state, nowMillis, starts.keySet())));
    found.addAll(states.newest(SecondFactorProblems::in));
    if (replica.level().agreed() >= replica.level().wanted()
        && peers.stream().allMatch(peer -> peer.report.release().equals(ProcessRelease.HERE))) {
      sameReleaseNanos = clock.nanos();
    } else if (clock.nanos() - sameReleaseNanos > UPGRADE_MAX.toNanos()) {
      found.add(MachineProblems.stuckUpgrade());
    }
    return found.stream();
  }

  private Stream<Problem> ofThisMachine() {
    String me = host.settings.label();
    List<Problem> found = new ArrayList<>(services.problems());
    found.addAll(alerts.problems());
    found.addAll(upgrade.problems(me));
    backups.watch().obstacle().ifPresent(cause -> found.add(BackupProblems.waiting(me, cause)));
    backups.localFailure().ifPresent(cause -> found.add(BackupProblems.ofLocalBackup(me, cause)));
    if (backups.watch().hasClone()) {
      found.add(BackupProblems.cloned(me));
    }
    name.flatMap(NameWatch::problem).ifPresent(found::add);
    backups
        .turnBeganMillis()
        .ifPresent(
            began ->
                found.addAll(
                    BackupProblems.ofMachine(backups.state(), began, host.data, clock.millis())));
    MachineProblems.ofCertificates(host.certificates.get()).forEach(found::add);
    Stream.of(
            MachineProblems.ofDisk(
                me,
                host.data.toFile().getUsableSpace(),
                replica.database().fileBytes(),
                replica.space().isShort()),
            clockCheck.problem(me, aheadOfPeers()),
            DeletionProblems.ofDate(me, replica.dates().status()),
            new OldCopies(host.data)
                .beforeServe()
                .map(it -> DeletionProblems.ofDataBeforeServe(me, it)),
            DeletionProblems.ofCopies(me, replica.purge().awaitedCopies()))
        .flatMap(Optional::stream)
        .forEach(problem -> found.add(problem.about(me)));
    return found.stream();
  }

  /** Of two clocks that differ, either can be wrong. Only the second machine reports that. */
  private List<Long> aheadOfPeers() {
    List<Heard> heard = peers;
    boolean isFirstOfTwo =
        heard.size() == 1 && heard.get(0).report.number() > host.settings.number();
    return isFirstOfTwo ? List.of() : heard.stream().map(Heard::aheadMillis).toList();
  }

  private String startOf(Problem problem) {
    String now = Instant.ofEpochMilli(clock.millis()).truncatedTo(ChronoUnit.SECONDS).toString();
    return starts.computeIfAbsent(
        problem.key(), key -> problem.since().isEmpty() ? now : problem.since());
  }

  private static void logChanges(List<Problem> before, List<Problem> now) {
    Predicate<Problem> isNew =
        problem -> before.stream().noneMatch(old -> old.key().equals(problem.key()));
    Predicate<Problem> isGone =
        old -> now.stream().noneMatch(problem -> old.key().equals(problem.key()));
    now.stream()
        .filter(isNew)
        .forEach(problem -> LOG.info("problem {}: {}", problem.key(), loggable(problem)));
    before.stream()
        .filter(isGone)
        .forEach(problem -> LOG.info("problem {} has ended", problem.key()));
  }

  /** Erasures do not reach logs, so they get an operator's id, but not the name. */
  private static String loggable(Problem problem) {
    return problem.code().equals(Problem.Code.NO_SECOND_FACTOR.name())
        ? "An operator has no second factor."
        : problem.message();
  }

  private long count(Problem.Code code) {
    return all.stream().filter(problem -> problem.code().equals(code.name())).count();
  }

  private long upNanos() {
    return clock.nanos() - startedNanos;
  }

  private boolean isSettled() {
    return upNanos() > MachineProblems.SILENCE_MAX.plus(PAUSE).toNanos();
  }
}
