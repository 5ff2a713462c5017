package grapevine.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.common.HostPort;
import grapevine.common.Json;
import grapevine.common.port.HeldPort;
import grapevine.common.region.Region;
import grapevine.common.release.FeatureLevel;
import grapevine.common.security.ClusterKey;
import grapevine.common.time.Scheduler;
import grapevine.common.time.TestClock;
import grapevine.common.time.VirtualTime;
import grapevine.common.tls.ClusterTls;
import grapevine.common.tls.ReplicaConnections;
import grapevine.ordering.cluster.RaiseFeatureLevel;
import grapevine.ordering.payments.PaymentProvider;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.CommittedStateSource;
import grapevine.protocol.Member;
import grapevine.protocol.MemberId;
import grapevine.protocol.ReplicaCall;
import grapevine.replica.forced.ForcedLog;
import grapevine.replica.forced.ForcedLogFactory;
import grapevine.replica.forced.RaftSettings;
import grapevine.replica.forced.RaftTransport;
import grapevine.replica.forced.RatisForcedLog;
import grapevine.replica.input.Caller;
import grapevine.replica.input.InputQueue;
import grapevine.replica.input.QueuedInput;
import grapevine.replica.member.MemberListResponse;
import grapevine.replica.opendata.EnabledOpenDataSources;
import grapevine.replica.outside.SsrfSafeHttpClient;
import grapevine.replica.process.CatalogueFlags;
import grapevine.replica.process.ReplicaConfiguration;
import grapevine.replica.process.ReplicaFailure;
import grapevine.replica.provider.ProviderSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.awaitility.Awaitility;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replica managers in this JVM, with real disks, ports and links. A stopped one comes back on its
 * port.
 */
public final class TestCluster implements AutoCloseable {
  public static final ClusterKey KEY = ClusterKey.of("00112233445566778899aabbccddeeff");

  private static final HttpClient HTTP = HttpClient.newHttpClient();
  private static final Logger LOG = LoggerFactory.getLogger(TestCluster.class);

  static {
    Awaitility.setDefaultTimeout(TestFrontEnd.PATIENCE);
    Awaitility.setDefaultPollDelay(Duration.ZERO);
    Awaitility.setDefaultPollInterval(Duration.ofMillis(40));
  }

  private final Path directory;
  private Function<String, EnabledOpenDataSources> providers =
      name -> EnabledOpenDataSources.of(ProviderSettings.OFFLINE, new TestClock());
  private Function<String, Scheduler> schedulers = TestClock::scheduler;
  private Function<String, Optional<PaymentProvider>> payments = name -> Optional.empty();
  private Function<String, SsrfSafeHttpClient> outside;
  private Optional<CatalogueFlags> catalogue = Optional.empty();
  private Optional<Region> region = Optional.empty();
  private boolean isChaosAllowed;
  private volatile BooleanSupplier isRaftCut = () -> false;
  private long diskReserveBytes = (long) ReplicaConfiguration.DISK_RESERVE_MEBIBYTES << 20;
  private final Set<String> halted = ConcurrentHashMap.newKeySet();
  private final Map<String, Integer> levels = new TreeMap<>();
  private final TreeMap<String, Replica> running = new TreeMap<>();
  private final TreeMap<String, HostPort> addresses = new TreeMap<>();
  private final Map<String, HeldPort> stopped = new TreeMap<>();
  private final Map<String, RatisForcedLog> forcedLogs = new ConcurrentHashMap<>();
  private final Map<String, InputQueue> queues = new TreeMap<>();
  private final List<TestFrontEnd> links = new ArrayList<>();

  /** Starts the named ones, if there are any. */
  public TestCluster(Path directory, String... names) {
    this.directory = directory;
    start(names);
  }

  /**
   * @param asked whom each of them can ask, by its name
   */
  public TestCluster withProviders(Function<String, EnabledOpenDataSources> asked) {
    providers = asked;
    return this;
  }

  /**
   * @param provider of each one that starts from now on, by its name
   */
  public TestCluster withPayments(Function<String, Optional<PaymentProvider>> provider) {
    payments = provider;
    return this;
  }

  /** Gives each one that starts from now on its client for webhooks. */
  public TestCluster withOutside(Function<String, SsrfSafeHttpClient> client) {
    outside = client;
    return this;
  }

  /** As {@code --catalogue} and {@code --country}, for those that start from now on. */
  TestCluster withOptions(boolean isDemo, Optional<Region> wanted) {
    region = wanted;
    return withCatalogue(new CatalogueFlags(Optional.of(isDemo), Optional.empty()));
  }

