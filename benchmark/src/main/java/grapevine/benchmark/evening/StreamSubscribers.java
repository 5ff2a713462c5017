package grapevine.benchmark.evening;

import grapevine.benchmark.evening.LiveOrderList.Watch;
import grapevine.benchmark.evening.SyntheticCountry.Account;
import grapevine.benchmark.evening.SyntheticCountry.Courier;
import grapevine.benchmark.evening.SyntheticCountry.Restaurant;
import grapevine.benchmark.http.FrontEndAddress;
import grapevine.benchmark.http.SelectorLoop;
import grapevine.common.security.ClusterKey;
import grapevine.common.security.GuestIdSigner;
import grapevine.ordering.Query;
import grapevine.ordering.accounts.RestoreMark;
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

/** The simulated users of the benchmark, with their devices and event streams. */
final class StreamSubscribers {
  /** The data set is restored with this id, so that the benchmark can sign valid sessions. */
  static final String RESTORE_ID = "benchmark";

  private static final int OFFERS_MAX = 50;
  private static final int LIST_MAX = 1_000;

  /** Kitchens first, so that they are not the ones that a limit on streams refuses. */
  final List<EventStreamClient> standing = new ArrayList<>();

  private final SelectorLoop loop;
  private final List<FrontEndAddress> frontEnds;
  private final Consumer<String> onRefusal;
  private final SessionSigner sessions;
  private final GuestIdSigner guests;
  private final String credential;
  private final Map<Account, UserDevice> clients = new HashMap<>();
  private final Random random = new Random(1);

  StreamSubscribers(
      SelectorLoop loop,
      List<FrontEndAddress> frontEnds,
      ClusterKey key,
      Consumer<String> onRefusal) {
    this.loop = loop;
    this.frontEnds = frontEnds;
    this.onRefusal = onRefusal;
    sessions = new SessionSigner(key);
    guests = new GuestIdSigner(key);
    credential = key.linkCredential();
  }

  /** Signs the session as a front end would, because thousands of log-ins would take minutes. */
  UserDevice of(Account account) {
    return clients.computeIfAbsent(
        account, first -> client("Authorization: " + bearer(account, sessions)));
  }

  /** A new session of the account. */
  static String bearer(Account account, SessionSigner sessions) {
    long now = System.currentTimeMillis();
    String id =
        RestoreMark.addTo(
            SyntheticCountry.hash(account.id() + now).hex(), RestoreMark.next(RESTORE_ID, null));
    long end = now + SessionSigner.LIFETIME_MILLIS;
    return "Bearer "
        + sessions.sign(
            new Session(
                id, account.id(), account.name(), account.role(), account.id(), now, end, null));
  }

  UserDevice operator() {
    return client("Grapevine-Credential: " + credential);
  }

  UserDevice customerOf(String order) {
    return client("Grapevine-Guest: " + guests.sign(SyntheticCountry.guest(order)));
  }

  void addKitchen(Restaurant restaurant, LiveOrderList.Listener listener) {
    UserDevice owner = of(restaurant.owner());
    String path = "/v1/restaurants/" + restaurant.id() + "/orders";
    standing.add(changes(owner, list("orders:" + restaurant.id(), path + "?limit=", listener)));
  }

  void addCourier(Courier courier, LiveOrderList.Listener ofOffers, LiveOrderList.Listener ofOwn) {
    UserDevice client = of(courier.account());
    String name = "offers:" + courier.postcode() + ":" + courier.metres();
    String path =
        "/v1/deliveries?postcode=%s&withinMetres=%s&limit=%s"
            .formatted(encoded(courier.postcode()), courier.metres(), OFFERS_MAX);
    LiveOrderList offers = new LiveOrderList(new Watch(name, path, OFFERS_MAX), ofOffers);
    standing.add(
        changes(client, offers, list("claimed", "/v1/deliveries?mine=true&limit=", ofOwn)));
  }

  /** The customer's stream, not opened yet. */
  EventStreamClient follower(UserDevice customer, String orderId, LiveOrderList.Listener listener) {
    String path = "/v1/orders/" + orderId;
    // The list has one order, and is never cut.
    Watch watch = new Watch("order:" + orderId, path, LIST_MAX);
    return changes(customer, new LiveOrderList(watch, listener));
  }

  static String encoded(String text) {
    return text.replace(" ", "%20");
  }

  private UserDevice client(String identity) {
    return new UserDevice(identity, frontEnds, random.nextInt(frontEnds.size()));
  }

  private static LiveOrderList list(
      String name, String pathToLimit, LiveOrderList.Listener listener) {
    return new LiveOrderList(new Watch(name, pathToLimit + Query.MAX_LIMIT, LIST_MAX), listener);
  }

  private EventStreamClient changes(UserDevice client, LiveOrderList... screens) {
    String path =
        Stream.of(screens)
            .map(screen -> "watch=" + encoded(screen.watch.name()))
            .collect(Collectors.joining("&", "/v1/events?", ""));
    return new EventStreamClient(loop, client, path, List.of(screens), onRefusal);
  }
}
