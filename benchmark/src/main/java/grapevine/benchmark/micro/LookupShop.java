package grapevine.benchmark.micro;

import grapevine.common.Hash128;
import grapevine.common.Json;
import grapevine.common.release.FeatureLevel;
import grapevine.database.QueryReader;
import grapevine.database.ReplicaDatabase;
import grapevine.ordering.Answer;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.FulfilmentType;
import grapevine.ordering.Operation;
import grapevine.ordering.Query;
import grapevine.ordering.cluster.RaiseFeatureLevel;
import grapevine.ordering.orders.ActorRole;
import grapevine.ordering.orders.DeliverTo;
import grapevine.ordering.orders.OrderCommand;
import grapevine.ordering.orders.OrderCommandKind;
import grapevine.ordering.orders.PlaceOrder;
import grapevine.ordering.orders.QuotedLine;
import grapevine.protocol.Dot;
import grapevine.protocol.DurableState.Timestamps;
import grapevine.protocol.LogRecord;
import grapevine.protocol.MemberId;
import grapevine.protocol.Payload;
import grapevine.protocol.Token;
import grapevine.protocol.Update;
import grapevine.protocol.VectorTimestamp;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.NullMarked;

/**
 * A real database with one restaurant's completed orders. Each order has another customer, except
 * for a regular, who has the oldest order and the one in the middle.
 */
@NullMarked
final class LookupShop implements AutoCloseable {
  static final String RESTAURANT = "vine";
  static final DeliverTo REGULAR =
      new DeliverTo("Zoe Quigley", "9 Quay Street", null, "0191 334 2000");

  private static final MemberId ME = new MemberId("rm1", 1);
  private static final List<String> NAMES =
      List.of("Ann Lee", "Bob Smith", "Priya Patel", "Tom Jones");
  private static final List<OrderCommandKind> MOVES =
      List.of(OrderCommandKind.ACCEPT, OrderCommandKind.READY, OrderCommandKind.COLLECT);
  private static final List<QuotedLine> LINES =
      List.of(
          new QuotedLine("korma", "Chicken Korma", 1, 900, 900, List.of()),
          new QuotedLine("pilau", "Pilau Rice", 1, 300, 300, List.of()));
  private static final int ORDERS_PER_COMMIT = 100;
  private static final long MILLIS_BETWEEN_ORDERS = 600_000;

  /** What an idle replica manager leaves unindexed, on average. */
  private static final int UNINDEXED_ROWS = 32;

  private final Path directory;
  private ReplicaDatabase database;
  private QueryReader reader;
  private long records;

  LookupShop(Path directory, int orders) {
    this.directory = directory;
    this.database = open(directory);
    database
        .value()
        .decide(
            record(
                new Dot(MemberId.FORCED, 1),
                callId("rise"),
                new RaiseFeatureLevel(FeatureLevel.KNOWN)));
    Random random = new Random(1);
    for (int n = 0; n < orders; n++) {
      sell(n, n == 0 || n == orders / 2 ? REGULAR : stranger(random));
      if (n % ORDERS_PER_COMMIT == 0) {
        commit();
      }
      if (n == orders - 1 - UNINDEXED_ROWS / (1 + MOVES.size())) {
        do {
          commit();
        } while (database.indexOrders(1, Runnable::run));
      }
    }
    commit();
    this.reader = database.newReader();
  }

  static String oldestOrderId() {
    return DerivedIds.orderId(callId("order 0"));
  }

  /** Afterwards nothing is cached, except by the operating system. */
  void restart() {
    close();
    database = open(directory);
    reader = database.newReader();
  }

  Answer answer(Query<?> query) {
    return Answer.in(reader.answer(Payload.of(Json.bytes(query))).answer());
  }

  @Override
  public void close() {
    reader.close();
    database.close();
  }

  private static ReplicaDatabase open(Path directory) {
    return ReplicaDatabase.open(directory, ME.name(), ME::incarnation);
  }

  private static DeliverTo stranger(Random random) {
    String phone = "07" + (100_000_000 + random.nextInt(900_000_000));
    String name = NAMES.get(random.nextInt(NAMES.size()));
    return new DeliverTo(name, (1 + random.nextInt(200)) + " Stockton Road", null, phone);
  }

  private void sell(int n, DeliverTo to) {
    Hash128 id = callId("order " + n);
    String orderId = DerivedIds.orderId(id);
    String customer = "g-" + n;
    long atMillis = n * MILLIS_BETWEEN_ORDERS;
    execute(
        id,
        new PlaceOrder(
            orderId,
            customer,
            id,
            atMillis,
            RESTAURANT,
            "The Vine",
            FulfilmentType.COLLECTION,
            null,
            LINES,
            1_200,
            0,
            0,
            0,
            0,
            1_200,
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
            null));
    for (OrderCommandKind move : MOVES) {
      execute(
          callId(move + " " + n),
          new OrderCommand(orderId, customer, ActorRole.RESTAURANT, move, null, atMillis));
    }
  }

  private void execute(Hash128 id, Operation operation) {
    LogRecord record = record(new Dot(ME, ++records), id, operation);
    database.append(record);
    database.value().apply(record);
  }

  private void commit() {
    VectorTimestamp causal = VectorTimestamp.ZERO.with(ME, records);
    VectorTimestamp all = causal.withForced(1);
    database.save(List.of(), new Timestamps(all, causal, all, records, records, records));
    database.commit();
  }

  private static Hash128 callId(String key) {
    return DerivedIds.callId("benchmark", key);
  }

  private static LogRecord record(Dot dot, Hash128 id, Operation operation) {
    Payload body = Payload.of(Json.bytes(operation));
    return new LogRecord(dot, new Update(id.toCallId(), Token.EMPTY, dot.n(), 0, body));
  }
}
