package grapevine.frontend.watch;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.Json;
import grapevine.ordering.Bounds;
import grapevine.ordering.GeoPoint;
import grapevine.ordering.Query;
import grapevine.ordering.deliveries.DeliveryQuery;
import grapevine.ordering.deliveries.OfferArea;
import grapevine.ordering.orders.KitchenFilter;
import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.OrderPage;
import grapevine.ordering.orders.OrderQuery;
import grapevine.ordering.orders.OrderTransition;
import grapevine.ordering.watch.WatchTarget;
import grapevine.protocol.MemberId;
import grapevine.protocol.Token;
import grapevine.protocol.VectorTimestamp;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RefreshRoundsTest {
  private static final Watch BOARD =
      Watch.changes(
          "board", new WatchTarget.KitchenBoard("r1", KitchenFilter.OPEN, WatchTarget.LIST_MAX));
  private static final OfferArea AREA = new OfferArea(Town.MIDDLE, 3_000, List.of());
  private static final Watch NEAR = Watch.nearest("near", AREA);
  private static final Watch CLAIMED =
      Watch.changes("own", new WatchTarget.ClaimedDeliveries("bob", 100, null));

  private static final List<OrderTransition> MOVES = List.of(OrderTransition.values());

  private final Town town = new Town();

  @Test
  void a_change_is_read_once_and_rendered_once_for_all_who_watch() {
    String id = place();
    List<Screen> screens = new ArrayList<>();
    for (int n = 0; n < 100; n++) {
      screens.add(town.open(BOARD, Watch.changes("one", new WatchTarget.OneOrder(id))));
      place();
    }
    town.settle();
    int queries = town.queries();
    int rendered = town.rendered();

    town.move(id, OrderTransition.RESTAURANT_ACCEPTS);
    town.settle();

    assertThat(town.queries()).isEqualTo(queries + 1);
    assertThat(town.rendered()).isEqualTo(rendered + 1);
    assertThat(screens)
        .allSatisfy(
            it -> assertThat(it.events()).containsExactly("list", "list", "order", "order"));
  }

  @Test
  void a_slow_reader_delays_nobody_and_skips_what_it_has_missed() {
    Screen slow = town.open(BOARD);
    Screen quick = town.open(BOARD);
    slow.stopReading();
    town.settle();
    String kept = place();
    town.settle();
    String done = place();
    town.settle();
    assertThat(quick.ids("board")).containsExactly(done, kept);
    town.move(done, OrderTransition.RESTAURANT_REJECTS);
    town.settle();
    assertThat(slow.events()).containsExactly("list");

    slow.catchUp();
    town.settle();

    assertThat(slow.events()).containsExactly("list", "order");
    assertThat(slow.ids("board")).containsExactly(kept);
  }

  @Test
  void a_client_is_not_shown_a_shared_list_that_is_older_than_what_it_has_seen() {
    Watch offers = Watch.changes("offers", new WatchTarget.Offers(10));
    String id = offer(Town.MIDDLE);
    town.open(offers);
    town.settle();
    town.loseAnnouncements();
    town.claim(id, "bob");

    Screen bob = town.open(offers);
    assertThat(bob.events()).isEmpty();
    town.settle();

    assertThat(bob.events()).containsExactly("list");
    assertThat(bob.ids("offers")).isEmpty();
  }

  @Test
  void a_token_that_nobody_covers_ends_its_own_stream_and_no_other() {
    Screen other = town.open(BOARD);
    town.settle();
    Token lost = new Token(VectorTimestamp.ZERO.with(new MemberId("dead", 1), 5), List.of(), 0);
    Screen stranded = town.open(lost, BOARD);

    String id = place();
    town.settle();

    assertThat(stranded.isClosed()).isTrue();
    assertThat(stranded.events()).isEmpty();
    assertThat(other.ids("board")).containsExactly(id);
  }

  @Test
  void a_change_whose_announcement_was_lost_comes_with_the_next_check() {
    Screen screen = town.open(BOARD);
    town.settle();
    town.loseAnnouncements();
    String id = place();
    town.settle();
    assertThat(screen.ids("board")).isEmpty();

    town.passElevenSeconds();
    town.settle();

    assertThat(screen.ids("board")).containsExactly(id);
  }

  @Test
  void a_list_too_long_for_one_answer_arrives_whole_and_is_not_kept_afterwards() {
    for (int n = 0; n <= WatchTarget.LIST_MAX; n++) {
      town.place("r1", null, "é".repeat(Bounds.NOTE_CHARS));
    }
    Screen first = town.open(BOARD);
    town.settle();
    assertThat(town.queries()).isGreaterThan(1);
    assertThat(first.ids("board")).hasSize(WatchTarget.LIST_MAX).doesNotHaveDuplicates();
    assertThat(first.hasMore("board")).isTrue();
    assertThat(town.bytesHeld()).isLessThan((long) WatchTarget.LIST_MAX * Bounds.NOTE_CHARS);

    Screen second = town.open(BOARD);
    town.settle();
    assertThat(second.list("board")).isEqualTo(first.list("board"));
    assertThat(first.events()).containsExactly("list");

    town.move(first.ids("board").get(0), OrderTransition.RESTAURANT_REJECTS);
    town.settle();
    assertThat(first.events()).containsExactly("list", "gone", "order", "more");
    assertThat(first.hasMore("board")).isFalse();
  }

  @Test
  @Tag("slow")
  void kitchens_with_long_lists_do_not_keep_a_customer_waiting() {
    List<String> kitchens = List.of("r1", "r2", "r3", "r4", "r5", "r6", "r7", "r8", "r9");
    for (String kitchen : kitchens) {
      for (int n = 0; n < WatchTarget.LIST_MAX; n++) {
        town.place(kitchen, null, null);
      }
      town.open(
          Watch.changes(
              "board",
              new WatchTarget.KitchenBoard(kitchen, KitchenFilter.OPEN, WatchTarget.LIST_MAX)));
    }
    String id = place();
    Screen customer = town.open(Watch.changes("one", new WatchTarget.OneOrder(id)));
    town.settle();

    town.move(id, OrderTransition.RESTAURANT_ACCEPTS);
    town.round();

    assertThat(customer.events()).containsExactly("list", "order");
  }

  @Test
  void a_courier_sees_the_nearest_first_and_nothing_from_other_towns() {
    String far = offer(Town.MIDDLE.movedBy(2_900, 45));
    String near = offer(Town.MIDDLE.movedBy(400, 225));
    offer(Town.MIDDLE.movedBy(3_100, 90));
    offer(new GeoPoint(50.37, -4.14));

    Screen screen = town.open(NEAR);
    town.settle();

    assertThat(screen.ids("near")).containsExactly(near, far);
    assertThat(screen.list("near").get(0).path("distanceMetres").asInt()).isBetween(399, 401);
  }

  /** Slow readers and newcomers included. */
  @ParameterizedTest
  @ValueSource(longs = 1)
  void every_screen_ends_up_as_a_get_shows_it(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    List<Screen> screens = new ArrayList<>(List.of(town.open(BOARD, NEAR, CLAIMED)));
    List<String> orders = new ArrayList<>(List.of(place()));
    for (int step = 0; step < 600; step++) {
      String id = orders.get(random.nextInt(orders.size()));
      Screen screen = screens.get(random.nextInt(screens.size()));
      switch (random.nextInt(12)) {
        case 0, 1, 2, 3 ->
            orders.add(offer(Town.MIDDLE.movedBy(700 * random.nextInt(6), 90 * random.nextInt(4))));
        case 4, 5 -> town.move(id, MOVES.get(random.nextInt(MOVES.size())));
        case 6 -> town.claim(id, random.nextBoolean() ? "bob" : null);
        case 7 -> screen.stopReading();
        case 8 -> screen.catchUp();
        case 9 -> screens.add(step % 4 == 0 ? town.open(CLAIMED, NEAR, BOARD) : screen);
        default -> town.round();
      }
    }
    screens.forEach(Screen::catchUp);
    town.settle();

    long now = Town.NOW + 10_000;
    OrderPage near =
        town.ask(
                new DeliveryQuery.ListOffersNear(AREA, Watch.OFFERS_MAX, null, now),
                DeliveryQuery.FoundOffers.class)
            .page();
    String board =
        all(cursor -> new OrderQuery.ListKitchenOrders("r1", Town.OPERATOR, true, 100, cursor));
    String own = all(cursor -> new DeliveryQuery.ListClaimed("bob", 100, cursor));
    for (Screen screen : new LinkedHashSet<>(screens)) {
      assertThat(screen.ids("near")).isEqualTo(near.items().stream().map(Order::id).toList());
      assertThat(screen.hasMore("near")).isEqualTo(near.nextCursor() != null);
      assertThat(Json.text(screen.list("board"))).isEqualTo(board);
      assertThat(Json.text(screen.list("own"))).isEqualTo(own);
    }
  }

  @ParameterizedTest
  @Tag("long")
  @ValueSource(longs = {2, 3, 4, 5})
  void every_screen_ends_up_as_a_get_shows_it_with_more_seeds(long seed) {
    every_screen_ends_up_as_a_get_shows_it(seed);
  }

  @Test
  void the_pages_of_an_area_have_each_offer_once_and_the_nearest_first() {
    List<String> nearestFirst = new ArrayList<>();
    for (int n = 0; n < 20; n++) {
      nearestFirst.add(offer(Town.MIDDLE.movedBy(500 * (n / 4), 10)));
    }
    List<String> shown = new ArrayList<>();
    String cursor = null;
    do {
      DeliveryQuery.ListOffersNear query =
          new DeliveryQuery.ListOffersNear(AREA, 3, cursor, Town.NOW);
      OrderPage page = town.ask(query, DeliveryQuery.FoundOffers.class).page();
      page.items().forEach(order -> shown.add(order.id()));
      cursor = page.nextCursor();
    } while (cursor != null);
    assertThat(shown).isEqualTo(nearestFirst);
  }

  private String all(Function<String, Query<OrderQuery.FoundOrders>> pages) {
    List<Order> all = new ArrayList<>();
    String cursor = null;
    do {
      OrderPage page = town.ask(pages.apply(cursor), OrderQuery.FoundOrders.class).page();
      all.addAll(page.items());
      cursor = page.nextCursor();
    } while (cursor != null);
    return Json.text(all);
  }

  private String place() {
    return town.place("r1", Town.MIDDLE, null);
  }

  private String offer(GeoPoint pickUp) {
    String id = town.place("r1", pickUp, null);
    town.move(id, OrderTransition.RESTAURANT_ACCEPTS);
    return id;
  }
}
