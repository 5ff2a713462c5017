package grapevine.replica;

import grapevine.common.HostPort;
import grapevine.common.link.LinkCodec;
import grapevine.common.release.ClusterFeatureLevel;
import grapevine.common.release.FeatureLevel;
import grapevine.common.time.HostClock;
import grapevine.common.time.Scheduler;
import grapevine.common.time.ThreadScheduler;
import grapevine.common.tls.CipherOrder;
import grapevine.common.tls.ClusterTls;
import grapevine.common.tls.ProcessIdentity;
import grapevine.database.ReplicaDatabase;
import grapevine.ordering.mail.MailSender;
import grapevine.ordering.payments.PaymentProvider;
import grapevine.ordering.places.OpenDataMode;
import grapevine.ordering.restaurants.CatalogueFact;
import grapevine.ordering.state.CommittedStateSource;
import grapevine.replica.connections.OutsideServices;
import grapevine.replica.endpoint.MachineEndpoint;
import grapevine.replica.forced.ForcedLogFactory;
import grapevine.replica.input.InputQueue;
import grapevine.replica.link.AddressBook;
import grapevine.replica.link.LinkConnector;
import grapevine.replica.link.LocalLink;
import grapevine.replica.member.CatalogueCheck;
import grapevine.replica.member.MemberListResponse;
import grapevine.replica.opendata.EnabledOpenDataSources;
import grapevine.replica.outbox.ProductionActionPerformers;
import grapevine.replica.outside.SsrfSafeHttpClient;
import grapevine.replica.process.ExitCode;
import grapevine.replica.process.HttpProblemDetails;
import grapevine.replica.process.ReplicaConfiguration;
import grapevine.replica.process.ReplicaFailure;
import grapevine.replica.provider.ProviderSettings;
import grapevine.replica.start.ClusterJoin;
import grapevine.replica.start.DatabaseRecovery;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.eclipse.jetty.http.HttpVersion;
import org.eclipse.jetty.server.DetectorConnectionFactory;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.server.SslConnectionFactory;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import org.eclipse.jetty.websocket.server.ServerWebSocketContainer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One running replica manager. {@link #listen} opens the port, so that its number is known.
 * Incoming connections wait until {@link #start} is called. Only one thread may use this object.
 */
public final class Replica implements AutoCloseable {
  private static final int HTTP_THREADS_MAX = 24;
  private static final int LINK_READ_BYTES = 64 << 10;
  private static final long NEW_NANOS = 10_000_000_000L;
  private static final Duration LINK_IDLE_MAX = Duration.ofSeconds(10);
  private static final Logger LOG = LoggerFactory.getLogger(Replica.class);

  private final ReplicaConfiguration configuration;
  private final ClusterTls tls;
  private final Server server;
  private final ServerConnector connector;
  private final CompletableFuture<ReplicaFailure> failure = new CompletableFuture<>();
  private final ArrayDeque<AutoCloseable> opened = new ArrayDeque<>();
  private final AtomicBoolean isRetiring = new AtomicBoolean();
  private final ForcedLogFactory forcedLogs;
  private final EnabledOpenDataSources providers;
  private final Scheduler scheduler;
  private final Duration callWaitMax;
  private final long startedNanos;
  private Optional<PaymentProvider> payments = Optional.empty();
  private Optional<MailSender> mail = Optional.empty();
  private Optional<String> standInUrl = Optional.empty();
  private SsrfSafeHttpClient outside = SsrfSafeHttpClient.ofSystem();
  private MachineEndpoint.Service machine = MachineEndpoint.NONE;
  private Consumer<RunningReplica> extension = running -> {};
  private volatile ReplicaDatabase database;
  private volatile ReplicaWiring parts;
  private volatile Optional<LocalLink.Entrance> entrance = Optional.empty();

  private Replica(
      ReplicaConfiguration configuration,
      ForcedLogFactory forcedLogs,
      EnabledOpenDataSources providers,
      Scheduler scheduler,
      Duration callWaitMax) {
    this.scheduler = scheduler;
    this.callWaitMax = callWaitMax;
    this.startedNanos = scheduler.clock().nanos();
    this.configuration = configuration;
    this.forcedLogs = forcedLogs;
    this.providers = providers;
    tls =
        new ClusterTls(
            configuration.clusterKey(),
            ProcessIdentity.replicaManager(configuration.name()),
            new ClusterFeatureLevel(configuration.levelMax(), this::executedLevel));
    QueuedThreadPool threads = new QueuedThreadPool(HTTP_THREADS_MAX, 4);
    threads.setName(configuration.name() + "-http");
    server = new Server(threads);
    HttpConfiguration http = new HttpConfiguration();
    http.setSendServerVersion(false);
    connector =
        new LinkConnector(
            server, new DetectorConnectionFactory(encryption()), new HttpConnectionFactory(http));
    connector.setHost(configuration.listen().host());
    connector.setPort(configuration.listen().port());
    server.addConnector(connector);
    server.setErrorHandler(HttpProblemDetails::writeForJetty);
  }

  // Operators use the same port without encryption.
  private SslConnectionFactory encryption() {
    SslContextFactory.Server settings = new SslContextFactory.Server();
    settings.setSslContext(tls.context());
    settings.setIncludeProtocols(ClusterTls.PROTOCOL);
    settings.setWantClientAuth(true);
    CipherOrder.preferFastest(settings);
    SslConnectionFactory encryption =
        new SslConnectionFactory(settings, HttpVersion.HTTP_1_1.asString());
    // It would compare the host name with the certificate, which names a process.
    encryption.setEnsureSecureRequestCustomizer(false);
    return encryption;
  }

  private int executedLevel() {
    ReplicaDatabase current = database;
    return current == null ? FeatureLevel.NONE : current.level();
  }

  Optional<Duration> heldBelow(int level) {
    return tls.level().heldBelow(level);
  }

  /** Opens the port. */
  public static Replica listen(ReplicaConfiguration configuration) {
    return listen(
        configuration,
        ForcedLogFactory.ratis(configuration.clusterKey()),
        EnabledOpenDataSources.of(configuration.providers(), HostClock.SYSTEM),
        new ThreadScheduler(configuration.name()));
  }

  /** The same with the given parts. Closing the replica manager closes the scheduler. */
  static Replica listen(
      ReplicaConfiguration configuration,
      ForcedLogFactory forcedLogs,
      EnabledOpenDataSources providers,
      Scheduler scheduler) {
    return listen(
        configuration,
        forcedLogs,
        providers,
        scheduler,
        Duration.ofNanos(InputQueue.CALL_WAIT_NANOS_MAX));
  }

  /**
   * The same with another limit for the queues.
   *
   * @param callWaitMax calls are refused while the oldest one has waited longer than this
   */
  public static Replica listen(
      ReplicaConfiguration configuration,
      ForcedLogFactory forcedLogs,
      EnabledOpenDataSources providers,
      Scheduler scheduler,
      Duration callWaitMax) {
    Replica replica = new Replica(configuration, forcedLogs, providers, scheduler, callWaitMax);
    try {
      replica.connector.open();
      return replica;
    } catch (IOException e) {
      String message =
          "cannot listen on "
              + configuration.listen()
              + ": "
              + e.getMessage()
              + "; choose another --listen";
      throw new ReplicaFailure(ExitCode.FAILED, message, null);
    }
  }

  /** Wins over the Stripe key from the office. Call this before {@link #start}. */
  public void payThrough(PaymentProvider provider) {
    payments = Optional.of(provider);
  }

  /** Wins over the mail server from the office. Call this before {@link #start}. */
  public void mailThrough(MailSender sender) {
    mail = Optional.of(sender);
  }

  /** Sends the Stripe key from the office to a stand-in. Call this before {@link #start}. */
  public void useStandIn(String url) {
    standInUrl = Optional.of(url);
  }

  /** Replaces the client that sends webhooks. Call this before {@link #start}. */
  public void callThrough(SsrfSafeHttpClient client) {
    outside = client;
  }

  void serveAlso(MachineEndpoint.Service service) {
    machine = service;
  }

  void extendWith(Consumer<RunningReplica> other) {
    extension = other;
  }

  /** Empty until it has started. Any thread may call this. */
  Optional<MemberListResponse> members() {
    return Optional.ofNullable(parts).map(ReplicaWiring::members);
  }

  /** Empty until it has started. Any thread may call this. */
  Optional<LocalLink.Entrance> entrance() {
    return entrance;
  }

  public int port() {
    return connector.getLocalPort();
  }

  public String url() {
    return "http://" + new HostPort(configuration.listen().host(), port());
  }

  /**
   * Joins the cluster if it is asked to, recovers what the disk holds, dials the peers, and begins
   * to answer. After a failure, close this replica manager.
   *
   * @param peerTargets the other founders, and members whose advertised address is to be replaced
   */
  public void start(Map<String, HostPort> peerTargets) {
    ReplicaDatabase recovered = open(peerTargets);
    database = recovered;

    opened.push(recovered); // waits for the last write of the tables
    if (configuration.catalogue().demo().equals(Optional.of(false))) {
      recovered.hideDemo(); // before the first reader, which would load it
    }
    payments.map(PaymentProvider::mode).ifPresent(recovered::useKeyFileMode);
    recovered.writeTablesOn(scheduler.executor("tables"));
    opened.push(outside);
    OutsideServices services =
        new OutsideServices(configuration.clusterKey(), mail, payments, standInUrl);
    ReplicaWiring made =
        new ReplicaWiring(
            configuration,
            tls,
            advertised(),
            forcedLogs,
            providersFor(recovered),
            ProductionActionPerformers.of(services, configuration, outside),
            services,
            scheduler,
            callWaitMax,
            peerTargets,
            recovered,
            this::fail,
            opened);
    parts = made;
    extension.accept(made.running(services, outside));
    QueryWarmUp.run(recovered, scheduler.clock().millis());
    serve(made);
    made.start();
    entrance = Optional.of(made.entrance());
    ScheduledExecutorService warmUp = scheduler.executor("warm-up");
    warmUp.execute(() -> warmUpPayments(services, recovered));
    warmUp.shutdown();
  }

  private static void warmUpPayments(OutsideServices services, ReplicaDatabase recovered) {
    Optional<PaymentProvider> provider;
    try (CommittedStateSource states = recovered.newReader()) {
      provider = services.payments(states);
    }
    provider.ifPresent(PaymentProvider::warmUp);
  }

  /** Completes only when the replica manager cannot continue. */
  public CompletableFuture<ReplicaFailure> failure() {
    return failure.copy();
  }

  /** For tests: while this is set, commits fail as if the disk were full. */
  void pretendFull(boolean isFull) {
    database.pretendFull(isFull);
  }

  /** For tests: reads the committed state. The caller closes it. */
  CommittedStateSource newReader() {
    return database.newReader();
  }

  /** Stops all parts and frees the port. Acknowledged updates are already on the disk. */
  @Override
  public void close() {
    while (!opened.isEmpty()) {
      closeQuietly(opened.pop());
    }
    scheduler.close(); // if the start has failed early
    closeQuietly(connector);
  }

  private ReplicaDatabase open(Map<String, HostPort> peerTargets) {
    LongSupplier newIncarnation = ClusterJoin::randomIncarnation;
    TreeMap<String, HostPort> peers = new TreeMap<>(new AddressBook(configuration.data()).read());
    peers.putAll(peerTargets);
    ClusterJoin joining =
        new ClusterJoin(
            configuration, advertised(), tls, peers, newIncarnation, ClusterJoin.PATIENCE);
    return new DatabaseRecovery(
            configuration, tls, peers, newIncarnation, DatabaseRecovery.PATIENCE)
        .openAfter(joining);
  }

  /** Without {@code --providers}, this member calls the providers that the cluster has stored. */
  private EnabledOpenDataSources providersFor(ReplicaDatabase recovered) {
    ProviderSettings settings = configuration.providers();
    if (configuration.catalogue().providers().isPresent() || !settings.mayLookUp()) {
      return providers;
    }
    try (CommittedStateSource states = recovered.newReader()) {
      Optional<OpenDataMode> stored =
          CatalogueCheck.readAtStart(states, CatalogueFact::in)
              .map(CatalogueFact::providers)
              .filter(OpenDataMode::asks);
      if (stored.isEmpty()) {
        return providers;
      }
      providers.stop().run();
      return EnabledOpenDataSources.of(settings.withMode(stored.get()), scheduler.clock());
    }
  }

  /** The address at which the others reach this replica manager. */
  private HostPort advertised() {
    return configuration
        .membership()
        .advertised()
        .orElseGet(() -> new HostPort(configuration.listen().host(), port()));
  }

  private void serve(ReplicaWiring made) {
    ServerWebSocketContainer container = ServerWebSocketContainer.ensure(server);
    container.setMaxBinaryMessageSize(LinkCodec.FRAME_BYTES_MAX);
    container.setMaxFrameSize(LinkCodec.FRAME_BYTES_MAX);
    container.setInputBufferSize(LINK_READ_BYTES);
    container.setIdleTimeout(LINK_IDLE_MAX);
    server.setHandler(made.endpoint(container, machine).asHandler());
    opened.push(server::stop);
    try {
      server.start();
    } catch (Exception e) {
      throw new ReplicaFailure(
          ExitCode.FAILED, "the HTTP server did not start: " + e.getMessage(), e);
    }
    made.openParts();
  }

  /**
   * Silences this replica manager after a failure, because it is unknown what the disk holds, or
   * because the others have retired this member. Runs on the thread that noticed the failure, and
   * does not block it.
   */
  private void fail(ReplicaFailure failed) {
    ReplicaWiring running = parts;
    if (failed.exitCode() != ExitCode.RETIRED) {
      running.silence();
      DatabaseRecovery.want(configuration.data(), failed);
      failure.complete(failed);
    } else if (isRetiring.compareAndSet(false, true)) {
      scheduler
          .executor("farewell")
          .execute(() -> failure.complete(running.letGo() ? left() : failed));
    }
  }

  private ReplicaFailure left() {
    return new ReplicaFailure(
        ExitCode.STOPPED,
        configuration.name()
            + " has left the cluster; if you start it again, it joins as a new member",
        null);
  }

  /**
   * Whether an immediate restart may repair this failure. That is possible only for some failures
   * during the start or while joining.
   */
  boolean mayStartAgain(ReplicaFailure failed) {
    boolean isNew = scheduler.clock().nanos() - startedNanos < NEW_NANOS;
    boolean isJoining = parts != null && !parts.isActive();
    return (failed.exitCode() == ExitCode.RETIRED && isNew)
        || (failed.exitCode() == ExitCode.SNAPSHOT_NEEDED && isJoining);
  }

  private static void closeQuietly(AutoCloseable part) {
    try {
      part.close();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (Exception e) {
      LOG.warn("error while stopping: {}", e.toString());
    }
  }
}
