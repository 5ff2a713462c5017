package grapevine.frontend.http;

import grapevine.common.HeapBudget;
import grapevine.common.time.HostClock;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.SocketChannel;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeoutException;
import org.eclipse.jetty.server.ConnectionFactory;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.NetworkConnectionLimit;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.handler.GracefulHandler;
import org.eclipse.jetty.util.thread.QueuedThreadPool;

/**
 * The HTTP server: Jetty with limits on threads, connections, header sizes and idle time. Stopping
 * the server lets running requests finish.
 */
public final class ApiServer {
  private static final int CORES = Runtime.getRuntime().availableProcessors();
  private static final int ACCEPTORS = 1;
  private static final int SELECTORS = Math.min(CORES, Math.max(2, CORES / 2));

  /**
   * Handlers never block. More threads would only take processor time from the few that serve
   * kitchens and payments.
   */
  private static final int THREADS_MAX = ACCEPTORS + SELECTORS + 2 + CORES;

  private static final int THREADS_MIN = 4;

  /** An idle connection takes 6 KB of memory; 16 KB with HTTP/2 over TLS. */
  private static final int CONNECTIONS_MAX = 16_000;

  private static final int ACCEPT_QUEUE = 1024;
  private static final long IDLE_MILLIS_MAX = 30_000;
  private static final long STOP_MILLIS_MAX = 3_000;
  private static final long STOP_IDLE_MILLIS_MAX = 100;
  private static final long CERTIFICATE_CHECK_SECONDS = 5;

  private final QueuedThreadPool threads = new QueuedThreadPool(THREADS_MAX, THREADS_MIN);
  private final TrampolineExecutor executor = new TrampolineExecutor(threads);
  private final Server server = new Server(threads);
  private final AccessSettings access;
  private final RequestMetrics requests;
  private final TimedConnector connector;

  public ApiServer(String host, int port, AccessSettings access, RequestMetrics requests) {
    this.access = access;
    this.requests = requests;
    threads.setName("http");
    ConnectionFactory[] protocols =
        access
            .certificate()
            .map(HttpProtocols::withTls)
            .orElseGet(() -> new ConnectionFactory[] {HttpProtocols.plain()});
    connector = new TimedConnector(server, executor, ACCEPTORS, SELECTORS, protocols);
    connector.setHost(host);
    connector.setPort(port);
    connector.setIdleTimeout(IDLE_MILLIS_MAX);
    connector.setAcceptQueueSize(ACCEPT_QUEUE);
    connector.setShutdownIdleTimeout(STOP_IDLE_MILLIS_MAX);
    server.addBean(new NetworkConnectionLimit(HeapBudget.scaleDown(CONNECTIONS_MAX), connector));
    StreamingConnections streams = new StreamingConnections();
    connector.addBean(streams);
    SlowClientGuard slowClients = new SlowClientGuard(connector, streams);
    connector.addBean(
        new PeriodicTask(connector, SlowClientGuard.CHECK_SECONDS, slowClients::check));
    access
        .certificate()
        .map(served -> new PeriodicTask(connector, CERTIFICATE_CHECK_SECONDS, served::check))
        .ifPresent(connector::addBean);
    server.setErrorHandler(new ProblemErrorHandler(requests));
    server.setStopTimeout(STOP_MILLIS_MAX);
  }

  /**
   * Checks that the port is free, so that a process that cannot listen fails before anything else
   * starts. Port 0 is opened at once, because only then is its number known.
   */
  public void bind() throws IOException {
    if (connector.getPort() == 0) {
      connector.open();
      return;
    }
    try (SocketChannel probe = SocketChannel.open()) {
      probe.setOption(StandardSocketOptions.SO_REUSEADDR, true);
      probe.bind(new InetSocketAddress(connector.getHost(), connector.getPort()));
    }
  }

  /** Starts the server. The port opens once requests are answered quickly. */
  public void start(
      Router router, AdmissionControl admission, CorsPolicy crossOrigin, HostClock clock)
      throws Exception {
    Handler api = new ApiHandler(router, admission, crossOrigin);
    GracefulHandler graceful =
        new GracefulHandler(
            new HttpsAndRateLimitFilter(
                access
                    .certificate()
                    .<Handler>map(names -> new MovedPagesFilter(api, names, requests))
                    .orElse(api),
                new ClientIpResolver(access.proxies()),
                access.certificate().isPresent(),
                new IpRateLimits(clock::nanos),
                crossOrigin,
                requests,
                clock));
    graceful.setShutdownIdleTimeout(STOP_IDLE_MILLIS_MAX);
    server.setHandler(graceful);
    server.start();
    if (!connector.isOpen()) {
      WarmUp.run(server, HttpProtocols.plain());
    }
    server.addConnector(connector);
    connector.start();
  }

  /** How long a request waits before it is read. */
  public long waitNanos() {
    return connector.waitNanos();
  }

  /** The port in use, also before it is open. */
  public int port() {
    return connector.getPort() == 0 ? connector.getLocalPort() : connector.getPort();
  }

  /** Runs the work that follows a replica manager's reply, to keep it off the loop's thread. */
  public Executor executor() {
    return executor::begin;
  }

  /** Waits a moment for the requests that are being answered, and cuts off the others. */
  public void stop() throws Exception {
    try {
      server.stop();
    } catch (TimeoutException e) {
      // Jetty has waited for long enough, and then stopped everything.
    } finally {
      connector.close();
    }
  }
}
