package grapevine.benchmark.load;

import grapevine.benchmark.http.FrontEndAddress;
import java.util.List;

/**
 * The settings that all steps of a run share.
 *
 * @param connectionsMax the maximum of outstanding requests; further due requests are not sent, but
 *     counted
 * @param customers more than {@code connectionsMax}, so that one is always free
 * @param timeoutSeconds how long a client waits for an answer
 */
public record LoadSettings(
    List<FrontEndAddress> frontEnds,
    RequestMix mix,
    boolean isPoisson,
    int connectionsMax,
    int customers,
    int warmUpSeconds,
    int seconds,
    int timeoutSeconds,
    long seed) {
  public LoadSettings {
    frontEnds = List.copyOf(frontEnds);
    if (customers <= connectionsMax) {
      throw new IllegalArgumentException("there must be more customers than connections");
    }
  }
}
