package grapevine.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands that change a restaurant's settings list the orders that the change affects. */
class AffectedOrdersCommandsTest extends ClientTestBase {
  private static final String SUNDAY =
      "{\"id\":\"o-77\",\"number\":\"KD 471\",\"wantedAt\":\"2027-07-04T18:00:00Z\"}";

  @BeforeEach
  void start() {
    client.becomeGuest();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "hours r-1 mon=12:00-14:00",
        "pause r-1 tomorrow",
        "restaurant hide r-1",
        "restaurant edit r-1 --no-delivery"
      })
  void the_orders_are_listed_with_what_to_do_next(String command) {
    answer(SUNDAY + ",{\"id\":\"o-78\",\"number\":\"MR 002\",\"wantedAt\":null}");
    assertThat(client.runFirst(command.split(" ", -1))).isZero();
    assertThat(client.out)
        .contains(
            "These 2 orders",
            "KD 471  Sun 4 Jul 19:00   o-77",
            "MR 002  ASAP              o-78",
            "grapevine reject ORDER");

    answer("");
    assertThat(client.runFirst(command.split(" ", -1))).isZero();
    assertThat(client.out).doesNotContain("new setting", "reject");
  }

  private void answer(String orders) {
    client.respond("{\"restaurantId\":\"r-1\",\"affectedOrders\":[" + orders + "]}");
  }
}
