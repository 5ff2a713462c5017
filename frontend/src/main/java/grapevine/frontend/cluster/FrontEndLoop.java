package grapevine.frontend.cluster;

import grapevine.common.kitchen.Side;
import grapevine.common.link.LinkMessage;
import grapevine.common.release.ClusterFeatureLevel;
import grapevine.common.release.FeatureLevel;
import grapevine.common.release.ProcessRelease;
import grapevine.common.time.HostClock;
import grapevine.common.time.Scheduler;
import grapevine.frontend.metrics.FrontEndMetrics;
import grapevine.protocol.CallId;
import grapevine.protocol.Dot;
import grapevine.protocol.FrontEnd;
import grapevine.protocol.FrontEndEffect;
import grapevine.protocol.FrontEndEffect.CallTrace;
import grapevine.protocol.FrontEndEffect.Completion;
import grapevine.protocol.FrontEndInput;
import grapevine.protocol.FrontEndSettings;
import grapevine.protocol.Payload;
import grapevine.protocol.ReplicaCall;
import grapevine.protocol.ReplicaReply;
import grapevine.protocol.Token;
import grapevine.protocol.UnobservedWrite;
import grapevine.protocol.VectorTimestamp;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The front end's event loop, which feeds inputs to the gossip protocol one at a time. Callers
 * submit a call and get a future, which is completed on the executor, never inside the loop. When
 * the bounded input queue is full, new calls are rejected immediately and network links block, so
 * that their senders slow down or drop messages, which the protocol tolerates.
 */
public final class FrontEndLoop implements ReplicaLinks.Listener, AutoCloseable {
  public static final int TICK_MILLIS = 10;

  private static final Logger LOG = LoggerFactory.getLogger(FrontEndLoop.class);
  private static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(TICK_MILLIS);
  private static final int REPORT_TICKS = 100;
  private static final int HEARTBEAT_TICKS = 20;

  // After a pause of the process or the machine, only this many missed ticks are made up for.
  private static final int TICKS_AT_ONCE_MAX = 20;

  // With fewer, waiting for others costs more than sharing frames and syncs saves. Queries do not
  // count: they need no sync, and waiting only makes them slower.
  private static final int CROWDED_UPDATES = 32;

  private final String name;
  private final String local;
  private volatile String url;
  private final ReplicaLinks cluster;
  private final FrontEndMetrics metrics;
  private final CombiningLoop turns;
  private final HostClock clock;
  private final ScheduledExecutorService pauses;
  private final CompletableFuture<Void> ended = new CompletableFuture<>();
  private final FrontEndWebOrigins webOrigins;
  private final ClusterRegion region = new ClusterRegion(this);
  private final RecentSettings recentSettings = new RecentSettings(this);
  private final ConnectedKitchens kitchens;
  private final OutboxBacklog outboxBacklog = new OutboxBacklog();
  private final FullDisks fullDisks = new FullDisks();
  private volatile ChangeObserver observer = ChangeObserver.NONE;
  private volatile SideView side = SideView.AT_START;
  private volatile boolean hasRemoteReplicas;

  // Below: used only during turns.
  private final FrontEnd core;
  // The oldest first.
  private final Map<Long, OpenCall> calls = new LinkedHashMap<>();
  private final int patientTicks;
  private final FrontEndDirectory sightings;
  private final ProcessReleaseTracker releases = new ProcessReleaseTracker();
  private final MembershipTracker members;
  private final CompletionBatcher completions;
  private final SendQueue outgoing;
  private int openUpdates;

  // Calls have even numbers. The standby copies of a query have the odd number after it.
  private long lastCall;
  private long ticks;

  /** Null unless the replica manager in this process has sent its status on the open link. */
  private FrontEndInput.Report localReport;

  private long localReportTicks;

  /**
   * The records of the updates that were acknowledged here. Only shown: no call waits for them
   * (R3).
   */
  private VectorTimestamp acknowledged = VectorTimestamp.ZERO;

