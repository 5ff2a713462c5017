package grapevine.api.internal;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import okhttp3.HttpUrl;
import org.jspecify.annotations.NullMarked;

/**
 * The front ends that may get the client's session: those that the user has given, and then those
 * that the cluster names. The web pages keep their list by the same rules. Thread-safe.
 */
@NullMarked
final class KnownFrontEnds {
  private static final int LEARNT_MAX = 16;

  private final List<HttpUrl> given;
  private volatile List<HttpUrl> learnt = List.of();

  KnownFrontEnds(List<HttpUrl> given) {
    this.given = List.copyOf(given);
  }

  List<HttpUrl> all() {
    return Stream.concat(given.stream(), learnt.stream()).toList();
  }

  /** All of them, beginning with this one if it is still known. */
  List<HttpUrl> startingAt(HttpUrl first) {
    List<HttpUrl> all = new ArrayList<>(all());
    Collections.rotate(all, -Math.max(0, all.indexOf(first)));
    return all;
  }

  HttpUrl after(HttpUrl last) {
    List<HttpUrl> all = all();
    return all.get((all.indexOf(last) + 1) % all.size());
  }

  /**
   * Takes the front ends from an answer to {@code GET /v1/cluster}. One that has left the cluster
   * is dropped, so that it gets no session. But while a replica manager is silent, a missing front
   * end may only be on the other side of a network partition.
   */
  synchronized void learnFrom(JsonNode cluster) {
    boolean isAnySilent =
        cluster.path("replicaManagers").findValuesAsText("status").contains("OFFLINE");
    Stream<HttpUrl> named = acceptable(cluster.path("frontEnds").findValuesAsText("url").stream());
    learnt =
        Stream.concat(named, isAnySilent ? learnt.stream() : Stream.empty())
            .filter(url -> !given.contains(url))
            .distinct()
            .limit(LEARNT_MAX)
            .toList();
  }

  /**
   * Those of the cluster's URLs that may get the session. It never goes from TLS to plain HTTP, and
   * the loopback address of a cluster elsewhere would be some other program on this machine.
   */
  Stream<HttpUrl> acceptable(Stream<String> named) {
    boolean needsTls = given.stream().allMatch(HttpUrl::isHttps);
    boolean isClusterHere = given.stream().anyMatch(KnownFrontEnds::isThisMachine);
    return named
        .map(HttpUrl::parse)
        .filter(Objects::nonNull)
        .filter(url -> (url.isHttps() || !needsTls) && (isClusterHere || !isThisMachine(url)));
  }

  private static boolean isThisMachine(HttpUrl url) {
    return url.host().matches("(.*\\.)?localhost|127\\.[0-9.]+|0\\.0\\.0\\.0|::1?");
  }
}
