package grapevine.simulator;

import grapevine.ordering.restaurants.DriverPolicy;
import grapevine.protocol.CallOutcome;
import grapevine.protocol.Dot;
import grapevine.protocol.DurableState;
import grapevine.protocol.Effect;
import grapevine.protocol.Gossip;
import grapevine.protocol.GossipRecord;
import grapevine.protocol.LogRecord;
import grapevine.protocol.Member;
import grapevine.protocol.MemberId;
import grapevine.protocol.RecordStub;
import grapevine.protocol.ReplicaCall;
import grapevine.protocol.ReplicaManagerInput;
import grapevine.protocol.ReplicaReply;
import grapevine.protocol.ReplicaStateReport;
import grapevine.protocol.Token;
import grapevine.protocol.Value;
import grapevine.protocol.VectorTimestamp;
import grapevine.simulator.check.CoverageMark;
import grapevine.simulator.check.OrderReferenceModel;
import grapevine.simulator.check.Probe;
import java.util.EnumMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * Counts how often the simulation reaches each {@link CoverageMark}. This observer only counts, and
 * never reports an invariant violation.
 */
public final class CoverageCounter implements Probe {
  private final EnumMap<CoverageMark, Long> counts = new EnumMap<>(CoverageMark.class);
  private final TreeMap<MemberId, Last> last = new TreeMap<>();

  /** The state of a replica manager before its current step. */
  private static final class Last {
    private ReplicaStateReport report;
    private ReplicaManagerInput input;
    private int appended;
    private int applied;
    private boolean isOpen;
  }

  public Map<CoverageMark, Long> counts() {
    return counts;
  }

  public void add(CoverageCounter other) {
    other.counts.forEach(this::add);
  }

  void add(CoverageMark mark, long times) {
    counts.merge(mark, times, Long::sum);
  }

  /** Adds the marks of an order that a replica manager has changed. */
  void changed(OrderReferenceModel before, OrderReferenceModel after) {
    if (after.isOffered() && !before.isOffered()) {
      reached(
          after.facts().pickUp() == null
              ? CoverageMark.OFFERED_WITHOUT_A_CELL
              : CoverageMark.OFFERED_IN_A_CELL);
      reachedIf(after.isForLater(), CoverageMark.OFFERED_FOR_LATER);
      reachedIf(before.claim() != null, CoverageMark.OFFERED_AGAIN);
      reachedIf(after.facts().district() != null, CoverageMark.OFFERED_IN_A_DISTRICT);
      reachedIf(after.drivers() != DriverPolicy.PUBLIC, CoverageMark.OFFERED_TO_OWN_DRIVERS);
    }
    reachedIf(!before.isHandedOver() && after.isHandedOver(), CoverageMark.HANDED_OVER);
    reachedIf(before.isHandedOver() && !after.isHandedOver(), CoverageMark.TAKEN_BACK);
    reachedIf(!before.isClaimOverruled() && after.isClaimOverruled(), CoverageMark.CLAIM_OVERRULED);
    reachedIf(before.isOffered() && after.claim() != null, CoverageMark.OFFER_CLAIMED);
    reachedIf(!after.placed().equals(before.placed()), CoverageMark.ORDER_ROW_REPLACED);
    boolean isEventReplaced = !after.events().containsAll(before.events());
    reachedIf(isEventReplaced, CoverageMark.EVENT_REPLACED);
    if (before.status().isFinal() && !after.status().isFinal()) {
      reached(isEventReplaced ? CoverageMark.FINISH_TAKEN_BACK : CoverageMark.ORDER_REOPENED);
    }
  }

  @Override
  public void opened(MemberId replica, DurableState recovered) {
    last.put(replica, new Last());
    if (!recovered.log().isEmpty()) {
      reached(CoverageMark.RESTART_WITH_A_LOG);
    }
  }

  @Override
  public void receives(MemberId replica, ReplicaManagerInput input) {
    Last before = last.get(replica);
    before.input = input;
    before.isOpen = true;
    reachedIf(
        input instanceof ReplicaManagerInput.Call call
            && call.call() instanceof ReplicaCall.UpdateCall update
            && update.update().prev().pending().size() == Token.PENDING_MAX,
        CoverageMark.TOKEN_AT_ITS_BOUND);
  }

  @Override
  public void appended(MemberId replica, LogRecord record) {
    last.get(replica).appended++;
  }

  @Override
  public void applied(MemberId replica, LogRecord record) {
    last.get(replica).applied++;
  }

  @Override
  public void reconciled(MemberId replica, LogRecord record) {
    reached(CoverageMark.VARIANT_RECONCILED);
    last.get(replica).applied++;
  }

  @Override
  public void decided(MemberId replica, LogRecord record, Value.Decision decision) {
    reached(CoverageMark.FORCED_DECIDED);
  }

  @Override
  public void joined(MemberId donor, MemberId replica) {
    reached(CoverageMark.MEMBER_JOINED);
  }

  @Override
  public void discarded(MemberId replica, VectorTimestamp floor) {
    reached(CoverageMark.LOG_TRUNCATED);
  }

  @Override
  public void stepped(MemberId replica, ReplicaStateReport after) {
    Last before = last.get(replica);
    if (before.report != null) {
      compare(before, before.report, after);
    }
    before.report = after;
    before.input = null;
    before.appended = 0;
    before.applied = 0;
  }

