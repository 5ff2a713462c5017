package grapevine.simulator;

import grapevine.common.region.Region;
import grapevine.ordering.BusinessDay;
import grapevine.protocol.MemberId;
import grapevine.simulator.check.OrderIndexChecker;
import grapevine.simulator.check.Probe;
import grapevine.simulator.check.SideEffectDurabilityChecker;
import grapevine.simulator.client.PaymentMix;
import grapevine.simulator.client.PaymentWorkload;
import grapevine.simulator.disk.Disk;
import grapevine.simulator.history.HistoryChecker;
import grapevine.simulator.world.FaultInjector;
import grapevine.simulator.world.FaultKind;
import grapevine.simulator.world.SeededRandom;
import grapevine.simulator.world.SimulatedRollingUpgrade;
import grapevine.simulator.world.TraceListener;
import grapevine.simulator.world.VirtualTimeScheduler;
import grapevine.simulator.world.WallClock;
import grapevine.simulator.world.World;
import java.util.EnumSet;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Simulates one seed in which customers pay online. The cluster has the same faults and checks as
 * in a {@link Simulation}, plus faults of the payment provider and the clocks. After the faults
 * end, every order and every outbox action must finish within a time limit. At the end of the
 * simulation, all charges, refunds and ledger entries must be correct.
 *
 * <p>The product's own rules make every refund, void, correction of payments and hand-over. Some
 * runs add tax to the prices, and some place orders as an old release did. Above the floor, refunds
 * are also cancelled or made in the dashboard, and a manager settles each surprise at random. The
 * ledger must pay out exactly what those settlements have decided. More than was paid may have gone
 * back only as far as the last settlement's offer showed it.
 */
final class PaymentSimulation {
  /** The provider and the clocks stay bad for so much longer than the cluster. */
  private static final long LONGER_MICROS = 4 * VirtualTimeScheduler.SECOND;

  /**
   * A change of the members may take 20 s. A late command or a late call takes up to 7 s, and an
   * order can have a few of them in a row. Most runs need 3 s.
   */
  private static final long REST_MICROS = 60 * VirtualTimeScheduler.SECOND;

  /** On the timeline. The first business day ends while its orders are under way. */
  private static final long FIRST_DAY_MILLIS = 4_000;

  private PaymentSimulation() {}

  /**
   * @throws InvariantViolated a promise was broken
   */
  static Simulation.Result run(long seed, Function<MemberId, Disk> newDisk, TraceListener trace) {
    return run(seed, "payments", PaymentMix.USUAL, FaultInjector::begin, newDisk, trace);
  }

  /** Another run of the seed, in which people and the provider often act at the same time. */
  static Simulation.Result runRaces(
      long seed, Function<MemberId, Disk> newDisk, TraceListener trace) {
    return run(seed, "races", PaymentMix.RACES, FaultInjector::begin, newDisk, trace);
  }

  /** Another run of the seed, in which most customers tip, and staff correct and refund tips. */
  static Simulation.Result runTips(
      long seed, Function<MemberId, Disk> newDisk, TraceListener trace) {
    return run(seed, "tips", PaymentMix.TIPS, FaultInjector::begin, newDisk, trace);
  }

  /**
   * Another run of the seed, in which only one member has a quick disk. Random faults rarely leave
   * a member with both a majority and updates that only its own disk holds.
   */
  static Simulation.Result runAlone(
      long seed, Function<MemberId, Disk> newDisk, TraceListener trace) {
    return run(seed, "alone", PaymentMix.USUAL, FaultInjector::leaveFirstAlone, newDisk, trace);
  }

  private static Simulation.Result run(
      long seed,
      String name,
      PaymentMix mix,
      Consumer<FaultInjector> beginFaults,
      Function<MemberId, Disk> newDisk,
      TraceListener trace) {
    SeededRandom random = new SeededRandom(seed).fork(name);
    EnumSet<FaultKind> kinds = FaultInjector.draw(random.fork("fault kinds"));
    // Payments need a high feature level, and most upgrades end only after the load.
    kinds.remove(FaultKind.OTHER_RELEASE);
    int speed = random.fork("clock").pick(List.of(20, 50, 100));
    WallClock clock = new WallClock(speed);
    long dayEndMillis = BusinessDay.at(clock.nowMillis(), Region.byDefault().zone()).endMillis();
    clock.jump(dayEndMillis - speed * FIRST_DAY_MILLIS - clock.nowMillis());
    SideEffectDurabilityChecker reasons = new SideEffectDurabilityChecker(clock::latestMillis);
    List<Probe> probes = List.of(reasons, new OrderIndexChecker((before, after) -> {}));
    try (FaultyWorld cluster = FaultyWorld.of(random, kinds, probes, newDisk, trace)) {
      World world = cluster.world();
      FaultInjector faults = cluster.faults();
      PaymentWorkload payments =
          new PaymentWorkload(
              world,
              clock,
              reasons::require,
              reasons::requireEvent,
              random.fork("people"),
              faults.isOneDiskEnough(),
              mix);
      waitSometimes(cluster.releases(), random.fork("waiting day"));
      world.startAll();
      payments.begin();
      // The first payments are under way when the first fault strikes.
      world.timeline().runFor(2 * VirtualTimeScheduler.SECOND);
      beginFaults.accept(faults);
      world.timeline().runFor(random.fork("length").between(4, 8) * VirtualTimeScheduler.SECOND);
      faults.heal();
      world.timeline().runFor(LONGER_MICROS);
      bringToRest(world, payments);
      payments.inspect();
      CoverageCounter marks = new CoverageCounter();
      payments.marks().forEach(marks::add);
      return cluster.result(seed, new HistoryChecker(), marks);
    }
  }

  /**
   * One run in five stays at the floor, as an upgraded shop does on its waiting day. One in five
   * leaves that level while orders are under way.
   */
  private static void waitSometimes(SimulatedRollingUpgrade releases, SeededRandom random) {
    if (random.chance(0.4)) {
      long seconds = random.chance(0.5) ? random.between(2, 7) : TimeUnit.DAYS.toSeconds(1);
      releases.stayAtFloor(seconds * VirtualTimeScheduler.SECOND);
    }
  }

  /** Ends the workload, and runs until nobody has anything left to do. */
  static void bringToRest(World world, PaymentWorkload payments) {
    payments.end();
    SimulatedWait waits = new SimulatedWait(world);
    waits.runUntil(
        () -> world.operator().isIdle() && waits.isEqual() && payments.unrest().isEmpty(),
        REST_MICROS,
        "payments-stuck",
        () -> payments.unrest().orElse(world.states().toString()));
    payments.close();
  }
}
