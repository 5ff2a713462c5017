package grapevine.database;

import static grapevine.database.ErasingDatabase.ERASED;
import static grapevine.database.ErasingDatabase.KEPT_MARK;
import static grapevine.database.ErasingDatabase.MARK;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.common.ByteSearch;
import grapevine.common.Json;
import grapevine.common.release.FeatureLevel;
import grapevine.ordering.ErasedValues;
import grapevine.ordering.FulfilmentType;
import grapevine.ordering.Query;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.accounts.Viewer;
import grapevine.ordering.cluster.RaiseFeatureLevel;
import grapevine.ordering.office.OfficeQuery;
import grapevine.ordering.orders.AmendOrder;
import grapevine.ordering.orders.DeliverTo;
import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.OrderNumber;
import grapevine.ordering.orders.OrderPage;
import grapevine.ordering.orders.OrderQuery;
import grapevine.ordering.orders.PlaceOrder;
import grapevine.ordering.orders.QuotedLine;
import grapevine.ordering.state.CursorCodec;
import grapevine.ordering.state.ListCursor;
import grapevine.ordering.text.SearchTerm;
import grapevine.protocol.LogRecord;
import grapevine.protocol.Payload;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Searches of orders read few rows, and their index follows whatever happens to the rows. */
@NullMarked
class OrderSearchIndexTest {
  private static final Viewer OPERATOR = new Viewer("a-boss", "a-boss", Role.OPERATOR);
  private static final DeliverTo ZOE = new DeliverTo("Zoe", "9 Quay", null, "+44 191 334 2000");
  private static final int RECENT_MAX = TableWriteSchedule.RECENT_MAX;
  private static final int STEPS_MAX = 40;

  @TempDir Path directory;
  private ErasingDatabase member;

  @BeforeEach
  void open() {
    member = new ErasingDatabase(directory.resolve("rm"), Samples.ME, RECENT_MAX);
  }

  @AfterEach
  void close() {
    member.close();
  }

  @Test
  @Tag("slow")
  void the_first_search_after_a_restart_reads_no_more_rows_of_30000_orders_than_of_300() {
    rise();
    place("zoe", ZOE, 0);
    placeOthers(1, 300);
    index();
    restart();
    List<String> texts = List.of("0191 334 2000", "342000", "zoe", numberOf("zoe"), "nobody");
    List<Integer> few = texts.stream().map(this::rowsReadFor).toList();

    placeOthers(300, 30_000);
    assertThat(found("zoe")).as("before the index has caught up").hasSize(Query.MAX_LIMIT);
    index();
    restart();

    for (int i = 0; i < texts.size(); i++) {
      assertThat(rowsReadFor(texts.get(i))).as(texts.get(i)).isLessThanOrEqualTo(2 * few.get(i));
    }
    assertThat(few).allMatch(rows -> rows < 10);
    assertThat(found("0191 334 2000")).containsExactly(Samples.orderId("zoe"));
    // Each of the two segments has some of the newest orders of this name.
    place("late", new DeliverTo("Guest", "1 Lane", null, null), 1);
    index();
    OrderPage oldest = page("guest", cursorAt(2));
    assertThat(ids(oldest))
        .containsExactlyInAnyOrder(
            Samples.orderId("2"), Samples.orderId("1"), Samples.orderId("late"))
        .startsWith(Samples.orderId("2"));
  }

  @Test
  void pages_have_the_same_orders_with_and_without_the_index() {
    rise();
    placeOthers(0, 150);
    List<String> without = found("guest");
    String cursor = page("guest", null).nextCursor();
    List<String> restWithout = ids(page("guest", cursor));

    index();
    assertThat(found("guest")).isEqualTo(without).hasSize(Query.MAX_LIMIT);
    assertThat(ids(page("guest", cursor))).isEqualTo(restWithout).hasSize(50);
    assertThat(rowsReadFor("nobody")).isLessThan(10);
  }

  @Test
  void the_office_uses_the_index_too() {
    rise();
    place("zoe", ZOE, 5);
    placeOthers(10, 100);
    index();

    try (CountingReader reader = new CountingReader(member.database, member.directory)) {
      OfficeQuery.OrderResults results =
          (OfficeQuery.OrderResults)
              reader.answer(new OfficeQuery.SearchOrders("9 quay", "r1", 5, null));
      assertThat(ids(results.page())).containsExactly(Samples.orderId("zoe"));
      assertThat(reader.rows()).isLessThan(10);
      results =
          (OfficeQuery.OrderResults)
              reader.answer(new OfficeQuery.SearchOrders("9 quay", "r1", 6, null));
      assertThat(results.page().items()).isEmpty();
    }
  }

  @Test
  void an_amended_order_is_found_by_words_from_the_order_and_the_amendment() {
    rise();
    place("zoe", ZOE, 5);
    placeOthers(10, 20);
    index();
    member.take("more", amendment("zoe", null));
    member.commit();
    assertThat(found("zoe tiramisu")).containsExactly(Samples.orderId("zoe"));

    index();
    assertThat(found("zoe tiramisu")).containsExactly(Samples.orderId("zoe"));
  }

