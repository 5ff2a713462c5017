package grapevine.simulator.check;

import grapevine.common.Json;
import grapevine.ordering.Operation;
import grapevine.ordering.erasure.AdvanceErasure;
import grapevine.ordering.erasure.Erasure;
import grapevine.ordering.erasure.ErasureScope;
import grapevine.ordering.erasure.RequestErasure;
import grapevine.protocol.CallId;
import grapevine.protocol.DurableState;
import grapevine.protocol.LogRecord;
import grapevine.protocol.MemberId;
import grapevine.protocol.ReplicaStateReport;
import grapevine.protocol.Value;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Computes which updates are ordered before an erasure (rule R27). The model uses only which member
 * accepted each update, and what that member had executed at the time. The model does not read the
 * state that the erasures wrote.
 */
final class ErasureCutoffModel implements Probe {

  private final Predicate<MemberId> isResubmitting;
  private final Map<CallId, List<Take>> takes = new LinkedHashMap<>();
  private final Map<String, Course> erasures = new LinkedHashMap<>();
  private final Map<MemberId, Replica> replicas = new TreeMap<>();
  private final Set<CallId> decided = new TreeSet<>();
  // By order id: the updates that were taken when the order came back without its customer.
  private final Map<String, Set<CallId>> beforeBlank = new LinkedHashMap<>();
  private long lastDecided;

  /**
   * A member has made a record of an update, or the forced sequence has a place for it.
   *
   * @param from F before the transaction that took it
   * @param to F after that transaction
   */
  private record Take(MemberId by, long from, long to, boolean makesRow) {}

  /**
   * @param places those of its stages after the first in the forced sequence, as far as it has come
   */
  record Course(ErasureScope scope, List<Long> places) {
    long placeOf(Erasure.Stage stage) {
      int steps = List.of(Erasure.Stage.values()).indexOf(stage);
      return steps <= places.size() ? places.get(steps - 1) : Long.MAX_VALUE;
    }
  }

  private static final class Replica {
    private final List<CallId> uncommitted = new ArrayList<>();
    private long forced;
  }

  /**
   * @param isResubmitting whether a member's new records are of updates that were taken before
   */
  ErasureCutoffModel(Predicate<MemberId> isResubmitting) {
    this.isResubmitting = isResubmitting;
  }

  Collection<Course> erasures() {
    return erasures.values();
  }

  /** A retired member has resubmitted this order without its personal data. */
  void resubmittedBlank(String orderId) {
    beforeBlank.putIfAbsent(orderId, new TreeSet<>(takes.keySet()));
  }

  /** Whether a member has taken it, and it was not refused. */
  boolean isTaken(PersonalDataUpdate update) {
    return takesOf(update).anyMatch(Take::makesRow);
  }

  /** Whether the erasure must leave no trace of it: no try of it was taken after the cut. */
  boolean isWhollyBefore(PersonalDataUpdate update, Course erasure) {
    return isReachedBy(update, erasure)
        // An order's id does not lead to an order that was refused.
        && (erasure.scope.orderIds().isEmpty()
            ? takesOf(update).findAny().isPresent()
            : isTaken(update))
        && takesOf(update).allMatch(take -> isInCut(take, erasure));
  }

  /** Whether the erasure must remove its row, although a later try may have left other traces. */
  boolean hasRowBefore(PersonalDataUpdate update, Course erasure, List<MemberId> members) {
    return isReachedBy(update, erasure)
        && takesOf(update)
            .filter(take -> take.by.equals(MemberId.FORCED) || members.contains(take.by))
            .anyMatch(take -> take.makesRow && isInCut(take, erasure));
  }

  /** An erasure may also remove what it finds of its people until it has erased its last row. */
  boolean mayBeErased(PersonalDataUpdate update) {
    return erasures().stream()
        .filter(erasure -> update.isIn(erasure.scope))
        .map(erasure -> erasure.placeOf(Erasure.Stage.PURGING))
        .anyMatch(end -> takesOf(update).anyMatch(take -> take.from < end));
  }

  /** What others add to an order that is erased already no longer leads to its customer. */
  private boolean isReachedBy(PersonalDataUpdate update, Course erasure) {
    if (update.isOfAPersonIn(erasure.scope) || (update.isOrder() && update.isIn(erasure.scope))) {
      return true;
    }
    if (!update.isIn(erasure.scope)) {
      return false;
    }
    Set<CallId> inTime = beforeBlank.get(update.order().id());
    return (inTime == null || inTime.contains(update.callId()))
        && erasures().stream()
            .filter(other -> update.isIn(other.scope))
            .allMatch(other -> takesOf(update).allMatch(take -> isInCut(take, other)));
  }

  private static boolean isInCut(Take take, Course erasure) {
    return take.to < erasure.placeOf(Erasure.Stage.GATHERING);
  }

  private Stream<Take> takesOf(PersonalDataUpdate update) {
    return takes.getOrDefault(update.callId(), List.of()).stream();
  }

  @Override
  public void opened(MemberId member, DurableState recovered) {
    replicas.put(member, new Replica());
    replicas.get(member).forced = recovered.replica().value().forced();
  }

  @Override
  public void appended(MemberId member, LogRecord record) {
    if (record.origin().equals(member) && !isResubmitting.test(member)) {
      replicas.get(member).uncommitted.add(record.callId());
    }
  }

  @Override
  public void committed(MemberId member, ReplicaStateReport state) {
    Replica replica = replicas.get(member);
    long forced = state.valueTimestamp().forced();
    replica.uncommitted.forEach(
        callId -> add(callId, new Take(member, replica.forced, forced, true)));
    replica.uncommitted.clear();
    replica.forced = forced;
  }

  /** All members decide the same, so only the first that comes to a place is listened to. */
  @Override
  public void decided(MemberId member, LogRecord record, Value.Decision decision) {
    long place = record.dot().n();
    if (place <= lastDecided) {
      return;
    }
    lastDecided = place;
    boolean isDone = decided.add(record.callId()) && ReplicaLogModel.isGranted(decision);
    add(record.callId(), new Take(MemberId.FORCED, place, place, isDone));
    Operation operation = Json.readOwn(record.update().operation().bytes(), Operation.class);
    if (isDone && operation instanceof RequestErasure ask) {
      erasures.putIfAbsent(ask.id(), new Course(ask.scope(), new ArrayList<>()));
    } else if (isDone && operation instanceof AdvanceErasure advance) {
      erasures.get(advance.id()).places.add(place);
    }
  }

  private void add(CallId callId, Take take) {
    takes.computeIfAbsent(callId, any -> new ArrayList<>()).add(take);
  }
}
