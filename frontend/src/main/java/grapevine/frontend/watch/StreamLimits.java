package grapevine.frontend.watch;

import grapevine.frontend.http.ProblemCode;
import grapevine.ordering.accounts.Viewer;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * Decides whether a front end has room for another event stream. Anybody can make guests and
 * customers' accounts, so their streams must not fill it: staff may go beyond its limits by a
 * reserve. Thread-safe.
 */
@NullMarked
final class StreamLimits {
  static final int OF_CUSTOMER_MAX = 8;

  private final int streamsMax;
  private final long bytesMax;
  private final Map<String, Integer> openByCustomer = new HashMap<>();
  private int open;

  /**
   * @param bytesMax while the watched orders take more memory, customers get no further stream
   */
  StreamLimits(int streamsMax, long bytesMax) {
    this.streamsMax = streamsMax;
    this.bytesMax = bytesMax;
  }

  /**
   * Counts a stream until {@link #release}, or refuses the request.
   *
   * @param viewer with the rights that the cluster has confirmed
   */
  synchronized void reserve(Viewer viewer, long watchedBytes) {
    int own = openByCustomer.getOrDefault(viewer.customerId(), 0);
    if (own >= OF_CUSTOMER_MAX) {
      String detail = "Too many streams are open. Close one, or poll instead.";
      throw ProblemCode.TOO_MANY_REQUESTS.refused(detail);
    }
    if (open >= limitFor(viewer, streamsMax) || watchedBytes > limitFor(viewer, bytesMax)) {
      throw StreamOpeningQueue.refusal(
          "This front end has too many open streams. Try a different front end, or poll instead.");
    }
    openByCustomer.put(viewer.customerId(), own + 1);
    open++;
  }

  synchronized void release(Viewer viewer) {
    openByCustomer.computeIfPresent(viewer.customerId(), (same, own) -> own == 1 ? null : own - 1);
    open--;
  }

  /** With a fifth more streams, there are still connections left for requests. */
  private static long limitFor(Viewer viewer, long limit) {
    return viewer.worksForRestaurant() ? limit + limit / 5 : limit;
  }
}
