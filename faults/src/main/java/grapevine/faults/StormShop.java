package grapevine.faults;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.common.Json;
import grapevine.common.release.FeatureLevel;
import grapevine.faults.storm.History;
import grapevine.faults.storm.Machines;
import grapevine.ordering.limits.UnpaidLimits;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/**
 * The shop of a storm, as its customers find it. It has two restaurants: a kitchen works on the
 * orders of one, and those of the other stay as they were placed. All threads share one instance.
 */
@NullMarked
final class StormShop {
  /** Longer than any burst of faults and the retries after it. */
  static final Duration PATIENCE = Duration.ofMinutes(3);

  private static final String POSTCODE = "D06 X285";

  final Machines machines;
  final History history;
  final FrontEndCalls calls;

  /** Waits long enough for a password's hash, or for a forced update on slow disks. */
  final FrontEndCalls patientCalls;

  final Dish cooked;
  final Dish unattended;
  final Dish limited;

  private final ApiUser owner;
  private volatile boolean hasLimits = true;

  /** The owner is also the operator. */
  StormShop(Machines machines, History history, String ownerName, String password)
      throws InterruptedException {
    this.machines = machines;
    this.history = history;
    calls = new RecordedCalls(Duration.ofSeconds(5), machines, history);
    patientCalls = new RecordedCalls(Duration.ofSeconds(15), machines, history);
    owner = new ApiUser(patientCalls, RecordedCalls.MACHINES, 0, PATIENCE);
    owner.enter();
    owner.logIn(ownerName, password, patientCalls);
    calls.readClusterWith(this::asOperator);
    patientCalls.readClusterWith(this::asOperator);
    put(owner, "/v1/settings", Map.of("openToCouriers", true));
    owner.prepare(TraceableCustomer.issueVoucher(), "the voucher");
    cooked = addDish(owner, openRestaurant(owner, "Harbour Chipper", ownerName), "Cod and chips");
    String other = openRestaurant(owner, "Night Bakery", ownerName);
    unattended = addDish(owner, other, "Soda bread");
    limited = addDish(owner, other, "Apple tart");
    removeLimits();
  }

  /**
   * The storm's customers leave far more orders unpaid than a shop allows. In a storm that begins
   * with the last release, this has to wait until the upgrade is finished.
   */
  void removeLimits() throws InterruptedException {
    ApiUser device = staff(0);
    if (hasLimits
        && device.prepare(FrontEndRequest.get("/v1/cluster"), "the level").path("level").asInt()
            >= FeatureLevel.UNPAID_LIMITS) {
      removeLimits(device, cooked.restaurant());
      removeLimits(device, unattended.restaurant());
      hasLimits = false;
    }
  }

  static void removeLimits(ApiUser owner, String restaurant) throws InterruptedException {
    String path = "/v1/restaurants/" + restaurant + "/unpaid-limits";
    owner.prepare(FrontEndRequest.put(path, Json.bytes(UnpaidLimits.NONE), newKey()), path);
  }

  /** A new guest, who has seen that the restaurants exist. */
  ApiUser customer(int firstMachine) {
    ApiUser customer = new ApiUser(calls, RecordedCalls.MACHINES, firstMachine, PATIENCE);
    customer.hearFrom(owner);
    return customer;
  }

  FrontEndRequest asOperator(FrontEndRequest call) {
    return call.with("Authorization", owner.bearer());
  }

  /** Another device of the owner. */
  ApiUser staff(int firstMachine) {
    return customer(firstMachine).as(owner);
  }

  private static String openRestaurant(ApiUser owner, String name, String ownerName)
      throws InterruptedException {
    String id = post(owner, "/v1/restaurants", Map.of("name", name, "postcode", POSTCODE));
    String path = "/v1/restaurants/" + id;
    put(owner, path + "/owner", Map.of("account", ownerName));
    put(owner, path + "/hours", Map.of("hours", Map.of("mon-sun", "00:00-00:00")));
    put(owner, path + "/outage-policy", Map.of("pauseWithoutKitchen", false));
    put(owner, path + "/payments", Map.of("methods", List.of("CASH", "ONLINE")));
    return id;
  }

  private static Dish addDish(ApiUser owner, String restaurant, String name)
      throws InterruptedException {
    Map<String, Object> dish = Map.of("category", "Food", "name", name, "pricePence", 1_250);
    return new Dish(
        restaurant, post(owner, "/v1/restaurants/" + restaurant + "/menu/items", dish), POSTCODE);
  }

  private static String post(ApiUser owner, String path, Map<String, Object> body)
      throws InterruptedException {
    JsonNode made = owner.prepare(FrontEndRequest.write(path, Json.bytes(body), newKey()), path);
    return made.path(made.has("id") ? "id" : "restaurantId").asText();
  }

  static void put(ApiUser by, String path, Map<String, Object> body) throws InterruptedException {
    by.prepare(FrontEndRequest.put(path, Json.bytes(body), newKey()), path);
  }

  static String newKey() {
    return UUID.randomUUID().toString();
  }
}
