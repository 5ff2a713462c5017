package grapevine.client.demo;

import grapevine.api.GrapevineException;
import grapevine.api.Request;
import grapevine.client.json.JsonCodec;
import grapevine.client.json.Order;
import grapevine.client.json.Page;
import grapevine.client.request.Connection;
import grapevine.client.request.Requests;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * Plays the kitchen and the courier for an order that somebody has placed in the demo. It needs the
 * cluster's key, because only an operator can give a restaurant an owner.
 *
 * <p>The key alone cannot move an order, so each shift has two new accounts. They have random
 * names, and a random password that is never stored. At its end, the shift gives the restaurant
 * back and deletes them.
 *
 * @param connect opens a connection that does not use the customer's session
 * @param credential the cluster's; empty if the user has not given the key
 */
@NullMarked
public record DemoCrew(Supplier<Connection> connect, Optional<String> credential) {
  private static final String COOK = "Demo cook ";
  private static final String COURIER = "Demo courier ";
  private static final int NAME_SUFFIX_CHARS = 8;

  private record RestaurantWithOwner(String id, String owner) {}

  public boolean hasKey() {
    return credential.isPresent();
  }

  /** Makes a new cook the restaurant's owner. Throws {@link DemoFailed} if it has an owner. */
  public Shift start(String restaurantId) {
    Shift shift = new Shift(credential.orElseThrow(), restaurantId, connect.get());
    try {
      shift.takeOver();
      return shift;
    } catch (RuntimeException e) {
      shift.close();
      throw e;
    }
  }

  /** Cook and courier take turns on one connection, so the courier sees what the cook has done. */
  public static final class Shift implements AutoCloseable {
    private final String credential;
    private final String restaurantId;
    private final String password = UUID.randomUUID().toString();
    private final DemoUser cook;
    private final DemoUser courier;
    private final List<String> createdAccounts = new ArrayList<>();

    private Shift(String credential, String restaurantId, Connection api) {
      String suffix = UUID.randomUUID().toString().substring(0, NAME_SUFFIX_CHARS);
      this.credential = credential;
      this.restaurantId = restaurantId;
      this.cook = new DemoUser(COOK + suffix, api);
      this.courier = new DemoUser(COURIER + suffix, api);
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

    /** Throws {@link DemoFailed} if the restaurant or an account could not be given up. */
    @Override
    public void close() {
      try (Connection api = cook.api()) {
        if (api.isLoggedIn()) {
          api.logOut();
        }
        // An operator may have given the restaurant to somebody else meanwhile.
        if (!createdAccounts.isEmpty() && owner().equals(cook.name())) {
          String nobody = JsonCodec.write("account", null);
          api.send(
              Requests.changeSetting(restaurantId, "owner", nobody).withCredential(credential));
        }
        for (String name : createdAccounts) {
          api.send(Request.delete("/v1/accounts/{name}", name).withCredential(credential));
        }
      } catch (GrapevineException e) {
        throw new DemoFailed(
            "The accounts %s could not be deleted (%s). Nobody knows their password. %s"
                .formatted(String.join(" and ", createdAccounts), e.title(), howToFree()));
      }
    }

    private String howToFree() {
      return "If the cook stays its owner, free the restaurant with: grapevine account own "
          + restaurantId
          + " --nobody --cluster-key KEY";
    }

    private void takeOver() {
      String owner = owner();
      DemoFailed.unless(
          !owner.startsWith(COOK), owner + " is cooking here for another client. " + howToFree());
      DemoFailed.unless(
          owner.isEmpty(),
          owner + " runs this restaurant, and can answer with: grapevine kitchen " + restaurantId);
      signUp(cook, "RESTAURANT");
      signUp(courier, "COURIER");
      logIn(cook);
      cook.becomeOwnerOf(restaurantId, credential);
    }

    /** The name of the account that owns the restaurant; empty if there is none. */
    private String owner() {
      Request search =
          Request.get("/v1/office/restaurants")
              .withParameter("q", restaurantId)
              .withCredential(credential);
      Page<RestaurantWithOwner> page = cook.send(search).asPageOf(RestaurantWithOwner.class);
      while (true) {
        for (RestaurantWithOwner restaurant : page.items()) {
          if (restaurant.id().equals(restaurantId)) {
            return restaurant.owner();
          }
        }
        if (!page.isCut()) {
          return "";
        }
        page =
            cook.send(search.withParameter("cursor", page.nextCursor()))
                .asPageOf(RestaurantWithOwner.class);
      }
    }

    private void signUp(DemoUser person, String role) {
      person.send(Requests.createAccount(person.name(), password, role).withCredential(credential));
      createdAccounts.add(person.name());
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
      person.api().logIn(person.name(), password, null);
    }
  }
}
