package grapevine.client.demo;

import static java.nio.charset.StandardCharsets.UTF_8;

import grapevine.api.GrapevineException;
import grapevine.api.Request;
import grapevine.client.json.Order;
import grapevine.client.json.Page;
import grapevine.client.request.Connection;
import grapevine.client.request.Requests;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * Plays the kitchen and the courier for an order that somebody has placed in the demo. It needs the
 * cluster's key, because only an operator can give a restaurant an owner.
 *
 * @param connect opens a connection that does not use the customer's session
 * @param credential the cluster's; empty if the user has not given the key
 */
@NullMarked
public record DemoCrew(Supplier<Connection> connect, Optional<String> credential) {
  private static final String COOK = "Demo cook";
  private static final String COURIER = "Demo courier";

  private record Listed(String id, String owner) {}

  public boolean hasKey() {
    return credential.isPresent();
  }

  /** Makes the cook the restaurant's owner. Throws {@link DemoFailed} if it has another. */
  public Shift start(String restaurantId) {
    Shift shift = new Shift(credential.orElseThrow(), connect.get());
    try {
      shift.takeOver(restaurantId);
      return shift;
    } catch (RuntimeException e) {
      shift.close();
      throw e;
    }
  }

  /** Cook and courier take turns on one connection, so the courier sees what the cook has done. */
  public static final class Shift implements AutoCloseable {
    private final String credential;
    private final DemoUser cook;
    private final DemoUser courier;

    private Shift(String credential, Connection api) {
      this.credential = credential;
      this.cook = new DemoUser(COOK, api);
      this.courier = new DemoUser(COURIER, api);
    }

    /** Makes the move that follows the order's status. */
    public void advance(Order order) {
      String id = order.id();
      switch (order.status()) {
        case "PLACED" -> {
          // The cook's token does not name the order, so it may still be on its way by gossip.
          DemoScenario.await(
              () -> cook.api().tryOnce(Requests.order(id)).isPresent(),
              "The order has not reached the kitchen.");
          cook.move(id, "accept");
        }
        case "ACCEPTED" -> cook.move(id, "prepare");
        case "PREPARING" -> cook.move(id, "ready");
        case "READY" -> handOver(order);
        case "OUT_FOR_DELIVERY" -> courier.move(id, "deliver");
        default -> {}
      }
    }

    @Override
    public void close() {
      cook.api().close();
    }

    private void takeOver(String restaurantId) {
      String owner = ownerOf(restaurantId);
      DemoFailed.unless(
          owner.isEmpty() || owner.equals(COOK),
          owner + " runs this restaurant, and can answer with: grapevine kitchen " + restaurantId);
      signUp(cook, "RESTAURANT");
      signUp(courier, "COURIER");
      if (owner.isEmpty()) {
        cook.own(restaurantId, credential);
      }
      logIn(cook);
    }

    /** The name of the account; empty if there is none. */
    private String ownerOf(String restaurantId) {
      Request search =
          Request.get("/v1/office/restaurants")
              .withParameter("q", restaurantId)
              .withCredential(credential);
      Page<Listed> page = cook.send(search).asPageOf(Listed.class);
      while (true) {
        for (Listed listed : page.items()) {
          if (listed.id().equals(restaurantId)) {
            return listed.owner();
          }
        }
        if (!page.isCut()) {
          return "";
        }
        page = cook.send(search.withParameter("cursor", page.nextCursor())).asPageOf(Listed.class);
      }
    }

    private void signUp(DemoUser person, String role) {
      try {
        person.send(
            Requests.createAccount(person.name(), password(), role).withCredential(credential));
      } catch (GrapevineException e) {
        // An earlier order has created the account.
        if (!e.code().equals("NAME_TAKEN")) {
          throw e;
        }
      }
    }

    private void handOver(Order order) {
      if (!order.isDelivery()) {
        cook.move(order.id(), "collect");
        return;
      }
      logIn(courier);
      courier.move(order.id(), "claim");
      courier.move(order.id(), "pick-up");
    }

    private void logIn(DemoUser person) {
      person.api().logIn(person.name(), password(), null);
    }

    /** The accounts stay if the demo becomes a real shop, so only the key may open them. */
    private String password() {
      return UUID.nameUUIDFromBytes(("demo crew " + credential).getBytes(UTF_8)).toString();
    }
  }
}
