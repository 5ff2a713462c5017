package grapevine.database;

import static grapevine.database.Samples.CUSTOMER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import grapevine.common.Json;
import grapevine.common.release.FeatureLevel;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.FulfilmentType;
import grapevine.ordering.Query;
import grapevine.ordering.accounts.Viewer;
import grapevine.ordering.answer.QueryCaches;
import grapevine.ordering.orders.OrderCommandKind;
import grapevine.ordering.orders.OrderProgress;
import grapevine.ordering.orders.OrderProgressReader;
import grapevine.ordering.orders.OrderQuery;
import grapevine.ordering.orders.OrderReader;
import grapevine.ordering.orders.OrderStatus;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.ReadView;
import grapevine.ordering.state.RecentRows;
import grapevine.ordering.state.TableRowReader;
import grapevine.protocol.CallId;
import grapevine.protocol.LogRecord;
import grapevine.protocol.Payload;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Answers from memory are those that the rows would give (R5, R7). */
class OrderMemoryTest {
  private static final int SEEDS = 10;
  private static final int RECORDS = 30;

  @TempDir Path directory;
  @RegisterExtension private final OrderRows rows = new OrderRows(() -> directory);

  /** Some of the records are variants of the same call, of which one replaces the other (R10). */
  @Test
  void every_query_gets_the_answer_that_the_rows_give() {
    assertSameAnswers(1, 1);
  }

  @Test
  @Tag("long")
  void every_query_gets_the_answer_that_the_rows_give_with_more_seeds() {
    assertSameAnswers(2, SEEDS);
  }

  private static void assertSameAnswers(long firstSeed, long lastSeed) {
    for (long seed = firstSeed; seed <= lastSeed; seed++) {
      List<LogRecord> records = new GeneratedRecords(new SplittableRandom(seed)).some(RECORDS);
      OneReplica reading = new OneReplica();
      OneReplica remembering = new OneReplica(new QueryCaches());
      for (LogRecord record : records) {
        reading.execute(record);
        remembering.execute(record);
        List<OneReplica.Exchange> differing =
            new ArrayList<>(remembering.answers(OneReplica.QUERIES));
        differing.removeAll(reading.answers(OneReplica.QUERIES));
        assertThat(differing).as("seed %d after %s", seed, record).isEmpty();
      }
    }
  }

  @Test
  void an_unchanged_order_is_answered_from_memory() {
    rows.place("a", FulfilmentType.DELIVERY, 1_000);
    rows.commit();
    ask(Viewer.guest(CUSTOMER));
    Payload first = ask(Viewer.guest(CUSTOMER));
    rows.place("b", FulfilmentType.DELIVERY, 1_000);
    rows.commit();
    assertThat(ask(Viewer.guest(CUSTOMER))).isSameAs(first);
    rows.command("a", OrderCommandKind.ACCEPT, 2_000, 50_000L);
    assertThat(ask(Viewer.guest(CUSTOMER))).as("not committed").isEqualTo(first);
    rows.commit();
    assertThat(ask(Viewer.guest(CUSTOMER)).toString()).contains("ACCEPTED");
  }

  @Test
  void the_readers_of_an_order_share_its_account_until_the_order_changes() {
    rows.place("a", FulfilmentType.DELIVERY, 1_000);
    rows.commit();
    OrderReader.Found placed = found("a");
    assertThat(found("a").account()).isSameAs(placed.account());

    rows.command("a", OrderCommandKind.ACCEPT, 2_000, null);
    rows.commit();
    assertThat(found("a").account().status()).isEqualTo(OrderStatus.ACCEPTED);

    rows.claim("a", "a-cora");
    rows.commit();
    assertThat(found("a").order().courier()).isEqualTo("a-cora");
  }

  @Test
  void only_the_accounts_of_the_orders_that_were_read_last_are_kept() {
    for (int i = 0; i < 300; i++) {
      rows.place("k" + i, FulfilmentType.DELIVERY, 1_000);
    }
    rows.commit();
    OrderReader.Found first = found("k0");
    for (int i = 1; i < 300; i++) {
      found("k" + i);
    }

    assertThat(found("k0").account()).isNotSameAs(first.account());
    assertThat(found("k0").order()).isEqualTo(first.order());
  }

  /** Each look at these tables would throw, because they are older than the view. */
  @Test
  void a_fact_that_was_never_written_is_not_looked_for_in_the_tables() throws Exception {
    ReadView view =
        new ReadView(
            OneReplica.SEEN, OneReplica.MEMBERS, 5, 5, FeatureLevel.KNOWN, new RecentRows());
    CommittedState state = new CommittedState(TableRowReader.NONE, view);

    assertThat(state.fact("never written", Object.class)).isEmpty();
    assertThatThrownBy(() -> state.orderAndEvents(callId("a")))
        .isInstanceOf(CommittedState.Outdated.class);
  }

  @Test
  void only_an_answer_that_still_holds_is_recalled() {
    Payload query = Payload.of(Json.bytes(new OrderQuery.GetOrder(Samples.orderId("a"), CUSTOMER)));
    rows.place("a", FulfilmentType.DELIVERY, 1_000);
    rows.commit();
    assertThat(rows.reader().recall(query)).as("never read").isEmpty();

    var read = rows.reader().answer(query);
    assertThat(rows.reader().recall(query)).as("read once").isEmpty();
    rows.reader().answer(query);
    assertThat(rows.reader().recall(query)).contains(read);

    rows.command("a", OrderCommandKind.ACCEPT, 2_000, 50_000L);
    rows.commit();
    assertThat(rows.reader().recall(query)).as("changed").isEmpty();
  }

