package grapevine.ordering.kitchens;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.Hash128;
import grapevine.common.Json;
import grapevine.common.kitchen.KitchenPresence;
import grapevine.common.release.FeatureLevel;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.Operation;
import grapevine.ordering.cluster.RaiseFeatureLevel;
import grapevine.ordering.orders.OrderTransition;
import grapevine.ordering.places.OpenDataMode;
import grapevine.ordering.places.Postcode;
import grapevine.ordering.restaurants.OutagePolicy;
import grapevine.ordering.restaurants.Restaurant;
import grapevine.ordering.restaurants.RestaurantEdit;
import grapevine.ordering.restaurants.RestaurantEdit.SetAutoPause;
import grapevine.ordering.restaurants.RestaurantProfile;
import grapevine.ordering.restaurants.SetCatalogue;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.webhooks.AddWebhook;
import grapevine.ordering.webhooks.EventType;
import grapevine.ordering.webhooks.Webhook;
import grapevine.protocol.CallId;
import grapevine.protocol.Update;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** R31: an absent kitchen's owner is alerted, and its shop pauses until the kitchen is back. */
@NullMarked
class KitchenMonitorTest {
  private static final String SHOP = DerivedIds.restaurantId(new Hash128(1, 2));
  private static final long START_MILLIS = 1_800_000_000_000L;

  private final InMemoryShop shop = new InMemoryShop(SHOP, this::nowMillis);
  private final KitchenPresence presence = new KitchenPresence();
  private final KitchenMonitor monitor = new KitchenMonitor(InMemoryShop.ME, presence);
  private final List<String> happened = new ArrayList<>();
  private int second;
  private boolean isKitchenOn;
  private boolean isMailDown;

  @Test
  void an_order_that_waits_70_seconds_without_a_kitchen_alerts_once() throws Exception {
    shop.place("first");
    runUntil(400);
    assertThat(happened).containsExactly("70: alert");
  }

  @Test
  void an_order_that_a_present_kitchen_leaves_waiting_alerts_nobody() throws Exception {
    isKitchenOn = true;
    shop.place("first");
    runUntil(400);
    assertThat(happened).isEmpty();
  }

  @Test
  void one_alert_stands_for_all_that_wait_and_the_next_follows_after_30_seconds() throws Exception {
    for (int i = 1; i <= 5; i++) {
      shop.place("order " + i);
      runUntil(5 * i);
    }
    runUntil(400);
    assertThat(happened).containsExactly("70: alert", "100: alert");
  }

  @Test
  void each_restaurant_gets_an_alert_that_names_one_of_its_own_orders() throws Exception {
    List<KitchenMonitor.Alert> expected = new ArrayList<>();
    for (String restaurant : List.of(SHOP, "other", "third")) {
      shop.place("older at " + restaurant, restaurant);
      second++;
      expected.add(new KitchenMonitor.Alert(restaurant, shop.place(restaurant, restaurant)));
    }
    runUntil(60);
    second = 80;

    assertThat(monitor.look(shop.committed(), List.of(InMemoryShop.ME), nowMillis()).alerts())
        .containsExactlyInAnyOrderElementsOf(expected);
  }

  @Test
  void of_a_restaurants_waiting_orders_only_one_is_read() throws Exception {
    for (int i = 0; i < 100; i++) {
      shop.place("order " + i);
    }
    runUntil(60);
    second = 80;
    List<CallId> read = new ArrayList<>();

    KitchenMonitor.Findings findings =
        monitor.look(shop.written(read::add), List.of(InMemoryShop.ME), nowMillis());

    assertThat(findings.alerts()).hasSize(1);
    assertThat(read).hasSize(1);
  }

  @Test
  void an_alert_that_failed_is_tried_again() throws Exception {
    isMailDown = true;
    shop.place("first");
    runUntil(80);
    isMailDown = false;
    runUntil(400);
    assertThat(happened).containsExactly("70: alert", "100: alert");
  }

