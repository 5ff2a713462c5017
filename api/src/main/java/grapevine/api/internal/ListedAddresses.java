package grapevine.api.internal;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import okhttp3.HttpUrl;
import org.jspecify.annotations.NullMarked;

/**
 * Decides which of the addresses that a cluster lists may get the client's secrets. The cluster
 * lists its front ends as it sees them. From behind a tunnel or a proxy, the same addresses can
 * lead to a stranger.
 */
@NullMarked
final class ListedAddresses {
  private static final Duration ANSWER_MAX = Duration.ofSeconds(2);

  private ListedAddresses() {}

  static List<HttpUrl> parse(Stream<String> listed) {
    return listed.map(HttpUrl::parse).filter(Objects::nonNull).toList();
  }

  /**
   * The listed addresses that may get the secrets. Calls each loopback address that is not trusted
   * yet.
   */
  static Stream<HttpUrl> checked(HttpUrl reachedAt, List<HttpUrl> listed, List<HttpUrl> trusted) {
    return usableFrom(reachedAt, listed)
        .filter(url -> trusted.contains(url) || !isLoopback(url) || isSameCluster(url, reachedAt));
  }

  /**
   * Empty unless the list has the address at which the client has reached the cluster. It never
   * leads from https to http, or between this machine and another.
   */
  static Stream<HttpUrl> usableFrom(HttpUrl reachedAt, List<HttpUrl> listed) {
    if (!listed.contains(reachedAt)) {
      return Stream.empty();
    }
    return listed.stream()
        .filter(url -> url.isHttps() || !reachedAt.isHttps())
        .filter(url -> isLoopback(url) == isLoopback(reachedAt));
  }

  static boolean isLoopback(HttpUrl url) {
    return url.host().matches("(.*\\.)?localhost|127\\.[0-9.]+|0\\.0\\.0\\.0|::1?");
  }

  /**
   * Whether the trusted front end accepts a new guest that the candidate has signed. No secret is
   * sent. Addresses alone cannot tell this: a tunnel from port 8080 to port 8080 looks just like a
   * cluster on this machine.
   */
  private static boolean isSameCluster(HttpUrl candidate, HttpUrl trusted) {
    CurrentSession guest = new CurrentSession();
    FrontEndConnection connection =
        new FrontEndConnection(guest, ANSWER_MAX, FrontEndFailover.SILENT);
    try {
      connection.attempt(candidate, FrontEndConnection.SMALL_READ, null);
      // The two may be on different sides of a network partition.
      guest.change(known -> known.withCausalToken(null));
      return guest.session().guest() != null
          && connection.attempt(trusted, FrontEndConnection.SMALL_READ, null)
              instanceof CallAttemptResult.Answered;
    } finally {
      connection.close();
    }
  }
}
