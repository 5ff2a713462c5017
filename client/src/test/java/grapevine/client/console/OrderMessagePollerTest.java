package grapevine.client.console;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.client.json.ApiResponse;
import grapevine.client.json.Order;
import grapevine.client.json.Page;
import grapevine.client.json.UserMessage;
import grapevine.client.text.Screen;
import grapevine.common.region.Region;
import grapevine.common.time.TestClock;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class OrderMessagePollerTest {
  private final List<String> news = new ArrayList<>();
  private boolean isAway = true;

  @Test
  void a_failure_and_each_message_of_others_are_told_once() {
    OrderBoard board = OrderBoard.ofKitchen();
    Screen screen =
        new Screen(
            System.out,
            System.err,
            80,
            false,
            false,
            new AtomicReference<>(Region.byDefault()),
            new TestClock());
    board.update(
        screen, "orders", json("{'items':[{'id':'o-1','number':'KD 471'}]}").asPageOf(Order.class));
    try (OrderMessagePoller messages = new OrderMessagePoller(board, id -> page(), news::add)) {
      messages.look();
      messages.look();
      assertThat(news).singleElement().asString().contains("Could not load the messages");
      news.clear();
      isAway = false;
      messages.look();
      messages.look();
    }
    assertThat(news).containsExactly("MESSAGE 1: KD 471. The customer writes: No salt");
  }

  private Page<UserMessage> page() {
    if (isAway) {
      throw new IllegalStateException("no answer");
    }
    return json("{'items':[{'id':'m-1','role':'customer','text':'No salt'},"
            + "{'id':'m-2','role':'restaurant','text':'Fine'}]}")
        .asPageOf(UserMessage.class);
  }

  private static ApiResponse json(String text) {
    return new ApiResponse(text.replace('\'', '"'), false);
  }
}
