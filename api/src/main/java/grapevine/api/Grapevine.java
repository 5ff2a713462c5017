package grapevine.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.api.internal.Answer;
import grapevine.api.internal.Call;
import grapevine.api.internal.FrontEndFailover;
import grapevine.api.internal.LiveStream;
import grapevine.api.internal.RequestFailed;
import grapevine.api.internal.WatchTarget;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import okhttp3.HttpUrl;

/**
 * A client that calls a Grapevine cluster as one user, such as a customer or a restaurant.
 *
 * <pre>{@code
 * try (Grapevine grapevine = Grapevine.connect("http://127.0.0.1:8080")) {
 *   Basket basket = Basket.forCollection("dh1-3le-burger").with("classic-beef-burger", 2);
 *   Order order = grapevine.place(grapevine.quote(basket));
 * }
 * }</pre>
 *
 * <p>This class does everything that the HTTP API requires of its clients:
 *
 * <ul>
 *   <li>If a front end does not respond, the call goes to the next one.
 *   <li>A retried write is applied only once.
 *   <li>After a write, or after an event, no front end returns older data.
 *   <li>If a front end fails, a subscription resumes at a different one, after the last event.
 * </ul>
 *
 * <p>Thread-safe: all threads that use the same object are the same user. A program that serves
 * several users needs an object for each. Calls block until there is a response, and throw {@link
 * GrapevineException} if no front end responds or the response is an error. Retries and fail-overs
 * are logged by the {@link System.Logger} {@code grapevine.api}.
 */
public final class Grapevine implements AutoCloseable {
  static final System.Logger LOGGER = System.getLogger("grapevine.api");

  private final FrontEndFailover frontEnds;
  private final List<LiveStream> streams = new ArrayList<>();
  private final Set<ConditionWatcher<Order>> searches = ConcurrentHashMap.newKeySet();
  private final AccountSecurity security = new AccountSecurity(this);
  private boolean isClosed;

  private Grapevine(ConnectionSettings settings) {
    this.frontEnds = settings.open();
  }

  /**
   * Becomes a new guest of a cluster. The first call connects.
   *
   * @param frontEnds URLs such as {@code http://127.0.0.1:8080}, as for {@link
   *     ConnectionSettings#of}
   */
  public static Grapevine connect(String... frontEnds) {
    return connect(ConnectionSettings.of(frontEnds));
  }

  /** The same with other settings, such as a file that keeps the session. */
  public static Grapevine connect(ConnectionSettings settings) {
    return new Grapevine(settings);
  }

  /**
   * The restaurants that deliver to a postcode or are near it. Read page by page, while the stream
   * is used.
   *
   * @param postcode in any spelling
   */
  public Stream<Restaurant> restaurants(String postcode) {
    String path = "/v1/restaurants?limit=100";
    return list(with(path, "postcode", Objects.requireNonNull(postcode)), Restaurant::new);
  }

  /** The menu of a restaurant. */
  public List<Dish> menu(String restaurantId) {
    String path = "/v1/restaurants/" + Call.segment(restaurantId) + "/menu";
    List<Dish> dishes = new ArrayList<>();
    for (JsonNode category : send(Call.get(path)).json().path("categories")) {
      String name = category.path("name").asText();
      category.path("items").forEach(dish -> dishes.add(new Dish(name, dish)));
    }
    return List.copyOf(dishes);
  }

  /** The price of a basket, or the reasons why it cannot be ordered. */
  public Quote quote(Basket basket) {
    Answer answer = send(Call.ask("/v1/quotes", basket.toQuoteRequest()));
    return new Quote(basket, answer.json());
  }

  /**
   * Orders what was quoted, at this price. It is safe to call this again with the same quote, such
   * as after {@code OUTCOME_UNKNOWN}: that returns the same order.
   *
   * @throws GrapevineException with {@code PRICE_CHANGED} if the price has changed, and with {@code
   *     NOT_ORDERABLE} if the quote has issues
   */
  public Order place(Quote quote) {
    return place(quote, quote.key());
  }