  /**
   * @param url this front end's URL for clients; the cluster passes it on
   */
  public FrontEndLoop(
      String name,
      String url,
      FrontEndSettings settings,
      ReplicaLinks cluster,
      Executor executor,
      FrontEndMetrics metrics,
      Scheduler scheduler) {
    this.clock = scheduler.clock();
    this.turns = new CombiningLoop(scheduler, "loop", new CoreTurns());
    this.pauses = scheduler.executor("pauses");
    this.webOrigins = new FrontEndWebOrigins(clock::nanos);
    this.kitchens = new ConnectedKitchens(clock);
    this.name = name;
    this.local = settings.local().orElse("");
    this.url = url;
    this.members = new MembershipTracker(name, cluster, settings.replicas());
    this.hasRemoteReplicas = isAnyRemote();
    this.cluster = cluster;
    this.outgoing = new SendQueue(cluster::send, settings.local());
    this.completions = new CompletionBatcher(executor);
    this.metrics = metrics;
    this.core = new FrontEnd(settings);
    this.patientTicks = Math.min(settings.suspectTicks(), settings.hedgeTicks());
    this.sightings = new FrontEndDirectory(webOrigins);
    metrics.queue(turns::waiting);
  }

  /**
   * A call that the core has not completed yet.
   *
   * @param standbys the replica managers that hold a copy of this query, and have not answered
   */
  private record OpenCall(
      CompletableFuture<Completion> completion,
      FrontEndMetrics.CallMeters kind,
      long sinceNanos,
      long sinceTick,
      List<String> standbys) {}

  /** Must be called before the start. */
  public void observe(ChangeObserver newObserver) {
    observer = newObserver;
  }

  /** Called when the first stream opens, so that replica managers start to report changes. */
  public void reportWatching() {
    var unused = turns.offer(this::reportToAll);
  }

  public void start() {
    turns.start();
    cluster.start(this);
  }

  /**
   * Without a token, the answer is at least as new as what this front end has seen, if possible.
   */
  public CompletableFuture<Completion> query(Optional<Token> token, Payload query) {
    if (hasRemoteReplicas) {
      // The caller's thread writes the JSON, so that the loop, which all calls share, need not.
      var unused = query.bytes();
    }
    return call(metrics.queries(), number -> new FrontEndInput.Query(number, token, query));
  }

  public CompletableFuture<Completion> update(
      CallId callId, Token token, long requestHash, Payload operation) {
    return call(
        metrics.updates(),
        number -> new FrontEndInput.Update(number, callId, token, requestHash, operation));
  }

  /** Makes an update that gets a place in the forced sequence. */
  public CompletableFuture<Completion> force(
      CallId callId, Token token, long requestHash, Payload operation) {
    return call(
        metrics.forced(),
        number -> new FrontEndInput.Forced(number, callId, token, requestHash, operation));
  }

  public CompletableFuture<ClusterView> view() {
    CompletableFuture<ClusterView> view = new CompletableFuture<>();
    if (!turns.offer(() -> completions.add(view, currentView()))) {
      view.complete(new ClusterView(List.of(), List.of(), level().agreed(), Map.of()));
    }
    return view;
  }

  private ClusterView currentView() {
    return new ClusterView(
        core.replicas(), sightings.all(report()), level().agreed(), releases.all(release()));
  }

  public HostClock clock() {
    return clock;
  }

  /** Completes after the pause, for a request that waits. What follows must not block. */
  public CompletableFuture<Void> after(Duration pause) {
    CompletableFuture<Void> passed = new CompletableFuture<>();
    var timer = pauses.schedule(() -> passed.complete(null), pause.toNanos(), TimeUnit.NANOSECONDS);
    var unused = passed.whenComplete((none, cancelled) -> timer.cancel(false));
    return passed;
  }

  /** The feature level that the cluster has agreed on. Safe on any thread. */
  public ClusterFeatureLevel level() {
    return cluster.level();
  }

