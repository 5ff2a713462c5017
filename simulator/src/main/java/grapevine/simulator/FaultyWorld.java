package grapevine.simulator;

import grapevine.protocol.MemberId;
import grapevine.simulator.check.Probe;
import grapevine.simulator.check.Probes;
import grapevine.simulator.disk.Disk;
import grapevine.simulator.history.HistoryChecker;
import grapevine.simulator.world.Dice;
import grapevine.simulator.world.FaultKind;
import grapevine.simulator.world.Faults;
import grapevine.simulator.world.Releases;
import grapevine.simulator.world.Timeline;
import grapevine.simulator.world.Trace;
import grapevine.simulator.world.World;
import grapevine.simulator.world.WorldSettings;
import java.util.EnumSet;
import java.util.List;
import java.util.function.Function;

/** A simulated cluster of random size, with all protocol checkers and with fault injection. */
record FaultyWorld(World world, Releases releases, Faults faults) implements AutoCloseable {
  /**
   * @param more the probes of this kind of run
   */
  static FaultyWorld of(
      Dice dice,
      EnumSet<FaultKind> kinds,
      List<Probe> more,
      Function<MemberId, Disk> newDisk,
      Trace trace) {
    WorldSettings settings = WorldSettings.draw(dice.fork("settings"));
    Probes checkers = Probes.all(settings.replicas(), settings.tolerated());
    boolean isMixed = kinds.contains(FaultKind.OTHER_RELEASE);
    Releases releases = new Releases(checkers, dice.fork("releases"), isMixed);
    Probes probes = new Probes(List.of(checkers, new Probes(more), releases));
    World world = new World(settings, newDisk, probes, trace, dice.fork("world"));
    releases.begin(world);
    return new FaultyWorld(
        world, releases, new Faults(world, kinds, releases, dice.fork("faults")));
  }

  Simulation.Result result(long seed, HistoryChecker history, Marks marks) {
    Timeline time = world.timeline();
    return new Simulation.Result(
        seed, time.nowMicros(), time.planned(), history.counts(), faults.applied(), marks);
  }

  @Override
  public void close() {
    world.close();
  }
}
