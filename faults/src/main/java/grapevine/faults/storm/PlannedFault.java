package grapevine.faults.storm;

/**
 * One fault on one machine, as part of a burst.
 *
 * @param role 0 for the machine that leads when the burst begins, 1 and 2 for the others
 * @param peerRole the other end, for a fault of a link
 * @param delayMillis after the beginning of the burst
 * @param amount the percentage of lost packets, a sync's milliseconds, the clock's seconds, or the
 *     seconds after which a joining machine is killed once
 */
record PlannedFault(
    FaultKind kind, int role, int peerRole, int delayMillis, int lengthMillis, int amount) {

  /** Whether a machine cannot have both at once. */
  boolean excludes(PlannedFault other) {
    boolean doBothStop =
        kind.harm == FaultKind.Harm.STOPS && other.kind.harm == FaultKind.Harm.STOPS;
    return (role == other.role && (doBothStop || kind == other.kind))
        || (kind.changesMembers() && other.kind.changesMembers());
  }
}
