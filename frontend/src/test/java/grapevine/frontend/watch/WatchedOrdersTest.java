package grapevine.frontend.watch;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.frontend.fake.Basket;
import grapevine.frontend.fake.FakeCluster;
import grapevine.frontend.fake.HttpAnswer;
import grapevine.frontend.fake.Person;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.frontend.fake.Shop;
import grapevine.frontend.fake.StreamedEvent;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.orders.OrderStatus;
import java.io.IOException;
import java.time.Duration;
import okhttp3.Response;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A command for an order that a kitchen watches at this front end needs no query. */
@Timeout(60)
class WatchedOrdersTest {
  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();
  private Person owner;
  private Person customer;
  private String order;
  private Response board;

  @BeforeEach
  void watch() throws IOException {
    owner = Person.account(frontEnd, "owner", Role.RESTAURANT);
    frontEnd.cluster().give(FakeCluster.RESTAURANT, "owner");
    customer = Person.guest(frontEnd);
    order = Shop.done(customer.post("/v1/orders", Basket.order())).path("id").asText();
    board = owner.watch("orders:" + FakeCluster.RESTAURANT);
    assertThat(StreamedEvent.next(board).data().at("/items/0/id").asText()).isEqualTo(order);
  }

  @AfterEach
  void hangUp() {
    board.close();
  }

  @Test
  void a_legal_command_is_judged_without_a_query() {
    Shop.done(owner.get("/v1/orders/" + order)); // Checks the session, which takes a query too.
    frontEnd.cluster().refuseQueries();

    JsonNode accepted = owner.work(order, "accept");

    assertThat(accepted.path("status").asText()).isEqualTo("ACCEPTED");
  }

  @Test
  void the_customer_is_recognised_and_a_stranger_is_not() {
    Person stranger = Person.guest(frontEnd);
    assertThat(stranger.command(order, "cancel").refusal()).isEqualTo("404 ORDER_UNKNOWN");
    frontEnd.cluster().refuseQueries();

    assertThat(customer.work(order, "cancel").path("status").asText()).isEqualTo("CANCELLED");
  }

  @Test
  void the_cluster_is_asked_before_a_command_is_refused() {
    frontEnd.cluster().move(order, OrderStatus.READY);
    frontEnd.cluster().refuseQueries();

    assertThat(owner.command(order, "pick-up").status()).isEqualTo(503);
  }

  @Test
  void a_write_at_this_front_end_counts_before_it_is_announced() {
    customer.work(order, "cancel");

    assertThat(owner.command(order, "accept").refusal()).isEqualTo("409 ILLEGAL_MOVE");
  }

  @Test
  void an_announced_change_counts_before_it_is_read() {
    frontEnd.cluster().reportAllChanges();
    frontEnd.cluster().refuseQueries();
    frontEnd.cluster().move(order, OrderStatus.PREPARING);
    frontEnd.advance(Duration.ofMillis(100));

    assertThat(customer.command(order, "cancel").status()).isEqualTo(503);
  }

  @Test
  void a_token_that_the_list_does_not_cover_needs_a_query() {
    String bearer = frontEnd.bearer("owner", Role.RESTAURANT);
    frontEnd.cluster().move(order, OrderStatus.PREPARING);
    String token = customer.get("/v1/orders/" + order).header("Causal-Token");

    HttpAnswer answer =
        frontEnd.post(
            "/v1/orders/" + order + "/reject",
            "{\"reason\":\"Too busy\"}",
            "Authorization",
            bearer,
            "Causal-Token",
            token,
            "Idempotency-Key",
            "reject");

    assertThat(answer.refusal()).isEqualTo("409 ILLEGAL_MOVE");
  }
}
