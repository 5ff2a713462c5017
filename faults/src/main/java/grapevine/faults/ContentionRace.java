package grapevine.faults;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.common.Json;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;

/**
 * Makes many clients compete concurrently for one delivery, one unique name, ten portions of one
 * dish, and the last order in a 15-minute slot.
 */
final class ContentionRace {
  private static final String RESTAURANT = "dh1-3le-burger";

  /** Sold at all hours, and never ordered by the customers of {@link ConsistencyRun}. */
  private static final String DISH = "vanilla-milkshake";

  private static final byte[] NO_FIELDS = "{}".getBytes(StandardCharsets.UTF_8);
  private static final long LOOK_EVERY_MILLIS = 5;
  private static final int ENTERING_MAX = 6;
  private static final Duration TRY_MAX = Duration.ofSeconds(2);

  /**
   * Timeout for one try to sign up or log in. Both are slow on purpose, because the front end
   * hashes a password. With a shorter timeout a slow front end would be busy with hashes that no
   * client waits for any more.
   */
  private static final Duration SIGN_UP_MAX = Duration.ofSeconds(25);

  private final FrontEndCalls calls = new FrontEndCalls(TRY_MAX);
  private final FrontEndCalls patientCalls = new FrontEndCalls(SIGN_UP_MAX);
  private final List<String> frontEnds;
  private final int clients;
  private final String run;
  private final String credential;
  private final Duration patience;
  private final LongConsumer progress;
  private final AtomicLong known = new AtomicLong();
  private final Semaphore entering = new Semaphore(ENTERING_MAX);
  private final ConcurrentLinkedQueue<String> wrong = new ConcurrentLinkedQueue<>();

  /**
   * @param run part of every key and name, to distinguish several races on one cluster
   * @param credential the cluster's, because only operators and owners may set a stock
   * @param progress gets the number of known outcomes many times a second
   */
  ContentionRace(
      List<String> frontEnds,
      int clients,
      String run,
      String credential,
      Duration patience,
      LongConsumer progress) {
    this.frontEnds = List.copyOf(frontEnds);
    this.clients = clients;
    this.run = run;
    this.credential = credential;
    this.patience = patience;
    this.progress = progress;
  }

  RaceReport go() throws InterruptedException {
    ApiUser owner = new ApiUser(calls, frontEnds, 0, patience);
    owner.enter();
    setStock(owner);
    long totalPence = price(owner);
    String delivery = order(owner);
    TimeSlotRace quarter = TimeSlotRace.prepare(owner, credential);
    List<RaceClient> raceClients = new ArrayList<>();
    List<Thread> threads = new ArrayList<>();
    CountDownLatch start = new CountDownLatch(clients);
    for (int i = 0; i < clients; i++) {
      int number = i;
      RaceClient raceClient = new RaceClient(new ApiUser(calls, frontEnds, i, patience));
      Map<ContestedResource, FrontEndRequest> entries = entries(i, delivery, totalPence, quarter);
      raceClients.add(raceClient);
      Thread thread = new Thread(() -> race(raceClient, number, entries, start), "racer-" + i);
      threads.add(thread);
      thread.start();
    }
    while (known.get() < (long) clients * ContestedResource.values().length
        && threads.stream().anyMatch(Thread::isAlive)) {
      progress.accept(known.get());
      TimeUnit.MILLISECONDS.sleep(LOOK_EVERY_MILLIS);
    }
    for (Thread thread : threads) {
      thread.join();
    }
    progress.accept(known.get());
    return RaceReport.of(raceClients, List.copyOf(wrong));
  }

