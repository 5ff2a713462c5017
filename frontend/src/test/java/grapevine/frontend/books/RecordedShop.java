package grapevine.frontend.books;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE_NEW;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.common.Json;
import grapevine.common.region.Region;
import grapevine.frontend.fake.FakeCluster;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.accounts.Viewer;
import grapevine.ordering.cluster.SettingsFact;
import grapevine.ordering.orders.OrderAccount;
import grapevine.ordering.orders.OrderReader;
import grapevine.ordering.takings.GetReceipt;
import grapevine.ordering.takings.LedgerQuery;
import grapevine.ordering.takings.OrderLedger;
import grapevine.protocol.CallId;
import grapevine.protocol.Dot;
import grapevine.protocol.LogRecord;
import grapevine.protocol.MemberId;
import grapevine.protocol.Payload;
import grapevine.protocol.Token;
import grapevine.protocol.Update;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * One file of released books: all updates of a shop, and what the release showed for each order.
 * The file is compressed JSON.
 */
record RecordedShop(List<Stored> updates, List<History> orders) {
  /** It has a folder for each release. */
  static final Path FOLDER = Path.of("src/test/resources/released-books");

  static final Viewer OPERATOR = new Viewer("boss", "boss", Role.OPERATOR);

  private static final MemberId ORIGIN = new MemberId("rm1", 1);

  /**
   * @param operation exactly as the release has encoded it
   */
  record Stored(boolean forced, long callHigh, long callLow, long lamport, String operation) {
    static Stored of(LogRecord record) {
      return new Stored(
          record.origin().equals(MemberId.FORCED),
          record.callId().high(),
          record.callId().low(),
          record.update().lamport(),
          new String(record.update().operation().bytes(), UTF_8));
    }

    void executeIn(FakeCluster cluster) {
      Payload payload = Payload.of(operation.getBytes(UTF_8));
      Update update = new Update(new CallId(callHigh, callLow), Token.EMPTY, lamport, 0, payload);
      if (forced) {
        cluster.decide(update);
      } else {
        cluster.execute(new LogRecord(new Dot(ORIGIN, lamport), update));
      }
    }
  }

  /**
   * @param story what has happened, for the reader of a difference
   * @param books as {@link #booksOf} gives them
   */
  record History(String orderId, String story, JsonNode books) {}

  static RecordedShop read(Path file) throws IOException {
    try (InputStream in = new GZIPInputStream(Files.newInputStream(file))) {
      return Json.readOwn(in.readAllBytes(), RecordedShop.class);
    }
  }

  /** Fails if the file exists, because recorded books must not change. */
  void write(Path file) throws IOException {
    Files.createDirectories(file.getParent());
    try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(file, CREATE_NEW))) {
      out.write(Json.bytes(this));
    }
  }

  /** A new cluster that has executed the updates. */
  FakeCluster replay() {
    FakeCluster cluster = new FakeCluster(List.of(), () -> 0);
    cluster.dropDemo();
    updates.forEach(update -> update.executeIn(cluster));
    return cluster;
  }

  static JsonNode booksOf(String orderId, FakeCluster cluster) {
    OrderAccount account =
        cluster.states().newest(it -> OrderReader.once(it).find(orderId)).orElseThrow().account();
    Region region = cluster.states().newest(it -> SettingsFact.in(it).region());
    var receipt =
        (GetReceipt.FoundReceipt) cluster.answer(new GetReceipt(orderId, OPERATOR, null, null));
    var notes =
        (LedgerQuery.FoundCreditNotes)
            cluster.answer(new LedgerQuery.GetCreditNotes(orderId, OPERATOR));
    Map<String, Object> books = new TreeMap<>();
    books.put("postings", account.account().entries());
    books.put("balance", account.balance());
    books.put("ledger", new OrderLedger(account, region.zone()).entries());
    books.put("receipt", receipt.receipt());
    books.put("creditNotes", notes.items());
    // Through text, so that a number has the same type as one from the file.
    return Json.readOwn(Json.bytes(books), JsonNode.class);
  }
}
