package grapevine.simulator;

import grapevine.simulator.check.CompositeProbe;
import grapevine.simulator.client.AgeingOrders;
import grapevine.simulator.disk.OrderingStateDisk;
import grapevine.simulator.world.SeededRandom;
import grapevine.simulator.world.SimulatedErasureJobs;
import grapevine.simulator.world.TraceListener;
import grapevine.simulator.world.VirtualTimeScheduler;
import grapevine.simulator.world.WallClock;
import grapevine.simulator.world.World;
import grapevine.simulator.world.WorldSettings;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Simulates months of a shop of one machine or three, in which one machine's clock goes wrong and
 * comes back (R32). No order may be erased early, and in the end every order must be erased.
 */
@NullMarked
final class WrongClockSimulation {
  /** Four days pass in a second of the timeline. */
  private static final int SPEED = 4 * 86_400;

  private static final long DAY_MILLIS = Duration.ofDays(1).toMillis();
  private static final long STEP_MICROS = 100 * VirtualTimeScheduler.MILLI;

  private enum Incident {
    JUMP_WHILE_RUNNING,
    JUMP_WHILE_OFF,
    /** The machine starts with data of a release that kept no trusted date. */
    JUMP_AT_UPGRADE,
    MANY_SMALL_JUMPS
  }

  private final SeededRandom random;
  private final World world;
  private final WallClock clock = new WallClock(SPEED);
  private final SimulatedErasureJobs jobs;

  private WrongClockSimulation(SeededRandom random, World world) {
    this.random = random;
    this.world = world;
    clock.follow(world.timeline());
    jobs = new SimulatedErasureJobs(world, clock, member -> {}, mark -> {});
  }

  /** One seed in five has this run. They take turns between one machine and three. */
  static void runIfDue(long seed, TraceListener trace) {
    if (seed % 5 != 1) {
      return;
    }
    SeededRandom random = new SeededRandom(seed).fork("wrong clocks");
    WorldSettings settings = WorldSettings.of(seed % 2 == 1 ? 1 : 3);
    CompositeProbe checkers = CompositeProbe.all(settings.replicas(), settings.tolerated());
    try (World world =
        new World(settings, OrderingStateDisk::new, checkers, trace, random.fork("world"))) {
      new WrongClockSimulation(random, world).run();
    }
  }

  private void run() {
    AgeingOrders orders = new AgeingOrders(world, clock, random.fork("orders"));
    world.startAndOpen();
    jobs.begin();
    orders.begin();
    runDays(random.between(4, 10));
    String machine = random.pick(world.replicaNames());
    goWrong(machine, random.pick(List.of(Incident.values())));
    runDays(random.between(3, 6));
    // The operator tells the truth, which must not make the wrong clock trusted.
    jobs.confirmDate();
    if (random.chance(0.5)) {
      restart(machine);
    }
    runDays(random.between(3, 6));
    clock.setAllRight();
    runDays(4);
    orders.end();
    jobs.confirmDate();
    new SimulatedWait(world)
        .runUntil(
            () -> orders.unerased().isEmpty(),
            clock.microsOf(90 * DAY_MILLIS),
            "never-erased",
            orders::unerased);
    orders.inspect();
  }

  private void goWrong(String machine, Incident incident) {
    long direction = random.chance(0.75) ? 1 : -1;
    if (incident == Incident.MANY_SMALL_JUMPS) {
      for (int days = 6; days <= 120; days += 6) {
        clock.setWrong(machine, direction * days * DAY_MILLIS);
        world.timeline().runFor(STEP_MICROS);
      }
      return;
    }
    clock.setWrong(machine, direction * random.between(365, 3_650) * DAY_MILLIS);
    if (incident != Incident.JUMP_WHILE_RUNNING) {
      world.kill(machine);
      if (incident == Incident.JUMP_AT_UPGRADE) {
        jobs.forgetDates();
      }
      restart(machine);
    }
  }

  private void restart(String machine) {
    world.kill(machine);
    world.timeline().runFor(STEP_MICROS);
    world.start(machine);
  }

  private void runDays(int days) {
    world.timeline().runFor(clock.microsOf(days * DAY_MILLIS));
  }
}
