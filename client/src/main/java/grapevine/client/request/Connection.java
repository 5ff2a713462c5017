package grapevine.client.request;

import grapevine.api.ConnectionSettings;
import grapevine.api.Grapevine;
import grapevine.api.GrapevineException;
import grapevine.api.Request;
import grapevine.api.Response;
import grapevine.api.Subscription;
import grapevine.api.Watcher;
import grapevine.client.json.ApiResponse;
import grapevine.client.json.JsonCodec;
import grapevine.client.json.Order;
import grapevine.client.json.Page;
import grapevine.common.region.Region;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Wraps the client library for the terminal: shows a wait indicator during requests, and returns
 * responses as the client's records. Thread-safe.
 */
public final class Connection implements AutoCloseable {
  /** A stream sends 1,000 orders of a list at most, and a page has 100. */
  private static final int PAGES_MAX = 10;

  private final Grapevine grapevine;
  private final WaitIndicator display;
  private final Consumer<Region> onRegion;
  private final SecretPrompt prompt;

  /** A connection that never asks for a password. */
  public Connection(ConnectionSettings settings, WaitIndicator display, Consumer<Region> onRegion) {
    this(settings, display, onRegion, SecretPrompt.NOBODY);
  }

  /**
   * @param onRegion is told the cluster's region by each response that names it
   * @param prompt is asked when a request needs a recent password, or a code
   */
  public Connection(
      ConnectionSettings settings,
      WaitIndicator display,
      Consumer<Region> onRegion,
      SecretPrompt prompt) {
    this.prompt = prompt;
    this.onRegion = onRegion;
    this.grapevine = Grapevine.connect(settings);
    this.display = display;
  }

  public ApiResponse send(Request request) {
    return answer(withRecentPassword(request, grapevine::exchange));
  }

  /**
   * Sends a request whose body has a code, and asks for one if it is missing or wrong.
   *
   * @param code for the first attempt; null for none
   */
  public ApiResponse sendWithCode(String code, Function<String, Request> requestWithCode) {
    return new CodePrompt(prompt).call(code, next -> send(requestWithCode.apply(next)));
  }

  /** If the server wants the password again, asks for it, and repeats the request with its key. */
  private <T> T withRecentPassword(Request request, Function<Request, T> send) {
    Supplier<T> attempt = () -> display.during(request, () -> send.apply(request));
    try {
      return attempt.get();
    } catch (GrapevineException e) {
      if (!e.code().equals("PASSWORD_REQUIRED")) {
        throw e;
      }
      confirm(prompt.ask("To go on, type your password: ").orElseThrow(() -> e));
      return attempt.get();
    }
  }

  private void confirm(String password) {
    new CodePrompt(prompt)
        .call(
            null,
            code -> display.during(() -> grapevine.security().confirmPassword(password, code)));
  }

  /**
   * Reads as much of a list as its stream will send. Otherwise a console would take the rest for
   * news, and print its tickets again.
   */
  public Page<Order> whole(Request list) {
    List<Order> orders = new ArrayList<>();
    Page<Order> page = null;
    int pages = 0;
    do {
      String cursor = page == null ? null : page.nextCursor();
      page = send(Requests.page(list, Requests.PAGE_MAX, cursor)).asPageOf(Order.class);
      orders.addAll(page.items());
    } while (page.isCut() && ++pages < PAGES_MAX);
    return Page.of(orders, page.isCut());
  }

  /**
   * Makes a cheap read that needs a replica manager. If its response names no region, the cluster
   * has the default region.
   */
  public void askRegion() {
    send(regionRequest());
  }

  /** The same once, and without a failure. */
  public void tryRegion() {
    tryOnce(regionRequest());
  }

  private static Request regionRequest() {
    return Request.get("/v1/notices").withOptionalParameter("limit", 1);
  }

  public byte[] download(Request request) {
    return withRecentPassword(request, grapevine::download);
  }

  /** Asks once and prints nothing; empty without an answer. */
  public Optional<ApiResponse> tryOnce(Request request) {
    return grapevine.tryOnce(request).map(this::answer);
  }

  /** The code is null if none was given. It is then asked for, if the account needs one. */
  public ApiResponse logIn(String name, String password, String code) {
    return answer(
        new CodePrompt(prompt)
            .call(code, next -> display.during(() -> grapevine.openSession(name, password, next))));
  }