  /**
   * A client's whole race: it calls for one prize after the other, repeats the calls to see whether
   * the answers change, and counts its orders.
   */
  private void race(
      RaceClient raceClient,
      int number,
      Map<ContestedResource, FrontEndRequest> entries,
      CountDownLatch start) {
    ContestedResource[] prizes = ContestedResource.values();
    try {
      enter(raceClient, number, start);
      start.await();
      for (int i = 0; i < prizes.length; i++) {
        // An equal share of all clients begins with each.
        ContestedResource prize = prizes[(number + i) % prizes.length];
        raceClient.raceFor(prize, entries.get(prize));
        known.incrementAndGet();
      }
      for (ContestedResource prize : prizes) {
        if (raceClient.answer(prize).outcome().isKnown()
            && !raceClient.getsSameAnswer(prize, entries.get(prize))) {
          wrong.add("client " + number + " got a different answer for " + prize + " later");
        }
      }
      if (!TimeSlotRace.isHelpful(raceClient.answer(ContestedResource.QUARTER).outcome())) {
        wrong.add("client " + number + " was not told which time slot is free");
      }
      int due =
          (has(raceClient, ContestedResource.PORTION) ? 1 : 0)
              + (has(raceClient, ContestedResource.QUARTER) ? 1 : 0);
      int orders = raceClient.orders().orElse(-1);
      if (orders != due) {
        wrong.add("client " + number + " should have " + due + " orders, and has " + orders);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException e) {
      wrong.add("client " + number + " ended: " + e.getMessage());
    }
  }

  private static boolean has(RaceClient raceClient, ContestedResource prize) {
    return raceClient.answer(prize).outcome().isDone();
  }

  // A few at a time, because a front end hashes few passwords at once. A client that cannot enter
  // has no outcomes, which the report shows.
  private void enter(RaceClient raceClient, int number, CountDownLatch start)
      throws InterruptedException {
    entering.acquire();
    try {
      // Only couriers may claim a delivery.
      raceClient.user.enterAs(
          "COURIER", "Racer " + run + "-" + number, UnaryOperator.identity(), patientCalls);
    } finally {
      entering.release();
      start.countDown();
    }
  }

  private Map<ContestedResource, FrontEndRequest> entries(
      int number, String delivery, long totalPence, TimeSlotRace quarter) {
    String key = run + "-" + number + "-";
    ObjectNode name = Json.mapper().createObjectNode();
    name.put("kind", "ACCOUNT").put("name", "Race " + run);
    Map<ContestedResource, FrontEndRequest> entries = new EnumMap<>(ContestedResource.class);
    entries.put(
        ContestedResource.CLAIM,
        FrontEndRequest.write("/v1/orders/" + delivery + "/claim", NO_FIELDS, key + "claim"));
    entries.put(
        ContestedResource.NAME, FrontEndRequest.write("/v1/names", Json.bytes(name), key + "name"));
    entries.put(
        ContestedResource.PORTION,
        FrontEndRequest.write(
            "/v1/orders",
            Basket.orderBody(basket().put("expectedTotalPence", totalPence), key + "portion"),
            key + "portion"));
    entries.put(ContestedResource.QUARTER, quarter.entry(key + "quarter"));
    return entries;
  }

  private void setStock(ApiUser owner) throws InterruptedException {
    ObjectNode stock =
        Json.mapper().createObjectNode().put("portions", ContestedResource.PORTION.winners());
    String path = "/v1/restaurants/" + RESTAURANT + "/menu/items/" + DISH + "/stock";
    FrontEndRequest set =
        FrontEndRequest.put(path, Json.bytes(stock), run + "-stock").as(credential);
    owner.prepare(set, "the stock");
  }

  private long price(ApiUser owner) throws InterruptedException {
    JsonNode quote =
        owner.prepare(FrontEndRequest.ask("/v1/quotes", Json.bytes(basket())), "the price");
    if (!quote.path("orderable").asBoolean()) {
      throw new CannotRunException("the dish cannot be ordered: " + quote.path("issues"));
    }
    return quote.path("totalPence").asLong();
  }

  /** Places the order whose delivery the clients compete for. */
  private String order(ApiUser owner) throws InterruptedException {
    Basket basket =
        Basket.quoted(
            Dish.DEMO, Basket.LEAST, owner.ask(Basket.quote(Dish.DEMO, Basket.LEAST)).outcome());
    FrontEndRequest order =
        FrontEndRequest.write("/v1/orders", basket.orderBody(run + "-delivery"), run + "-delivery");
    return owner.prepare(order, "the delivery").path("id").asText();
  }

  /** One portion of the contested dish, and enough other food for a delivery. */
  private static ObjectNode basket() {
    return Basket.withLine(Dish.DEMO.basket(Basket.LEAST), DISH, 1);
  }
}