  /**
   * The same with an idempotency key of the program's own. If the program stores the key first, it
   * can call this again even after it was restarted, with another quote of the same basket. If the
   * first call did place the order, but at another price, that throws {@code
   * IDEMPOTENCY_KEY_REUSED}.
   *
   * @param key 1 to 128 visible ASCII characters that no other order of this user has
   */
  public Order place(Quote quote, String key) {
    ObjectNode order = quote.basket().toOrderRequest(quote.totalPence());
    return new Order(send(Call.write("/v1/orders", order, Objects.requireNonNull(key))).json());
  }

  /** An order of this user, or one that the user has to cook or deliver. */
  public Order order(String orderId) {
    return new Order(send(Call.get(path(orderId))).json());
  }

  /** This user's own orders, the newest first. Read page by page, while the stream is used. */
  public Stream<Order> orders() {
    return list("/v1/orders?limit=100", Order::new);
  }

  /**
   * Cancels an order. If a cook cancels a colleague's paid sale, the kitchen stops, but the sale
   * {@linkplain Order#stillCounts still counts} until a manager decides.
   *
   * @param reason for the others who see the order
   */
  public Order cancel(String orderId, String reason) {
    ObjectNode body = JsonNodeFactory.instance.objectNode();
    return command(orderId, "cancel", body.put("reason", Objects.requireNonNull(reason)));
  }

  /** Sends an order that waits for its payment to the kitchen, to be paid at the door instead. */
  public Order payAtDoor(String orderId, PaymentMethod method) {
    return command(
        orderId, "pay-at-door", JsonNodeFactory.instance.objectNode().put("method", method.name()));
  }

  /** Changes an order, as its customer or its kitchen. */
  Order command(String orderId, String word, ObjectNode body) {
    String key = UUID.randomUUID().toString();
    return new Order(send(Call.write(path(orderId) + "/" + word, body, key)).json());
  }

  private static String path(String orderId) {
    return "/v1/orders/" + Call.segment(orderId);
  }

  /** Calls the watcher with an order now and after every change. */
  public Subscription follow(String orderId, Watcher<Order> watcher) {
    return watch(watcher, WatchTarget.order(orderId, now -> watcher.changed(new Order(now))));
  }

  /**
   * Waits until an order is as it should be.
   *
   * @return the order; empty if the time was too short
   */
  public Optional<Order> waitFor(String orderId, Predicate<Order> condition, Duration atMost)
      throws InterruptedException {
    ConditionWatcher<Order> search = new ConditionWatcher<>(condition, new CompletableFuture<>());
    Subscription subscription = follow(orderId, search);
    searches.add(search);
    try {
      return Optional.of(search.found.get(atMost.toMillis(), TimeUnit.MILLISECONDS));
    } catch (TimeoutException e) {
      return Optional.empty();
    } catch (ExecutionException e) {
      throw e.getCause() instanceof RuntimeException reason ? reason : new IllegalStateException(e);
    } finally {
      searches.remove(search);
      subscription.close();
    }
  }

  /** Completes a future with the first watched state that meets a condition. */
  private record ConditionWatcher<T>(Predicate<T> condition, CompletableFuture<T> found)
      implements Watcher<T> {
    @Override
    public void changed(T now) {
      if (condition.test(now)) {
        found.complete(now);
      }
    }

    @Override
    public void ended(RuntimeException reason) {
      found.completeExceptionally(reason);
    }
  }

  /**
   * Follows a courier's work in one stream.
   *
   * @param offers gets the deliveries that nobody has claimed, the newest first. It alone is told
   *     if the subscription ends.
   * @param claimed gets the courier's own deliveries
   */
  public Subscription followDeliveries(Watcher<List<Order>> offers, Watcher<List<Order>> claimed) {
    return watch(
        offers, WatchTarget.offers(pagesTo(offers)), WatchTarget.claimed(pagesTo(claimed)));
  }

