package grapevine.database;

import static grapevine.database.Samples.CUSTOMER;
import static org.assertj.core.api.Assertions.assertThat;

import grapevine.ordering.Answer;
import grapevine.ordering.FulfilmentType;
import grapevine.ordering.IndexEntry;
import grapevine.ordering.IndexKeys;
import grapevine.ordering.OperationKind;
import grapevine.ordering.Query;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.accounts.Viewer;
import grapevine.ordering.deliveries.DeliveryQuery;
import grapevine.ordering.orders.ActorRole;
import grapevine.ordering.orders.OpenOrderLists;
import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.OrderCommand;
import grapevine.ordering.orders.OrderCommandKind;
import grapevine.ordering.orders.OrderPage;
import grapevine.ordering.orders.OrderQuery;
import grapevine.ordering.orders.OrderStorageSchema;
import grapevine.ordering.orders.OrderTiming;
import grapevine.ordering.state.Fact;
import grapevine.protocol.LogRecord;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** What those who cook and carry are shown to do. */
class WorkAnswersTest {
  private static final Viewer OWNER = new Viewer("a-owner", "a-owner", Role.RESTAURANT);
  private static final Viewer OPERATOR = new Viewer("a-op", "a-op", Role.OPERATOR);

  @TempDir Path directory;
  @RegisterExtension private final OrderRows rows = new OrderRows(() -> directory);

  @Test
  void a_restaurant_sees_its_orders_newest_first_and_those_that_are_over_when_asked() {
    rows.giveRestaurant("a-owner");
    rows.place("old", FulfilmentType.COLLECTION, 1_000);
    rows.place("rejected", FulfilmentType.DELIVERY, 2_000);
    rows.place("new", FulfilmentType.DELIVERY, 3_000);
    rows.command("rejected", OrderCommandKind.REJECT, 2_500, null);
    rows.claim("new", "a-bob");
    rows.commit();
    assertThat(inbox(OWNER, true, 10, null).items())
        .extracting(Order::id)
        .containsExactly(id("new"), id("old"));
    assertThat(inbox(OWNER, true, 10, null).items().get(0).courier()).isEqualTo("a-bob");
    assertThat(inbox(OPERATOR, false, 10, null).items())
        .extracting(Order::id)
        .containsExactly(id("new"), id("rejected"), id("old"));
  }

  @Test
  void only_its_owner_and_operators_see_a_restaurants_orders() {
    rows.place("a", FulfilmentType.DELIVERY, 1_000);
    rows.commit();
    assertThat(isRefused(OWNER)).as("before it was given").isTrue();
    rows.giveRestaurant("a-owner");
    rows.commit();
    assertThat(isRefused(OWNER)).isFalse();
    assertThat(isRefused(OPERATOR)).isFalse();
    assertThat(isRefused(Viewer.guest(CUSTOMER))).isTrue();
    assertThat(isRefused(new Viewer("a-owner", "a-owner", Role.COURIER))).isTrue();
    assertThat(isRefused(new Viewer("a-rival", "a-rival", Role.RESTAURANT))).isTrue();
  }

  /** Few are open among many that are over. */
  @Test
  void finished_orders_bury_no_open_one_and_leave_no_page_short() {
    int all = 430;
    List<String> open = new ArrayList<>();
    for (int n = 1; n <= all; n++) {
      rows.place("k" + n, FulfilmentType.DELIVERY, 1_000 + n / 5);
      if (n % 60 == 1) {
        open.add(id("k" + n));
      } else {
        rows.command("k" + n, OrderCommandKind.REJECT, 2_000 + n, null);
      }
    }
    rows.commit();
    OrderPage first = inbox(OPERATOR, true, 100, null);
    assertThat(ids(first)).containsExactlyInAnyOrderElementsOf(open);
    assertThat(first.nextCursor()).isNull();
    assertThat(inbox(OPERATOR, true, 2, null).items()).hasSize(2);
    assertThat(allIds(cursor -> inbox(OPERATOR, true, 100, cursor)))
        .containsExactlyInAnyOrderElementsOf(open);
    assertThat(allIds(cursor -> inbox(OPERATOR, true, 2, cursor)))
        .containsExactlyInAnyOrderElementsOf(open);
    assertThat(allIds(cursor -> inbox(OPERATOR, false, 7, cursor))).hasSize(all);
  }

