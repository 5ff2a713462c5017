package grapevine.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import grapevine.ordering.FulfilmentType;
import grapevine.ordering.IndexKeys;
import grapevine.ordering.Query;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.accounts.Viewer;
import grapevine.ordering.deliveries.DeliveryQuery;
import grapevine.ordering.orders.ActorRole;
import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.OrderCommandKind;
import grapevine.ordering.orders.OrderQuery;
import grapevine.ordering.outbox.Action;
import grapevine.ordering.outbox.AttemptResult;
import grapevine.ordering.outbox.EndAction;
import grapevine.ordering.outbox.LeaseAction;
import grapevine.ordering.payments.CheckoutParameters;
import grapevine.ordering.payments.SyncPaymentWithOrder;
import grapevine.ordering.state.Fact;
import grapevine.ordering.state.ListCursor;
import grapevine.ordering.state.WorkListEntry;
import grapevine.ordering.state.WorkListRange;
import grapevine.protocol.CallId;
import grapevine.protocol.LogRecord;
import grapevine.protocol.Payload;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The lists of open work stay true through merges, restarts, earlier releases and damage. */
class OpenWorkTest {
  private static final Viewer OPERATOR = new Viewer("a-op", "a-op", Role.OPERATOR);

  @TempDir Path directory;
  @RegisterExtension private final OrderRows rows = new OrderRows(() -> directory);

  @BeforeEach
  void writeTablesAtOnce() {
    rows.reopenWritingEveryCommit();
  }

  @Test
  void a_cancelled_order_opens_again_when_the_kitchen_has_begun_meanwhile() {
    accepted("a");
    execute("cancel", 9, Samples.command("a", ActorRole.CUSTOMER, OrderCommandKind.CANCEL, 3_000));
    assertThat(board()).isEmpty();
    assertThat(offers()).isEmpty();
    rows.reopen();

    rows.command("a", OrderCommandKind.PREPARE, 3_000, null);
    rows.commit();

    assertThat(board()).containsExactly(id("a"));
    assertThat(offers()).containsExactly(id("a"));
  }

  /** R10. */
  @Test
  void a_smaller_variant_takes_back_what_the_other_did_to_another_order() {
    accepted("a");
    accepted("b");
    execute(
        "reused", 9, Samples.command("a", ActorRole.RESTAURANT, OrderCommandKind.CANCEL, 3_000));
    assertThat(board()).containsExactly(id("b"));

    execute(
        "reused", 8, Samples.command("b", ActorRole.RESTAURANT, OrderCommandKind.CANCEL, 3_000));

    assertThat(board()).containsExactly(id("a"));
    assertThat(offers()).containsExactly(id("a"));
  }

  @Test
  void an_order_finds_the_events_that_came_before_it_also_after_a_restart() {
    rows.command("a", OrderCommandKind.ACCEPT, 2_000, null);
    rows.commit();
    rows.reopen();

    rows.place("a", FulfilmentType.DELIVERY, 1_000);
    rows.commit();

    assertThat(offers()).containsExactly(id("a"));
  }

  @Test
  void an_order_finds_the_claim_that_came_before_it_also_after_the_lists_were_made_again() {
    rows.claim("a", "bob");
    rows.commit();
    Samples.change(directory, "DELETE FROM open_work_mark");
    rows.reopen();

    rows.place("a", FulfilmentType.DELIVERY, 1_000);
    rows.commit();

    assertThat(ids(new DeliveryQuery.ListClaimed("bob", 10, null))).containsExactly(id("a"));
  }

  @Test
  void a_start_reads_the_lists_and_not_the_orders() {
    accepted("a");
    Samples.change(directory, "DELETE FROM open_work");

    rows.reopen();

    assertThat(board()).isEmpty();
  }

  @Test
  void the_lists_are_made_again_when_an_earlier_release_has_written_the_tables() {
    accepted("done");
    accepted("open");
    Samples.change(directory, "CREATE TABLE old_lists AS SELECT * FROM open_work");
    Samples.change(directory, "CREATE TABLE old_mark AS SELECT * FROM open_work_mark");
    rows.command("done", OrderCommandKind.DELIVER, 3_000, null);
    accepted("new");
    rows.claim("new", "a-bob");
    rows.commit();
    Samples.change(directory, "DELETE FROM open_work");
    Samples.change(directory, "INSERT INTO open_work SELECT * FROM old_lists");
    Samples.change(directory, "REPLACE INTO open_work_mark SELECT * FROM old_mark");

    rows.reopen();

    assertThat(board()).containsExactlyInAnyOrder(id("open"), id("new"));
    assertThat(offers()).containsExactly(id("open"));
    assertThat(ids(new DeliveryQuery.ListClaimed("a-bob", 10, null))).containsExactly(id("new"));
  }

  @Test
  void a_damaged_entry_is_never_shown_and_the_scrub_has_the_lists_made_again() {
    accepted("a");
    Samples.change(directory, "UPDATE open_work SET entry = zeroblob(length(entry))");
    assertThatThrownBy(this::board).isInstanceOf(DamagedRecordException.class);

    scrubAndCommit();

    assertThat(board()).containsExactly(id("a"));
  }