  /** For those that start from now on. */
  TestCluster withCatalogue(CatalogueFlags flags) {
    catalogue = Optional.of(flags);
    return this;
  }

  /** To be broken on purpose. */
  TestCluster withChaos() {
    isChaosAllowed = true;
    return this;
  }

  /** For those that start from now on. */
  TestCluster withDiskReserve(long bytes) {
    diskReserveBytes = bytes;
    return this;
  }

  /** This one knows no higher feature level, like the previous release. */
  TestCluster withLevel(String name, int level) {
    levels.put(name, level);
    return this;
  }

  /** This job runs only when the test steps the time, which is also the time of day of all. */
  public TestCluster stepping(String job, VirtualTime time) {
    return withSchedulers(name -> new SteppedJob(job, time, name));
  }

  /** Those that start from now on run all jobs by themselves again, on a {@link TestClock}. */
  TestCluster withoutStepping() {
    return withSchedulers(TestClock::scheduler);
  }

  /** Gives each one that starts from now on its threads and its clock. */
  public TestCluster withSchedulers(Function<String, Scheduler> byName) {
    schedulers = byName;
    return this;
  }

  /** Starts them together, and waits until all take calls and reach each other. */
  public TestCluster start(String... names) {
    boolean isNewMajority = names.length > 2 && Files.notExists(directory.resolve(names[0]));
    listen(names);
    for (String name : names) {
      run(name);
    }
    awaitReady();
    for (String name : names) {
      await().until(() -> openPeerLinks(name) >= names.length - 1);
      if (isNewMajority) {
        await().until(() -> forcedLogs.containsKey(name) && forcedLogs.get(name).hasBegun());
      }
    }
    return this;
  }

  /**
   * Founds a cluster that stays below the floor until its members are restarted.
   *
   * @param first the rise with which an old release has begun it
   */
  TestCluster startBelowFloor(RaiseFeatureLevel first, String... names) {
    stepping("releases", new VirtualTime()).listen(names);
    withoutStepping();

    List.of(names).forEach(this::run);
    for (String name : names) {
      await()
          .until(
              () -> {
                queues.get(name).propose(first.toUpdate());
                return level(name) == first.to();
              });
    }
    return this;
  }

  /** Logs an update at a member of {@link #startBelowFloor}, as its old release would have. */
  void logBelowFloor(String name, ReplicaCall update) {
    CompletableFuture<Object> answered = new CompletableFuture<>();
    queues.get(name).offer(QueuedInput.call(update, answered::complete, System.nanoTime()));
    assertThat(answered).succeedsWithin(TestFrontEnd.PATIENCE).asString().contains("DONE");
  }

  /** Blocks the event loop, as a slow sync would, until the caller completes the result. */
  CompletableFuture<Void> stallLoop(String name, ReplicaCall call) {
    CompletableFuture<Void> stalled = new CompletableFuture<>();
    CompletableFuture<Void> release = new CompletableFuture<>();
    Caller slow =
        replies -> {
          stalled.complete(null);
          release.join();
        };
    queues.get(name).offer(QueuedInput.call(call, slow, System.nanoTime()));
    assertThat(stalled).succeedsWithin(TestFrontEnd.PATIENCE);
    return release;
  }

  /** The feature level that this one has executed. */
  int level(String name) {
    try (CommittedStateSource states = replica(name).newReader()) {
      return states.newest(CommittedState::level);
    }
  }

  /** Not from the status page: reading that makes all queries pass through the event loop. */
  private long openPeerLinks(String name) {
    return get(name, "/metrics")
        .body()
        .lines()
        .filter(line -> line.startsWith("grapevine_peer_link_up{") && line.endsWith(" 1.0"))
        .count();
  }

  /** Opens their ports, so that each will name the others as its peers. */
  void listen(String... names) {
    for (String name : names) {
      listen(name, 0);
    }
  }

  /** The condition is tested for each message. Gossip still passes. */
  void dropRaftMessagesWhile(BooleanSupplier condition) {
    isRaftCut = condition;
  }

  /** Whose process would have ended. */
  Set<String> halted() {
    return halted;
  }

  HttpResponse<String> put(String name, String path, String body) {
    return send(
        request(name, path)
            .header("Authorization", KEY.linkAuthorization())
            .header("Content-Type", "application/json")
            .PUT(HttpRequest.BodyPublishers.ofString(body)));
  }

  HostPort address(String name) {
    return addresses.get(name);
  }

  /** A new one on an empty directory, let in by {@code via}; or one that goes on joining. */
  void join(String name, String via) {
    join(name, via, KEY);
  }

