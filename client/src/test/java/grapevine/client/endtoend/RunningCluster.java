package grapevine.client.endtoend;

import static grapevine.client.endtoend.Polling.await;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.common.HostPort;
import grapevine.common.Json;
import grapevine.common.release.FeatureLevel;
import grapevine.common.security.ClusterKey;
import grapevine.common.time.ThreadScheduler;
import grapevine.frontend.FrontEndProcess;
import grapevine.frontend.cluster.LinkedReplicas;
import grapevine.frontend.http.Access;
import grapevine.frontend.http.AddressRange;
import grapevine.protocol.FrontEndSettings;
import grapevine.replica.Replica;
import grapevine.replica.process.ReplicaConfiguration;
import grapevine.replica.provider.ProviderSettings;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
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
import java.util.function.Supplier;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Replica managers and front ends in this JVM with real disks, ports and links. A closed replica
 * manager restarts with its old directory and port. A second cluster in the same directory
 * continues with the data of the first. As an extension of JUnit it runs during all tests of a
 * class.
 */
public final class RunningCluster implements AutoCloseable, BeforeAllCallback, AfterAllCallback {
  public static final ClusterKey KEY = ClusterKey.of("ffeeddccbbaa99887766554433221100");

  /** The common pool may have one thread only, and then nothing would happen at the same time. */
  static final Executor OWN_THREAD = task -> new Thread(task).start();

  private static final int FAN_OUT = 2;
  private static final Duration CONVERGENCE_MAX = Duration.ofSeconds(30);

  /** One for all tests, because each client keeps its threads until it is collected. */
  static final HttpClient HTTP = HttpClient.newHttpClient();

  private final Supplier<Path> directory;
  private final ClusterKey key;
  private final int replicaCount;
  private final int frontEndCount;
  private final Function<String, ProviderSettings> providers;
  private final TreeMap<String, Replica> replicas = new TreeMap<>();
  private final TreeMap<String, HostPort> addresses = new TreeMap<>();
  private final List<FrontEndProcess> frontEnds = new ArrayList<>();
  private final Set<String> halted = ConcurrentHashMap.newKeySet();
  private volatile Duration frontEndsLead = Duration.ZERO;
  private boolean isPlayground;
  private boolean showsDemo = true;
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

  /** Opens the data of a cluster that {@code launch.sh} started, with the key in its directory. */
  static RunningCluster reopened(Path directory, int replicaCount, int frontEndCount)
      throws Exception {
    ClusterKey key = ClusterKey.read(directory.resolve("cluster.key"));
    RunningCluster cluster =
        new RunningCluster(
            () -> directory, key, replicaCount, frontEndCount, name -> ProviderSettings.OFFLINE);
    cluster.start();
    return cluster;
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

  /** Lets everybody inject faults. Call it before the cluster starts. */
  public RunningCluster asPlayground() {
    isPlayground = true;
    return this;
  }

  /** As {@code launch.sh --no-demo}. Call it before the cluster starts. */
  public RunningCluster withoutDemo() {
    showsDemo = false;
    return this;
  }

  /** Trusts the proxy at this address. Call it before the cluster starts. */
  public RunningCluster behindProxy(String address) {
    proxies = List.of(AddressRange.parse(address));
    return this;
  }

  @Override
  public void beforeAll(ExtensionContext context) throws Exception {
    start();
    awaitConvergence();
  }

  @Override
  public void afterAll(ExtensionContext context) {
    close();
  }

  private void start() throws Exception {
    // All must listen before the first one starts, because each needs the addresses of its peers.
    for (int i = 1; i <= replicaCount; i++) {
      listen("rm" + i, 0);
    }
    replicas.keySet().forEach(this::start);
    for (int i = 1; i <= frontEndCount; i++) {
      frontEnds.add(startFrontEnd("fe" + i, key));
    }
  }

  /**
   * Waits until every front end sees that all replica managers are active and equal, and that the
   * members have agreed on the newest feature level. Before that, a new cluster refuses some calls.
   */
  public void awaitConvergence() {
    for (FrontEndProcess frontEnd : frontEnds.stream().filter(Objects::nonNull).toList()) {
      HttpRequest question =
          HttpRequest.newBuilder(URI.create(frontEnd.url() + "/v1/cluster")).build();
      await()
          .atMost(CONVERGENCE_MAX)
          .ignoreExceptions()
          .until(
              () -> {
                String answer = HTTP.send(question, HttpResponse.BodyHandlers.ofString()).body();
                return isReady(Json.read(answer, JsonNode.class));
              });
    }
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
        && replicas.stream().map(replica -> replica.path("stateDigest")).distinct().count() == 1;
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
    frontEndsLead = frontEndsLead.plus(time);
  }

  public void close(String replica) {
    replicas.remove(replica).close();
  }

  /** Stops a front end. The others keep their numbers. */
  public void closeFrontEnd(int number) {
    stop(frontEnds.get(number - 1));
    frontEnds.set(number - 1, null);
  }

  public void restart(String replica) {
    listen(replica, addresses.get(replica).port());
    start(replica);
  }

  /** Starts a new replica manager, which joins through another. */
  public void join(String name, String via) {
    Replica replica =
        Replica.listen(
            configuration(
                name,
                new HostPort("127.0.0.1", 0),
                List.of(URI.create(replica(via))),
                Optional.empty()));
    replicas.put(name, replica);
    addresses.put(name, new HostPort("127.0.0.1", replica.port()));
    replica.start(new TreeMap<>());
  }

  /** Starts a front end that knows one replica manager only, by any name. Returns its base URL. */
  String frontEndThatKnows(String replica, String asName) throws Exception {
    Map<String, HostPort> known = Map.of(asName, addresses.get(replica));
    FrontEndProcess frontEnd =
        FrontEndProcess.start(
            new FrontEndProcess.Identity("fe9", new HostPort("127.0.0.1", 0), Optional.empty()),
            Access.PLAIN,
            FrontEndSettings.standard(List.of(asName), FAN_OUT),
            new LinkedReplicas("fe9", known, key),
            key,
            new ThreadScheduler("fe9"));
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
        Replica.listen(
            configuration(name, address, List.of(), Optional.of(() -> halted.add(name))));
    replicas.put(name, replica);
    addresses.put(name, new HostPort(address.host(), replica.port()));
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
        FeatureLevel.KNOWN,
        chaos,
        showsDemo);
  }

  private void start(String name) {
    TreeMap<String, HostPort> peers = new TreeMap<>(addresses);
    peers.remove(name);
    replicas.get(name).start(peers);
  }

  private FrontEndProcess startFrontEnd(String name, ClusterKey own) throws Exception {
    List<String> names = List.copyOf(addresses.keySet());
    return FrontEndProcess.start(
        new FrontEndProcess.Identity(name, new HostPort("127.0.0.1", 0), Optional.empty()),
        new Access(Optional.empty(), proxies, isPlayground),
        FrontEndSettings.standard(names, Math.min(FAN_OUT, names.size())),
        new LinkedReplicas(name, addresses, own),
        own,
        new FastForward(name, () -> frontEndsLead));
  }

  @Override
  public void close() {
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
