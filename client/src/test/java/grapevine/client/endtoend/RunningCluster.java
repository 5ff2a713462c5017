package grapevine.client.endtoend;

import static grapevine.client.endtoend.Polling.await;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.client.admin.BackupDownload;
import grapevine.common.HostPort;
import grapevine.common.Json;
import grapevine.common.net.AddressRange;
import grapevine.common.region.Region;
import grapevine.common.release.FeatureLevel;
import grapevine.common.security.ClusterKey;
import grapevine.common.snapshot.SnapshotDownload;
import grapevine.common.time.HostClock;
import grapevine.common.time.TestClock;
import grapevine.common.tls.ClusterTls;
import grapevine.frontend.FrontEndProcess;
import grapevine.frontend.cluster.NetworkReplicaLinks;
import grapevine.frontend.http.AccessSettings;
import grapevine.ordering.mail.MailSender;
import grapevine.ordering.payments.PaymentProvider;
import grapevine.ordering.places.OpenDataMode;
import grapevine.protocol.FrontEndSettings;
import grapevine.protocol.MemberId;
import grapevine.replica.Replica;
import grapevine.replica.forced.ForcedLog;
import grapevine.replica.forced.RaftSettings;
import grapevine.replica.forced.RaftTransport;
import grapevine.replica.forced.RatisForcedLog;
import grapevine.replica.opendata.EnabledOpenDataSources;
import grapevine.replica.outside.SsrfSafeHttpClient;
import grapevine.replica.process.CatalogueFlags;
import grapevine.replica.process.ReplicaConfiguration;
import grapevine.replica.provider.ProviderSettings;
import grapevine.standin.StripeStandIn;
import grapevine.stripe.StripeCredentials;
import grapevine.stripe.StripeEvents;
import grapevine.stripe.StripeProvider;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import javax.net.SocketFactory;
import okhttp3.OkHttpClient;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Replica managers and front ends in this JVM with real disks, ports and links. A closed replica
 * manager restarts with its old directory and port. A second cluster in the same directory
 * continues with the data of the first. As an extension of JUnit it runs during all tests of a
 * class. Its timeouts are {@link LongTimeouts}, and its time is that of {@link TestClock}.
 */
public final class RunningCluster implements AutoCloseable, BeforeAllCallback, AfterAllCallback {
  static final String KEY_TEXT = "ffeeddccbbaa99887766554433221100";
  public static final ClusterKey KEY = ClusterKey.of(KEY_TEXT);

  /** The common pool may have one thread only, and then nothing would happen at the same time. */
  static final Executor OWN_THREAD = task -> new Thread(task).start();

  private static final int FAN_OUT = 2;

  /** One for all tests, because each client keeps its threads until it is collected. */
  static final HttpClient HTTP = HttpClient.newHttpClient();

  private final Supplier<Path> directory;
  private final ClusterKey key;
  private final int replicaCount;
  private final int frontEndCount;
  private Function<String, ProviderSettings> providers;
  private final TreeMap<String, Replica> replicas = new TreeMap<>();
  private final TreeMap<String, HostPort> addresses = new TreeMap<>();
  private final List<FrontEndProcess> frontEnds = new ArrayList<>();
  private final Set<String> halted = ConcurrentHashMap.newKeySet();
  private final Map<String, RatisForcedLog> forcedLogs = new ConcurrentHashMap<>();
  private final TestClock frontEndsClock = new TestClock();
  private final TestClock replicasClock = new TestClock();
  private Optional<PaymentProvider> payments = Optional.empty();
  private Optional<Function<String, MailSender>> mail = Optional.empty();
  private Optional<String> standInUrl = Optional.empty();
  private StripeStandIn stripe;
  private boolean ownsStripe;
  private SocketFactory outside;
  private boolean isPlayground;
  private volatile boolean isFirstCutOff;
  private boolean showsDemo = true;
  private Region region;
  private int level = FeatureLevel.KNOWN - (Boolean.getBoolean("grapevine.waiting") ? 1 : 0);
  private boolean checksStreams = true;
  private List<AddressRange> proxies = List.of();

  /**
   * For a static field with {@code @RegisterExtension}. The tests begin when the cluster has
   * converged.
   *
   * @param directory is asked before the first test, because JUnit makes the directory that late
   */
  public RunningCluster(Supplier<Path> directory, int replicaCount, int frontEndCount) {
    this(directory, KEY, replicaCount, frontEndCount, name -> ProviderSettings.OFFLINE);
  }

  /** Starts at once, and waits until every front end can use all replica managers. */
  public RunningCluster(Path directory, int replicaCount, int frontEndCount) throws Exception {
    this(directory, replicaCount, frontEndCount, name -> ProviderSettings.OFFLINE);
  }

