package grapevine.database;

import static grapevine.database.Samples.CUSTOMER;
import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.Json;
import grapevine.ordering.Query;
import grapevine.ordering.ReadWatched;
import grapevine.ordering.Service;
import grapevine.ordering.accounts.AccountQuery;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.accounts.Viewer;
import grapevine.ordering.answer.RestaurantMemory;
import grapevine.ordering.cluster.Settings;
import grapevine.ordering.orders.OrderCommandKind;
import grapevine.ordering.orders.OrderQuery;
import grapevine.ordering.places.PlaceQuery;
import grapevine.ordering.restaurants.RestaurantQuery;
import grapevine.protocol.LogRecord;
import grapevine.protocol.Payload;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Answers from memory are those that the rows would give (R5, R7). */
class OrderMemoryTest {
  private static final int SEEDS = 40;
  private static final int RECORDS = 30;

  /** More than are remembered. */
  private static final int VIEWERS = 5_000;

  @TempDir Path directory;
  @RegisterExtension private final OrderRows rows = new OrderRows(() -> directory);

  /** Some of the records are variants of the same call, of which one replaces the other (R10). */
  @Test
  void a_changed_order_is_never_answered_from_memory() {
    requireSameAsRead(List.of(OrderQuery.GetOrder.class, ReadWatched.class));
  }

  @Test
  void a_changed_owner_account_setting_or_postcode_is_never_answered_from_memory() {
    requireSameAsRead(
        List.of(
            AccountQuery.GetOwner.class,
            AccountQuery.GetSession.class,
            AccountQuery.FindAccount.class,
            RestaurantQuery.GetDrivers.class,
            Settings.GetSettings.class,
            PlaceQuery.GetPostcode.class));
  }

  private static void requireSameAsRead(List<Class<?>> kinds) {
    List<OneReplica.Look> looks =
        Looks.all().stream()
            .filter(query -> kinds.contains(query.getClass()))
            .map(OneReplica.Look::of)
            .toList();
    for (long seed = 1; seed <= SEEDS; seed++) {
      List<LogRecord> records = new GeneratedRecords(new SplittableRandom(seed)).some(RECORDS);
      OneReplica reading = new OneReplica();
      OneReplica remembering = new OneReplica(new RestaurantMemory());
      for (LogRecord record : records) {
        reading.execute(record);
        remembering.execute(record);
        assertThat(remembering.answers(looks))
            .as("seed %d after %s of %s", seed, record, records)
            .isEqualTo(reading.answers(looks));
      }
    }
  }

  @Test
  void an_unchanged_order_is_answered_from_memory() {
    rows.place("a", Service.DELIVERY, 1_000);
    rows.commit();
    Payload first = ask(Viewer.guest(CUSTOMER));
    rows.place("b", Service.DELIVERY, 1_000);
    rows.commit();
    assertThat(ask(Viewer.guest(CUSTOMER))).isSameAs(first);
    rows.command("a", OrderCommandKind.ACCEPT, 2_000, 50_000L);
    assertThat(ask(Viewer.guest(CUSTOMER))).as("not committed").isEqualTo(first);
    rows.commit();
    assertThat(ask(Viewer.guest(CUSTOMER)).toString()).contains("ACCEPTED");
  }

  @Test
  void only_an_answer_that_still_holds_is_recalled() {
    Payload query = Payload.of(Json.bytes(new OrderQuery.GetOrder(Samples.orderId("a"), CUSTOMER)));
    rows.place("a", Service.DELIVERY, 1_000);
    rows.commit();
    assertThat(rows.reader().recall(query)).as("never read").isEmpty();

    var read = rows.reader().answer(query);
    assertThat(rows.reader().recall(query)).contains(read);

    rows.command("a", OrderCommandKind.ACCEPT, 2_000, 50_000L);
    rows.commit();
    assertThat(rows.reader().recall(query)).as("changed").isEmpty();
  }

  @Test
  void the_memory_forgets_the_answers_that_were_not_asked_for_longest() {
    rows.place("a", Service.DELIVERY, 1_000);
    rows.commit();
    Payload first = ask(Viewer.guest(CUSTOMER));
    Payload last = first;
    for (int i = 0; i < VIEWERS; i++) {
      last = ask(new Viewer("a-" + i, "a-" + i, Role.OPERATOR));
    }
    assertThat(ask(new Viewer("a-" + (VIEWERS - 1), "a-" + (VIEWERS - 1), Role.OPERATOR)))
        .isSameAs(last);
    assertThat(ask(Viewer.guest(CUSTOMER))).isEqualTo(first).isNotSameAs(first);
  }

  private Payload ask(Viewer viewer) {
    Query<?> query = new OrderQuery.GetOrder(Samples.orderId("a"), viewer);
    return rows.reader().answer(Payload.of(Json.bytes(query))).answer();
  }
}
