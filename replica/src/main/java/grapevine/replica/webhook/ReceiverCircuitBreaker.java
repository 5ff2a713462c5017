package grapevine.replica.webhook;

import grapevine.common.LruMaps;
import java.util.Map;
import java.util.Objects;

/**
 * Remembers which webhook receivers are down or have asked for a pause, so that their deliveries
 * cost no thread, no call and no read of an order. Each member tracks the receivers independently.
 * Thread-safe.
 */
final class ReceiverCircuitBreaker {
  static final int FAILURES_MAX = 5;
  static final long PROBE_MILLIS = 30_000;

  private static final int RECEIVERS_MAX = 10_000;

  /**
   * @param failures in a row
   * @param untilMillis when it may be called again
   */
  private record ReceiverState(int failures, long untilMillis) {}

  private final Map<String, ReceiverState> silences = LruMaps.map(RECEIVERS_MAX);

  /** When the receiver may be called. If that is now and it is down, the caller is its probe. */
  synchronized long admit(String receiver, long nowMillis) {
    ReceiverState silence = silences.get(receiver);
    if (silence == null) {
      return nowMillis;
    }
    if (nowMillis >= silence.untilMillis && silence.failures >= FAILURES_MAX) {
      silences.put(receiver, new ReceiverState(silence.failures, nowMillis + PROBE_MILLIS));
    }
    return Math.max(nowMillis, silence.untilMillis);
  }

  synchronized void heard(String receiver) {
    silences.remove(receiver);
  }

  /**
   * @param pauseMillis what it has asked for; 0 if nothing
   */
  synchronized void failed(String receiver, long pauseMillis, long nowMillis) {
    ReceiverState before =
        Objects.requireNonNullElse(silences.get(receiver), new ReceiverState(0, 0));
    int failures = Math.min(FAILURES_MAX, before.failures + 1);
    long pause = Math.max(pauseMillis, failures == FAILURES_MAX ? PROBE_MILLIS : 0);
    long untilMillis = pause == 0 ? 0 : nowMillis + pause;
    silences.put(receiver, new ReceiverState(failures, Math.max(before.untilMillis, untilMillis)));
  }
}
