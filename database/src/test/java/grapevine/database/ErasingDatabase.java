package grapevine.database;

import static grapevine.database.Samples.ME;
import static grapevine.database.Samples.OTHER;
import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.ByteSearch;
import grapevine.common.Hash128;
import grapevine.common.Json;
import grapevine.common.release.FeatureLevel;
import grapevine.common.upkeep.TrustedDate;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.FulfilmentType;
import grapevine.ordering.Operation;
import grapevine.ordering.OperationKind;
import grapevine.ordering.accounts.CreateAccount;
import grapevine.ordering.accounts.PasswordHash;
import grapevine.ordering.accounts.PostAuthor;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.cluster.RaiseFeatureLevel;
import grapevine.ordering.erasure.Eraser;
import grapevine.ordering.erasure.Erasure;
import grapevine.ordering.erasure.ErasureScope;
import grapevine.ordering.erasure.RequestErasure;
import grapevine.ordering.messages.PostNotice;
import grapevine.ordering.orders.ActorRole;
import grapevine.ordering.orders.DeliverTo;
import grapevine.ordering.orders.OrderCommand;
import grapevine.ordering.orders.OrderCommandKind;
import grapevine.ordering.orders.PlaceOrder;
import grapevine.ordering.orders.QuotedLine;
import grapevine.ordering.state.OperationRow;
import grapevine.protocol.CallId;
import grapevine.protocol.Dot;
import grapevine.protocol.DurableState.Timestamps;
import grapevine.protocol.LogRecord;
import grapevine.protocol.Member;
import grapevine.protocol.MemberId;
import grapevine.protocol.Payload;
import grapevine.protocol.VectorTimestamp;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** One member's database in a cluster of two, with people in it who can be erased. */
final class ErasingDatabase implements AutoCloseable {
  /** In all personal data of the account {@link #ERASED}. */
  static final String MARK = "Zyxwv";

  /** In all personal data of the account {@link #KEPT}. */
  static final String KEPT_MARK = "Qponm";

  static final String ERASED = "a-erased";
  static final String KEPT = "a-kept";
  static final List<Member> MEMBERS = Samples.members(ME, OTHER);

  /** So long after the orders that no erasure waits for them. */
  private static final long NOW = TimeUnit.DAYS.toMillis(30);

  private static final int LOOKS_MAX = 200;
  private static final int COMMITS_MAX = 100;

  final Path directory;
  final ReplicaDatabase database;

  /** All that was executed since the start. */
  final List<LogRecord> history = new ArrayList<>();

  List<Member> members = MEMBERS;

  /** While true, the other member is silent, and nothing is discarded. */
  boolean isFloorStuck;

  VectorTimestamp floor;
  private VectorTimestamp value;

  ErasingDatabase(Path directory, MemberId owner, int recentMax) {
    this.directory = directory;
    database = ReplicaDatabase.open(directory, owner.name(), owner::incarnation, recentMax);
    value = database.recover().replica().value();
    floor = database.recover().replica().floor();
  }

  /** Two accounts, whose orders, events and notices lie between one another. */
  void fill(int ordersOfEach) {
    fill(ordersOfEach, FeatureLevel.FLOOR);
  }

  void fill(int ordersOfEach, int level) {
    force("rise", new RaiseFeatureLevel(level));
    commit();
    force(ERASED, account(ERASED, MARK));
    force(KEPT, account(KEPT, KEPT_MARK));
    for (int n = 0; n < ordersOfEach; n++) {
      placeAndCancel(ERASED, MARK, n);
      placeAndCancel(KEPT, KEPT_MARK, n);
      if (n % 5 == 0) {
        commit();
      }
    }
    commit();
  }

  static CreateAccount account(String id, String name) {
    PasswordHash password = new PasswordHash("$argon2id$" + name);
    return new CreateAccount(
        id, name, name.toLowerCase(Locale.ROOT), Role.CUSTOMER, password, null, 1);
  }

  static CallId orderOf(String account, int n) {
    return Samples.callId(account + n);
  }

  static CallId cancellationOf(String account, int n) {
    return Samples.callId("cancel " + account + n);
  }

  /** Every third order stays open. */
  private void placeAndCancel(String account, String mark, int n) {
    PlaceOrder order = order(account, mark, n);
    take(account + n, order);
    take("notice " + account + n, new PostNotice(new PostAuthor(account, account, mark), mark, n));
    if (n % 3 != 1) {
      take(
          "cancel " + account + n,
          new OrderCommand(
              order.orderId(), account, ActorRole.CUSTOMER, OrderCommandKind.CANCEL, mark, n));
    }
  }