  private void compare(Last step, ReplicaStateReport before, ReplicaStateReport after) {
    reachedIf(after.heldQueries() > before.heldQueries(), CoverageMark.QUERY_PARKED);
    reachedIf(after.heldUpdates() > before.heldUpdates(), CoverageMark.UPDATE_PARKED);
    if (!(step.input instanceof ReplicaManagerInput.Tick)) {
      reachedIf(after.heldQueries() < before.heldQueries(), CoverageMark.QUERY_RELEASED);
      reachedIf(after.heldUpdates() < before.heldUpdates(), CoverageMark.UPDATE_RELEASED);
    }
    reachedIf(after.isDegraded() && !before.isDegraded(), CoverageMark.DEGRADED_ENTERED);
    reachedIf(!after.isDegraded() && before.isDegraded(), CoverageMark.DEGRADED_LEFT);
    reachedIf(
        after.isStarting() && after.heldUpdates() > before.heldUpdates(),
        CoverageMark.RESTART_HELD_UPDATES_BACK);
    boolean hasRetired =
        !after.members().equals(before.members()) && retired(after) > retired(before);
    reachedIf(hasRetired, CoverageMark.MEMBER_RETIRED);
    reachedIf(
        hasRetired && !(step.input instanceof ReplicaManagerInput.Committed),
        CoverageMark.RETIREMENT_WAITED_FOR_A_CUT);
    long executed = sum(after.valueTimestamp()) - sum(before.valueTimestamp());
    reachedIf(executed > step.applied, CoverageMark.DUPLICATE_SKIPPED);
    if (step.appended > 0) {
      MemberId me = after.member();
      VectorTimestamp executedNow = after.valueTimestamp();
      VectorTimestamp logged = after.replicaTimestamp();
      reachedIf(executedNow.get(me) < logged.get(me), CoverageMark.WAITED_FOR_A_SECOND_DISK);
      reachedIf(
          !executedNow.with(me, logged.get(me)).covers(logged),
          CoverageMark.WAITED_FOR_ANOTHER_ORIGIN);
    }
    if (step.input instanceof ReplicaManagerInput.Received received) {
      Gossip gossip = received.gossip();
      reachedIf(step.appended == 0 && !gossip.records().isEmpty(), CoverageMark.STALE_GOSSIP);
      reachedIf(
          gossip.records().stream().anyMatch(each -> isGap(each, after)),
          CoverageMark.STUB_WAS_A_GAP);
    }
  }

  @Override
  public void committed(MemberId replica, ReplicaStateReport state) {
    last.get(replica).isOpen = false;
  }

  @Override
  public void sent(MemberId replica, Effect effect) {
    if (effect instanceof Effect.Send send) {
      Gossip gossip = send.gossip();
      reachedIf(!gossip.records().isEmpty() && isCutShort(gossip), CoverageMark.GOSSIP_CUT_SHORT);
      reachedIf(
          gossip.records().stream().anyMatch(RecordStub.class::isInstance), CoverageMark.STUB_SENT);
    } else if (effect instanceof Effect.Reply reply) {
      replied(reply.reply());
    }
  }

  /** Whether this is a stub that was the next record of its origin, but could not be logged. */
  private static boolean isGap(GossipRecord record, ReplicaStateReport after) {
    return record instanceof RecordStub
        && record.dot().n() == after.replicaTimestamp().get(record.dot().origin()) + 1;
  }

  /** Whether the message leaves out the newest records of an origin of which it has older ones. */
  private static boolean isCutShort(Gossip gossip) {
    Dot end = gossip.records().get(gossip.records().size() - 1).dot();
    return end.n() < gossip.replicaTimestamp().get(end.origin());
  }

  private static long retired(ReplicaStateReport report) {
    return report.members().stream()
        .filter(member -> member.state() == Member.State.RETIRED)
        .count();
  }

  private void replied(ReplicaReply reply) {
    reachedIf(reply.outcome() == CallOutcome.NO_MAJORITY, CoverageMark.REFUSED_NO_MAJORITY);
    reachedIf(reply.outcome() == CallOutcome.OPEN, CoverageMark.FORCED_LEFT_OPEN);
    reachedIf(
        reply instanceof ReplicaReply.ForcedReply forced && forced.known(),
        CoverageMark.FORCED_AGAIN);
    reachedIf(reply.outcome() == CallOutcome.NOT_COVERED, CoverageMark.NOT_COVERED_AT_DEADLINE);
    reachedIf(reply.outcome() == CallOutcome.BUSY, CoverageMark.REFUSED_BUSY);
    reachedIf(reply.outcome() == CallOutcome.OFFLINE, CoverageMark.REFUSED_OFFLINE);
    reachedIf(reply.outcome() == CallOutcome.DISK_FULL, CoverageMark.REFUSED_DISK_FULL);
    reachedIf(reply.outcome() == CallOutcome.CONFLICT, CoverageMark.KEY_REUSE_REFUSED);
    reachedIf(
        reply instanceof ReplicaReply.UpdateReply update && update.known(),
        CoverageMark.RETRY_ACKNOWLEDGED);
  }

  @Override
  public void answered(MemberId replica, ReplicaReply.QueryReply reply) {
    reachedIf(reply.durability() == 1, CoverageMark.SHOWN_AT_DURABILITY_ONE);
  }

  @Override
  public void crashed(MemberId replica) {
    reachedIf(last.get(replica).isOpen, CoverageMark.CRASH_WITH_OPEN_TRANSACTION);
  }

  private static long sum(VectorTimestamp timestamp) {
    long sum = 0;
    for (int i = 0; i < timestamp.size(); i++) {
      sum += timestamp.count(i);
    }
    return sum;
  }

  private void reachedIf(boolean isReached, CoverageMark mark) {
    if (isReached) {
      reached(mark);
    }
  }

  private void reached(CoverageMark mark) {
    add(mark, 1);
  }
}
