package grapevine.frontend.http;

import grapevine.common.Hash128;
import grapevine.frontend.http.AdmissionControl.Verdict;

/**
 * Represents one admitted request in the concurrency limit that {@link AdmissionControl} enforces.
 * Thread-safe.
 */
final class AdmissionPermit {
  private final AdmissionControl admission;
  private Verdict verdict = Verdict.REFUSED;
  private long sinceNanos;
  private boolean isTaken;

  AdmissionPermit(AdmissionControl admission) {
    this.admission = admission;
  }

  /** Returns false if the request is refused. */
  synchronized boolean take(Priority priority, ApiRequest request) {
    String guest = request.guestCredential().orElse("");
    // Anybody can make new guests, so they count only where many callers share an address.
    String caller = request.publicAddress().orElse(guest);
    verdict =
        priority == Priority.ORDER
            ? admission.enterOrder(orderId(guest, request), caller)
            : admission.enter(priority, caller);
    isTaken = verdict != Verdict.REFUSED;
    sinceNanos = admission.nanos();
    return isTaken;
  }

  private static long orderId(String guest, ApiRequest request) {
    String key = request.header(ApiRequest.IDEMPOTENCY_KEY).orElse("");
    return Hash128.ofText("grapevine/admitted-order/1", guest, key).low();
  }

  synchronized boolean isForLookUpOnly() {
    return verdict == Verdict.LOOK_UP_ONLY;
  }

  /**
   * Has no effect if the place was given back before.
   *
   * @param reply null if the request's time says nothing about the cluster
   */
  synchronized void giveBack(Reply reply) {
    if (isTaken) {
      isTaken = false;
      admission.leave(sinceNanos, reply);
    }
  }
}
