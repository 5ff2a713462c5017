package grapevine.protocol;

import java.util.List;
import java.util.Optional;

/**
 * Limits and timeouts of a front end. Timeouts are in ticks.
 *
 * @param fanOut how many replica managers each query and update is sent to
 * @param hedgeTicks if a call has not finished after this long, one more replica manager is asked,
 *     if the budget allows
 * @param acceptFewerAfterTicks after this long, an update with fewer than {@code fanOut}
 *     acknowledgements ends if no other replica manager can be asked
 * @param silentTicks a replica manager that was not heard for this long is asked last
 * @param suspectTicks a replica manager with unanswered calls is asked last after this long a
 *     silence, if another one is responding
 * @param retryReserve how many replica managers may be asked in a burst beyond {@code fanOut}
 *     ({@link RetryBudget})
 * @param local the replica manager in the front end's own process, which is the cheapest to ask
 */
public record FrontEndSettings(
    List<String> replicas,
    int fanOut,
    int hedgeTicks,
    int acceptFewerAfterTicks,
    int deadlineTicks,
    int silentTicks,
    int suspectTicks,
    int retryReserve,
    int callsMax,
    Optional<String> local) {
  public FrontEndSettings {
    replicas = List.copyOf(replicas);
  }

  /** For a front end in a process of its own. */
  public FrontEndSettings(
      List<String> replicas,
      int fanOut,
      int hedgeTicks,
      int acceptFewerAfterTicks,
      int deadlineTicks,
      int silentTicks,
      int suspectTicks,
      int retryReserve,
      int callsMax) {
    this(
        replicas,
        fanOut,
        hedgeTicks,
        acceptFewerAfterTicks,
        deadlineTicks,
        silentTicks,
        suspectTicks,
        retryReserve,
        callsMax,
        Optional.empty());
  }

  /** The same settings with other replica managers. */
  public FrontEndSettings of(List<String> others) {
    return with(others, local);
  }

  public FrontEndSettings withLocal(Optional<String> replica) {
    return with(replicas, replica);
  }

  private FrontEndSettings with(List<String> others, Optional<String> own) {
    return new FrontEndSettings(
        others,
        fanOut,
        hedgeTicks,
        acceptFewerAfterTicks,
        deadlineTicks,
        silentTicks,
        suspectTicks,
        retryReserve,
        callsMax,
        own);
  }

  /** The usual settings, for ticks of 10 ms. */
  public static FrontEndSettings standard(List<String> replicas, int fanOut) {
    return new FrontEndSettings(replicas, fanOut, 15, 60, 150, 60, 10, 128, 4096);
  }
}
