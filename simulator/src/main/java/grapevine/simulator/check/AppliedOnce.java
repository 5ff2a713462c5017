package grapevine.simulator.check;

import grapevine.protocol.LogRecord;
import grapevine.protocol.MemberId;
import grapevine.protocol.ReplicaReport;
import java.util.Map;
import java.util.TreeMap;

/**
 * Invariant 8: a replica manager applies each call id only once, and reconciles further records
 * only with an applied one. After a crash it may apply again what the crash undid.
 */
public final class AppliedOnce implements Probe {
  private static final String NAME = "applied-once";

  private final Map<MemberId, ReplicaModel> accounts = new TreeMap<>();

  @Override
  public void joined(MemberId donor, MemberId replica) {
    accounts.put(replica, account(donor).copy());
  }

  @Override
  public void applied(MemberId replica, LogRecord record) {
    if (!account(replica).apply(record.callId())) {
      throw new InvariantViolated(NAME, replica + " applies a second time: " + record);
    }
  }

  @Override
  public void reconciled(MemberId replica, LogRecord record) {
    if (!account(replica).hasApplied(record.callId())) {
      throw new InvariantViolated(NAME, replica + " reconciles without a first record: " + record);
    }
  }

  @Override
  public void committed(MemberId replica, ReplicaReport state) {
    account(replica).commit();
  }

  @Override
  public void crashed(MemberId replica) {
    account(replica).rollback();
  }

  private ReplicaModel account(MemberId replica) {
    return accounts.computeIfAbsent(replica, member -> new ReplicaModel());
  }
}
