package grapevine.benchmark.evening;

import grapevine.benchmark.evening.Country.Account;
import grapevine.benchmark.evening.Country.Courier;
import grapevine.benchmark.evening.Country.Restaurant;
import grapevine.benchmark.evening.Screen.Watch;
import grapevine.benchmark.http.FrontEndAddress;
import grapevine.benchmark.http.Loop;
import grapevine.common.security.ClusterKey;
import grapevine.common.security.GuestIdSigner;
import grapevine.ordering.Query;
import grapevine.ordering.accounts.Session;
import grapevine.ordering.accounts.SessionSigner;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The simulated users of the benchmark, with their devices and event streams. For a release without {@code /v1/events}, they open streams of whole lists, as that release's web pages do: two per courier, with no area filter. */
final class Audience {
  private static final int OFFERS_MAX = 50;
  private static final int LIST_MAX = 1_000;

  /** Kitchens first, so that they are not the ones that a limit on streams refuses. */
  final List<LiveScreens> standing = new ArrayList<>();

  private final Loop loop;
  private final List<FrontEndAddress> frontEnds;
  private final Consumer<String> onRefusal;
  private final SessionSigner sessions;
  private final GuestIdSigner guests;
  private final String credential;
  private final Map<Account, Client> clients = new HashMap<>();
  private final Random dice = new Random(1);
  private boolean hasWholePages;

  Audience(Loop loop, List<FrontEndAddress> frontEnds, ClusterKey key, Consumer<String> onRefusal) {
    this.loop = loop;
    this.frontEnds = frontEnds;
    this.onRefusal = onRefusal;
    sessions = new SessionSigner(key);
    guests = new GuestIdSigner(key);
    credential = key.linkCredential();
  }

  void useWholePages() {
    hasWholePages = true;
  }

  boolean hasWholePages() {
    return hasWholePages;
  }

  /** Signs the session as a front end would, because thousands of log-ins would take minutes. */
  Client of(Account account) {
    return clients.computeIfAbsent(
        account,
        first -> {
          long now = System.currentTimeMillis();
          String id = Country.hash(account.id() + now).hex();
          long end = now + SessionSigner.LIFETIME_MILLIS;
          Session session =
              new Session(
                  id, account.id(), account.name(), account.role(), account.id(), now, end, null);
          return client("Authorization: Bearer " + sessions.sign(session));
        });
  }

  Client operator() {
    return client("Grapevine-Credential: " + credential);
  }

  Client customerOf(String order) {
    return client("Grapevine-Guest: " + guests.sign(Country.guest(order)));
  }

  void addKitchen(Restaurant restaurant, Screen.Listener listener) {
    Client owner = of(restaurant.owner());
    String path = "/v1/restaurants/" + restaurant.id() + "/orders";
    standing.add(
        hasWholePages
            ? pages(owner, path, "?limit=", Query.MAX_LIMIT, listener)
            : changes(owner, list("orders:" + restaurant.id(), path + "?limit=", listener)));
  }

  void addCourier(Courier courier, Screen.Listener ofOffers, Screen.Listener ofOwn) {
    Client client = of(courier.account());
    if (hasWholePages) {
      standing.add(pages(client, "/v1/deliveries", "?limit=", OFFERS_MAX, ofOffers));
      standing.add(pages(client, "/v1/deliveries", "?mine=true&limit=", OFFERS_MAX, ofOwn));
      return;
    }
    String name = "offers:" + courier.postcode() + ":" + courier.metres();
    String path =
        "/v1/deliveries?postcode=%s&withinMetres=%s&limit=%s"
            .formatted(encoded(courier.postcode()), courier.metres(), OFFERS_MAX);
    Screen offers = new Screen(new Watch(name, path, OFFERS_MAX), ofOffers);
    standing.add(
        changes(client, offers, list("claimed", "/v1/deliveries?mine=true&limit=", ofOwn)));
  }

  /** The customer's stream, not opened yet. */
  LiveScreens follower(Client customer, String orderId, Screen.Listener listener) {
    String path = "/v1/orders/" + orderId;
    // The list has one order, and is never cut.
    Watch watch = new Watch(hasWholePages ? null : "order:" + orderId, path, LIST_MAX);
    Screen screen = new Screen(watch, listener);
    return hasWholePages
        ? new LiveScreens(loop, customer, path + "/events", List.of(screen), onRefusal)
        : changes(customer, screen);
  }

  static String encoded(String text) {
    return text.replace(" ", "%20");
  }

  private Client client(String identity) {
    return new Client(identity, frontEnds, dice.nextInt(frontEnds.size()));
  }

  private static Screen list(String name, String pathToLimit, Screen.Listener listener) {
    return new Screen(new Watch(name, pathToLimit + Query.MAX_LIMIT, LIST_MAX), listener);
  }

  private LiveScreens changes(Client client, Screen... screens) {
    String path =
        Stream.of(screens)
            .map(screen -> "watch=" + encoded(screen.watch.name()))
            .collect(Collectors.joining("&", "/v1/events?", ""));
    return new LiveScreens(loop, client, path, List.of(screens), onRefusal);
  }

  private LiveScreens pages(
      Client client, String path, String query, int limit, Screen.Listener listener) {
    Screen screen = new Screen(new Watch(null, path + query + limit, limit), listener);
    return new LiveScreens(
        loop, client, path + "/events" + query + limit, List.of(screen), onRefusal);
  }
}