  /** The URLs of the front ends that this connection knows by now. */
  public List<String> frontEnds() {
    return grapevine.frontEnds();
  }

  public boolean isLoggedIn() {
    return grapevine.isLoggedIn();
  }

  public ApiResponse logOut() {
    return answer(display.during(grapevine::closeSession));
  }

  public void forgetSession() {
    grapevine.forgetSession();
  }

  public Subscription follow(Request request, Watcher<String> watcher) {
    return grapevine.follow(request, watcher);
  }

  public Subscription followOrder(String orderId, Consumer<Order> watcher) {
    return grapevine.follow(
        orderId,
        new Listener<>((order, isCut) -> watcher.accept(read(order)), any -> {}, () -> {}));
  }

  /**
   * Runs {@code onEnd} if a front end refuses to go on.
   *
   * @param onConnection see {@link Watcher#connected}
   * @param onComplete see {@link Watcher#complete}
   */
  public Subscription followKitchen(
      String restaurantId,
      Consumer<Page<Order>> open,
      Consumer<Page<Order>> later,
      Consumer<Boolean> onConnection,
      Consumer<Boolean> onComplete,
      Runnable onEnd) {
    return grapevine
        .kitchen(restaurantId)
        .follow(
            pages(open, onConnection, onEnd).telling(onComplete), pages(later, any -> {}, onEnd));
  }

  /** Without an area, it follows the offers of all places. */
  public Subscription followDeliveries(
      Optional<CourierArea> area,
      Consumer<Page<Order>> offers,
      Consumer<Page<Order>> claimed,
      Runnable onEnd) {
    var offered = pages(offers, any -> {}, onEnd);
    var own = pages(claimed, any -> {}, onEnd);
    return area.map(
            near ->
                near.districts() != null
                    ? grapevine.followDeliveriesIn(near.districts(), offered, own)
                    : grapevine.followDeliveries(
                        near.postcode(), near.withinMetres(), offered, own))
        .orElseGet(() -> grapevine.followDeliveries(offered, own));
  }

  @Override
  public void close() {
    grapevine.close();
  }

  private ApiResponse answer(Response response) {
    response.region().map(Region::fromHeader).ifPresent(onRegion);
    return new ApiResponse(response.json(), response.isReplayed(), response.status() == 202);
  }

  private static Order read(grapevine.api.Order order) {
    return JsonCodec.read(order.json(), Order.class);
  }

  private static Listener<List<grapevine.api.Order>> pages(
      Consumer<Page<Order>> watcher, Consumer<Boolean> onConnection, Runnable onEnd) {
    // An event changes one order of up to 1,000, so the others are not read again.
    Map<grapevine.api.Order, Order> known = new HashMap<>();
    return new Listener<>(
        (orders, isCut) -> {
          known.keySet().retainAll(new HashSet<>(orders));
          watcher.accept(
              Page.of(
                  orders.stream()
                      .map(order -> known.computeIfAbsent(order, Connection::read))
                      .toList(),
                  isCut));
        },
        onConnection,
        onEnd);
  }

  /** Forwards each update of a subscription, together with whether the list was truncated. */
  private static final class Listener<T> implements Watcher<T> {
    private final BiConsumer<T, Boolean> onChange;
    private final Consumer<Boolean> onConnection;
    private final Runnable onEnd;
    private Consumer<Boolean> onComplete = any -> {};
    private boolean isCut;

    Listener(BiConsumer<T, Boolean> onChange, Consumer<Boolean> onConnection, Runnable onEnd) {
      this.onChange = onChange;
      this.onConnection = onConnection;
      this.onEnd = onEnd;
    }

    Listener<T> telling(Consumer<Boolean> whenComplete) {
      onComplete = whenComplete;
      return this;
    }

    @Override
    public void complete(boolean isComplete) {
      onComplete.accept(isComplete);
    }

    @Override
    public void changed(T now) {
      onChange.accept(now, isCut);
    }

    @Override
    public void cut(boolean isNowCut) {
      isCut = isNowCut;
    }

    @Override
    public void connected(boolean isConnected) {
      onConnection.accept(isConnected);
    }

    @Override
    public void ended(RuntimeException reason) {
      onEnd.run();
      if (!(reason instanceof GrapevineException)) {
        throw reason;
      }
    }
  }
}