  /** Their sizes differ, and some are larger than a page. */
  static PlaceOrder order(String account, String mark, int n) {
    String note = (mark + " ").repeat(n % 50 == 7 ? 1_000 : 1 + n % 20);
    return new PlaceOrder(
        Samples.orderId(account + n),
        account,
        new Hash128(1, n),
        1_000 + n,
        "r1",
        "Pizza Place",
        FulfilmentType.DELIVERY,
        null,
        List.of(new QuotedLine("i1", "Margherita", 1, 900, 900, List.of())),
        900,
        0,
        0,
        0,
        0,
        900,
        null,
        new DeliverTo(mark, "1 " + mark + " Road", mark, "07700 " + mark),
        note,
        null,
        null,
        null,
        null,
        null,
        null,
        null,
        null);
  }

  /** A causal update that the other member has accepted. */
  void take(String key, Operation operation) {
    long n = value.get(OTHER) + 1;
    execute(Samples.record(OTHER, n, key, n + 1, Payload.of(Json.bytes(operation))));
  }

  ForcedResult force(String key, Operation operation) {
    execute(Samples.forced(value.forced() + 1, key, 1, operation));
    return Samples.resultOf(database.value().decision(Samples.callId(key)).orElseThrow());
  }

  void execute(LogRecord record) {
    if (record.origin().equals(MemberId.FORCED)) {
      value = value.withForced(record.dot().n());
    } else {
      database.append(record);
      value = value.with(record.origin(), record.dot().n());
    }
    Samples.execute(database, record);
    history.add(record);
  }

  /** Executes what another database has executed since this one last followed it. */
  void follow(ErasingDatabase other) {
    for (LogRecord record : other.history.subList(history.size(), other.history.size())) {
      execute(record);
      commit();
    }
  }

  /** Everything has settled at once. */
  void commit() {
    floor = isFloorStuck ? floor : value.withForced(0);
    database.save(members, new Timestamps(value, floor, value, 0, 0, 0, value.forced()));
    database.commit();
  }

  /** The next commit raises the floor once, to all that is executed now. */
  void discardAll() {
    floor = value.withForced(0);
  }

  /** As earlier releases have written the rows of facts. */
  static void giveFactsARequestHash(Path directory, long hash) {
    try (SqliteConnection connection =
        SqliteConnection.openWriter(directory.resolve(DatabaseFile.NAME))) {
      OperationTable table = new OperationTable(connection, new MemberDictionary(connection));
      for (CallId fact : table.calls(List.of(OperationKind.FACT), 0, 1_000).values()) {
        OperationRow row = table.find(fact).orElseThrow();
        table.delete(fact);
        table.insert(
            new OperationRow(
                row.sequence(),
                fact,
                row.indexEntry(),
                row.lamport(),
                hash,
                row.body(),
                row.dot()));
      }
      connection.commit();
    }
  }

  /** Erases {@link #ERASED}, up to the point where the files have to be purged. */
  void erase() {
    erase(() -> {});
  }

  void erase(Runnable afterEachCommit) {
    force("ask", new RequestErasure("e1", ErasureScope.ofAccount(ERASED), NOW));
    Eraser eraser = new Eraser(ME);
    try (QueryReader reader = database.newReader()) {
      for (int look = 0; look < LOOKS_MAX; look++) {
        commit();
        afterEachCommit.run();
        Erasure erasure =
            reader.newest(state -> state.fact(Erasure.key("e1"), Erasure.class)).orElseThrow();
        if (erasure.stage() == Erasure.Stage.PURGING) {
          return;
        }
        long now = NOW + look * 5_000L;
        reader
            .newest(state -> eraser.look(state, List.of(ME), TrustedDate.of(now)))
            .map(step -> new LogRecord(new Dot(MemberId.FORCED, value.forced() + 1), step))
            .ifPresent(this::execute);
      }
    }
    throw new AssertionError("the erasure does not get to its purge");
  }

  void purge() {
    finish(database.purge());
  }

  /** Commits until the purge has ended. Throws what it has failed with. */
  void finish(CompletableFuture<Void> purge) {
    for (int n = 0; n < COMMITS_MAX && !purge.isDone(); n++) {
      commit();
    }
    assertThat(purge).isDone();
    purge.join();
  }

  Optional<LogRecord> operation(CallId callId) {
    try (QueryReader reader = database.newReader()) {
      return reader.operation(callId);
    }
  }

  /** Checks a copy, which shows that the rows have the digest. */
  void verify(Path copy) {
    database.copyTo(copy);
    DatabaseCopy.verify(copy);
  }

  /**
   * The names of the files that contain this text, also in lower case, as the key of a name does.
   */
  List<String> filesWith(String text) {
    return names(ByteSearch.filesWith(directory, text, text.toLowerCase(Locale.ROOT)));
  }

  /** The names of the files that contain this number, as a row stores it. */
  List<String> filesWith(long number) {
    byte[] bytes = ByteBuffer.allocate(Long.BYTES).putLong(number).array();
    return names(ByteSearch.filesWith(directory, List.of(bytes)));
  }

  private List<String> names(List<Path> files) {
    return files.stream().map(file -> directory.relativize(file).toString()).toList();
  }

  @Override
  public void close() {
    database.close();
  }
}
