package grapevine.standin;

import grapevine.common.Hash128;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import org.slf4j.LoggerFactory;

/**
 * A running server that imitates Stripe for tests. The server listens on the loopback interface
 * only.
 */
public final class StripeStandIn implements AutoCloseable {
  /** A key with this beginning puts the stand-in into live mode. It still moves no money. */
  public static final String LIVE_KEY_PREFIX = "sk_live_standin_";

  private static final String HOST = "127.0.0.1";
  private static final int THREADS_MAX = 24;
  private static final long TICK_MILLIS = 250;

  private final String key;
  private final String webhookSecret;
  private final StripeFaults faults = new StripeFaults();
  private final WebhookEventSender events;
  private final Ledger ledger;
  private final Server server;
  private final String url;
  private final ScheduledExecutorService ticks = Executors.newSingleThreadScheduledExecutor();

  /**
   * For tests: in live mode, on a free port, with new secrets, and with its ledger in memory. The
   * clock also gives the time of signatures.
   */
  public StripeStandIn(LongSupplier clockMillis) throws IOException {
    this(0, secret(LIVE_KEY_PREFIX), secret("whsec_"), null, clockMillis);
  }

  /**
   * @param file keeps the ledger across restarts; null if nothing does
   */
  public StripeStandIn(
      int port, String key, String webhookSecret, Path file, LongSupplier clockMillis)
      throws IOException {
    this.key = key;
    this.webhookSecret = webhookSecret;
    QueuedThreadPool threads = new QueuedThreadPool(THREADS_MAX, 2);
    threads.setName("standin-http");
    server = new Server(threads);
    ServerConnector connector = new ServerConnector(server, 1, 1);
    connector.setHost(HOST);
    connector.setPort(port);
    server.addConnector(connector);
    // The port comes first, so that a second start does not touch the file of the first.
    connector.open();
    url = "http://" + HOST + ":" + connector.getLocalPort();
    events = new WebhookEventSender(webhookSecret, isLive(), clockMillis);
    try {
      ledger = new Ledger(clockMillis, events, file, Ledger.PAYMENTS_MAX);
      server.setHandler(new Routes());
      server.start();
    } catch (Exception e) {
      connector.close();
      throw new IOException(e.toString(), e);
    }
    var unused = ticks.scheduleWithFixedDelay(this::tick, 0, TICK_MILLIS, TimeUnit.MILLISECONDS);
  }

  /** For {@code --stripe-url}. */
  public String url() {
    return url;
  }

  public String key() {
    return key;
  }

  public String webhookSecret() {
    return webhookSecret;
  }

  /** The id of the key's own account. Another key gives another. */
  public String account() {
    return "acct_" + Hash128.ofText("standin/account", key).hex().substring(0, 16);
  }

  public WebhookEndpoints webhooks() {
    return events.endpoints();
  }

  public Ledger ledger() {
    return ledger;
  }

  public StripeFaults faults() {
    return faults;
  }

  public WebhookEventSender events() {
    return events;
  }

  @Override
  public void close() {
    ticks.shutdown();
    events.close();
    try {
      server.stop();
      ledger.close();
    } catch (Exception e) {
      throw new IllegalStateException("the stand-in did not stop", e);
    }
  }

  private boolean isLive() {
    return key.startsWith("k_live_", 1);
  }

  private void tick() {
    events.sendDue();
    try {
      ledger.endOverdue();
    } catch (UncheckedIOException e) {
      LoggerFactory.getLogger(StripeStandIn.class).error(e.getMessage(), e.getCause());
    }
  }

  static String secret(String prefix) {
    return prefix + UUID.randomUUID().toString().replace("-", "");
  }

  private final class Routes extends Handler.Abstract {
    private final StripeApiMiddleware api =
        new StripeApiMiddleware(
            key, new StripeOperationHandlers(ledger, webhooks(), url, account(), isLive()), faults);
    private final HostedCheckoutPage page = new HostedCheckoutPage(ledger);
    private final ControlApi controls = new ControlApi(key, ledger, faults, events);

    @Override
    public boolean handle(Request request, Response response, Callback done) throws IOException {
      Exchange exchange = new Exchange(request, response, done);
      try {
        if (exchange.path().equals("/")) {
          HostedCheckoutPage.showHome(exchange);
        } else if (exchange.path().startsWith(HostedCheckoutPage.PATH)) {
          page.handle(exchange);
        } else if (exchange.path().startsWith(ControlApi.PATH)) {
          controls.handle(exchange);
        } else {
          api.handle(exchange);
        }
      } catch (StripeApiException refusal) {
        exchange.send(refusal.answer());
      }
      return true;
    }
  }
}
