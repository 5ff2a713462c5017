package grapevine.client.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.api.internal.LiveStream;
import grapevine.api.internal.WatchTarget;
import grapevine.ordering.orders.OrderRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Changes made through one front end appear in the inboxes that are open at another. */
class InboxesTest {

  /** Less than the 25 seconds after which a client opens a silent stream again, and reads anew. */
  private static final Duration TOLD_MAX = Duration.ofSeconds(20);

  @TempDir static Path folder;

  @RegisterExtension
  private static final RunningCluster cluster =
      new RunningCluster(() -> folder, 3, 2).withoutStreamChecks();

  private final String fe1 = cluster.frontEnd(1);
  private final String fe2 = cluster.frontEnd(2);

  @Test
  void an_order_reaches_the_restaurant_all_couriers_and_the_one_who_claims_it() throws Exception {
    Customer customer = new Customer(folder.resolve("customer.json"));
    OrderRequest basket = customer.basket(fe1);
    Customer owner = Customer.loggedIn("Olga", "RESTAURANT", fe1, folder);
    Customer courier = Customer.loggedIn("Cora", "COURIER", fe1, folder);
    Customer rival = Customer.loggedIn("Rita", "COURIER", fe1, folder);
    owner
        .through(fe1)
        .own(basket.restaurantId(), "Olga", "own", RunningCluster.KEY.linkCredential());
    Inbox orders = new Inbox();
    Inbox offers = new Inbox();
    Inbox claimed = new Inbox();
    try (LiveStream one =
            owner.through(fe2).watch(WatchTarget.orders(basket.restaurantId(), orders.seen::add));
        LiveStream two =
            rival
                .through(fe2)
                .watch(WatchTarget.offers(offers.seen::add), WatchTarget.claimed(own -> {}));
        LiveStream three =
            courier
                .through(fe2)
                .watch(WatchTarget.offers(offered -> {}), WatchTarget.claimed(claimed.seen::add))) {
      orders.awaitEmpty();
      offers.awaitEmpty();
      claimed.awaitEmpty();

      String order = customer.order(fe1, basket, "order", 2);
      orders.awaitFirst("id", order);

      owner.through(fe1).move(order, "accept", "accept");
      offers.awaitFirst("id", order);

      cluster.awaitConvergence(); // Only the rival is known to have seen the offer.
      courier.through(fe1).move(order, "claim", "claim");
      claimed.awaitFirst("id", order);
      offers.awaitEmpty();
      assertThat(one.isOver() || two.isOver() || three.isOver()).isFalse();
    }
  }

  @Test
  void an_inbox_shows_a_new_message_and_that_it_was_read_elsewhere() throws Exception {
    Customer ann = Customer.loggedIn("Ann", null, fe1, folder);
    Customer bob = Customer.loggedIn("Bob", null, fe1, folder);
    Inbox inbox = new Inbox();
    try (LiveStream stream = ann.through(fe2).watch(WatchTarget.messages(true, inbox.seen::add))) {
      inbox.awaitEmpty();
      String id = bob.through(fe1).sendToAccount("ann", "Lunch?", "m").json().path("id").asText();
      inbox.awaitFirst("text", "Lunch?");

      ann.through(fe1).markRead(List.of(id), "read");
      inbox.awaitEmpty();
      assertThat(stream.isOver()).isFalse();
    }
  }

  /** The events of one stream that the test has not read yet. */
  private static final class Inbox {
    private final LinkedBlockingQueue<JsonNode> seen = new LinkedBlockingQueue<>();

    /** Waits for a matching page. A page is sent again when one of its orders is on more disks. */
    private void await(Predicate<JsonNode> isIt) throws InterruptedException {
      long deadline = System.nanoTime() + TOLD_MAX.toNanos();
      JsonNode now = null;
      while (now == null || !isIt.test(now)) {
        JsonNode next = seen.poll(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
        assertThat(next).as("shown within %s, after %s", TOLD_MAX, now).isNotNull();
        now = next;
      }
    }

    void awaitEmpty() throws InterruptedException {
      await(page -> page.path("items").isEmpty());
    }

    void awaitFirst(String field, String value) throws InterruptedException {
      await(page -> page.path("items").path(0).path(field).asText().equals(value));
    }
  }
}
