package grapevine.ordering.kitchens;

import grapevine.common.Hash128;
import grapevine.common.Json;
import grapevine.common.release.FeatureLevel;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.FulfilmentType;
import grapevine.ordering.Operation;
import grapevine.ordering.cluster.RaiseFeatureLevel;
import grapevine.ordering.execution.OrderingState;
import grapevine.ordering.orders.OrderCommand;
import grapevine.ordering.orders.OrderTransition;
import grapevine.ordering.orders.PlaceOrder;
import grapevine.ordering.orders.QuotedLine;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.OperationRow;
import grapevine.ordering.state.ReadView;
import grapevine.ordering.state.RecentRows;
import grapevine.ordering.state.RowsOnDisk;
import grapevine.ordering.state.TableRowReader;
import grapevine.ordering.state.WorkListEntry;
import grapevine.ordering.state.WorkListRange;
import grapevine.protocol.CallId;
import grapevine.protocol.Dot;
import grapevine.protocol.DurableState.Timestamps;
import grapevine.protocol.LogRecord;
import grapevine.protocol.MemberId;
import grapevine.protocol.Payload;
import grapevine.protocol.Token;
import grapevine.protocol.Update;
import grapevine.protocol.VectorTimestamp;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/** The state of one replica manager without a disk, with the orders of one restaurant. */
@NullMarked
final class InMemoryShop {
  static final MemberId ME = new MemberId("rm1", 1);

  private final String restaurantId;
  private final LongSupplier nowMillis;
  private final OrderingState state = new OrderingState(RowsOnDisk.NONE, 0, 0, row -> {});
  private VectorTimestamp executed = VectorTimestamp.ZERO.withForced(1);
  private long lamport;

  InMemoryShop(String restaurantId, LongSupplier nowMillis) {
    this.restaurantId = restaurantId;
    this.nowMillis = nowMillis;
    Update rise = update(new CallId(1, 1), new RaiseFeatureLevel(FeatureLevel.FLOOR));
    state.decide(new LogRecord(new Dot(MemberId.FORCED, 1), rise));
  }

  String place(String key) {
    return place(key, restaurantId);
  }

  String place(String key, String restaurant) {
    Hash128 hash = DerivedIds.callId("c", key);
    List<QuotedLine> cod = List.of(new QuotedLine("cod", "Cod", 1, 900, 900, List.of()));
    PlaceOrder order =
        new PlaceOrder(
            DerivedIds.orderId(hash),
            "c",
            hash,
            nowMillis.getAsLong(),
            restaurant,
            "The Chippy",
            FulfilmentType.COLLECTION,
            null,
            cod,
            900,
            0,
            0,
            0,
            0,
            900,
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            null);
    apply(update(hash.toCallId(), order));
    return order.orderId();
  }

  void move(String order, OrderTransition move) {
    make(new OrderCommand(order, "c", move.actor(), move.command(), null, nowMillis.getAsLong()));
  }

  CallId nextForcedCall() {
    return new CallId(1, executed.forced() + 1);
  }

  void force(Operation operation) {
    Update update = update(nextForcedCall(), operation);
    executed = executed.withForced(executed.forced() + 1);
    state.decide(new LogRecord(new Dot(MemberId.FORCED, executed.forced()), update));
  }

  void make(Operation operation) {
    apply(update(new CallId(0, lamport), operation));
  }

  void apply(Update update) {
    lamport = update.lamport();
    executed = executed.with(ME, executed.get(ME) + 1);
    state.apply(new LogRecord(new Dot(ME, executed.get(ME)), update));
  }

  CommittedState committed() {
    Timestamps timestamps = new Timestamps(executed, VectorTimestamp.ZERO, executed, 0, 0, lamport);
    return new CommittedState(
        TableRowReader.NONE,
        new ReadView(timestamps, List.of(), state.sequence(), 0, state.level(), state.recent()));
  }

  /** The same orders and lists as if they were in the tables. Tells which orders are read. */
  CommittedState written(Consumer<CallId> onRead) {
    CommittedState committed = committed();
    TableRowReader tables =
        new TableRowReader.None() {
          @Override
          public List<OperationRow> orderAndEvents(CallId order) {
            onRead.accept(order);
            return state.recent().newest(order).stream().toList();
          }

          @Override
          public List<WorkListEntry> listed(WorkListRange range, long limit) {
            try {
              return committed.listed(range, Math.toIntExact(limit));
            } catch (CommittedState.Outdated impossible) {
              throw new AssertionError(impossible);
            }
          }
        };
    return new CommittedState(
        tables,
        new ReadView(committed.timestamps(), List.of(), 0, 0, state.level(), new RecentRows()));
  }

  private Update update(CallId callId, Operation operation) {
    return new Update(callId, Token.EMPTY, lamport + 1, 0, Payload.of(Json.bytes(operation)));
  }
}