  /** As {@link ReplicaLinks#heldBelow}. Safe on any thread. */
  public Optional<Duration> heldBelow(int level) {
    return cluster.heldBelow(level);
  }

  /** Safe on any thread. */
  public ClusterRegion region() {
    return region;
  }

  /** Safe on any thread. */
  public RecentSettings recentSettings() {
    return recentSettings;
  }

  /** Safe on any thread. */
  public ConnectedKitchens kitchens() {
    return kitchens;
  }

  /** How long a payment would wait for the outbox. Safe on any thread. */
  public long outboxBacklogNanos() {
    return outboxBacklog.nanos(clock.nanos());
  }

  /** Whether all replica managers in reach have full disks. Safe on any thread. */
  public boolean areDisksFull(ClusterView view) {
    return fullDisks.areAll(view, clock.nanos());
  }

  /** At most a second old. Safe on any thread. */
  public SideView side() {
    return side;
  }

  public String name() {
    return name;
  }

  /** This front end's URL for clients. */
  public String url() {
    return url;
  }

  /** The cluster hears of the new URL with this front end's next report. */
  public void changeUrl(String newUrl) {
    url = newUrl;
  }

  /**
   * Whether this web origin belongs to a front end of this cluster, or is the public address that
   * they share. Safe on any thread.
   */
  public boolean isFrontEnd(String webOrigin) {
    return webOrigins.isKnown(webOrigin)
        || recentSettings.publicUrl().filter(webOrigin::equals).isPresent();
  }

  @Override
  public void opened(String replica) {
    LOG.info("{} is connected to {}", name, replica);
    turns.offerPatiently(
        () -> {
          step(new FrontEndInput.Link(replica, true));
          report(replica);
          kitchens.reportSoon();
        });
  }

  @Override
  public void closed(String replica) {
    LOG.info("{} has lost its link to {}", name, replica);
    turns.offerPatiently(
        () -> {
          localReport = replica.equals(local) ? null : localReport;
          sightings.forget(replica);
          releases.forget(replica);
          step(new FrontEndInput.Link(replica, false));
        });
  }

  @Override
  public void received(String replica, List<LinkMessage> messages) {
    turns.offerPatiently(() -> receiveAll(replica, messages));
  }

  @Override
  public boolean tryReceive(String replica, List<LinkMessage> messages) {
    return turns.offer(() -> receiveAll(replica, messages));
  }

  /**
   * Completes when the loop has ended, either by {@link #close} or by a broken invariant. Then the
   * process must stop.
   */
  public CompletableFuture<Void> ended() {
    return ended;
  }

  /** Ends the links and the loop. Open updates end with an unknown outcome. */
  @Override
  public void close() {
    cluster.close();
    turns.close();
  }

  private CompletableFuture<Completion> call(
      FrontEndMetrics.CallMeters kind, LongFunction<FrontEndInput> input) {
    CompletableFuture<Completion> completion = new CompletableFuture<>();
    long sinceNanos = clock.nanos();
    Runnable begin =
        () -> {
          lastCall += 2;
          calls.put(
              lastCall, new OpenCall(completion, kind, sinceNanos, ticks, new ArrayList<>(0)));
          if (kind == metrics.updates()) {
            openUpdates++;
          }
          step(input.apply(lastCall));
        };
    if (!turns.offer(begin)) {
      Completion refusal = refused(FrontEndEffect.Refusal.OVERLOADED);
      metrics.completed(kind, refusal, 0);
      completion.complete(refusal);
    }
    return completion;
  }

  /**
   * How many ticks the loop may sleep through: until the next report, the next batch, or the first
   * tick at which the core can find a call slow.
   */
  private int quietTicks() {
    long quiet = Math.min(REPORT_TICKS - 1 - ticks % REPORT_TICKS, outgoing.quietTicks(ticks));
    if (!calls.isEmpty()) {
      long oldestTick = calls.values().iterator().next().sinceTick;
      quiet = Math.min(quiet, oldestTick + patientTicks - 1 - ticks);
    }
    return (int) Math.max(0, quiet);
  }

