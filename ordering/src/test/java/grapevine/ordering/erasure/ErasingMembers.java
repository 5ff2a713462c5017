package grapevine.ordering.erasure;

import grapevine.common.Hash128;
import grapevine.common.Json;
import grapevine.common.release.FeatureLevel;
import grapevine.common.upkeep.TrustedDate;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedStorageSchema;
import grapevine.ordering.FulfilmentType;
import grapevine.ordering.IndexKeys;
import grapevine.ordering.Operation;
import grapevine.ordering.accounts.PostAuthor;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.cluster.ErasureProgress;
import grapevine.ordering.cluster.RaiseFeatureLevel;
import grapevine.ordering.execution.OrderingState;
import grapevine.ordering.messages.PostMessage;
import grapevine.ordering.messages.ThreadAndInboxIds;
import grapevine.ordering.messages.ThreadKind;
import grapevine.ordering.orders.ActorRole;
import grapevine.ordering.orders.DeliverTo;
import grapevine.ordering.orders.OrderCommand;
import grapevine.ordering.orders.OrderCommandKind;
import grapevine.ordering.orders.PlaceOrder;
import grapevine.ordering.orders.QuotedLine;
import grapevine.ordering.restaurants.SetStock;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.Fact;
import grapevine.ordering.state.ReadView;
import grapevine.ordering.state.RowIndex;
import grapevine.ordering.state.RowsOnDisk;
import grapevine.ordering.state.TableRowReader;
import grapevine.protocol.CallId;
import grapevine.protocol.Dot;
import grapevine.protocol.DurableState.Timestamps;
import grapevine.protocol.LogRecord;
import grapevine.protocol.Member;
import grapevine.protocol.MemberId;
import grapevine.protocol.Payload;
import grapevine.protocol.Token;
import grapevine.protocol.Update;
import grapevine.protocol.VectorTimestamp;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/** Three members with an {@link Eraser} and a clock each. They share one state. */
final class ErasingMembers {
  static final List<MemberId> ALL =
      List.of(new MemberId("rm1", 1), new MemberId("rm2", 1), new MemberId("rm3", 1));

  private static final int ROUNDS_MAX = 1_000;

  final OrderingState state = new OrderingState(RowsOnDisk.NONE, 0, 0, row -> {});
  final List<MemberId> there = new ArrayList<>(ALL);
  final Map<MemberId, Long> aheadMillis = new HashMap<>();

  /** All that the erasers have proposed. */
  final List<Operation> steps = new ArrayList<>();

  /** The members in the sequence in which they have purged. */
  final List<MemberId> purges = new ArrayList<>();

  long nowMillis = millis("2031-03-31T12:00:00Z");
  boolean mayPurge = true;
  boolean isAheadDoubted;
  private final Map<MemberId, Eraser> erasers = new HashMap<>();
  private VectorTimestamp executed = VectorTimestamp.ZERO;
  private VectorTimestamp settled;
  private long calls;

  ErasingMembers() {
    force(new RaiseFeatureLevel(FeatureLevel.FLOOR));
  }

  static long millis(String time) {
    return Instant.parse(time).toEpochMilli();
  }

  /** An order that stays open. Its customer's name is the key. */
  String place(String key, String customer, long atMillis) {
    PlaceOrder order = order(key, customer, atMillis);
    make(order.requestHash().toCallId(), order);
    return order.orderId();
  }

  /** An order that is refused, because its dish has run out. Returns the key of its decision. */
  String refuse(String customer, long atMillis) {
    force(new SetStock("gone", "pie", 0));
    PlaceOrder order = order("refused", customer, atMillis);
    decide(update(order.requestHash().toCallId(), order));
    return ForcedStorageSchema.decisionKey(order.requestHash().toCallId());
  }

  private static PlaceOrder order(String key, String customer, long atMillis) {
    Hash128 hash = DerivedIds.callId(customer, key);
    String id = DerivedIds.orderId(hash);
    List<QuotedLine> lines = List.of(new QuotedLine("pie", "Pie", 2, 60, 120, List.of()));
    DeliverTo to = new DeliverTo(key, "1 High Street", null, "07700900123");
    return new PlaceOrder(
        id,
        customer,
        hash,
        atMillis,
        "gone",
        "R",
        FulfilmentType.DELIVERY,
        null,
        lines,
        120,
        0,
        0,
        0,
        0,
        120,
        null,
        to,
        null,
        null,
        null,
        null,
        null,
        null,
        null,
        null,
        null);
  }

  String finished(String key, String customer, long atMillis) {
    String id = place(key, customer, atMillis);
    reject(id, null, atMillis);
    return id;
  }

  void reject(String order, String reason, long atMillis) {
    make(
        new OrderCommand(
            order, null, ActorRole.RESTAURANT, OrderCommandKind.REJECT, reason, atMillis));
  }

