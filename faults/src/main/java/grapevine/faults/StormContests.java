package grapevine.faults;

import grapevine.common.Json;
import grapevine.faults.storm.ForcedOperation;
import grapevine.faults.storm.History;
import grapevine.faults.storm.Line;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;

/**
 * People who compete for names, last portions and deliveries. Each of their forced updates goes
 * into the history, for the checks of linearizability and liveness.
 */
@NullMarked
final class StormContests {
  private static final int RIVALS = RecordedCalls.MACHINES.size();
  private static final int TURNS = 3;
  private static final int LATECOMERS = 4;
  private static final List<ContestedResource> CONTESTED =
      List.of(ContestedResource.NAME, ContestedResource.PORTION, ContestedResource.CLAIM);

  private final StormShop shop;
  private final StormThreads nameRequests;
  private final List<ApiUser> drivers = new ArrayList<>();
  private final AtomicInteger names = new AtomicInteger();
  private final AtomicInteger rounds = new AtomicInteger();

  private interface Attempt {
    AttemptOutcome make() throws InterruptedException;
  }

  StormContests(StormShop shop) throws InterruptedException {
    this.shop = shop;
    this.nameRequests = new StormThreads(shop.history);
    for (int i = 0; i < RIVALS; i++) {
      ApiUser driver = shop.customer(i);
      driver.enterAs("COURIER", "Driver " + i, UnaryOperator.identity(), shop.patientCalls);
      drivers.add(driver);
    }
  }

  /**
   * Two strangers ask two machines for a new name, so every majority gets a request. This does not
   * wait for the answers, because the check of liveness needs requests at a steady pace.
   */
  void name() {
    int name = names.getAndIncrement();
    for (int rival = 0; rival < 2; rival++) {
      String machine = RecordedCalls.MACHINES.get((name + rival) % RIVALS);
      nameRequests.start(
          "contest-name-" + name + "-" + rival,
          () -> claimName(name, () -> shop.patientCalls.send(machine, nameRequest(name))));
    }
  }

  /** Asks for every name once more. If the shop has lost one, it now has two owners. */
  void askForAllNamesAgain() throws InterruptedException {
    nameRequests.join();
    for (int i = 0; i < LATECOMERS; i++) {
      int first = i;
      nameRequests.start(
          "contest-late-" + i,
          () -> {
            ApiUser late = shop.customer(first);
            late.enter();
            for (int name = first; name < names.get(); name += LATECOMERS) {
              FrontEndRequest request = nameRequest(name);
              claimName(name, () -> ask(late, request));
            }
          });
    }
    nameRequests.join();
  }

  /** The kitchen has a few portions left, and three customers want more than that. */
  void portions(Random random) throws InterruptedException {
    String object = "portions-" + rounds.getAndIncrement();
    Dish dish = shop.limited;
    int stock = random.nextInt(1, 7);
    ApiUser kitchen = shop.staff(stock);
    String path =
        "/v1/restaurants/%s/menu/items/%s/stock".formatted(dish.restaurant(), dish.item());
    FrontEndRequest set =
        FrontEndRequest.put(path, Json.bytes(Map.of("portions", stock)), StormShop.newKey());
    record(object, ForcedOperation.STOCK, stock, () -> ask(kitchen, set));
    StormThreads rivals = new StormThreads(shop.history);
    for (int i = 0; i < RIVALS; i++) {
      ApiUser customer = shop.customer(i);
      customer.hearFrom(kitchen);
      int[] quantities = random.ints(2, 1, 3).toArray();
      rivals.start(
          "contest-portions-" + i,
          () -> {
            customer.enter();
            for (int quantity : quantities) {
              FrontEndRequest order = order(dish, quantity);
              record(object, ForcedOperation.TAKE, quantity, () -> ask(customer, order));
            }
          });
    }
    rivals.join();
  }

  /** Drivers claim a delivery and give it back. Then one delivers it, to a customer with email. */
  void delivery(Random random) throws InterruptedException {
    int round = rounds.getAndIncrement();
    ApiUser customer = shop.customer(round);
    customer.enter();
    StormShop.put(customer, "/v1/email", Map.of("email", "customer-" + round + "@example.test"));
    String id = customer.prepare(order(shop.cooked, 1), "a delivery").path("id").asText();
    ApiUser kitchen = shop.staff(round);
    kitchen.hearFrom(customer);
    move(kitchen, id, "accept", "prepare", "ready");
    StormThreads rivals = new StormThreads(shop.history);
    for (int i = 0; i < RIVALS; i++) {
      ApiUser driver = drivers.get(i);
      driver.hearFrom(kitchen);
      int turns = random.nextInt(1, TURNS);
      rivals.start(
          "contest-driver-" + i,
          () -> {
            for (int turn = 0; turn < turns; turn++) {
              FrontEndRequest claim = command(id, "claim");
              record(id, ForcedOperation.CLAIM, 0, () -> ask(driver, claim));
              FrontEndRequest release = command(id, "release");
              record(id, ForcedOperation.RELEASE, 0, () -> ask(driver, release));
            }
          });
    }
    rivals.join();
    move(drivers.get(round % RIVALS), id, "claim", "pick-up", "deliver");
  }

  private void claimName(int name, Attempt attempt) throws InterruptedException {
    record("name-" + name, ForcedOperation.CLAIM, 0, attempt);
  }

  private void record(String object, ForcedOperation operation, int amount, Attempt attempt)
      throws InterruptedException {
    History history = shop.history;
    long start = history.now();
    AttemptOutcome outcome = attempt.make();
    Line.Result result = RecordedCalls.result(outcome);
    boolean isLost = CONTESTED.stream().anyMatch(it -> it.isLostBy(outcome));
    if (result == Line.Result.REFUSED && !isLost) {
      history.finding("refused: " + operation + " of " + object + ": " + outcome.body());
      result = Line.Result.UNKNOWN;
    }
    String by = Thread.currentThread().getName();
    history.add(new Line.Forced(object, operation, by, amount, start, history.now(), result));
  }

  /** Retries until the shop has decided, so that one round cannot reach into the next. */
  private static AttemptOutcome ask(ApiUser user, FrontEndRequest call)
      throws InterruptedException {
    AttemptOutcome outcome = user.ask(call).outcome();
    if (!outcome.isKnown()) {
      throw new CannotRunException(call.path() + " was never decided: " + outcome.code());
    }
    return outcome;
  }

  private static FrontEndRequest nameRequest(int name) {
    return UniqueNameRace.request("Name " + name, StormShop.newKey());
  }

  static FrontEndRequest order(Dish dish, int quantity) {
    String key = StormShop.newKey();
    return FrontEndRequest.write("/v1/orders", Basket.orderBody(dish.basket(quantity), key), key);
  }

  private static FrontEndRequest command(String order, String command) {
    return FrontEndRequest.write(
        "/v1/orders/" + order + "/" + command, Json.bytes(Map.of()), StormShop.newKey());
  }

  private static void move(ApiUser by, String order, String... commands)
      throws InterruptedException {
    for (String command : commands) {
      by.prepare(command(order, command), command + " of " + order);
    }
  }
}
