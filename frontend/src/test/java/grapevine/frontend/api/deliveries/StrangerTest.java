package grapevine.frontend.api.deliveries;

import static grapevine.frontend.fake.Shop.done;
import static org.assertj.core.api.Assertions.assertThat;

import grapevine.frontend.fake.HttpAnswer;
import grapevine.frontend.fake.Person;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.frontend.fake.Takeaway;
import grapevine.ordering.accounts.Role;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Somebody signs up as a courier to find out where people live. Earlier releases have all these
 * routes.
 */
class StrangerTest {
  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();

  @Test
  void a_stranger_who_signs_up_as_a_courier_sees_and_claims_nothing() {
    Takeaway takeaway = new Takeaway(frontEnd);
    HttpAnswer placed =
        Person.guest(frontEnd)
            .post("/v1/orders", takeaway.order(",'note':'The gate code is 4711'"));
    String id = done(placed).path("id").asText();
    takeaway.owner().work(id, "accept");

    Person stranger = Person.guest(frontEnd).signUp("Stranger", Role.COURIER);

    for (HttpAnswer answer :
        List.of(
            stranger.get("/v1/deliveries"),
            stranger.get("/v1/deliveries?restaurantId=" + takeaway.id()),
            stranger.command(id, "claim"))) {
      assertThat(answer.refusal()).isEqualTo("403 NOT_APPROVED");
    }
    assertThat(stranger.ids("/v1/deliveries?mine=true")).isEmpty();
    assertThat(stranger.get("/v1/orders/" + id).refusal()).isEqualTo("404 ORDER_UNKNOWN");
    assertThat(stranger.get("/v1/orders/" + id + "/messages").refusal())
        .isEqualTo("404 ORDER_UNKNOWN");
    assertThat(takeaway.owner().get("/v1/orders/" + id).json().path("courier").isNull()).isTrue();
  }
}