  @Test
  void a_live_order_is_read_without_the_tables() {
    rows.reopenWritingEveryCommit();
    rows.place("a", FulfilmentType.DELIVERY, 1_000);
    rows.commit();
    rows.command("a", OrderCommandKind.ACCEPT, 2_000, 50_000L);
    rows.claim("a", "a-cora");
    rows.commit();

    OrderProgress live = live("a").orElseThrow();
    assertThat(live.status()).isEqualTo(OrderStatus.ACCEPTED);
    assertThat(live.claim().courier()).isEqualTo("a-cora");
    assertThat(fromRows("a")).isEqualTo(live);
  }

  @Test
  void a_reader_sees_no_uncommitted_change_of_a_live_order() {
    rows.place("a", FulfilmentType.DELIVERY, 1_000);
    assertThat(live("a")).isEmpty();
    rows.commit();
    OrderProgress placed = fromRows("a");

    rows.command("a", OrderCommandKind.ACCEPT, 2_000, null);
    assertThat(live("a")).contains(placed);
    rows.command("a", OrderCommandKind.PREPARE, 3_000, null);
    assertThat(order("a")).isEqualTo(placed);

    rows.commit();
    assertThat(live("a").orElseThrow().status()).isEqualTo(OrderStatus.PREPARING);
  }

  @Test
  void after_a_restart_an_order_is_live_again_from_its_next_event() {
    rows.reopenWritingEveryCommit();
    rows.place("a", FulfilmentType.DELIVERY, 1_000);
    rows.command("a", OrderCommandKind.ACCEPT, 2_000, null);
    rows.commit();
    OrderProgress accepted = order("a");
    rows.reopen();
    assertThat(live("a")).isEmpty();
    assertThat(order("a")).isEqualTo(accepted);

    rows.command("a", OrderCommandKind.PREPARE, 3_000, null);
    rows.commit();
    assertThat(live("a")).contains(fromRows("a"));
  }

  @Test
  void finished_orders_leave_the_memory_and_open_ones_stay() {
    rows.place("open", FulfilmentType.DELIVERY, 1_000);
    for (int i = 0; i < 600; i++) {
      rows.place("k" + i, FulfilmentType.DELIVERY, 1_000);
      rows.command("k" + i, OrderCommandKind.REJECT, 2_000, null);
    }
    rows.commit();

    assertThat(live("open")).isPresent();
    assertThat(live("k599")).isPresent();
    assertThat(live("k0")).isEmpty();
    assertThat(order("k0").status()).isEqualTo(OrderStatus.REJECTED);
  }

  @Test
  void in_a_flood_an_order_is_live_from_its_first_event() {
    for (int i = 0; i <= 8_000; i++) {
      rows.place("k" + i, FulfilmentType.DELIVERY, 1_000);
    }
    rows.commit();
    assertThat(live("k8000")).isEmpty();

    rows.command("k8000", OrderCommandKind.ACCEPT, 2_000, null);
    rows.commit();
    assertThat(live("k8000")).contains(fromRows("k8000"));
  }

  @Test
  void an_event_that_a_damaged_index_has_hidden_shows_after_its_repair() throws Exception {
    rows.reopenWritingEveryCommit();
    rows.place("a", FulfilmentType.DELIVERY, 1_000);
    rows.command("a", OrderCommandKind.ACCEPT, 2_000, null);
    rows.commit();
    Samples.change(
        directory,
        "UPDATE operation SET subject = subject + 1 WHERE id = (SELECT max(id) FROM operation)");
    rows.reopen();
    rows.command("a", OrderCommandKind.PREPARE, 3_000, null);
    rows.commit();
    ask(Viewer.guest(CUSTOMER));
    assertThat(ask(Viewer.guest(CUSTOMER)).toString()).doesNotContain("ACCEPTED");

    try (RowScrubber scrub = rows.database().newScrub()) {
      RowScrubberTest.damagedBy(scrub)
          .forEach(row -> rows.database().repair(row.repair().orElseThrow()));
    }
    rows.commit();

    assertThat(ask(Viewer.guest(CUSTOMER)).toString()).contains("ACCEPTED");
  }

  private OrderReader.Found found(String key) {
    return rows.reader()
        .newest(state -> OrderReader.once(state).find(Samples.orderId(key)))
        .orElseThrow();
  }

  private Optional<OrderProgress> live(String key) {
    return rows.reader().newest(state -> new OrderProgressReader(state).live(callId(key)));
  }

  private OrderProgress order(String key) {
    return rows.reader()
        .newest(state -> new OrderProgressReader(state).find(callId(key)))
        .orElseThrow();
  }

  private OrderProgress fromRows(String key) {
    return rows.reader()
        .newest(state -> new OrderProgressReader(state.uncached()).find(callId(key)))
        .orElseThrow();
  }

  private static CallId callId(String key) {
    return DerivedIds.callIdOf(Samples.orderId(key)).orElseThrow();
  }

  private Payload ask(Viewer viewer) {
    Query<?> query = new OrderQuery.GetOrder(Samples.orderId("a"), viewer);
    return rows.reader().answer(Payload.of(Json.bytes(query))).answer();
  }
}
