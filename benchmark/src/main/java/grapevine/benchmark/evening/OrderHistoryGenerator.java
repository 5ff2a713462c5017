package grapevine.benchmark.evening;

import grapevine.benchmark.evening.SyntheticCountry.Account;
import grapevine.benchmark.evening.SyntheticCountry.Courier;
import grapevine.benchmark.evening.SyntheticCountry.Meal;
import grapevine.benchmark.evening.SyntheticCountry.Restaurant;
import grapevine.benchmark.report.NumberFormatter;
import grapevine.common.Hash128;
import grapevine.common.Json;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.ForcedOperation;
import grapevine.ordering.FulfilmentType;
import grapevine.ordering.GeoPoint;
import grapevine.ordering.OpeningHours;
import grapevine.ordering.Operation;
import grapevine.ordering.accounts.ApproveCourier;
import grapevine.ordering.accounts.CreateAccount;
import grapevine.ordering.accounts.PasswordHash;
import grapevine.ordering.accounts.SetRestaurantOwner;
import grapevine.ordering.deliveries.ClaimDelivery;
import grapevine.ordering.marketplace.CourierFee;
import grapevine.ordering.marketplace.PayPromise;
import grapevine.ordering.orders.ActorRole;
import grapevine.ordering.orders.OrderBillingTerms;
import grapevine.ordering.orders.OrderCommand;
import grapevine.ordering.orders.OrderCommandKind;
import grapevine.ordering.orders.OrderTiming;
import grapevine.ordering.orders.PlaceOrder;
import grapevine.ordering.places.Postcode;
import grapevine.ordering.restaurants.DeliveryTerms;
import grapevine.ordering.restaurants.OutagePolicy;
import grapevine.ordering.restaurants.RestaurantEdit;
import grapevine.ordering.restaurants.RestaurantProfile;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;

/**
 * Generates the operations that precede the benchmark: accounts, restaurants, finished orders and
 * orders that stay open. {@code benchmark/evening/WriteBackup.java} reads the generated operations.
 * Loading the data through HTTP would be too slow: hashing the passwords alone would take minutes,
 * and a million orders would take an hour.
 */
final class OrderHistoryGenerator {
  static final int HISTORY_DAYS = 90;

  private static final long DAY_MILLIS = TimeUnit.DAYS.toMillis(1);
  private static final long HISTORY_MILLIS = HISTORY_DAYS * DAY_MILLIS;
  private static final long RETENTION_MILLIS = RetentionRun.MONTHS * 31 * DAY_MILLIS;
  private static final long OPEN_MILLIS = TimeUnit.HOURS.toMillis(1);
  private static final long STEP_MILLIS = TimeUnit.MINUTES.toMillis(2);
  private static final int TRAVEL_MINUTES = 10;
  private static final int UNCLAIMED_ONE_IN = 25;
  private static final int PROGRESS = 100_000;

  /** None stays PLACED, because it would expire. */
  private static final List<OrderStep> CLAIMED_STAY_AT =
      List.of(OrderStep.CLAIM, OrderStep.PREPARE, OrderStep.READY, OrderStep.PICK_UP);

  private final SyntheticCountry country;
  private final DataOutputStream out;
  private final Random random = new Random(1);

  /**
   * What an order's price has besides its dishes, its delivery fee and its tip.
   *
   * @param terms null for an order without offers, tax or a way to pay
   */
  record Bill(long discountPence, long serviceFeePence, OrderBillingTerms terms) {
    static final Bill PLAIN = new Bill(0, 0, null);

    long totalPence(Meal meal) {
      return meal.foodPence()
          - discountPence
          + SyntheticCountry.DELIVERY_FEE_PENCE
          + serviceFeePence
          + meal.tipPence();
    }
  }

  OrderHistoryGenerator(SyntheticCountry country, OutputStream out) {
    this.country = country;
    this.out = new DataOutputStream(new BufferedOutputStream(out, 1 << 16));
  }

  static String finishedOrder(long number) {
    return "past" + number;
  }

  static String openOrder(int number) {
    return "open" + number;
  }

  void write(long nowMillis) throws IOException {
    DataSetSizes sizes = country.sizes;
    long lastMillis = nowMillis - DAY_MILLIS - (sizes.retention() == null ? 0 : RETENTION_MILLIS);
    boolean isMarketplace = sizes.statements() != null;
    long firstMillis = isMarketplace ? MarketplaceMonth.firstMillis() : lastMillis - HISTORY_MILLIS;
    if (sizes.retention() != null || isMarketplace) {
      signUp(RetentionRun.OPERATOR, firstMillis);
    }
    for (Courier courier : country.couriers) {
      signUp(courier.account(), firstMillis);
      String id = courier.account().id();
      write(SyntheticCountry.hash(id + "approval"), new ApproveCourier(id, true));
    }
    for (Restaurant restaurant : country.restaurants) {
      open(restaurant, firstMillis);
    }
    if (isMarketplace) {
      writeMarketplaceMonth();
    } else {
      writeHistory(firstMillis);
    }
    long openMillis = nowMillis - OPEN_MILLIS - OrderStep.ALL.size() * STEP_MILLIS;
    for (int i = 0; i < sizes.open(); i++) {
      List<OrderStep> steps =
          new ArrayList<>(CLAIMED_STAY_AT.get(i % CLAIMED_STAY_AT.size()).andEarlier());
      if (i % UNCLAIMED_ONE_IN == 0) {
        steps.removeIf(step -> step.by == ActorRole.COURIER);
      }
      order(openOrder(i), steps, openMillis + OPEN_MILLIS * i / sizes.open());
    }
    out.writeByte('E');
    out.close();
  }

