package grapevine.serve.https;

import grapevine.common.machine.MachineSettings;
import grapevine.replica.process.HttpAnswers;
import java.io.IOException;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.NetworkConnectionLimit;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.component.LifeCycle;
import org.eclipse.jetty.util.thread.QueuedThreadPool;

/** Serves port 80: it answers the authority's challenges, and sends everybody else to https. */
public final class HttpPort implements AutoCloseable {
  /** The header by which {@link NameCheck} tells who has answered. */
  static final String IDENTITY = "Grapevine-Machine";

  private static final Pattern CHALLENGE =
      Pattern.compile("/\\.well-known/acme-challenge/([A-Za-z0-9_-]{1,200})");
  private static final int THREADS_MAX = 6;
  private static final int CONNECTIONS_MAX = 1_000;
  private static final long IDLE_MILLIS_MAX = 5_000;

  private final MachineSettings settings;
  private final String shop;
  private final String thumbprint;
  private final Server server;
  private final ServerConnector connector;

  /**
   * @param shop the cluster's id
   * @param thumbprint of the account at the authority
   */
  public HttpPort(MachineSettings settings, String shop, String thumbprint) {
    this.settings = settings;
    this.shop = shop;
    this.thumbprint = thumbprint;
    QueuedThreadPool threads = new QueuedThreadPool(THREADS_MAX, 1);
    threads.setName("http-redirect");
    threads.setReservedThreads(0);
    server = new Server(threads);
    HttpConfiguration http = new HttpConfiguration();
    http.setSendServerVersion(false);
    connector = new ServerConnector(server, 0, 1, new HttpConnectionFactory(http));
    connector.setIdleTimeout(IDLE_MILLIS_MAX);
    server.addConnector(connector);
    server.addBean(new NetworkConnectionLimit(CONNECTIONS_MAX, connector));
    server.setHandler(
        new Handler.Abstract.NonBlocking() {
          @Override
          public boolean handle(Request request, Response response, Callback callback) {
            answer(request, response, callback);
            return true;
          }
        });
  }

  static String identity(String shop, String machine) {
    return shop + "/" + machine;
  }

  /** Returns the port, for callers that asked for any. */
  public int start(int port) throws IOException {
    connector.setPort(port);
    connector.open();
    LifeCycle.start(server);
    return connector.getLocalPort();
  }

  private void answer(Request request, Response response, Callback callback) {
    response.getHeaders().put(IDENTITY, identity(shop, settings.label()));
    HttpAnswers.announceCloseIfUnread(response);
    Matcher challenge = CHALLENGE.matcher(Request.getPathInContext(request));
    if (challenge.matches()) {
      response.getHeaders().put(HttpHeader.CONTENT_TYPE, "text/plain");
      Content.Sink.write(response, true, challenge.group(1) + "." + thumbprint, callback);
      return;
    }
    // Only to this shop's own names, whatever the request says.
    String host =
        settings
            .ownHost()
            .filter(Request.getServerName(request)::equalsIgnoreCase)
            .orElse(Objects.requireNonNull(settings.site()));
    String path = Objects.requireNonNullElse(request.getHttpURI().getPathQuery(), "");
    response.setStatus(HttpStatus.TEMPORARY_REDIRECT_307);
    response
        .getHeaders()
        .put(HttpHeader.LOCATION, settings.httpsUrl(host) + (path.startsWith("/") ? path : "/"));
    callback.succeeded();
  }

  @Override
  public void close() {
    LifeCycle.stop(server);
    connector.close();
  }
}
