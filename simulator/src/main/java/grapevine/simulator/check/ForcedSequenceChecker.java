package grapevine.simulator.check;

import grapevine.ordering.ErasedValues;
import grapevine.protocol.CallId;
import grapevine.protocol.DurableState;
import grapevine.protocol.Effect;
import grapevine.protocol.ForcedCommand;
import grapevine.protocol.LogRecord;
import grapevine.protocol.Member;
import grapevine.protocol.MemberId;
import grapevine.protocol.ReplicaManagerInput;
import grapevine.protocol.ReplicaStateReport;
import grapevine.protocol.Value;
import grapevine.protocol.VectorTimestamp;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks rules R20 to R23 and invariants 19, 20 and 27: all replica managers execute the same
 * forced commands in the same sequence and with the same results. No command is executed before its
 * dependencies, or proposed before enough other members have stored those dependencies. A member
 * creates no log records while it is still joining. No record of a retired member is executed
 * beyond the last one that the cluster agreed to keep.
 */
public final class ForcedSequenceChecker extends Checker<ForcedSequenceChecker.Replica> {

  private final int tolerated;
  private final KnownMembers knownMembers;
  // These maps are never iterated.
  private final Map<Long, Decided> atPlace = new LinkedHashMap<>();
  private final Map<CallId, Value.Decision> ofCall = new LinkedHashMap<>();
  private final Map<Long, List<Member>> membersAt = new LinkedHashMap<>();

  private record Decided(CallId callId, Value.Decision decision) {}

  /**
   * @param tolerated how many other replica managers must hold everything a proposal depends on
   */
  ForcedSequenceChecker(KnownMembers knownMembers, int tolerated) {
    super("forced-sequence", Replica::new);
    this.knownMembers = knownMembers;
    this.tolerated = tolerated;
  }

  @Override
  public void joined(MemberId donor, MemberId replica) {
    of(replica).logged = of(donor).logged;
  }

  @Override
  public void opened(MemberId replica, DurableState recovered) {
    of(replica).executed = recovered.replica().value();
    of(replica).commandsWaiting = 0;
  }

  @Override
  public void appended(MemberId replica, LogRecord record) {
    if (record.origin().equals(replica) && of(replica).isJoining) {
      throw violated(replica + " makes " + record.dot() + " while it joins");
    }
  }

  // R20: F must not fall, or rise by more than the number of commands received.
  private void requireDense(MemberId replica, long before, ReplicaStateReport after) {
    long counted = after.valueTimestamp().forced() - before;
    if (counted < 0 || counted > of(replica).commandsWaiting) {
      throw violated(replica + " counts " + counted + " more commands after " + before);
    }
    of(replica).commandsWaiting -= counted;
  }

  @Override
  public void receives(MemberId replica, ReplicaManagerInput input) {
    if (input instanceof ReplicaManagerInput.Committed) {
      of(replica).commandsWaiting++;
    }
  }

  @Override
  public void decided(MemberId replica, LogRecord record, Value.Decision decision) {
    of(replica).decidedInStep.add(record);
    Decided now = new Decided(record.callId(), decision);
    Decided before = atPlace.putIfAbsent(record.dot().n(), now);
    if (before != null && !before.equals(now)) {
      throw violated(replica + " decides " + now + " at " + record.dot() + ", others " + before);
    }
    Value.Decision first = ofCall.putIfAbsent(record.callId(), decision);
    // R30: an erasure between the two places removes the hash of the request, but not the result.
    if (first != null
        && !first.equals(decision)
        && !decision.equals(new Value.Decision(ErasedValues.REQUEST_HASH, first.result()))) {
      throw violated(replica + " decides " + record.callId() + " again, as " + decision);
    }
  }

  @Override
  public void stepped(MemberId replica, ReplicaStateReport after) {
    Replica known = of(replica);
    for (LogRecord record : known.decidedInStep) {
      VectorTimestamp prev = knownMembers.clamp(replica, record.update().prev()).vector();
      boolean isInOrder = record.dot().n() <= after.valueTimestamp().forced();
      if (!isInOrder || !after.valueTimestamp().covers(prev)) {
        throw violated(
            replica + " has executed " + after.valueTimestamp() + " and decides " + record);
      }
    }
    known.decidedInStep.clear();
    requireDense(replica, known.executed.forced(), after);
    known.executed = after.valueTimestamp();
    for (Member member : after.members()) {
      known.isJoining =
          member.id().equals(replica) ? member.state() == Member.State.JOINING : known.isJoining;
      boolean isCut = member.state() == Member.State.RETIRED;
      if (isCut && after.valueTimestamp().get(member.id()) > member.cut()) {
        throw violated(replica + " has executed more than " + member);
      }
    }
  }

  @Override
  public void committed(MemberId replica, ReplicaStateReport state) {
    of(replica).logged = state.replicaTimestamp();
    if (state.valueTimestamp().forced() == 0) {
      return;
    }
    List<Member> members = state.members();
    List<Member> before = membersAt.putIfAbsent(state.valueTimestamp().forced(), members);
    if (before != null && !areAgreed(before, members)) {
      throw violated(replica + " has members " + members + ", others " + before);
    }
  }

  private static boolean areAgreed(List<Member> some, List<Member> others) {
    boolean isSame = some.size() == others.size();
    for (int i = 0; isSame && i < some.size(); i++) {
      Member one = some.get(i);
      Member other = others.get(i);
      isSame =
          one.id().equals(other.id()) && one.state() == other.state() && one.cut() == other.cut();
    }
    return isSame;
  }

  @Override
  public void sent(MemberId replica, Effect effect) {
    if (effect instanceof Effect.Propose propose
        && propose.command() instanceof ForcedCommand.Decide decide) {
      VectorTimestamp prev = knownMembers.clamp(replica, decide.prev()).vector();
      int needed = Math.min(tolerated, knownMembers.othersOf(replica));
      if (!of(replica).executed.covers(prev)) {
        throw violated(replica + " proposes " + decide + " before its past");
      }
      for (int i = 0; i < prev.size(); i++) {
        if (holdersOf(replica, prev.member(i), prev.count(i)) < needed) {
          throw violated(replica + " proposes " + decide + " before enough others hold " + prev);
        }
      }
    }
  }

  @Override
  public void crashed(MemberId replica) {
    of(replica).decidedInStep.clear();
  }

  private long holdersOf(MemberId but, MemberId origin, long n) {
    return replicas.entrySet().stream()
        .filter(entry -> !entry.getKey().equals(but) && entry.getValue().logged.get(origin) >= n)
        .count();
  }

  static final class Replica {
    private final List<LogRecord> decidedInStep = new ArrayList<>();
    private VectorTimestamp logged = VectorTimestamp.ZERO;
    private VectorTimestamp executed = VectorTimestamp.ZERO;
    // Commands that this process has received and not yet executed.
    private long commandsWaiting;
    private boolean isJoining;
  }
}