  /**
   * @param providers returns the provider settings for the name of a replica manager
   */
  RunningCluster(
      Path directory,
      int replicaCount,
      int frontEndCount,
      Function<String, ProviderSettings> providers)
      throws Exception {
    this(() -> directory, KEY, replicaCount, frontEndCount, providers);
    start();
    awaitConvergence();
  }

  /** For the data of a cluster of {@code launch.sh}, with the key in its directory. Not started. */
  static RunningCluster ofData(Path directory, int replicaCount, int frontEndCount, Instant now)
      throws Exception {
    ClusterKey key = ClusterKey.read(directory.resolve("cluster.key"));
    RunningCluster cluster =
        new RunningCluster(
            () -> directory, key, replicaCount, frontEndCount, name -> ProviderSettings.OFFLINE);
    cluster.setTimeOfDay(now);
    return cluster;
  }

  static RunningCluster reopened(Path directory, int replicaCount, int frontEndCount, Instant now)
      throws Exception {
    return ofData(directory, replicaCount, frontEndCount, now).started();
  }

  /** One replica manager and one front end, which are not started yet. */
  static RunningCluster withKey(Path directory, ClusterKey key) {
    return new RunningCluster(() -> directory, key, 1, 1, name -> ProviderSettings.OFFLINE);
  }

  private RunningCluster(
      Supplier<Path> directory,
      ClusterKey key,
      int replicaCount,
      int frontEndCount,
      Function<String, ProviderSettings> providers) {
    this.directory = directory;
    this.key = key;
    this.replicaCount = replicaCount;
    this.frontEndCount = frontEndCount;
    this.providers = providers;
  }

  /**
   * Lets everybody inject faults. Front ends then have the shipped timeouts, because only those end
   * a call across a cut. Call it before the cluster starts.
   */
  public RunningCluster asPlayground() {
    isPlayground = true;
    return this;
  }

  /**
   * Lets the cluster's settings turn lookups on. Every provider but the geocoder is at this URL.
   */
  public RunningCluster allowingLookups(URI others) {
    providers =
        name ->
            new ProviderSettings(OpenDataMode.OFFLINE, others, others, others, Optional.empty());
    return this;
  }

  /** As {@code launch.sh --no-demo}. Call it before the cluster starts. */
  public RunningCluster withoutDemo() {
    showsDemo = false;
    return this;
  }

  /** As {@code launch.sh --no-demo --country}. Call it before the cluster starts. */
  public RunningCluster in(Region chosen) {
    region = chosen;
    return withoutDemo();
  }

  /** Streams then show only the changes that are announced. Call it before the cluster starts. */
  RunningCluster withoutStreamChecks() {
    checksStreams = false;
    return this;
  }

  /** Trusts the proxy at this address. Call it before the cluster starts. */
  public RunningCluster behindProxy(String address) {
    proxies = List.of(AddressRange.parse(address));
    return this;
  }

  /** Webhooks get these sockets, and every name leads to loopback. Call it before the start. */
  public RunningCluster callingOnly(SocketFactory sockets) {
    outside = sockets;
    return this;
  }

  /** Replica managers that start from now on move money through this provider. */
  public RunningCluster withPayments(PaymentProvider provider) {
    payments = Optional.of(provider);
    return this;
  }

  /**
   * Gives the cluster a stand-in for Stripe, with its key and its webhook. Call it before the
   * cluster starts.
   */
  public RunningCluster withStripe() {
    ownsStripe = true;
    return this;
  }

  /** The same with a stand-in that outlives this cluster, as Stripe outlives a restore. */
  public RunningCluster withStripe(StripeStandIn running) {
    stripe = running;
    return this;
  }

  /** As {@code --stripe-url}, for tests that paste a key. Call it before the cluster starts. */
  public RunningCluster withStandInAt(String url) {
    standInUrl = Optional.of(url);
    return this;
  }

  /** Gives each replica manager, by its name, a sender. Call it before the cluster starts. */
  public RunningCluster withMail(Function<String, MailSender> senders) {
    mail = Optional.of(senders);
    return this;
  }

  /** Stays at this feature level, as on the waiting day of an upgrade. */
  public RunningCluster atLevel(int highest) {
    level = highest;
    return this;
  }

  public StripeStandIn stripe() {
    return stripe;
  }

  @Override
  public void beforeAll(ExtensionContext context) throws Exception {
    started();
  }

  /** For a cluster that is no extension. Returns when it has converged. */
  public RunningCluster started() throws Exception {
    start();
    awaitConvergence();
    return this;
  }