  @Test
  void the_scrub_finds_an_entry_under_a_wrong_key() {
    accepted("a");
    Samples.change(directory, "UPDATE open_work SET at_millis = -at_millis - 1e12");
    assertThat(offers()).isEmpty();

    scrubAndCommit();

    assertThat(offers()).containsExactly(id("a"));
  }

  @Test
  void an_event_of_a_damaged_order_is_executed_and_listed_after_the_repair() {
    rows.place("a", FulfilmentType.DELIVERY, 1_000);
    rows.commit();
    LogRecord intact = rows.reader().operation(Samples.callId("a")).orElseThrow();
    Samples.change(
        directory,
        "UPDATE operation SET row = row || x'00' WHERE id = (SELECT max(id) FROM operation)");
    rows.command("a", OrderCommandKind.ACCEPT, 2_000, null);
    rows.commit();

    try (RowScrubber scrub = rows.database().newScrub()) {
      DamagedOperation damaged = scrub.next(10).operations().get(0);
      rows.database().repair(Samples.repair(scrub, damaged, intact).orElseThrow());
    }
    rows.commit();

    assertThat(offers()).containsExactly(id("a"));
  }

  @Test
  void an_action_stands_in_the_list_of_its_state_until_it_ends() {
    openBook("a");
    assertThat(times(IndexKeys.ofWantedActions())).containsExactly(1_000L);

    rows.force("take", new LeaseAction("pay-" + id("a"), 0, "rm1", 61_000));
    rows.commit();
    rows.reopen();
    assertThat(times(IndexKeys.ofWantedActions())).doesNotContain(1_000L);
    assertThat(times(IndexKeys.ofTakenActions())).containsExactly(61_000L);

    rows.force("end", new EndAction("pay-" + id("a"), 1, AttemptResult.done(null), 2_000));
    rows.commit();
    assertThat(times(IndexKeys.ofWantedActions())).isEmpty();
    assertThat(times(IndexKeys.ofTakenActions())).isEmpty();
  }

  @Test
  void the_lists_of_facts_are_made_again_too() {
    openBook("a");
    openBook("b");
    rows.force("take", new LeaseAction("pay-" + id("b"), 0, "rm1", 61_000));
    rows.commit();
    Samples.change(directory, "DELETE FROM open_work");
    Samples.change(directory, "DELETE FROM open_work_mark");

    rows.reopen();

    assertThat(times(IndexKeys.ofWantedActions())).containsExactly(1_000L);
    assertThat(times(IndexKeys.ofTakenActions())).containsExactly(61_000L);
  }

  @Test
  void a_damaged_fact_is_listed_after_its_repair() {
    openBook("a");
    CallId action = Fact.callId(Action.key("pay-" + id("a")));
    LogRecord intact = rows.reader().operation(action).orElseThrow();
    Samples.change(
        directory,
        "UPDATE operation SET row = row || x'00' WHERE call_high = "
            + OperationTable.column(action.high()));
    Samples.change(directory, "DELETE FROM open_work_mark");
    rows.reopen();
    assertThat(times(IndexKeys.ofWantedActions())).isEmpty();

    try (RowScrubber scrub = rows.database().newScrub()) {
      DamagedOperation damaged = scrub.next(10).operations().get(0);
      rows.database().repair(Samples.repair(scrub, damaged, intact).orElseThrow());
    }
    rows.commit();

    assertThat(times(IndexKeys.ofWantedActions())).containsExactly(1_000L);
  }

  private void openBook(String key) {
    CheckoutParameters checkout =
        new CheckoutParameters(id(key), "", 900, "Soup", "https://shop.invalid/", 9_000, 0);
    rows.force(
        "follow", new SyncPaymentWithOrder(OrderRows.RESTAURANT, checkout, null, 0, null, 1_000));
    rows.commit();
  }

  /** Of the next hour. */
  private List<Long> times(long list) {
    WorkListRange range = new WorkListRange(list, ListCursor.endOf(0), 3_600_000, false);
    return rows.reader().newest(state -> state.listed(range, 10)).stream()
        .map(WorkListEntry::atMillis)
        .toList();
  }

  private void scrubAndCommit() {
    try (RowScrubber scrub = rows.database().newScrub()) {
      scrub.next(10);
    }
    rows.commit();
  }

  private void accepted(String key) {
    rows.place(key, FulfilmentType.DELIVERY, 1_000);
    rows.command(key, OrderCommandKind.ACCEPT, 2_000, null);
    rows.commit();
  }

  /** The higher Lamport timestamp comes first, as the first record of another member. */
  private void execute(String key, long lamport, Payload operation) {
    rows.commit(Samples.record(Samples.OTHER, 10 - lamport, key, lamport, operation));
  }

  private List<String> board() {
    return ids(new OrderQuery.ListKitchenOrders(OrderRows.RESTAURANT, OPERATOR, true, 10, null));
  }

  private List<String> offers() {
    return ids(new DeliveryQuery.ListOffers(null, 10, null, 5_000, null));
  }

  private List<String> ids(Query<OrderQuery.FoundOrders> query) {
    return rows.found(query).page().items().stream().map(Order::id).toList();
  }

  private static String id(String key) {
    return Samples.orderId(key);
  }
}
