package grapevine.client.demo;

import grapevine.api.GrapevineException;
import grapevine.api.Request;
import grapevine.client.json.ApiResponse;
import grapevine.client.json.Cluster;
import grapevine.client.json.Dish;
import grapevine.client.json.Menu;
import grapevine.client.json.Order;
import grapevine.client.json.Quote;
import grapevine.client.json.Restaurant;
import grapevine.client.request.Requests;
import grapevine.client.text.Screen;
import grapevine.ordering.FulfilmentType;
import grapevine.ordering.orders.BasketLine;
import grapevine.ordering.orders.DeliverTo;
import grapevine.ordering.orders.OrderRequest;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * The script of the demo: a customer, a kitchen and two couriers use two front ends, while a
 * replica manager is killed and restarted. Each step of the demo also checks one of Grapevine's
 * guarantees.
 */
public final class DemoScenario {
  private static final String POSTCODE = "DH1 3LE";

  /** The only cuisine that is always open, so that the demo works at any time. */
  private static final String OPEN_24_HOURS = "burger";

  private static final String VICTIM = "rm2";
  private static final String PASSWORD = "correct horse battery";
  private static final String ANNS_DEVICE = "ann";
  private static final int POSTS = 10;

  private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(60);
  private static final long POLL_MILLIS = 50;

  private final DemoCluster stage;
  private final DemoNarrator narrator;
  private final DemoUser ann;
  private final DemoUser bella;
  private final DemoUser rita;
  private final DemoUser tom;

  private Restaurant restaurant;
  private String orderId;

  /**
   * @param pace the pause after each line
   */
  public DemoScenario(DemoCluster stage, Screen screen, Duration pace) {
    this.stage = stage;
    this.narrator = new DemoNarrator(screen, pace);
    ann = person("Ann", 1, ANNS_DEVICE);
    bella = person("Bella", 2, "bella");
    rita = person("Rita", 1, "rita");
    tom = person("Tom", 2, "tom");
  }

  private DemoUser person(String name, int frontEnd, String device) {
    return DemoUser.on(stage, name, frontEnd, device, narrator);
  }

  /** Throws {@link DemoFailed} or {@link GrapevineException} if Grapevine breaks a promise. */
  public void tell() {
    beforeTheEvening();
    annOrders();
    try (DemoOrderWatcher screen = new DemoOrderWatcher(ann, orderId, narrator)) {
      screen.await("PLACED");
      theKitchenAnswers(screen);
      aReplicaManagerDies(screen);
      twoCouriers(screen);
    }
    annReviews();
    theReplicaManagerRestarts();
    aMessageWaits();
    theEnd();
  }

  private void beforeTheEvening() {
    narrator.act("Before the evening");
    long tookMillis = awaitConverged();
    narrator.tells(
        "cluster",
        "%s replica managers and %s front ends are running; all have the same data (%s ms)."
            .formatted(cluster().replicaManagers().size(), stage.frontEnds().size(), tookMillis));
    Request search =
        Requests.restaurants(POSTCODE)
            .withParameter("cuisine", OPEN_24_HOURS)
            .withParameter("openNow", "true");
    restaurant =
        ann.send(search).asPageOf(Restaurant.class).items().stream()
            .findFirst()
            .orElseThrow(() -> new DemoFailed("No restaurant is open near " + POSTCODE));
    signUp(bella, "RESTAURANT");
    bella.becomeOwnerOf(restaurant.id(), stage.credential());
    narrator.tells("Bella", "gets an account and runs " + restaurant.name() + ".");
    signUp(rita, "COURIER");
    signUp(tom, "COURIER");
    narrator.tells("Rita, Tom", "sign up as couriers, each at a different front end.");
  }

  private void signUp(DemoUser person, String role) {
    Request create = Requests.createAccount(person.name(), PASSWORD, role);
    person.send("RESTAURANT".equals(role) ? create.withCredential(stage.credential()) : create);
    person.api().logIn(person.name(), PASSWORD, null);
  }

