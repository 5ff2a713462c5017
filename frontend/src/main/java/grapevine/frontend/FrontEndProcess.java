package grapevine.frontend;

import grapevine.common.HostPort;
import grapevine.common.metrics.ProcessMetrics;
import grapevine.common.security.ClusterKey;
import grapevine.common.time.Scheduler;
import grapevine.frontend.api.cluster.LiveViewFeed;
import grapevine.frontend.cluster.FrontEndLoop;
import grapevine.frontend.cluster.PhotoStore;
import grapevine.frontend.cluster.ReplicaLinks;
import grapevine.frontend.http.AccessSettings;
import grapevine.frontend.http.AdmissionControl;
import grapevine.frontend.http.ApiServer;
import grapevine.frontend.http.CorsPolicy;
import grapevine.frontend.http.RequestMetrics;
import grapevine.frontend.metrics.FrontEndMetrics;
import grapevine.frontend.password.Argon2id;
import grapevine.frontend.watch.LiveStreams;
import grapevine.protocol.FrontEndSettings;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Starts and stops all components of one front end. The front end binds the port first and stops
 * the event loop last.
 */
public final class FrontEndProcess {
  /** A new order is late if it takes longer to reach its kitchen. */
  private static final double ORDER_WAIT_NANOS_MAX = 1e9;

  private final ProcessMetrics process = new ProcessMetrics();
  private final FrontEndMetrics metrics;
  private final RequestMetrics requests;
  private final ApiServer server;
  private final FrontEndLoop loop;
  private final LiveStreams streams;
  private final LiveViewFeed feed;
  private final PhotoStore photos;
  private final ClusterKey key;
  private final AccessSettings access;
  private final Scheduler scheduler;

  private FrontEndProcess(
      Identity identity,
      AccessSettings access,
      FrontEndSettings settings,
      ReplicaLinks cluster,
      ClusterKey key,
      Scheduler scheduler,
      Function<ApiServer, Executor> replies)
      throws IOException {
    this.key = key;
    this.access = access;
    this.scheduler = scheduler;
    process.links(cluster.counters());
    metrics = new FrontEndMetrics(process, settings);
    requests = new RequestMetrics(process);
    server = new ApiServer(identity.listen.host(), identity.listen.port(), access, requests);
    server.bind();
    HostPort bound = new HostPort(identity.listen.host(), server.port());
    String url = identity.publicUrl.orElseGet(() -> bound.uri(access.scheme(), "").toString());
    loop =
        new FrontEndLoop(
            identity.name, url, settings, cluster, replies.apply(server), metrics, scheduler);
    streams = PublicApi.streams(loop, key, scheduler);
    photos = cluster.newPhotoStore(loop::view);
    feed =
        new LiveViewFeed(
            loop, identity.name, cluster::url, cluster.newPort(), access.isPlayground(), scheduler);
  }

  /**
   * The name and addresses of a front end.
   *
   * @param publicUrl the URL for clients; if empty, the address it listens on
   */
  public record Identity(String name, HostPort listen, Optional<String> publicUrl) {
    public Identity {
      if (publicUrl.isPresent() && !publicUrl.get().matches("https?://[^\\s\"<>]{1,200}")) {
        throw new IllegalArgumentException(
            "--url must start with http:// or https://, with at most 200 characters");
      }
    }
  }

  /**
   * Starts a front end. Throws an exception if it cannot listen.
   *
   * @param scheduler has the clock and runs all timed work; the front end closes it when it stops
   */
  public static FrontEndProcess start(
      Identity identity,
      AccessSettings access,
      FrontEndSettings settings,
      ReplicaLinks cluster,
      ClusterKey key,
      Scheduler scheduler)
      throws Exception {
    return start(
        identity,
        access,
        settings,
        cluster,
        key,
        scheduler,
        ApiServer::executor,
        Argon2id::fastest);
  }

  /**
   * @param replies says where a request goes on when the cluster has replied. The server's threads
   *     are fastest, but a test cannot step them
   * @param argon2id gives the function that hashes passwords
   */
  public static FrontEndProcess start(
      Identity identity,
      AccessSettings access,
      FrontEndSettings settings,
      ReplicaLinks cluster,
      ClusterKey key,
      Scheduler scheduler,
      Function<ApiServer, Executor> replies,
      Supplier<Argon2id> argon2id)
      throws Exception {
    FrontEndProcess process =
        new FrontEndProcess(identity, access, settings, cluster, key, scheduler, replies);
    process.run(argon2id);
    return process;
  }

  private void run(Supplier<Argon2id> argon2id) throws Exception {
    loop.observe(streams);
    loop.start();
    AdmissionControl admission =
        new AdmissionControl(
            scheduler.clock(), () -> server.waitNanos() / ORDER_WAIT_NANOS_MAX, this::laterWait);
    metrics.admission(admission::limit, admission::underWay);
    metrics.streams(streams::count);
    server.start(
        PublicApi.router(
            loop, metrics, requests, admission, streams, feed, photos, key, access, argon2id),
        admission,
        new CorsPolicy(loop::isFrontEnd, loop.recentSettings()::refresh),
        scheduler.clock());
  }

  /** A paid order waits for both, one after the other. */
  private double laterWait() {
    return (loop.outboxBacklogNanos() + streams.kitchenWaitNanos()) / ORDER_WAIT_NANOS_MAX;
  }

  public String url() {
    return loop.url();
  }

  /** Changes the URL at which clients are told to find this front end. */
  public void changeUrl(String url) {
    loop.changeUrl(url);
  }

  /** Completes when the front end can no longer serve. */
  public CompletableFuture<Void> ended() {
    return loop.ended();
  }

  public void stop() throws Exception {
    // The server waits for open requests, and streams would never end.
    streams.close();
    feed.close();
    server.stop();
    loop.close();
    scheduler.close();
    process.close();
  }
}