  /**
   * Makes up for the ticks that the loop has slept through. They came before this turn's inputs.
   */
  private long passQuietTicks(long nextTickNanos) {
    long missed = Math.max(0, (clock.nanos() - nextTickNanos) / TICK_NANOS);
    int quiet = (int) Math.min(missed, quietTicks());
    if (core.isQuiet()) {
      core.pass(quiet);
      ticks += quiet;
    } else {
      for (int i = 0; i < quiet; i++) {
        tick();
      }
    }
    return nextTickNanos + quiet * TICK_NANOS;
  }

  /** The link inside this process loses nothing, so its last status holds without heartbeats. */
  private void repeatLocalReport() {
    if (localReport != null && ticks - localReportTicks >= HEARTBEAT_TICKS) {
      localReportTicks = ticks;
      step(localReport);
    }
  }

  private long tickUntilNow(long nextTickNanos) {
    long due = Math.max(0, (clock.nanos() - nextTickNanos) / TICK_NANOS + 1);
    if (clock.nanos() - nextTickNanos < 0) {
      return nextTickNanos;
    }
    for (long i = Math.min(due, TICKS_AT_ONCE_MAX); i > 0; i--) {
      tick();
    }
    return nextTickNanos + due * TICK_NANOS;
  }

  private void tick() {
    step(new FrontEndInput.Tick());
    if (++ticks % REPORT_TICKS == 0) {
      reportToAll();
      kitchens.takeReport().ifPresent(this::reportKitchens);
      checkSide();
      observer.sideChecked(side);
    }
  }

  private void checkSide() {
    side = sightings.viewOf(Side.of(core.replicas()), report());
  }

  private void reportKitchens(LinkMessage.Kitchens connected) {
    members.names().forEach(replica -> outgoing.add(replica, connected));
  }

  private void reportToAll() {
    members.names().forEach(this::report);
  }

  private void report(String replica) {
    outgoing.add(replica, report());
    outgoing.add(replica, new LinkMessage.Watch(observer.count() > 0));
    outgoing.add(replica, new LinkMessage.Releases(release(), 0, List.of()));
  }

  private boolean isAnyRemote() {
    return !members.names().stream().allMatch(local::equals);
  }

  private void receiveAll(String replica, List<LinkMessage> messages) {
    messages.forEach(message -> receive(replica, message));
  }

  private void receive(String replica, LinkMessage message) {
    if (message instanceof LinkMessage.Reply reply) {
      receive(replica, reply.reply());
    } else if (message instanceof LinkMessage.Status status) {
      sightings.heard(replica, status.frontEnds());
      if (members.heard(replica, status.report())) {
        hasRemoteReplicas = isAnyRemote();
        step(new FrontEndInput.Replicas(members.names()));
      }
      var report = new FrontEndInput.Report(replica, status.status(), status.report());
      step(report);
      if (replica.equals(local)) {
        localReport = report;
        localReportTicks = ticks;
      }
      if (side.side().heard().isEmpty() || side.side().unheard().contains(replica)) {
        checkSide();
      }
    } else if (message instanceof LinkMessage.Changes changes) {
      observer.changed(changes);
    } else if (message instanceof LinkMessage.Backlog backlog) {
      outboxBacklog.heard(backlog.millis(), clock.nanos());
    } else if (message instanceof LinkMessage.DiskFull) {
      fullDisks.heard(replica, clock.nanos());
    } else if (message instanceof LinkMessage.Releases report) {
      releases.heard(replica, report);
      cluster.level().learn(report.agreed());
      if (report.agreed() >= FeatureLevel.FLOOR && !region.isFixed()) {
        // Pages need the region, also if their first request comes during an outage.
        var unused = region.ask(Optional.empty());
      }
    } else {
      LOG.debug("{} sent a message that front ends do not use", replica);
    }
  }