  private void writeHistory(long firstMillis) throws IOException {
    int count = country.sizes.history();
    for (int i = 0; i < count; i++) {
      long atMillis = firstMillis + HISTORY_MILLIS * i / count;
      order(finishedOrder(i), OrderStep.DELIVER.andEarlier(), atMillis);
      if ((i + 1) % PROGRESS == 0) {
        Report.say(NumberFormatter.count(i + 1) + " finished orders are written");
      }
    }
  }

  private void writeMarketplaceMonth() throws IOException {
    write(SyntheticCountry.hash("marketplace terms"), MarketplaceMonth.terms());
    int number = 0;
    for (long atMillis : MarketplaceMonth.orderTimes(country.sizes.history())) {
      String name = finishedOrder(number++);
      Meal meal = country.meal(random);
      MarketplaceOrder order = MarketplaceOrder.random(name, meal, random);
      order(name, meal, order.bill(), OrderStep.PICK_UP.andEarlier(), atMillis);
      long deliveredMillis = atMillis + OrderStep.ALL.size() * STEP_MILLIS;
      for (Map.Entry<Hash128, Operation> step : order.fromDelivery(deliveredMillis).entrySet()) {
        write(step.getKey(), step.getValue());
      }
    }
  }

  private void signUp(Account account, long atMillis) throws IOException {
    // No password fits: the benchmark signs its sessions with the cluster key.
    PasswordHash none = new PasswordHash("none");
    String name = account.name();
    write(
        SyntheticCountry.hash(name),
        new CreateAccount(account.id(), name, name, account.role(), none, null, atMillis));
  }

  private void open(Restaurant restaurant, long atMillis) throws IOException {
    String id = restaurant.id();
    signUp(restaurant.owner(), atMillis);
    List<DeliveryTerms.Band> bands =
        List.of(new DeliveryTerms.Band(0, SyntheticCountry.DELIVERY_FEE_PENCE));
    write(SyntheticCountry.hash(id + "owner"), new SetRestaurantOwner(id, restaurant.owner().id()));
    write(
        SyntheticCountry.hash(id),
        new RestaurantEdit.SetProfile(id, restaurant.profile(), atMillis));
    write(
        SyntheticCountry.hash(id + "menu"),
        new RestaurantEdit.SetMenu(id, restaurant.menu(), atMillis));
    write(
        SyntheticCountry.hash(id + "hours"),
        new RestaurantEdit.SetHours(id, OpeningHours.always(), atMillis));
    write(
        SyntheticCountry.hash(id + "outages"),
        new RestaurantEdit.SetOutagePolicy(id, new OutagePolicy(false, false), atMillis));
    write(SyntheticCountry.hash(id + "terms"), new RestaurantEdit.SetTerms(id, 0, bands, atMillis));
  }

  private void order(String name, List<OrderStep> steps, long placedAtMillis) throws IOException {
    order(name, country.meal(random), Bill.PLAIN, steps, placedAtMillis);
  }

  private void order(String name, Meal meal, Bill bill, List<OrderStep> steps, long placedAtMillis)
      throws IOException {
    String id = SyntheticCountry.orderId(name);
    String guest = SyntheticCountry.guest(name);
    String courier = meal.courier().account().id();
    CourierFee fee = bill.terms == null ? null : bill.terms.courierFee();
    // Every tip is paid at the door, so none is promised.
    PayPromise promise = fee == null ? null : new PayPromise(courier, fee, 0);
    long atMillis = placedAtMillis;
    for (OrderStep step : steps) {
      Operation operation =
          switch (step) {
            case PLACE -> place(id, guest, meal, bill, atMillis);
            case CLAIM ->
                new ClaimDelivery(
                    id, courier, country.sizes.statements() == null ? null : true, promise);
            case PICK_UP -> pickUp(id, promise == null ? null : courier, atMillis);
            default ->
                new OrderCommand(
                    id, null, step.by, OrderCommandKind.valueOf(step.name()), null, atMillis);
          };
      write(DerivedIds.callId(guest, step.word), operation);
      atMillis += STEP_MILLIS;
    }
  }

  /**
   * @param earner null unless the claim has promised a pay
   */
  private static Operation pickUp(String id, String earner, long atMillis) {
    OrderCommand.Closing closing =
        earner == null ? null : new OrderCommand.Closing(List.of(), null, null, null, null, earner);
    return new OrderCommand(
        id,
        null,
        ActorRole.COURIER,
        OrderCommandKind.PICK_UP,
        null,
        atMillis,
        null,
        null,
        null,
        null,
        null,
        closing);
  }

  private Operation place(String id, String guest, Meal meal, Bill bill, long atMillis) {
    RestaurantProfile profile = meal.restaurant().profile();
    return new PlaceOrder(
        id,
        guest,
        SyntheticCountry.hash(id),
        atMillis,
        meal.restaurant().id(),
        profile.name(),
        FulfilmentType.DELIVERY,
        new Postcode(meal.postcode()),
        meal.lines(),
        meal.foodPence(),
        bill.discountPence,
        SyntheticCountry.DELIVERY_FEE_PENCE,
        bill.serviceFeePence,
        meal.tipPence(),
        bill.totalPence(meal),
        null,
        OrderLifecycle.DOOR,
        null,
        null,
        new OrderTiming(profile.preparationMinutes(), TRAVEL_MINUTES, null),
        new GeoPoint(profile.latitude(), profile.longitude()),
        null,
        null,
        null,
        bill.terms,
        null);
  }

  private void write(Hash128 callId, Operation operation) throws IOException {
    boolean isForced = operation instanceof ForcedOperation && !(operation instanceof PlaceOrder);
    byte[] json = Json.bytes(operation);
    out.writeByte(isForced ? 'F' : 'C');
    out.writeLong(callId.high());
    out.writeLong(callId.low());
    out.writeInt(json.length);
    out.write(json);
  }
}
