package grapevine.simulator;

import grapevine.common.release.FeatureLevel;
import grapevine.protocol.MemberId;
import grapevine.protocol.ReplicaReport;
import grapevine.simulator.check.Mark;
import grapevine.simulator.check.NothingLeft;
import grapevine.simulator.check.Probe;
import grapevine.simulator.check.SameAsScan;
import grapevine.simulator.client.ErasureWorkload;
import grapevine.simulator.disk.Disk;
import grapevine.simulator.history.HistoryChecker;
import grapevine.simulator.world.Dice;
import grapevine.simulator.world.Erasers;
import grapevine.simulator.world.FaultKind;
import grapevine.simulator.world.Faults;
import grapevine.simulator.world.Timeline;
import grapevine.simulator.world.Trace;
import grapevine.simulator.world.WallClock;
import grapevine.simulator.world.World;
import java.util.EnumSet;
import java.util.List;
import java.util.function.Function;

/** Simulates one seed in which customers' personal data is erased. The cluster has the same faults and protocol checks as in a {@link Simulation}. In some runs a member is also retired during a network partition, and returns late. After the faults end, every erasure must complete within a time limit. */
final class ErasureSimulation {
  /** A change of the members may take 20 s, and a few erasures in a row take 5 s. */
  private static final long REST_MICROS = 40 * Timeline.SECOND;

  private static final double EXILE_RUNS = 0.4;

  private final Dice dice;
  private final FaultyWorld cluster;
  private final NothingLeft checker;
  private final Marks marks = new Marks();
  private final boolean isNoDiskLost;

  private ErasureSimulation(long seed, Function<MemberId, Disk> newDisk, Trace trace) {
    this.dice = new Dice(seed).fork("erasures");
    EnumSet<FaultKind> kinds = Faults.draw(dice.fork("fault kinds"));
    // Erasures need the newest feature level, and most upgrades end only after the load.
    kinds.remove(FaultKind.OTHER_RELEASE);
    // Under all faults at once, hardly any erasure gets far before they end.
    double kept = dice.pick(List.of(0.1, 0.25, 0.5, 1.0));
    kinds.removeIf(kind -> !dice.chance(kept));
    this.isNoDiskLost = !kinds.contains(FaultKind.DISK_LOSS);
    this.checker = new NothingLeft(this::isResubmitting, this::reached);
    List<Probe> probes = List.of(checker, SameAsScan.afterStartsOnly());
    this.cluster = FaultyWorld.of(dice, kinds, probes, newDisk, trace);
  }

  /**
   * @throws InvariantViolated a promise was broken
   */
  static Simulation.Result run(long seed, Function<MemberId, Disk> newDisk, Trace trace) {
    ErasureSimulation simulation = new ErasureSimulation(seed, newDisk, trace);
    try (simulation.cluster) {
      return simulation.run(seed);
    }
  }

  private Simulation.Result run(long seed) {
    World world = cluster.world();
    Faults faults = cluster.faults();
    WallClock clock = new WallClock(dice.pick(List.of(20, 100)));
    clock.follow(world.timeline());
    ErasureWorkload people =
        new ErasureWorkload(world, clock, checker, this::reached, dice.fork("people"));
    Waits waits = new Waits(world);
    reached(Mark.ERASURE_RUN);
    world.startAll();
    waits.runUntil(
        () -> world.isKnownToAll(FeatureLevel.SIXTH), REST_MICROS, "no-rise", world::states);
    new Erasers(world, clock, checker::purged, this::reached).begin();
    people.begin();
    faults.begin();
    long loadMicros = dice.between(2 * Timeline.SECOND, 4 * Timeline.SECOND);
    if (dice.chance(EXILE_RUNS)) {
      world.after(dice.between(0, loadMicros / 3), () -> faults.exile(loadMicros));
    }
    world.timeline().runFor(loadMicros);
    faults.heal();
    people.end();
    waits.runUntil(
        () -> world.operator().isIdle() && waits.isEqual() && people.unrest().isEmpty(),
        REST_MICROS,
        "erasure-stuck",
        () -> people.unrest().orElse("") + " " + world.states());
    people.inspect();
    checker.inspect(
        world.states().values().stream().map(ReplicaReport::member).toList(), isNoDiskLost);
    return cluster.result(seed, new HistoryChecker(), marks);
  }

  private boolean isResubmitting(MemberId member) {
    return !cluster.world().replica(member.name()).hasHandedIn();
  }

  private void reached(Mark mark) {
    marks.add(mark, 1);
  }
}