  private void receive(String replica, ReplicaReply reply) {
    if (reply.call() % 2 == 0) {
      step(new FrontEndInput.Reply(replica, reply));
      return;
    }
    // If the cancel came too late, the core has stopped counting this reply as owed.
    OpenCall query = calls.get(reply.call() - 1);
    if (query != null && query.standbys.remove(replica)) {
      step(new FrontEndInput.Reply(replica, reply.withCall(reply.call() - 1)));
    }
  }

  private void step(FrontEndInput input) {
    boolean isAsked = false;
    for (FrontEndEffect effect : core.step(input)) {
      if (effect instanceof FrontEndEffect.Send send) {
        // Only the first answer to a query is used, so the other replica managers stand by.
        send(send.replica(), send.call(), isAsked && input instanceof FrontEndInput.Query);
        isAsked = true;
      } else if (effect instanceof FrontEndEffect.Complete done) {
        OpenCall call = calls.remove(done.call());
        for (String standby : call.standbys) {
          outgoing.add(standby, new LinkMessage.Cancel(done.call() + 1));
          step(new FrontEndInput.Cancelled(standby));
        }
        end(call, done.completion());
      }
    }
  }

  private void send(String replica, ReplicaCall call, boolean isStandby) {
    if (isStandby && cluster.usesStandbys() && call instanceof ReplicaCall.QueryCall query) {
      calls.get(query.call()).standbys.add(replica);
      outgoing.add(replica, new LinkMessage.Standby(query.withCall(query.call() + 1)));
    } else {
      outgoing.add(replica, new LinkMessage.Call(call));
    }
  }

  private LinkMessage.FrontEndReport report() {
    return new LinkMessage.FrontEndReport(name, url, core.timestamp().merge(acknowledged));
  }

  private ProcessRelease release() {
    return new ProcessRelease(name, ProcessRelease.HERE, cluster.level().known());
  }

  private void end(OpenCall call, Completion completion) {
    if (call.kind == metrics.updates()) {
      openUpdates--;
    }
    if (completion instanceof FrontEndEffect.Acknowledged done) {

      for (UnobservedWrite write : done.token().pending()) {
        for (Dot dot : write.dots()) {
          acknowledged =
              acknowledged.covers(dot) ? acknowledged : acknowledged.merge(VectorTimestamp.of(dot));
        }
      }
    }
    metrics.completed(call.kind, completion, clock.nanos() - call.sinceNanos);
    completions.add(call.completion, completion);
  }

  /** An open query has changed nothing; an open update may have. */
  private FrontEndEffect.Refusal atStop(OpenCall call) {
    return call.kind == metrics.queries()
        ? FrontEndEffect.Refusal.NO_REPLICA_AVAILABLE
        : FrontEndEffect.Refusal.OUTCOME_UNKNOWN;
  }

  private static Completion refused(FrontEndEffect.Refusal refusal) {
    return new FrontEndEffect.Refused(refusal, CallTrace.NONE);
  }

  private final class CoreTurns implements CombiningLoop.Loop {
    private long nextTickNanos = clock.nanos() + TICK_NANOS;

    @Override
    public long turn(List<Runnable> inputs) {
      nextTickNanos = passQuietTicks(nextTickNanos);
      repeatLocalReport();
      inputs.forEach(Runnable::run);
      nextTickNanos = tickUntilNow(nextTickNanos);
      outgoing.flush(ticks, observer.count());
      completions.handOver();
      metrics.turned(inputs.size(), calls.size());
      return nextTickNanos + quietTicks() * TICK_NANOS;
    }

    @Override
    public boolean isCrowded() {
      return openUpdates >= CROWDED_UPDATES;
    }

    @Override
    public void ended(Optional<Throwable> defect) {
      defect.ifPresent(
          cause -> LOG.error("{} stops because of an internal error; this is a bug", name, cause));
      calls.values().forEach(call -> end(call, refused(atStop(call))));
      completions.handOver();
      ended.complete(null);
    }
  }
}