  @Test
  void a_shop_pauses_after_two_minutes_of_absence_and_resumes_with_its_kitchen() throws Exception {
    pauseWithoutKitchen(true);
    isKitchenOn = true;
    runUntil(300);
    isKitchenOn = false;
    runUntil(3_000);
    isKitchenOn = true;
    runUntil(4_000);
    assertThat(happened).containsExactly("420: NO_KITCHEN", "3005: resumed");
  }

  @Test
  void a_new_restaurant_of_a_real_shop_pauses_although_its_owner_has_chosen_nothing()
      throws Exception {
    becomeShop(FeatureLevel.PAUSE_BY_DEFAULT, false);
    runUntil(1_000);
    openRestaurant();
    runUntil(2_000);
    isKitchenOn = true;
    runUntil(3_000);
    assertThat(happened).containsExactly("1125: NO_KITCHEN", "2005: resumed");
    assertThat(OutagePolicy.of(SHOP, shop.committed()).pauseWithoutKitchen()).isTrue();
  }

  @Test
  void a_restaurant_whose_owner_has_chosen_not_to_pause_stays_open() throws Exception {
    becomeShop(FeatureLevel.PAUSE_BY_DEFAULT, false);
    openRestaurant();
    pauseWithoutKitchen(false);
    runUntil(1_000);
    assertThat(happened).isEmpty();
  }

  @Test
  void a_restaurant_of_the_demo_does_not_pause() throws Exception {
    becomeShop(FeatureLevel.PAUSE_BY_DEFAULT, true);
    openRestaurant();
    runUntil(1_000);
    assertThat(happened).isEmpty();
  }

  @Test
  void an_existing_restaurant_begins_to_pause_when_the_upgrade_is_finished() throws Exception {
    becomeShop(FeatureLevel.FLOOR, false);
    openRestaurant();
    runUntil(1_000);
    shop.force(new RaiseFeatureLevel(FeatureLevel.PAUSE_BY_DEFAULT));
    runUntil(2_000);
    assertThat(happened).containsExactly("1125: NO_KITCHEN");
  }

  @Test
  void a_webhook_for_new_orders_ends_the_pause_of_a_restaurant_whose_owner_has_not_chosen()
      throws Exception {
    becomeShop(FeatureLevel.PAUSE_BY_DEFAULT, false);
    openRestaurant();
    addWebhook(null, EventType.PLACED);
    addWebhook(SHOP, EventType.COMPLETED);
    runUntil(1_000);
    addWebhook(SHOP, EventType.PLACED);
    runUntil(2_000);
    assertThat(happened).containsExactly("125: NO_KITCHEN", "1005: resumed");
  }

  private void addWebhook(@Nullable String restaurantId, EventType type) {
    String id = Webhook.idOf(Hash128.of(shop.nextForcedCall()));
    shop.force(
        new AddWebhook(
            id, restaurantId, null, "https://till.example/", List.of(type), "c", nowMillis()));
  }

  private void becomeShop(int level, boolean isDemo) {
    shop.force(new RaiseFeatureLevel(level));
    shop.force(new SetCatalogue(1, isDemo, OpenDataMode.OFFLINE));
  }

  @Test
  void turning_the_pause_off_ends_it() throws Exception {
    pauseWithoutKitchen(true);
    runUntil(200);
    pauseWithoutKitchen(false);
    runUntil(1_000);
    assertThat(happened).containsExactly("125: NO_KITCHEN", "205: resumed");
  }

  @Test
  void two_expired_orders_in_a_row_pause_even_if_a_kitchen_connects_anew() throws Exception {
    pauseWithoutKitchen(true);
    isKitchenOn = true;
    expire(shop.place("first"));
    assertThat(happened).isEmpty();
    expire(shop.place("second"));
    runUntil(3_000);
    presence.seen(SHOP, nowMillis());
    runUntil(4_000);
    assertThat(happened).containsExactly("1205: UNANSWERED");
  }

