package grapevine.frontend.http;

/**
 * Represents one admitted request in the concurrency limit that {@link AdmissionControl} enforces.
 * Thread-safe.
 */
final class AdmissionPermit {
  private final AdmissionControl admission;
  private long sinceNanos;
  private boolean isTaken;

  AdmissionPermit(AdmissionControl admission) {
    this.admission = admission;
  }

  /** Returns false when the limit is reached. */
  synchronized boolean take(Priority priority) {
    isTaken = admission.enter(priority);
    sinceNanos = admission.nanos();
    return isTaken;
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
