package grapevine.ordering.kitchens;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.Json;
import grapevine.common.kitchen.KitchenPresence;
import grapevine.ordering.Operation;
import grapevine.ordering.orders.OrderTransition;
import grapevine.ordering.restaurants.OutagePolicy;
import grapevine.ordering.restaurants.RestaurantEdit;
import grapevine.ordering.restaurants.RestaurantEdit.SetAutoPause;
import grapevine.ordering.state.CommittedState;
import grapevine.protocol.Update;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** R31: an absent kitchen's owner is alerted, and its shop pauses until the kitchen is back. */
@NullMarked
class KitchenMonitorTest {
  private static final String SHOP = "chippy";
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
  void turning_the_pause_off_ends_it() throws Exception {
    pauseWithoutKitchen(true);
    runUntil(200);
    pauseWithoutKitchen(false);
    runUntil(1_000);
    assertThat(happened).containsExactly("125: NO_KITCHEN", "205: resumed");
  }

  @Test
  void two_expired_orders_in_a_row_pause_until_a_kitchen_connects_anew() throws Exception {
    pauseWithoutKitchen(true);
    isKitchenOn = true;
    expire(shop.place("first"));
    assertThat(happened).isEmpty();
    expire(shop.place("second"));
    runUntil(3_000);
    presence.arrived(SHOP, nowMillis());
    runUntil(4_000);
    assertThat(happened).containsExactly("1205: UNANSWERED", "3005: resumed");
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