  @Test
  void a_kitchen_that_returns_after_two_expired_orders_has_to_resume_by_hand() throws Exception {
    pauseWithoutKitchen(true);
    String first = shop.place("first");
    String second = shop.place("second");
    expire(first);
    expire(second);

    isKitchenOn = true;
    runUntil(3_000);

    assertThat(happened)
        .noneMatch(it -> it.contains("resumed"))
        .last()
        .asString()
        .endsWith("UNANSWERED");
  }

  @Test
  void an_answer_between_two_expired_orders_keeps_the_shop_open() throws Exception {
    pauseWithoutKitchen(true);
    isKitchenOn = true;
    expire(shop.place("first"));
    shop.move(shop.place("second"), OrderTransition.RESTAURANT_REJECTS);
    runUntil(second + 5);
    expire(shop.place("third"));
    runUntil(3_000);
    assertThat(happened).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void a_shop_that_loses_an_order_is_named_until_its_owner_chooses_either_way(boolean isPausing)
      throws Exception {
    openRestaurant();
    shop.move(shop.place("answered"), OrderTransition.RESTAURANT_REJECTS);
    String waiting = shop.place("unseen");
    assertThat(losingOrders(false)).isEmpty();

    expire(waiting);
    shop.move(shop.place("answered later"), OrderTransition.RESTAURANT_REJECTS);
    assertThat(losingOrders(false)).containsExactly("The Chippy");

    pauseWithoutKitchen(isPausing);
    assertThat(losingOrders(true)).isEmpty();
  }

  @Test
  void an_order_that_expired_over_a_week_ago_counts_only_if_it_was_noticed() throws Exception {
    openRestaurant();
    expire(shop.place("unseen"));
    second += 8 * 24 * 3_600;

    assertThat(losingOrders(false)).isEmpty();
    assertThat(losingOrders(true)).containsExactly("The Chippy");
  }

  private List<String> losingOrders(boolean isKnown) throws CommittedState.Outdated {
    return KitchenMonitor.losingOrders(shop.committed(), nowMillis(), id -> isKnown).stream()
        .map(Restaurant::name)
        .toList();
  }

  private void openRestaurant() {
    shop.make(
        new RestaurantEdit.SetProfile(
            SHOP,
            new RestaurantProfile(
                "The Chippy",
                List.of("pies"),
                null,
                "1 High Street",
                "0191 1",
                new Postcode("DH1 3LE"),
                54.5,
                -1.5,
                true,
                false,
                3000,
                List.of(),
                20,
                List.of(),
                null,
                null,
                null),
            nowMillis()));
  }

  private void runUntil(int end) throws CommittedState.Outdated {
    while (second < end) {
      second += 5;
      if (isKitchenOn) {
        presence.seen(SHOP, nowMillis());
      }
      KitchenMonitor.Findings findings =
          monitor.look(shop.committed(), List.of(InMemoryShop.ME), nowMillis());
      for (KitchenMonitor.Alert alert : findings.alerts()) {
        happened.add(second + ": alert");
        if (!isMailDown) {
          monitor.alerted(alert.restaurantId());
        }
      }
      for (Update pause : findings.pauses()) {
        SetAutoPause made = (SetAutoPause) Json.readOwn(pause.operation().bytes(), Operation.class);
        happened.add(second + ": " + (made.reason() == null ? "resumed" : made.reason()));
        shop.apply(pause);
      }
    }
  }

  private void pauseWithoutKitchen(boolean isOn) {
    shop.make(new RestaurantEdit.SetOutagePolicy(SHOP, new OutagePolicy(isOn, false), nowMillis()));
  }

  private void expire(String order) throws CommittedState.Outdated {
    runUntil(second + 600);
    shop.move(order, OrderTransition.ORDER_EXPIRES);
  }

  private long nowMillis() {
    return START_MILLIS + second * 1_000L;
  }
}