  /** The same with only the offers near a postcode, the nearest first. */
  public Subscription followDeliveries(
      String postcode,
      int withinMetres,
      Watcher<List<Order>> offers,
      Watcher<List<Order>> claimed) {
    return watch(
        offers,
        WatchTarget.offers(postcode, withinMetres, pagesTo(offers)),
        WatchTarget.claimed(pagesTo(claimed)));
  }

  /**
   * The same with only the offers that are picked up in some postcode districts, the longest
   * waiting first.
   *
   * @param districts as people list them, such as {@code LS6, LS7}
   */
  public Subscription followDeliveriesIn(
      String districts, Watcher<List<Order>> offers, Watcher<List<Order>> claimed) {
    return watch(
        offers,
        WatchTarget.offersIn(districts, pagesTo(offers)),
        WatchTarget.claimed(pagesTo(claimed)));
  }

  /** The kitchen of a restaurant, for its owner. */
  public Kitchen kitchen(String restaurantId) {
    return new Kitchen(this, restaurantId);
  }

  /**
   * Logs in. From now on this object acts for the account. That ends after 12 hours: then a call
   * throws {@code SESSION_EXPIRED}, and this object acts for a guest until it logs in again.
   *
   * @throws GrapevineException with {@code CODE_REQUIRED} if the account has a second factor
   */
  public void logIn(String name, String password) {
    openSession(name, password);
  }

  /**
   * The same for an account with a second factor.
   *
   * @param code from the authenticator app, or a recovery code; null for none
   * @throws GrapevineException with {@code CODE_WRONG} if the code is wrong or was used before
   */
  public void logIn(String name, String password, String code) {
    openSession(name, password, code);
  }

  /**
   * The same as {@link #logIn}, for programs that want the answer: the account, and when the login
   * ends.
   */
  public Response openSession(String name, String password) {
    return openSession(name, password, null);
  }

  /** The same with the code of a second factor, or null for none. */
  public Response openSession(String name, String password, String code) {
    return new Response(ask(() -> frontEnds.logIn(name, password, code)));
  }

  /** The password and the second factor of the account that is logged in. */
  public AccountSecurity security() {
    return security;
  }

  /** Whether this object has a login. It asks no front end, so the login may have expired. */
  public boolean isLoggedIn() {
    return frontEnds.isLoggedIn();
  }

  /** Ends the session of the account. From now on this object acts for a guest again. */
  public void logOut() {
    closeSession();
  }

  /** The same as {@link #logOut}, for programs that want the answer. */
  public Response closeSession() {
    return new Response(ask(frontEnds::logOut));
  }

  /**
   * Forgets the login and the guest, also in the session file, and sends nothing. It is meant for
   * the end of an erasure: this object then acts for a new guest, and cannot reach the old orders.
   */
  public void forgetSession() {
    frontEnds.forgetSession();
  }

  /** Sends any request of the HTTP API, and returns the JSON of the answer. */
  public String send(Request request) {
    return exchange(request).json();
  }

  /** The same, and returns the whole answer. */
  public Response exchange(Request request) {
    return new Response(send(request.toCall(false)));
  }

  /**
   * The URLs of the front ends in use: those that were given, and those that {@link
   * ConnectionSettings#withDiscovery} has found.
   */
  public List<String> frontEnds() {
    return frontEnds.urls().stream().map(Object::toString).toList();
  }

  /**
   * Asks one front end once, for an answer that the program can do without, such as suggestions
   * while somebody types.
   *
   * @return empty if there is no answer, or a refusal
   * @throws IllegalArgumentException if the request changes something
   */
  public Optional<Response> tryOnce(Request request) {
    if (request.key().isPresent()) {
      throw new IllegalArgumentException(request + " is a write, and tryOnce only sends reads");
    }
    return ask(() -> frontEnds.askQuietly(request.toCall(false))).map(Response::new);
  }