  private void annOrders() {
    narrator.act("Ann is hungry");
    Dish dish = plainDish(ann.send(Requests.menu(restaurant.id())).as(Menu.class));
    long price = dish.pricePence();
    int quantity = (int) (restaurant.minimumOrderPence() / price) + 1;
    OrderRequest basket = basket(dish.id(), quantity);
    Quote quote = ann.send(Requests.quote(basket.toQuoteRequest())).as(Quote.class);
    DemoFailed.unless(quote.orderable(), "Not orderable: " + quote);
    narrator.tells(
        "Ann",
        "orders as a guest at front end 1: %d x %s, delivered to %s, for %s."
            .formatted(
                quantity, dish.name(), POSTCODE, narrator.screen().money(quote.totalPence())));
    orderIdsOf(ann); // gives her a guest identity
    orderId = postedAtOnce(basket);
    signUp(ann, null);
    DemoFailed.unless(
        orderIdsOf(ann).equals(List.of(orderId)), "Her order is missing from her account");
    narrator.tells("Ann", "signs up; the order she placed as a guest now belongs to her account.");
  }

  /** Sends the same order many times with one key. Returns the id of the only order. */
  private String postedAtOnce(OrderRequest basket) {
    Request place = Requests.place(basket, "demo-" + UUID.randomUUID());
    List<Supplier<Order>> posts = new ArrayList<>();
    for (int i = 0; i < POSTS; i++) {
      // All tabs share one session, so she is one guest.
      DemoUser tab = person(ann.name(), 1 + i % 2, ANNS_DEVICE);
      posts.add(() -> tab.send(place).as(Order.class));
    }
    long start = System.nanoTime();
    List<Order> answers = atOnce(posts);
    Set<String> ids = new HashSet<>();
    answers.forEach(answer -> ids.add(answer.id()));
    DemoFailed.unless(
        ids.size() == 1, POSTS + " requests with one idempotency key created the orders " + ids);
    String id = ids.iterator().next();
    Order placed = answers.get(0);
    DemoFailed.unless(orderIdsOf(ann).equals(List.of(id)), "Ann does not have exactly one order");
    narrator.tells(
        "Ann",
        "is impatient: her device sends the order %d times simultaneously, to both front ends, with one key. One order is placed (%d ms), and %d replica managers have it before she gets an answer."
            .formatted(POSTS, millisSince(start), placed.durability()));
    return id;
  }

  private void theKitchenAnswers(DemoOrderWatcher screen) {
    narrator.act("In the kitchen");
    Request open = Requests.inbox(restaurant.id(), "open");
    // Her token does not name the order, so it may still be on its way by gossip.
    await(() -> !ids(bella.send(open)).isEmpty(), "The order never reached the restaurant's inbox");
    List<String> inbox = ids(bella.send(open));
    DemoFailed.unless(
        inbox.equals(List.of(orderId)),
        "The restaurant's inbox should contain only Ann's order, but contains " + inbox);
    narrator.tells("Bella", "finds the order in her inbox at front end 2.");
    ann.send(Requests.text("No onions, please", "/v1/orders/{id}/messages", orderId));
    narrator.tells("Ann", "writes: No onions, please");
    List<String> read = awaitTexts(bella, Requests.orderMessages(orderId), 1);
    DemoFailed.unless(read.equals(List.of("No onions, please")), "Bella reads " + read);
    bella.send(Requests.text("None it is", "/v1/orders/{id}/messages", orderId));
    List<String> both = awaitTexts(ann, Requests.orderMessages(orderId), 2);
    DemoFailed.unless(both.equals(List.of("No onions, please", "None it is")), "Ann reads " + both);
    narrator.tells("Bella", "answers: None it is. Nobody can see this answer before the question.");
    Instant readyAt =
        narrator
            .screen()
            .now()
            .instant()
            .plus(25, ChronoUnit.MINUTES)
            .truncatedTo(ChronoUnit.MINUTES);
    bella.send(
        Requests.move(orderId, "accept", new Requests.StatusChange(readyAt.toString(), null)));
    narrator.tells("Bella", "accepts.");
    screen.await("ACCEPTED");
    move(bella, "prepare");
    narrator.tells("Bella", "begins to cook.");
    screen.await("PREPARING");
  }