  @Test
  void the_office_finds_the_details_of_an_amendment_until_they_are_erased() {
    member.fill(5, FeatureLevel.KNOWN);
    member.take("moved", amendment(ERASED + 0, ZOE));
    member.commit();
    List<String> texts = List.of("zoe", "9 quay", "0191 334 2000", "zoe " + numberOf(ERASED + 0));
    List<String> amended = List.of(Samples.orderId(ERASED + 0));
    assertThat(texts).allMatch(text -> foundByOffice(text).equals(amended));

    index();
    assertThat(texts).allMatch(text -> foundByOffice(text).equals(amended));

    member.erase();
    index();
    assertThat(texts).allMatch(text -> foundByOffice(text).isEmpty());
    assertThat(foundByOffice(ErasedValues.TEXT)).isEmpty();
  }

  @Test
  void an_amendment_that_came_before_its_order_is_indexed_when_the_order_comes() {
    rise();
    member.take("more", amendment("zoe", null));
    index();
    place("zoe", ZOE, 5);
    index();

    assertThat(found("tiramisu")).containsExactly(Samples.orderId("zoe"));
  }

  @Test
  void the_index_follows_a_variant_that_replaces_an_order() {
    rise();
    placeOthers(0, 3);
    place("zoe", ZOE, 5);
    index();
    DeliverTo ann = new DeliverTo("Ann", "1 Lane", null, null);
    Payload variant = Payload.of(Json.bytes(order("zoe", ann, 6)));
    member.execute(Samples.record(Samples.ME, 1, "zoe", 1, variant));
    member.commit();
    assertThat(found("ann")).containsExactly(Samples.orderId("zoe"));
    assertThat(found("zoe")).isEmpty();

    index();
    assertThat(found("ann")).containsExactly(Samples.orderId("zoe"));
    assertThat(indexedEntries("zoe", null)).isZero();
  }

  @Test
  void an_erasure_leaves_no_key_of_the_person_in_any_file() {
    member.fill(5, FeatureLevel.KNOWN);
    member.take("moved", amendment(ERASED + 0, ZOE));
    index();
    assertThat(indexedEntries(MARK, ZOE.phone())).isPositive();
    List<byte[]> buckets = bucketsWith(MARK);
    assertThat(ByteSearch.filesWith(member.directory, buckets)).isNotEmpty();

    member.erase();
    member.purge();
    assertThat(ByteSearch.filesWith(member.directory, buckets)).isEmpty();

    index();
    assertThat(indexedEntries(MARK, ZOE.phone())).isZero();
    assertThat(found(KEPT_MARK)).hasSize(5);
    assertThat(found(numberOf(ERASED + 0))).containsExactly(Samples.orderId(ERASED + 0));
  }

  /** The previous release would not clean an index, and it can be started until the level rises. */
  @Test
  void nothing_is_indexed_while_the_cluster_can_go_back() {
    member.fill(3, FeatureLevel.FLOOR);
    assertThat(member.database.indexOrders(1, Runnable::run)).isFalse();
    assertThat(indexedEntries(MARK, null)).isZero();

    member.force("rise again", new RaiseFeatureLevel(FeatureLevel.KNOWN));
    index();
    assertThat(indexedEntries(MARK, null)).isPositive();
    assertThat(found(MARK)).hasSize(3);
  }

  @Test
  void a_damaged_index_gives_no_answer_and_is_built_again() {
    rise();
    place("zoe", ZOE, 5);
    index();
    Samples.change(member.directory, "UPDATE order_search_part SET body = x'00000000'");

    DamagedRecordException damage =
        catchThrowableOfType(DamagedRecordException.class, () -> found("zoe"));
    try (RowScrubber scrubber = member.database.newScrub()) {
      scrubber.look(damage);
    }
    index();

    assertThat(found("zoe")).containsExactly(Samples.orderId("zoe"));
  }

  @Test
  void an_order_whose_row_was_damaged_is_found_after_its_repair() {
    rise();
    place("zoe", ZOE, 5);
    LogRecord intact = member.operation(Samples.callId("zoe")).orElseThrow();
    placeOthers(10, 12);
    member.purge(); // Writes the tables.
    Samples.change(
        member.directory, "UPDATE operation SET row = x'00' WHERE kind = 0 AND at_millis = 5");
    restart();
    assertThatThrownBy(() -> found("guest")).isInstanceOf(DamagedRecordException.class);
    index();
    assertThat(found("guest")).hasSize(2);

    try (RowScrubber scrubber = member.database.newScrub()) {
      DamagedOperation damaged = Samples.damagedBy(scrubber).get(0);
      member.database.repair(repairOf(scrubber, damaged, intact));
    }
    index();

    assertThat(found("zoe")).containsExactly(Samples.orderId("zoe"));
  }

