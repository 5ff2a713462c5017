package grapevine.simulator.client;

import grapevine.common.Hash128;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.FulfilmentType;
import grapevine.ordering.cluster.ChangeSettings;
import grapevine.ordering.orders.DeliverTo;
import grapevine.ordering.orders.PlaceOrder;
import grapevine.ordering.orders.QuotedLine;
import grapevine.ordering.state.OperationRow;
import grapevine.protocol.CallId;
import grapevine.simulator.check.InvariantViolated;
import grapevine.simulator.client.SequentialClient.Request;
import grapevine.simulator.world.SeededRandom;
import grapevine.simulator.world.VirtualTimeScheduler;
import grapevine.simulator.world.WallClock;
import grapevine.simulator.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Places orders in a shop that keeps personal data for a month, and checks invariant 40 against the
 * true time. The clock of any machine may date an order.
 */
@NullMarked
public final class AgeingOrders extends Workload {
  /** The shortest month, less the week that a clock may jump without being doubted. */
  private static final Duration KEPT_AT_LEAST = Duration.ofDays(28 - 7);

  private static final long ORDER_MICROS = 400 * VirtualTimeScheduler.MILLI;
  private static final long CHECK_MICROS = 200 * VirtualTimeScheduler.MILLI;

  private final WallClock clock;
  private final SequentialClient operator = client("operator");
  private final List<Placed> orders = new ArrayList<>();

  private record Placed(CallId row, long trueMillis, long datedMillis) {}

  public AgeingOrders(World world, WallClock clock, SeededRandom random) {
    super(world, random, true);
    this.clock = clock;
  }

  @Override
  public void begin() {
    chooseRetention();
    place();
    check();
  }

  /** Fails if a running member has erased an order that is too young. */
  @Override
  public void inspect() {
    for (Placed order : orders) {
      Duration age = Duration.ofMillis(clock.nowMillis() - order.trueMillis);
      if (age.compareTo(KEPT_AT_LEAST) < 0
          && rowsOf(order).stream().anyMatch(OperationRow::isErased)) {
        throw new InvariantViolated(
            "erased-early", order + " is only " + age.toDays() + " days old");
      }
    }
  }

  /** An order that some member has not erased yet. */
  public Optional<String> unerased() {
    return orders.stream()
        .filter(order -> !rowsOf(order).stream().allMatch(OperationRow::isErased))
        .findFirst()
        .map(Placed::toString);
  }

  private List<OperationRow> rowsOf(Placed order) {
    return world.readAll(state -> state.operation(order.row)).flatMap(Optional::stream).toList();
  }

  private void chooseRetention() {
    operator.force(
        new Request(
            DerivedIds.callId("operator", "retention"), at -> ChangeSettings.ofRetention(1)),
        result -> {
          if (result.isEmpty()) {
            operator.after(CHECK_MICROS, this::chooseRetention);
          }
        });
  }

  private void check() {
    inspect();
    world.after(CHECK_MICROS, this::check);
  }

  private void place() {
    if (isOver) {
      return;
    }
    String guest = "g-" + orders.size();
    Hash128 hash = DerivedIds.callId(guest, "order");
    long datedMillis = clock.nowMillisAt(random.pick(world.replicaNames()));
    orders.add(new Placed(hash.toCallId(), clock.nowMillis(), datedMillis));
    client(guest).update(new Request(hash, at -> order(guest, hash, datedMillis)), isDone -> {});
    operator.after(ORDER_MICROS, this::place);
  }

  private static PlaceOrder order(String guest, Hash128 hash, long atMillis) {
    long pence = PieShop.PIE_PENCE;
    return new PlaceOrder(
        DerivedIds.orderId(hash),
        guest,
        hash,
        atMillis,
        ErasureWorkload.RESTAURANT,
        "The Pie Shop",
        FulfilmentType.COLLECTION,
        null,
        List.of(new QuotedLine(PieShop.PIE, "Pie", 1, pence, pence, List.of())),
        pence,
        0,
        0,
        0,
        0,
        pence,
        null,
        new DeliverTo("Ann", "1 High Street", null, "07700900123"),
        null,
        null,
        null,
        null,
        null,
        null,
        null,
        null,
        null);
  }
}