  /** Sends a request whose answer is a file, such as an exported menu. */
  public byte[] download(Request request) {
    return send(request.toCall(true)).body().toByteArray();
  }

  /**
   * Calls the watcher with the JSON of every event of a stream, such as {@code
   * /v1/messages/events}.
   */
  public Subscription follow(Request request, Watcher<String> watcher) {
    Call call = request.toCall(false);
    return subscribe(
        () ->
            frontEnds.follow(
                call,
                event -> watcher.changed(event.toString()),
                watcher::connected,
                endOf(watcher)));
  }

  /** Cancels the calls in progress, and ends all subscriptions. The session stays valid. */
  @Override
  public void close() {
    synchronized (streams) {
      isClosed = true;
      streams.forEach(LiveStream::close);
      streams.clear();
    }
    searches.forEach(search -> search.ended(closed()));
    frontEnds.close();
  }

  Answer send(Call call) {
    return ask(
        () -> {
          if (call.writes()) {
            frontEnds.ensureGuest();
          }
          return frontEnds.send(call);
        });
  }

  private <T> T ask(Supplier<T> question) {
    synchronized (streams) {
      requireOpen();
    }
    try {
      return question.get();
    } catch (RequestFailed e) {
      throw new GrapevineException(e);
    }
  }

  private void requireOpen() {
    if (isClosed) {
      throw closed();
    }
  }

  private static IllegalStateException closed() {
    return new IllegalStateException("this Grapevine is closed; connect again");
  }

  /**
   * All items of a list, whose pages are read when they are needed.
   *
   * @param first the path of the first page
   */
  <T> Stream<T> list(String first, Function<JsonNode, T> item) {
    return Stream.iterate(
            send(Call.get(first)).json(),
            Objects::nonNull,
            page -> {
              String cursor = page.path("nextCursor").asText(null);
              return cursor == null ? null : send(Call.get(with(first, "cursor", cursor))).json();
            })
        .flatMap(page -> Document.list(page.path("items"), item).stream());
  }

  private static String with(String path, String parameter, String value) {
    return Call.relative(HttpUrl.get("http://x" + path).newBuilder(), parameter, value);
  }

  /** Opens one stream for these watches, and tells the watcher if it ends. */
  Subscription watch(Watcher<?> watcher, WatchTarget... watches) {
    return subscribe(() -> frontEnds.watch(List.of(watches), watcher::connected, endOf(watcher)));
  }

  Subscription watchKitchen(String restaurantId, Watcher<?> watcher, WatchTarget... lists) {
    return subscribe(
        () ->
            frontEnds.watchKitchen(
                restaurantId,
                List.of(lists),
                watcher::complete,
                watcher::connected,
                endOf(watcher)));
  }

  /**
   * Hands the pages of a watch to a watcher, and tells it first if the list is cut or whole again.
   */
  static Consumer<JsonNode> pagesTo(Watcher<List<Order>> watcher) {
    AtomicBoolean wasCut = new AtomicBoolean();
    return page -> {
      boolean isCut = WatchTarget.isCut(page);
      if (wasCut.getAndSet(isCut) != isCut) {
        watcher.cut(isCut);
      }
      watcher.changed(Document.list(page.path("items"), Order::new));
    };
  }

  private Subscription subscribe(Supplier<LiveStream> opening) {
    synchronized (streams) {
      requireOpen();
      streams.removeIf(LiveStream::isOver);
      LiveStream stream = opening.get();
      streams.add(stream);
      return new Subscription(stream);
    }
  }

  private static Consumer<RuntimeException> endOf(Watcher<?> watcher) {
    return reason ->
        watcher.ended(
            reason instanceof RequestFailed refused ? new GrapevineException(refused) : reason);
  }
}
