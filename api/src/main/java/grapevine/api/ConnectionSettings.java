package grapevine.api;

import grapevine.api.internal.CurrentSession;
import grapevine.api.internal.FrontEndFailover;
import grapevine.api.internal.FrontEndUrl;
import grapevine.api.internal.SessionFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import okhttp3.HttpUrl;

/**
 * The settings for connecting to a cluster. Immutable: each {@code with} method returns a new
 * instance.
 *
 * <pre>{@code
 * Grapevine.connect(
 *     ConnectionSettings.of("http://127.0.0.1:8080", "http://127.0.0.1:8081")
 *         .withSessionFile(Path.of("kitchen.json")));
 * }</pre>
 */
public final class ConnectionSettings {
  private static final int FRONT_ENDS_MAX = 16;
  private static final Duration TIMEOUT_MAX = Duration.ofMinutes(5);
  private static final Duration DISCOVERY_PAUSE = Duration.ofSeconds(3);

  private final List<HttpUrl> frontEnds;
  private final Duration timeout;
  private final Path sessionFile;
  private final Consumer<String> notices;
  private final Consumer<String> trace;
  private final boolean discovers;

  private ConnectionSettings(
      List<HttpUrl> frontEnds,
      Duration timeout,
      Path sessionFile,
      Consumer<String> notices,
      Consumer<String> trace,
      boolean discovers) {
    this.frontEnds = frontEnds;
    this.timeout = timeout;
    this.sessionFile = sessionFile;
    this.notices = notices;
    this.trace = trace;
    this.discovers = discovers;
  }

  /**
   * Settings for these front ends, a timeout of five seconds, and a session that is kept in memory.
   *
   * @param frontEnds 1 to 16 URLs such as {@code http://127.0.0.1:8080}, all of one cluster. They
   *     are asked in this order.
   * @throws IllegalArgumentException if one is not such a URL, or if there are too few or too many
   */
  public static ConnectionSettings of(String... frontEnds) {
    if (frontEnds.length == 0 || frontEnds.length > FRONT_ENDS_MAX) {
      throw new IllegalArgumentException("give 1 to " + FRONT_ENDS_MAX + " front ends");
    }
    return new ConnectionSettings(
        Arrays.stream(frontEnds).map(FrontEndUrl::parse).toList(),
        Duration.ofSeconds(5),
        null,
        line -> Grapevine.LOGGER.log(System.Logger.Level.INFO, line),
        null,
        false);
  }

  /**
   * How long to wait for one front end before the next is asked. A report, such as the takings or a
   * statement, gets 24 times as long.
   *
   * @param newTimeout 1 ms to 5 minutes
   */
  public ConnectionSettings withTimeout(Duration newTimeout) {
    if (newTimeout.toMillis() < 1 || newTimeout.compareTo(TIMEOUT_MAX) > 0) {
      throw new IllegalArgumentException("the timeout must be from 1 ms to 5 minutes");
    }
    return new ConnectionSettings(frontEnds, newTimeout, sessionFile, notices, trace, discovers);
  }

  /**
   * Keeps the session in this file, so that the program is the same customer when it starts again.
   * The file is created if it is missing. It gives access to the orders and the account, so only
   * its owner can read it. The terminal client's {@code --session} takes such a file too.
   */
  public ConnectionSettings withSessionFile(Path file) {
    return new ConnectionSettings(
        frontEnds, timeout, Objects.requireNonNull(file), notices, trace, discovers);
  }

  /**
   * Tells the listener, and not the logger, what a user should know: that another front end is
   * asked, or that a login has ended. Any thread may call it.
   */
  public ConnectionSettings withNotices(Consumer<String> listener) {
    return new ConnectionSettings(
        frontEnds, timeout, sessionFile, Objects.requireNonNull(listener), trace, discovers);
  }

  /**
   * Tells the listener, and not the logger, of each request, answer and retry, and which replica
   * managers answered. Any thread may call it.
   */
  public ConnectionSettings withTrace(Consumer<String> listener) {
    return new ConnectionSettings(
        frontEnds, timeout, sessionFile, notices, Objects.requireNonNull(listener), discovers);
  }

  /**
   * Also uses front ends that are added to the cluster later, for a program that runs for long. A
   * thread asks the cluster for them every three seconds. They get the session too, so the client
   * learns nothing through a tunnel or a proxy, and never goes from https to plain HTTP.
   */
  public ConnectionSettings withDiscovery() {
    return new ConnectionSettings(frontEnds, timeout, sessionFile, notices, trace, true);
  }

  /** Reads the session file, if there is one. */
  FrontEndFailover open() {
    Set<String> urls = frontEnds.stream().map(HttpUrl::toString).collect(Collectors.toSet());
    CurrentSession session =
        sessionFile == null ? new CurrentSession() : new SessionFile(sessionFile, urls, notices);
    FrontEndFailover failover =
        new FrontEndFailover(
            frontEnds,
            session,
            timeout,
            notices,
            trace == null ? loggedTrace() : trace,
            FrontEndFailover.Pause.SLEEPING);
    if (discovers) {
      failover.discoverEvery(DISCOVERY_PAUSE);
    }
    return failover;
  }

  /** A trace costs the front end time, so it is asked for only if somebody reads it. */
  private static Consumer<String> loggedTrace() {
    return Grapevine.LOGGER.isLoggable(System.Logger.Level.DEBUG)
        ? line -> Grapevine.LOGGER.log(System.Logger.Level.DEBUG, line)
        : FrontEndFailover.SILENT;
  }
}