  @Override
  public void afterAll(ExtensionContext context) {
    close();
  }

  private void start() throws Exception {
    if (ownsStripe) {
      stripe = new StripeStandIn(frontEndsClock::millis);
    }
    if (stripe != null) {
      withPayments(
          new StripeProvider(new StripeCredentials(stripe.key(), stripe.url()), key.clusterId()));
    }
    boolean isNewMajority = replicaCount > 2 && Files.notExists(directory.get().resolve("rm1"));
    // All must listen before the first one starts, because each needs the addresses of its peers.
    for (int i = 1; i <= replicaCount; i++) {
      listen("rm" + i, 0);
    }
    replicas.keySet().forEach(this::start);
    for (int i = 1; i <= frontEndCount; i++) {
      frontEnds.add(startFrontEnd("fe" + i, key));
    }
    if (stripe != null) {
      stripe
          .events()
          .sendTo(
              frontEnds.stream()
                  .map(each -> URI.create(each.url() + "/v1/stripe/events"))
                  .toList());
    }
    if (isNewMajority) {
      await()
          .until(
              () ->
                  forcedLogs.values().stream().filter(RatisForcedLog::hasBegun).count()
                      == replicaCount);
    }
  }

  /**
   * Waits until every front end sees that all replica managers are active and equal, and that the
   * members have agreed on their feature level. Before that, a new cluster refuses some calls.
   * Afterwards every user sees all earlier writes, with or without a token.
   */
  public void awaitConvergence() {
    awaitAtAllFrontEnds(view -> isConverged(view) && view.path("level").asInt() == level);
  }

  private void awaitAtAllFrontEnds(Predicate<JsonNode> holds) {
    for (FrontEndProcess frontEnd : frontEnds.stream().filter(Objects::nonNull).toList()) {
      await().ignoreExceptions().until(() -> view(frontEnd.url()), holds);
    }
  }

  /** Downloads a backup from this replica manager into a new file. */
  public void backUp(String name, Path file) throws Exception {
    new BackupDownload(file, false)
        .fetch(
            URI.create(replica(name)),
            List.of(),
            ClusterTls.ofOperator(KEY),
            SnapshotDownload.Progress.NONE,
            SnapshotDownload.Progress.NONE);
  }

  /** The cluster as this front end sees it. */
  static JsonNode view(String frontEnd) throws IOException, InterruptedException {
    HttpRequest question =
        HttpRequest.newBuilder(URI.create(frontEnd + "/v1/cluster"))
            .header("Grapevine-Credential", KEY.linkCredential())
            .build();
    return Json.read(
        HTTP.send(question, HttpResponse.BodyHandlers.ofString()).body(), JsonNode.class);
  }

  /** The status of a replica manager in a view. Empty if the view lacks it. */
  static String status(JsonNode cluster, String name) {
    for (JsonNode replica : cluster.path("replicaManagers")) {
      if (replica.path("name").asText().equals(name)) {
        return replica.path("status").asText();
      }
    }
    return "";
  }

  static boolean isReady(JsonNode cluster) {
    return isConverged(cluster) && cluster.path("level").asInt() == FeatureLevel.KNOWN;
  }

  /** Does not rely on the field "converged" alone, but also compares timestamps and digests. */
  static boolean isConverged(JsonNode cluster) {
    List<JsonNode> replicas = new ArrayList<>();
    cluster.path("replicaManagers").forEach(replicas::add);
    return cluster.path("converged").asBoolean()
        && replicas.stream().allMatch(replica -> replica.path("status").asText().equals("ACTIVE"))
        && replicas.stream().map(replica -> replica.path("valueTimestamp")).distinct().count() == 1
        && replicas.stream().map(replica -> replica.path("stateDigest")).distinct().count() == 1
        && coversFrontEnds(replicas.get(0).path("valueTimestamp"), cluster);
  }

  /** Reports can be equal because all are older than the last write. Its front end knows better. */
  private static boolean coversFrontEnds(JsonNode valueTimestamp, JsonNode cluster) {
    return cluster.path("frontEnds").findValues("timestamp").stream()
        .flatMap(seen -> seen.properties().stream())
        .allMatch(seen -> valueTimestamp.path(seen.getKey()).asLong() >= seen.getValue().asLong());
  }

  /** The base URL of a front end, counted from 1. */
  public String frontEnd(int number) {
    return frontEnds.get(number - 1).url();
  }

  /** The base URL of a replica manager. */
  public String replica(String name) {
    return replicas.get(name).url();
  }

  /** The replica managers that were killed on purpose. As processes, they would have ended. */
  public Set<String> halted() {
    return halted;
  }