  @Test
  void orders_for_later_are_listed_apart_until_they_are_due() {
    long hour = 3_600_000;
    rows.place("now", FulfilmentType.DELIVERY, hour);
    placeForLater("soon", 10 * hour);
    placeForLater("next", 20 * hour);
    placeForLater("last", 30 * hour);
    rows.commit();
    assertThat(ids(open(2 * hour))).containsExactly(id("now"));
    assertThat(ids(later(2 * hour, 10, null))).containsExactly(id("soon"), id("next"), id("last"));
    assertThat(allIds(cursor -> later(2 * hour, 1, cursor)))
        .containsExactly(id("soon"), id("next"), id("last"));
    assertThat(ids(open(20 * hour))).containsExactly(id("next"), id("soon"), id("now"));
    assertThat(ids(later(20 * hour, 10, null))).containsExactly(id("last"));
  }

  @Test
  void couriers_see_an_order_for_later_when_it_is_due_even_if_it_was_accepted_long_before() {
    long day = 86_400_000;
    placeForLater("party", 9 * day);
    rows.make(
        "accept",
        new OrderCommand(
            id("party"),
            CUSTOMER,
            ActorRole.RESTAURANT,
            OrderCommandKind.ACCEPT,
            null,
            day,
            null,
            9 * day,
            null,
            null));
    rows.commit();
    for (String restaurant : new String[] {null, OrderRows.RESTAURANT}) {
      assertThat(offers(restaurant, 10, null, 2 * day).items()).isEmpty();
      assertThat(ids(offers(restaurant, 10, null, 9 * day))).containsExactly(id("party"));
    }
  }

  private void placeForLater(String key, long dueAtMillis) {
    OrderTiming timing = new OrderTiming(20, 10, dueAtMillis + 2_400_000, dueAtMillis);
    rows.make(key, Samples.order(key, FulfilmentType.DELIVERY, 1_000, 900, timing));
  }

  private OrderPage open(long atMillis) {
    return page(
        new OrderQuery.ListKitchenOrders(
            OrderRows.RESTAURANT, OPERATOR, true, 10, null, null, atMillis));
  }

  private OrderPage later(long atMillis, int limit, String cursor) {
    return page(
        new OrderQuery.ListKitchenOrders(
            OrderRows.RESTAURANT, OPERATOR, true, limit, cursor, true, atMillis));
  }

  private static List<String> ids(OrderPage page) {
    return page.items().stream().map(Order::id).toList();
  }

  @Test
  void couriers_are_offered_what_is_cooked_and_nobody_has() {
    for (String key : List.of("placed", "accepted", "ready", "claimed", "gone")) {
      rows.place(key, FulfilmentType.DELIVERY, 1_000);
    }
    rows.place("collected", FulfilmentType.COLLECTION, 1_000);
    long at = 2_000;
    for (String key : List.of("accepted", "ready", "claimed", "gone", "collected")) {
      rows.command(key, OrderCommandKind.ACCEPT, at++, null);
    }
    rows.command("ready", OrderCommandKind.READY, 3_000, null);
    rows.command("gone", OrderCommandKind.PICK_UP, 3_000, null);
    rows.claim("claimed", "a-bob");
    rows.commit();
    for (String restaurant : new String[] {null, OrderRows.RESTAURANT}) {
      assertThat(offers(restaurant, 10, null, 5_000).items())
          .extracting(Order::id)
          .containsExactlyInAnyOrder(id("ready"), id("accepted"));
      assertThat(allIds(cursor -> offers(restaurant, 1, cursor, 5_000)))
          .containsExactlyInAnyOrder(id("ready"), id("accepted"));
    }
    assertThat(offers("r2", 10, null, 5_000).items()).isEmpty();
    assertThat(offers(null, 10, null, 5_000).items()).extracting(Order::id).startsWith(id("ready"));

    rows.release("claimed", "a-bob");
    rows.commit();
    assertThat(offers(null, 10, null, 5_000).items()).hasSize(3);
  }

  @Test
  void an_offer_does_not_tell_where_exactly_it_goes() {
    rows.place("a", FulfilmentType.DELIVERY, 1_000);
    rows.command("a", OrderCommandKind.ACCEPT, 2_000, null);
    rows.commit();
    Order offer = offers(null, 10, null, 5_000).items().get(0);
    assertThat(offer.deliverTo()).isNull();
    assertThat(offer.note()).isNull();
    assertThat(offer.restaurantName()).isNotBlank();
  }

