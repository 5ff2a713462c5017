package grapevine.api.internal;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import okhttp3.HttpUrl;
import org.jspecify.annotations.NullMarked;

/**
 * The front ends that may get the client's session: those that the user has given, and then those
 * that it has learnt from the cluster. Thread-safe.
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
   * Replaces what was learnt, so that an address which the cluster has given up gets no session.
   */
  void learn(Stream<HttpUrl> urls) {
    learnt = urls.filter(url -> !given.contains(url)).distinct().limit(LEARNT_MAX).toList();
  }
}
