package grapevine.simulator.client;

import grapevine.simulator.check.AdminDecisionModel;
import grapevine.simulator.check.CoverageMark;
import grapevine.simulator.check.OversellingChecker;
import grapevine.simulator.world.SeededRandom;
import grapevine.simulator.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * All workloads other than placing orders and changing their status: messages, accounts, restaurant
 * management, deliveries and order expiry. Each workload checks its answers during the run, and
 * again at the end.
 */
public final class FeatureWorkloads {
  private static final double PRESENT = 0.5;

  /** A crew waits for each answer, so under faults it gets only a few orders to the door. */
  private static final int DELIVERY_CREWS = 3;

  private final List<Workload> all = new ArrayList<>();
  private final List<Workload> workloads = new ArrayList<>();

  /**
   * @param isOneDiskEnough as for {@link Workload}
   * @param isRestaurantRun whether restaurants also manage their drivers, staff and shop window
   */
  public FeatureWorkloads(
      World world,
      OversellingChecker decisions,
      AdminDecisionModel office,
      SeededRandom random,
      boolean isOneDiskEnough,
      boolean isRestaurantRun) {
    all.add(new MessageWorkload(world, random.fork("talkers"), isOneDiskEnough));
    all.add(new AccountWorkload(world, random, isOneDiskEnough));
    all.add(new ExpiryWorkload(world, random, isOneDiskEnough));
    all.add(new KitchenEditWorkload(world, random.fork("owners"), isOneDiskEnough));
    all.add(new TimeSlotWorkload(world, random.fork("diners"), isOneDiskEnough));
    for (int i = 1; i <= DELIVERY_CREWS; i++) {
      all.add(new DeliveryWorkload("crew " + i, world, random.fork("crew " + i), isOneDiskEnough));
    }

    for (Workload workload : all) {
      // Only some take part in a run: each costs time, and many together may hide a bug.
      if (random.chance(PRESENT)) {
        workloads.add(workload);
      }
    }
    Workload reservations =
        new ReservationWorkload(world, decisions, random.fork("pantry"), isOneDiskEnough);
    all.add(reservations);
    workloads.add(reservations);
    List<Workload> ofRestaurants =
        List.of(
            new DriverAssignmentWorkload(world, random.fork("drivers"), isOneDiskEnough),
            new AdminWorkload(world, office, random.fork("office"), isOneDiskEnough),
            new StorefrontWorkload(world, random.fork("shop window"), isOneDiskEnough));
    all.addAll(ofRestaurants);
    if (isRestaurantRun) {
      workloads.addAll(ofRestaurants);
    }
    // It is in every run, because most runs are upgrades, which leave it little time or none.
    Workload stations = new StationWorkload(world, random.fork("stations"), isOneDiskEnough);
    all.add(stations);
    workloads.add(stations);
  }

  public void begin() {
    workloads.forEach(Workload::begin);
  }

  public void end() {
    workloads.forEach(Workload::end);
  }

  public boolean isIdle() {
    return workloads.stream().allMatch(Workload::isIdle);
  }

  /** Lets one workload after the other read everything that it may rely on. */
  public void settle() {
    Workload.inTurn(workloads, Workload::settle, () -> {});
  }

  public void inspect() {
    workloads.forEach(Workload::inspect);
  }

  /** Passes on how often each mark was reached: never, in a workload that took no part. */
  public void marks(BiConsumer<CoverageMark, Integer> reached) {
    all.forEach(workload -> workload.marks().forEach(reached));
  }
}
