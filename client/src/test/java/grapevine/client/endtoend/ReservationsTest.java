package grapevine.client.endtoend;

import static grapevine.client.endtoend.Polling.await;
import static org.assertj.core.api.Assertions.assertThat;

import grapevine.ordering.orders.BasketLine;
import grapevine.ordering.orders.OrderRequest;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Real replica managers release reserved portions automatically, but only when all of them know the
 * reason.
 */
class ReservationsTest {
  @TempDir static Path folder;

  @RegisterExtension
  private static final RunningCluster cluster = new RunningCluster(() -> folder, 3, 1);

  @Test
  void portions_come_back_when_the_member_that_was_away_has_the_cancellation() {
    String fe1 = cluster.frontEnd(1);
    Customer customer = new Customer(folder.resolve("session.json"));
    Calls api = customer.through(fe1);
    OrderRequest basket = customer.basket(fe1);
    BasketLine line = basket.lines().get(0);
    api.setStock(
        basket.restaurantId(),
        line.itemId(),
        line.quantity(),
        "stock",
        RunningCluster.KEY.linkCredential());
    String orderId = api.place(basket, "first").json().path("id").asText();

    cluster.close("rm3");
    api.cancel(orderId, null, "cancel");
    assertThat(api.quote(basket.toQuoteRequest()).json().at("/issues/0/code").asText())
        .isEqualTo("SOLD_OUT");

    cluster.restart("rm3");
    await().until(() -> api.quote(basket.toQuoteRequest()).json().path("orderable").asBoolean());
    assertThat(api.place(basket, "second").status()).isEqualTo(201);
  }
}
