package grapevine.benchmark;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import grapevine.ordering.restaurants.Menu;
import java.io.IOException;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class LoadSetupClientTest {
  @Test
  void a_menu_is_read_although_the_api_adds_its_currency() throws IOException {
    String answer =
        "{\"restaurantId\":\"vine\",\"demo\":false,\"categories\":[],\"currency\":\"GBP\"}";

    assertThat(LoadSetupClient.parse(answer.getBytes(UTF_8), Menu.class).restaurantId())
        .isEqualTo("vine");
  }
}