  /** Puts the clocks of the front ends forward. */
  void skip(Duration time) {
    frontEndsClock.skip(time);
  }

  /** The time of day at the front ends. */
  public HostClock clock() {
    return frontEndsClock;
  }

  /** Sets the time of day at all processes, from where it runs on. */
  public void setTimeOfDay(Instant now) {
    skipTimeOfDay(Duration.between(frontEndsClock.instant(), now));
  }

  /** Puts the time of day forward at all processes. Timeouts are not affected. */
  void skipTimeOfDay(Duration time) {
    frontEndsClock.skipTimeOfDay(time);
    replicasClock.skipTimeOfDay(time);
  }

  /**
   * The erasure of an account waits ten seconds, until no front end trusts its sessions. Skips that
   * time, and returns when the erasure has gone on.
   */
  public void skipWaitForSessions(String erasureId) {
    await()
        .until(
            () -> {
              String erasure = PlainHttp.get(frontEnd(1) + "/v1/erasures/" + erasureId).body();
              String stage = Json.read(erasure, JsonNode.class).path("stage").asText();
              if (stage.equals("GATHERING")) {
                skipTimeOfDay(Duration.ofSeconds(2));
              }
              return Set.of("ERASING", "PURGING", "COMPLETE").contains(stage);
            });
  }

  public void close(String replica) {
    replicas.remove(replica).close();
  }

  /**
   * Cuts rm1 and fe1 off from all others, as if they shared a machine, or ends that. Only for a
   * playground, whose calls do not wait long for a second copy.
   */
  public void cutOffFirstMachine(boolean isCut) {
    List<String> peers =
        addresses.keySet().stream().filter(name -> isCut && !name.equals("rm1")).toList();
    HttpRequest.Builder order =
        PlainHttp.request(frontEnd(1) + "/v1/cluster/replicas/rm1/chaos")
            .header("Content-Type", "application/json")
            .PUT(HttpRequest.BodyPublishers.ofString(Json.text(Map.of("cut", peers))));
    await().until(() -> PlainHttp.send(order).statusCode() == 200);
    isFirstCutOff = isCut;
    String seenByOthers = isCut ? "OFFLINE" : "ACTIVE";
    await().until(() -> status(view(frontEnd(2)), "rm1").equals(seenByOthers));
    await().until(() -> status(view(frontEnd(1)), "rm2").equals(seenByOthers));
  }

  /** Stops a front end. The others keep their numbers. */
  public void closeFrontEnd(int number) {
    stop(frontEnds.get(number - 1));
    frontEnds.set(number - 1, null);
  }

  /**
   * First waits until the front ends have noticed the loss, or they could report the old process.
   */
  public void restart(String replica) {
    awaitAtAllFrontEnds(view -> status(view, replica).equals("OFFLINE"));
    listen(replica, addresses.get(replica).port());
    start(replica);
  }

  /**
   * Starts a new replica manager, which joins through another. Returns when it counts for the
   * majority.
   */
  public void join(String name, String via) {
    Replica replica =
        listen(
            configuration(
                name,
                new HostPort("127.0.0.1", 0),
                List.of(URI.create(replica(via))),
                Optional.empty()));
    replicas.put(name, replica);
    addresses.put(name, new HostPort("127.0.0.1", replica.port()));
    replica.start(new TreeMap<>());
    await().until(() -> forcedLogs.containsKey(name) && forcedLogs.get(name).isVoter());
  }

  /** Starts a front end that knows one replica manager only, by any name. Returns its base URL. */
  String frontEndThatKnows(String replica, String asName) throws Exception {
    Map<String, HostPort> known = Map.of(asName, addresses.get(replica));
    FrontEndProcess frontEnd =
        FrontEndProcess.start(
            new FrontEndProcess.Identity("fe9", new HostPort("127.0.0.1", 0), Optional.empty()),
            AccessSettings.PLAIN,
            LongTimeouts.frontEnd(List.of(asName), FAN_OUT),
            new NetworkReplicaLinks("fe9", known, key, limit -> LongTimeouts.CALL_MAX),
            key,
            new FastForwardScheduler("fe9", frontEndsClock, checksStreams));
    frontEnds.add(frontEnd);
    return frontEnd.url();
  }

  /** Starts a front end with a key of its own. Returns its base URL. */
  String frontEndWith(ClusterKey own, String name) throws Exception {
    FrontEndProcess frontEnd = startFrontEnd(name, own);
    frontEnds.add(frontEnd);
    return frontEnd.url();
  }

