package grapevine.simulator.check;

import grapevine.protocol.CallId;
import grapevine.protocol.LogRecord;
import grapevine.protocol.MemberId;
import grapevine.protocol.ReplicaStateReport;
import grapevine.protocol.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Checks rule R11: an acknowledgement never claims more disks than really store the update. A disk
 * counts as storing an update if it has any record with the update's call id, even after that
 * record has been executed and discarded.
 */
public final class AcknowledgedDurabilityChecker implements Probe {
  private static final String NAME = "true-durability";

  // Never iterated, so its sequence does not matter.
  private final Map<CallId, Set<MemberId>> holders = new LinkedHashMap<>();
  private final Map<MemberId, List<CallId>> appendedSinceCommit = new TreeMap<>();

  @Override
  public void joined(MemberId donor, MemberId replica) {
    for (Set<MemberId> disks : holders.values()) {
      if (disks.contains(donor)) {
        disks.add(replica);
      }
    }
  }

  @Override
  public void appended(MemberId replica, LogRecord record) {
    appended(replica, record.callId());
  }

  void appended(MemberId replica, CallId callId) {
    appendedSinceCommit.computeIfAbsent(replica, member -> new ArrayList<>()).add(callId);
  }

  /** A retry that is not forced is acknowledged with the row that its forced try has made. */
  @Override
  public void decided(MemberId replica, LogRecord record, Value.Decision decision) {
    if (ReplicaLogModel.isGranted(decision)) {
      appended(replica, record);
    }
  }

  @Override
  public void committed(MemberId replica, ReplicaStateReport state) {
    for (CallId callId : appendedSinceCommit.getOrDefault(replica, List.of())) {
      holders.computeIfAbsent(callId, id -> new TreeSet<>()).add(replica);
    }
    appendedSinceCommit.remove(replica);
  }

  @Override
  public void crashed(MemberId replica) {
    appendedSinceCommit.remove(replica);
  }

  @Override
  public void acknowledged(String frontEnd, CallId callId, int durability) {
    Set<MemberId> disks = holders(callId);
    if (disks.size() < durability) {
      throw new InvariantViolated(
          NAME,
          frontEnd + " reports " + callId + " on " + durability + " disks, but it is on " + disks);
    }
  }

  /** The disks that hold a record of this call id, or have held one. */
  Set<MemberId> holders(CallId callId) {
    return holders.getOrDefault(callId, Set.of());
  }
}