  private void aReplicaManagerDies(DemoOrderWatcher screen) {
    narrator.act("A replica manager is killed");
    stage.kill(VICTIM);
    narrator.tells(VICTIM, "is killed without warning (kill -9).");
    long start = System.nanoTime();
    Order seen = ann.send(Requests.order(orderId)).as(Order.class);
    DemoFailed.unless(seen.status().equals("PREPARING"), "Ann sees " + seen.status());
    narrator.tells(
        "Ann", "checks again: her order is still there (" + millisSince(start) + " ms).");
    start = System.nanoTime();
    move(bella, "ready");
    narrator.tells(
        "Bella",
        "has the food ready; two replica managers have stored this after "
            + millisSince(start)
            + " ms.");
    screen.await("READY");
  }

  private void twoCouriers(DemoOrderWatcher screen) {
    narrator.act("Two couriers, one delivery");
    List<DemoUser> couriers = List.of(rita, tom);
    List<Supplier<Boolean>> claims = new ArrayList<>();
    couriers.forEach(courier -> claims.add(() -> isClaimedBy(courier)));
    List<Boolean> won = atOnce(claims);
    DemoFailed.unless(
        !won.get(0).equals(won.get(1)),
        "Exactly one courier should get the delivery, but the results were " + won);
    DemoUser winner = couriers.get(won.indexOf(true));
    DemoUser loser = couriers.get(won.indexOf(false));
    narrator.tells(
        winner.name(),
        "and %s claim the delivery at the same moment, at two front ends, while %s is down: %s gets it, and %s is refused."
            .formatted(loser.name(), VICTIM, winner.name(), loser.name()));
    move(winner, "pick-up");
    narrator.tells(winner.name(), "picks it up.");
    screen.await("OUT_FOR_DELIVERY");
    move(winner, "deliver");
    narrator.tells(winner.name(), "rings at 1 North Road.");
    screen.await("COMPLETED");
    List<String> shown =
        List.of("PLACED", "ACCEPTED", "PREPARING", "READY", "OUT_FOR_DELIVERY", "COMPLETED");
    DemoFailed.unless(
        screen.statuses().equals(shown),
        "The customer's screen showed the statuses " + screen.statuses());
  }

  private boolean isClaimedBy(DemoUser courier) {
    try {
      move(courier, "claim");
      return true;
    } catch (GrapevineException e) {
      if (!e.code().equals("CLAIM_LOST")) {
        throw e;
      }
      return false;
    }
  }

  private void annReviews() {
    narrator.act("Ann writes a review");
    record Reviews(int reviewCount) {}
    ann.send(Requests.review(orderId, 5, "Warm, and no onions", null));
    Reviews reviews =
        ann.send(Request.get("/v1/restaurants/{id}/reviews", restaurant.id())).as(Reviews.class);
    DemoFailed.unless(reviews.reviewCount() == 1, "Reviews: " + reviews);
    narrator.tells("Ann", "gives five stars; " + restaurant.name() + " has its first review.");
  }

  private void theReplicaManagerRestarts() {
    narrator.act("The replica manager restarts");
    stage.bringBack(VICTIM);
    long tookMillis = awaitConverged();
    narrator.tells(
        VICTIM,
        "restarts with its old disk and catches up: %d ms later, it has the same data as the others."
            .formatted(tookMillis));
  }