  private void listen(String name, int port) {
    HostPort address = new HostPort("127.0.0.1", port);
    Replica replica =
        listen(configuration(name, address, List.of(), Optional.of(() -> halted.add(name))));
    replicas.put(name, replica);
    addresses.put(name, new HostPort(address.host(), replica.port()));
  }

  private Replica listen(ReplicaConfiguration configuration) {
    Replica replica =
        Replica.listen(
            configuration,
            this::openForcedLog,
            EnabledOpenDataSources.of(configuration.providers(), replicasClock),
            new FastForwardScheduler(configuration.name(), replicasClock, checksStreams),
            LongTimeouts.CALL_MAX);
    payments.ifPresent(replica::payThrough);
    mail.ifPresent(senders -> replica.mailThrough(senders.apply(configuration.name())));
    standInUrl.ifPresent(replica::useStandIn);
    if (outside != null) {
      replica.callThrough(
          new SsrfSafeHttpClient(
              host -> List.of(InetAddress.getLoopbackAddress()),
              new OkHttpClient.Builder().socketFactory(outside)));
    }
    return replica;
  }

  private ForcedLog openForcedLog(
      Path folder,
      MemberId me,
      List<MemberId> founders,
      long appliedIndex,
      RaftTransport transport,
      ForcedLog.Listener listener)
      throws IOException {
    RaftSettings settings = LongTimeouts.forcedLog(key, founders.size() == 1);
    RatisForcedLog log =
        RatisForcedLog.open(
            folder, me, founders, !founders.isEmpty(), appliedIndex, transport, listener, settings);
    forcedLogs.put(me.name(), log);
    return log;
  }

  private ReplicaConfiguration configuration(
      String name, HostPort address, List<URI> join, Optional<Runnable> chaos) {
    return new ReplicaConfiguration(
        name,
        address,
        directory.get().resolve(name),
        key,
        0,
        0,
        0,
        true,
        new ReplicaConfiguration.Membership(
            Optional.empty(), join, ReplicaConfiguration.Membership.FAN_OUT),
        providers.apply(name),
        level,
        chaos,
        new CatalogueFlags(demoOption(name, join), Optional.of(providers.apply(name).mode())),
        Optional.ofNullable(region));
  }

  /** As launch.sh does, it asks for the demo only while the cluster is new. */
  private Optional<Boolean> demoOption(String name, List<URI> join) {
    if (!showsDemo) {
      return Optional.of(false);
    }
    boolean isNew =
        join.isEmpty() && Files.notExists(directory.get().resolve(name + "/replica.db"));
    return isNew ? Optional.of(true) : Optional.empty();
  }

  private void start(String name) {
    TreeMap<String, HostPort> peers = new TreeMap<>(addresses);
    peers.remove(name);
    replicas.get(name).start(peers);
  }

  private FrontEndProcess startFrontEnd(String name, ClusterKey own) throws Exception {
    List<String> names = List.copyOf(addresses.keySet());
    int fanOut = Math.min(FAN_OUT, names.size());
    return FrontEndProcess.start(
        new FrontEndProcess.Identity(name, new HostPort("127.0.0.1", 0), Optional.empty()),
        new AccessSettings(
            Optional.empty(),
            proxies,
            isPlayground,
            stripe == null ? StripeEvents.NONE : new StripeEvents(List.of(stripe.webhookSecret()))),
        isPlayground
            ? FrontEndSettings.standard(names, fanOut)
            : LongTimeouts.frontEnd(names, fanOut),
        CuttableLinks.of(
            new NetworkReplicaLinks(name, addresses, own, limit -> LongTimeouts.CALL_MAX),
            replica -> isFirstCutOff && name.equals("fe1") != replica.equals("rm1")),
        own,
        new FastForwardScheduler(name, frontEndsClock, checksStreams));
  }

  @Override
  public void close() {
    if (ownsStripe && stripe != null) {
      stripe.close();
    }
    stopTogether(frontEnds.stream().filter(Objects::nonNull).toList(), RunningCluster::stop);
    stopTogether(replicas.values(), Replica::close);
  }

  /** Stopping is mostly waiting, and the last ones would keep dialling the first. */
  private static <T> void stopTogether(Collection<T> parts, Consumer<T> stop) {
    CompletableFuture.allOf(
            parts.stream()
                .map(part -> CompletableFuture.runAsync(() -> stop.accept(part), OWN_THREAD))
                .toArray(CompletableFuture<?>[]::new))
        .join();
  }

  private static void stop(FrontEndProcess frontEnd) {
    try {
      frontEnd.stop();
    } catch (Exception e) {
      throw new IllegalStateException("a front end did not stop", e);
    }
  }
}