  void write(String order, String text, long atMillis) {
    PostAuthor by = new PostAuthor("a-kitchen", "a-kitchen", "Kitchen");
    make(
        new PostMessage(
            ThreadKind.ORDER,
            ThreadAndInboxIds.ofOrder(order),
            null,
            order,
            by,
            Role.RESTAURANT,
            text,
            atMillis));
  }

  void make(Operation operation) {
    make(new CallId(++calls, 0), operation);
  }

  private void make(CallId callId, Operation operation) {
    MemberId origin = ALL.get(0);
    executed = executed.with(origin, executed.get(origin) + 1);
    state.apply(new LogRecord(new Dot(origin, executed.get(origin)), update(callId, operation)));
  }

  ForcedResult force(Operation operation) {
    return decide(update(new CallId(++calls, 0), operation));
  }

  ForcedResult decide(Update update) {
    executed = executed.withForced(executed.forced() + 1);
    LogRecord record = new LogRecord(new Dot(MemberId.FORCED, executed.forced()), update);
    return Json.read(state.decide(record).result().bytes(), ForcedResult.class);
  }

  private Update update(CallId callId, Operation operation) {
    return new Update(callId, Token.EMPTY, calls + 1, 7, Payload.of(Json.bytes(operation)));
  }

  /** Nothing that is executed from now on settles, until {@link #settle}. */
  void stopSettling() {
    settled = executed;
  }

  void settle() {
    settled = null;
  }

  /** All members forget what they have only in memory. */
  void restart() {
    erasers.clear();
  }

  /** A member's next step, which is not decided. */
  Optional<Update> look(MemberId member) throws CommittedState.Outdated {
    long clockMillis = nowMillis + aheadMillis.getOrDefault(member, 0L);
    TrustedDate date = new TrustedDate(isAheadDoubted ? nowMillis : clockMillis, clockMillis);
    return eraser(member).look(committed(), there, date);
  }

  /** Each member that is there purges if it has to, and takes one step. Then a second passes. */
  void round() throws CommittedState.Outdated {
    for (MemberId member : there) {
      OptionalLong turn = eraser(member).toPurge(committed(), there);
      if (turn.isPresent() && mayPurge) {
        purges.add(member);
        eraser(member).purged(turn.getAsLong());
      }
      Optional<Update> step = look(member);
      if (step.isPresent()) {
        steps.add(Json.read(step.get().operation().bytes(), Operation.class));
        decide(step.get());
      }
    }
    nowMillis += 1_000;
  }

  /** Goes on until no member has taken a step for longer than any of their waits. */
  void run() throws CommittedState.Outdated {
    for (int round = 0, idle = 0; idle < 30; round++) {
      int before = steps.size();
      round();
      idle = steps.size() == before ? idle + 1 : 0;
      requireEnd(round);
    }
  }

  void runUntil(BooleanSupplier condition) throws CommittedState.Outdated {
    for (int round = 0; !condition.getAsBoolean(); round++) {
      round();
      requireEnd(round);
    }
  }

  private static void requireEnd(int round) {
    if (round == ROUNDS_MAX) {
      throw new AssertionError("the erasers come to no end");
    }
  }

  private Eraser eraser(MemberId member) {
    return erasers.computeIfAbsent(member, Eraser::new);
  }

  /** The one that has changed last comes first. */
  List<Erasure> erasures() {
    return state.recent().all().stream()
        .filter(row -> RowIndex.AUDIENCE.has(IndexKeys.of(Erasure.ALL), row))
        .sorted(CommittedState.NEWEST_FIRST)
        .map(row -> Json.readOwn(Fact.valueIn(row, Fact.keyIn(row)), Erasure.class))
        .toList();
  }

  Erasure erasure(String id) {
    return erasures().stream().filter(it -> it.id().equals(id)).findFirst().orElseThrow();
  }

  List<MemberId> missing(String id) throws CommittedState.Outdated {
    CommittedState now = committed();
    return erasure(id).missing(ErasureProgress.in(now::fact), now.members());
  }

  /** The bodies of all rows. */
  String held() {
    return state.recent().all().stream()
        .map(row -> new String(row.body().bytes(), StandardCharsets.UTF_8))
        .collect(Collectors.joining("\n"));
  }

  CommittedState committed() {
    Timestamps timestamps =
        new Timestamps(
            executed, VectorTimestamp.ZERO, settled == null ? executed : settled, 0, 0, 1);
    List<Member> members =
        ALL.stream().map(id -> new Member(id, Member.State.ACTIVE, "", 0, 0)).toList();
    return new CommittedState(
        TableRowReader.NONE,
        new ReadView(timestamps, members, state.sequence(), 0, state.level(), state.recent()));
  }
}