  @Test
  void a_snapshot_brings_its_index_and_a_backup_with_changes_has_none() throws Exception {
    rise();
    place("zoe", ZOE, 5);
    index();
    Path copy = directory.resolve("copy.db");
    member.verify(copy);
    try (SqliteConnection connection = SqliteConnection.openReader(copy)) {
      assertThat(new OrderSearchTable(connection).segments()).hasSize(1);
    }

    Path changes = directory.resolve("changes.db");
    member.database.copyChangesTo(
        changes, DatabaseChanges.Position.of(copy), member.database.lastCommit());
    assertThat(Files.exists(changes)).isTrue();
    DatabaseChanges.apply(List.of(changes), copy);
    DatabaseCopy.verify(copy);
    try (SqliteConnection connection = SqliteConnection.openReader(copy)) {
      assertThat(connection.hasRow("SELECT 1 FROM sqlite_master WHERE name LIKE 'order_search%'"))
          .isFalse();
    }
  }

  private ReplacementOperationRow repairOf(
      RowScrubber scrubber, DamagedOperation damaged, LogRecord intact) {
    try {
      return scrubber.repair(damaged, intact, member::operation).orElseThrow();
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  private void rise() {
    member.force("rise", new RaiseFeatureLevel(FeatureLevel.KNOWN));
    member.commit();
  }

  private void restart() {
    member.close();
    open();
  }

  /** Takes steps until all rows are indexed. */
  private void index() {
    member.commit();
    for (int step = 0; member.database.indexOrders(1, Runnable::run); step++) {
      assertThat(step).isLessThan(STEPS_MAX);
      member.commit();
      member.commit(); // Only the next commit drops from memory what the tables have got.
    }
  }

  private void place(String key, DeliverTo to, long atMillis) {
    member.take(key, order(key, to, atMillis));
    member.commit();
  }

  private void placeOthers(int from, int to) {
    for (int n = from; n < to; n++) {
      DeliverTo guest = new DeliverTo("Guest", "1 Lane", null, "07700 " + (900_000 + n));
      member.take("" + n, order("" + n, guest, n));
      if (n % 1_000 == 0) {
        member.commit();
      }
    }
    member.commit();
  }

  private static PlaceOrder order(String key, DeliverTo to, long atMillis) {
    ObjectNode json =
        Json.mapper().valueToTree(Samples.order(key, FulfilmentType.DELIVERY, atMillis));
    json.set("deliverTo", Json.mapper().valueToTree(to));
    return Json.readOwn(Json.bytes(json), PlaceOrder.class);
  }

  private static AmendOrder amendment(String key, @Nullable DeliverTo to) {
    List<QuotedLine> lines = List.of(new QuotedLine("i2", "Tiramisu", 1, 500, 500, List.of()));
    return new AmendOrder(
        Samples.orderId(key), "r1", "m1", 1, lines, null, to, null, null, null, null, null, 7);
  }

  private static String numberOf(String key) {
    return OrderNumber.of(Samples.orderId(key));
  }

  private static String cursorAt(long atMillis) {
    return CursorCodec.encode(ListCursor.endOf(atMillis));
  }

  private static OrderQuery.ListSearchCandidates search(String text, @Nullable String cursor) {
    return new OrderQuery.ListSearchCandidates(
        "r1", OPERATOR, text, Long.MIN_VALUE, Query.MAX_LIMIT, cursor);
  }

  private OrderPage page(String text, @Nullable String cursor) {
    try (QueryReader reader = member.database.newReader()) {
      return ((OrderQuery.FoundOrders) Samples.answer(reader, search(text, cursor))).page();
    }
  }

  private List<String> found(String text) {
    return ids(page(text, null));
  }

  private List<String> foundByOffice(String text) {
    try (QueryReader reader = member.database.newReader()) {
      OfficeQuery.SearchOrders search = new OfficeQuery.SearchOrders(text, "r1", 0, null);
      return ids(((OfficeQuery.OrderResults) Samples.answer(reader, search)).page());
    }
  }

  private static List<String> ids(OrderPage page) {
    return page.items().stream().map(Order::id).toList();
  }

  private int rowsReadFor(String text) {
    try (CountingReader reader = new CountingReader(member.database, member.directory)) {
      reader.answer(search(text, null));
      assertThat(reader.indexReads()).isLessThan(30);
      return reader.rows();
    }
  }

  /** How many entries have any key of this name or number. */
  private int indexedEntries(String name, @Nullable String phone) {
    List<Integer> keys = new ArrayList<>();
    SearchTerm.addKeysOf(name, phone, null, keys::add);
    try (SqliteConnection connection = openReader()) {
      OrderSearchTable index = new OrderSearchTable(connection);
      return index.segments().stream()
          .flatMap(segment -> keys.stream().map(key -> index.entriesWith(segment, key)))
          .mapToInt(BitSet::cardinality)
          .sum();
    }
  }

  /** The stored bytes of the buckets that have the keys of this name. */
  private List<byte[]> bucketsWith(String name) {
    List<byte[]> buckets = new ArrayList<>();
    try (SqliteConnection connection = openReader()) {
      String sql = "SELECT body FROM order_search_part WHERE id = ?";
      SearchTerm.addKeysOf(
          name,
          null,
          null,
          key ->
              buckets.add(connection.first(row -> row.getBytes(1), sql, key % 256L).orElseThrow()));
    }
    return buckets;
  }

  private SqliteConnection openReader() {
    return SqliteConnection.openReader(member.directory.resolve(DatabaseFile.NAME));
  }
}