  private void aMessageWaits() {
    narrator.act("A message waits for Ann");
    ann.api().logOut();
    narrator.tells("Ann", "logs out.");
    bella.send(Requests.message(ann.name(), "You forgot your voucher"));
    bella.send(Requests.text("Closed on Monday", "/v1/notices"));
    narrator.tells("Bella", "writes to her anyway, and posts on the notice board.");
    DemoUser phone = person(ann.name(), 2, "ann-phone");
    phone.api().logIn(ann.name(), PASSWORD, null);
    List<String> unread = awaitTexts(phone, Request.get("/v1/messages?unread=true"), 1);
    DemoFailed.unless(
        unread.contains("You forgot your voucher"),
        "The message sent while Ann was offline is not among her unread messages: " + unread);
    narrator.tells(
        "Ann", "logs in on her phone, at the other front end: the message is waiting for her.");
    List<String> board = awaitTexts(phone, Request.get("/v1/notices"), 1);
    DemoFailed.unless(
        board.contains("Closed on Monday"), "The notice board lacks the new notice: " + board);
    narrator.tells("Ann", "reads the notice board: Closed on Monday");
  }

  private void theEnd() {
    narrator.act("The end");
    Order order = ann.send(Requests.order(orderId)).as(Order.class);
    DemoFailed.unless(order.status().equals("COMPLETED"), "Ann sees " + order);
    DemoFailed.unless(
        orderIdsOf(ann).equals(List.of(orderId)), "Ann does not have exactly one order");
    narrator.tells("cluster", "One order, one courier, nothing lost, nothing duplicated.");
  }

  private void move(DemoUser person, String word) {
    person.move(orderId, word);
  }

  private OrderRequest basket(String dishId, int quantity) {
    return new OrderRequest(
        restaurant.id(),
        FulfilmentType.DELIVERY,
        POSTCODE,
        List.of(new BasketLine(dishId, quantity, List.of())),
        null,
        0,
        new DeliverTo("Ann", "1 North Road", null, "0191 496 0000"),
        null,
        null,
        null,
        null,
        null);
  }

  private static Dish plainDish(Menu menu) {
    return menu.dishes().stream()
        .filter(dish -> dish.isInStock() && dish.options().isEmpty())
        .findFirst()
        .orElseThrow(
            () ->
                new DemoFailed(
                    "The demo needs a dish without options, but the menu has none in stock"));
  }

  private static List<String> orderIdsOf(DemoUser person) {
    return ids(person.send(Request.get("/v1/orders")));
  }

  private static List<String> ids(ApiResponse orders) {
    return orders.asPageOf(Order.class).items().stream().map(Order::id).toList();
  }

  /** Waits until gossip has brought what others wrote. */
  private static List<String> awaitTexts(DemoUser reader, Request list, int count) {
    record MessageBody(String text) {}
    Supplier<List<MessageBody>> items = () -> reader.send(list).asPageOf(MessageBody.class).items();
    await(() -> items.get().size() >= count, "An expected message did not arrive in time");
    return items.get().stream().map(MessageBody::text).toList();
  }

  /** Returns how many milliseconds that took. */
  private long awaitConverged() {
    long start = System.nanoTime();
    await(this::isConverged, "The replica managers did not converge in time");
    return millisSince(start);
  }

  private Cluster cluster() {
    return ann.send(Request.get("/v1/cluster")).as(Cluster.class);
  }

  private boolean isConverged() {
    Cluster cluster = cluster();
    List<Cluster.Replica> replicas = cluster.replicaManagers();
    return cluster.converged()
        && replicas.stream().allMatch(replica -> replica.status().equals("ACTIVE"))
        && replicas.stream().map(Cluster.Replica::stateDigest).distinct().count() == 1;
  }

  static void await(BooleanSupplier holds, String otherwise) {
    long deadline = System.nanoTime() + PATIENCE_NANOS;
    try {
      while (!holds.getAsBoolean()) {
        DemoFailed.unless(System.nanoTime() < deadline, otherwise);
        TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
      }
    } catch (InterruptedException e) {
      throw DemoFailed.interrupted();
    }
  }

  private static long millisSince(long startNanos) {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
  }

  /** Runs the actions at the same time, and returns their results in the order of the list. */
  private static <T> List<T> atOnce(List<Supplier<T>> actions) {
    Executor threads = action -> new Thread(action).start();
    var results =
        actions.stream().map(action -> CompletableFuture.supplyAsync(action, threads)).toList();
    try {
      return results.stream().map(CompletableFuture::join).toList();
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException failure ? failure : e;
    }
  }
}