  /** The same with a key of its own. */
  void join(String name, String via, ClusterKey key) {
    HostPort address = addresses.getOrDefault(name, new HostPort("127.0.0.1", 0));
    URI member = addresses.get(via).uri("http", "/");
    releasePort(name);
    Replica replica =
        Replica.listen(
            configuration(name, address, key, List.of(member)),
            ForcedLogFactory.ratis(key),
            EnabledOpenDataSources.of(ProviderSettings.OFFLINE, new TestClock()),
            TestClock.scheduler(name),
            TestFrontEnd.PATIENCE);
    running.put(name, replica);
    addresses.put(name, new HostPort("127.0.0.1", replica.port()));
    sayFailure(name);
    replica.start(new TreeMap<>());
  }

  // A process would say it, and end.
  private void sayFailure(String name) {
    var unused =
        running
            .get(name)
            .failure()
            .thenAccept(failure -> LOG.info("{} cannot go on", name, failure));
  }

  /** One that is a member, and needs nobody named to know the others. */
  void restartAlone(String name) {
    listen(name, address(name).port());
    sayFailure(name);
    running.get(name).start(new TreeMap<>());
  }

  HttpResponse<String> post(String name, String path, String body) {
    return send(
        request(name, path)
            .header("Authorization", KEY.linkAuthorization())
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(body)));
  }

  /** Asks again during an election, because a member that was stopped may have been the leader. */
  HttpResponse<String> postWithMajority(String name, String path, String body) {
    return await()
        .atMost(TestFrontEnd.PATIENCE.multipliedBy(2))
        .until(() -> post(name, path, body), answer -> !answer.body().contains("NO_MAJORITY"));
  }

  MemberListResponse members(String name) {
    return Json.read(get(name, "/members").body(), MemberListResponse.class);
  }

  /** The state of whoever has this name there, or had it last; empty when nobody did. */
  Optional<Member.State> state(String at, String name) {
    MemberListResponse page = members(at);
    return page.live(name)
        .or(
            () ->
                page.members().stream()
                    .filter(entry -> entry.name().equals(name))
                    .max(Comparator.comparing(MemberListResponse.Entry::since)))
        .map(MemberListResponse.Entry::state);
  }

  void awaitState(String at, String name, Member.State state) {
    await().until(() -> state(at, name).equals(Optional.of(state)));
  }

  /** Until members can be changed. */
  void awaitMajority(String at) {
    await().until(() -> members(at).majority());
  }

  Path directory(String name) {
    return directory.resolve(name);
  }

  public TestFrontEnd link(String name) {
    TestFrontEnd link = new TestFrontEnd(address(name));
    links.add(link);
    return link;
  }

  public void stop(String name) {
    running.remove(name).close();
    stopped.put(name, new HeldPort(address(name).port()));
  }

  void releasePort(String name) {
    Optional.ofNullable(stopped.remove(name)).ifPresent(HeldPort::close);
  }

  /** Another release on the same directory. */
  void replace(String name, int level) {
    stop(name);
    levels.put(name, level);
    restart(name);
  }

  void restart(String name) {
    listen(name, address(name).port());
    run(name);
  }

  /** Waits until this one cannot go on. */
  ReplicaFailure awaitFailure(String name) {
    return replica(name)
        .failure()
        .orTimeout(TestFrontEnd.PATIENCE.toSeconds(), TimeUnit.SECONDS)
        .join();
  }

  /** Waits until all have the same state, from this many records. */
  public void awaitEqual(int records) {
    await().untilAsserted(() -> assertEqualStates(records));
  }

  private void assertEqualStates(int records) {
    List<JsonNode> all =
        running.keySet().stream()
            .map(name -> Json.read(get(name, "/status").body(), JsonNode.class))
            .toList();
    JsonNode first = all.get(0);
    for (JsonNode status : all) {
      assertThat(status.get("valueTimestamp")).isEqualTo(first.get("valueTimestamp"));
      assertThat(status.get("stateDigest")).isEqualTo(first.get("stateDigest"));
      assertThat(status.get("diverged").isNull()).isTrue();
    }
    long sum = 0;
    for (JsonNode count : first.get("valueTimestamp")) {
      sum += count.asLong();
    }
    assertThat(sum).isEqualTo(records);
  }

  Replica replica(String name) {
    return running.get(name);
  }

  public HttpResponse<String> get(String name, String path) {
    return send(request(name, path).header("Authorization", KEY.linkAuthorization()).GET());
  }

  HttpRequest.Builder request(String name, String path) {
    return HttpRequest.newBuilder(URI.create("http://" + address(name) + path));
  }

  HttpResponse<String> send(HttpRequest.Builder request) {
    try {
      return HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  public void awaitReady() {
    for (String name : running.keySet()) {
      await().until(() -> get(name, "/readyz").statusCode() == 200);
    }
  }

  /** Of a founder. */
  ReplicaConfiguration configuration(String name, HostPort address) {
    return configuration(name, address, KEY, List.of());
  }

  private ReplicaConfiguration configuration(
      String name, HostPort address, ClusterKey key, List<URI> join) {
    return new ReplicaConfiguration(
        name,
        address,
        directory.resolve(name),
        key,
        0,
        diskReserveBytes,
        ReplicaConfiguration.SCRUB_ROWS_PER_SECOND,
        true,
        new ReplicaConfiguration.Membership(
            Optional.empty(), join, ReplicaConfiguration.Membership.FAN_OUT),
        ProviderSettings.OFFLINE,
        levels.getOrDefault(name, FeatureLevel.KNOWN),
        isChaosAllowed ? Optional.of(() -> halted.add(name)) : Optional.empty(),
        catalogue.orElseGet(() -> demoIfNew(name, join)),
        region);
  }

  private CatalogueFlags demoIfNew(String name, List<URI> join) {
    boolean isNew = join.isEmpty() && Files.notExists(directory.resolve(name + "/replica.db"));
    return isNew ? new CatalogueFlags(Optional.of(true), Optional.empty()) : CatalogueFlags.ABSENT;
  }

  /** A call that has waited through a stall does not make the next one BUSY. */
  private void listen(String name, int port) {
    releasePort(name);
    Replica replica =
        Replica.listen(
            configuration(name, new HostPort("127.0.0.1", port)),
            this::openForcedLog,
            providers.apply(name),
            schedulers.apply(name),
            TestFrontEnd.PATIENCE);
    replica.extendWith(parts -> queues.put(name, parts.queue()));
    payments.apply(name).ifPresent(replica::payThrough);
    if (outside != null) {
      replica.callThrough(outside.apply(name));
    }
    running.put(name, replica);
    addresses.put(name, new HostPort("127.0.0.1", replica.port()));
  }

  /** The only founder of a new log has no rival, so it need not wait before it elects itself. */
  private ForcedLog openForcedLog(
      Path directory,
      MemberId me,
      List<MemberId> founders,
      long appliedIndex,
      RaftTransport transport,
      ForcedLog.Listener listener)
      throws IOException {
    RaftSettings usual = RaftSettings.standard(KEY.clusterId());
    boolean isAlone = founders.size() == 1 && !Files.exists(directory);
    RaftSettings settings =
        new RaftSettings(
            usual.group(),
            usual.electionMin(),
            usual.electionMax(),
            isAlone ? Duration.ofMillis(5) : usual.firstElection(),
            usual.grace(),
            usual.proposalWait(),
            usual.proposalRepeat(),
            usual.proposalLife(),
            usual.proposalsMax(),
            usual.markerEvery(),
            usual.kept(),
            usual.segmentBytes());
    RatisForcedLog log =
        RatisForcedLog.open(
            directory,
            me,
            founders,
            !founders.isEmpty(),
            appliedIndex,
            (to, message) -> {
              if (!isRaftCut.getAsBoolean()) {
                transport.send(to, message);
              }
            },
            listener,
            settings);
    forcedLogs.put(me.name(), log);
    return log;
  }

  /** Starts one that listens, and does not wait for it. */
  void run(String name) {
    TreeMap<String, HostPort> peers = new TreeMap<>(addresses);
    peers.remove(name);
    sayFailure(name);
    running.get(name).start(peers);
  }

  @Override
  public void close() {
    links.forEach(TestFrontEnd::close);
    stopped.values().forEach(HeldPort::close);
    // Closing is mostly waiting for the forced log, so all do it at once.
    CompletableFuture.allOf(
            running.values().stream()
                .map(
                    replica ->
                        CompletableFuture.runAsync(
                            replica::close, task -> new Thread(task).start()))
                .toArray(CompletableFuture<?>[]::new))
        .join();
  }

  /** The status with which a replica manager answers this process. */
  static int statusOf(ClusterTls caller, URI url) throws IOException {
    ReplicaConnections connections = new ReplicaConnections(caller);
    Duration patience = Duration.ofSeconds(30);
    try (okhttp3.Response response =
        connections
            .client(patience, patience)
            .build()
            .newCall(connections.request(url).build())
            .execute()) {
      return response.code();
    }
  }
}