  @Test
  void what_was_accepted_twice_is_offered_once() {
    rows.place("a", FulfilmentType.DELIVERY, 1_000);
    rows.command("a", OrderCommandKind.ACCEPT, 2_000, null);
    rows.command("a", OrderCommandKind.ACCEPT, 2_001, null);
    rows.commit();
    assertThat(allIds(cursor -> offers(null, 1, cursor, 5_000))).containsExactly(id("a"));
  }

  @Test
  void what_was_accepted_more_than_a_day_ago_is_offered_no_more() {
    rows.place("a", FulfilmentType.DELIVERY, 1_000);
    rows.command("a", OrderCommandKind.ACCEPT, 2_000, null);
    rows.commit();
    long day = OpenOrderLists.OFFERED_MILLIS;
    assertThat(offers(null, 10, null, 2_000 + day).items()).hasSize(1);
    assertThat(offers(null, 10, null, 2_001 + day).items()).isEmpty();
    assertThat(offers(OrderRows.RESTAURANT, 10, null, 1_001 + day).items()).isEmpty();
  }

  @Test
  void a_courier_sees_what_he_has_and_has_not_finished() {
    for (String key : List.of("mine", "done", "released", "bobs")) {
      rows.place(key, FulfilmentType.DELIVERY, 1_000);
    }
    rows.claim("mine", "a-eve");
    rows.claim("done", "a-eve");
    rows.claim("released", "a-eve");
    rows.claim("bobs", "a-bob");
    rows.commit();
    rows.command("done", OrderCommandKind.DELIVER, 3_000, null);
    rows.release("released", "a-eve");
    rows.commit();
    assertThat(claimed("a-eve").items()).extracting(Order::id).containsExactly(id("mine"));
    assertThat(claimed("a-eve").items().get(0).courier()).isEqualTo("a-eve");
    rows.claim("released", "a-bob");
    rows.commit();
    assertThat(claimed("a-bob").items())
        .extracting(Order::id)
        .containsExactly(id("released"), id("bobs"));
    assertThat(claimed("a-eve").items()).hasSize(1);
    assertThat(claimed("a-nobody").items()).isEmpty();
  }

  /** Or a peer could not mend it. */
  @Test
  void a_claim_is_filed_alike_by_whom_it_is_decided_and_by_whom_it_is_told() {
    rows.place("a", FulfilmentType.DELIVERY, 1_000);
    rows.claim("a", "a-bob");
    rows.commit();
    LogRecord told =
        rows.reader().operation(Fact.callId(OrderStorageSchema.claimKey(id("a")))).orElseThrow();
    assertThat(IndexEntry.of(told))
        .isEqualTo(new IndexEntry(OperationKind.FACT, null, IndexKeys.ofCourier("a-bob"), 1));
    rows.release("a", "a-bob");
    rows.commit();
    told = rows.reader().operation(Fact.callId(OrderStorageSchema.claimKey(id("a")))).orElseThrow();
    assertThat(IndexEntry.of(told)).isEqualTo(new IndexEntry(OperationKind.FACT, null, null, 2));
  }

  @Test
  void a_cursor_of_no_list_is_refused() {
    assertThat(rows.answer(new DeliveryQuery.ListOffers(null, 5, "x", 0, null)))
        .isInstanceOf(Answer.Invalid.class);
  }

  private boolean isRefused(Viewer viewer) {
    Query<?> query = new OrderQuery.ListKitchenOrders(OrderRows.RESTAURANT, viewer, true, 5, null);
    return rows.answer(query) instanceof Answer.Invalid refused
        && refused.code().equals("NOT_ALLOWED");
  }

  private OrderPage inbox(Viewer viewer, boolean openOnly, int limit, String cursor) {
    return page(
        new OrderQuery.ListKitchenOrders(OrderRows.RESTAURANT, viewer, openOnly, limit, cursor));
  }

  private OrderPage offers(String restaurantId, int limit, String cursor, long atMillis) {
    return page(new DeliveryQuery.ListOffers(restaurantId, limit, cursor, atMillis, null));
  }

  private OrderPage claimed(String courier) {
    return page(new DeliveryQuery.ListClaimed(courier, 10, null));
  }

  private OrderPage page(Query<?> query) {
    return ((OrderQuery.FoundOrders) rows.answer(query)).page();
  }

  private static List<String> allIds(Function<String, OrderPage> pages) {
    List<String> ids = new ArrayList<>();
    String cursor = null;
    do {
      OrderPage page = pages.apply(cursor);
      page.items().forEach(order -> ids.add(order.id()));
      cursor = page.nextCursor();
    } while (cursor != null);
    return ids;
  }

  private static String id(String key) {
    return Samples.orderId(key);
  }
}
