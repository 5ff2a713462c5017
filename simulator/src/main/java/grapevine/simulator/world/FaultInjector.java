package grapevine.simulator.world;

import grapevine.protocol.ReplicaStatus;
import grapevine.simulator.check.Probe;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Injects faults into the simulated cluster, each kind with its own random generator, and ends them
 * all before the final checks. Killed processes are restarted after a while.
 */
public final class FaultInjector {
  private static final long GAP_MICROS = 4 * VirtualTimeScheduler.SECOND;
  private static final long EPISODE_MICROS = 900 * VirtualTimeScheduler.MILLI;

  private final World world;
  private final EnumSet<FaultKind> kinds;
  private final SimulatedRollingUpgrade releases;
  private final SeededRandom random;
  private final EnumMap<FaultKind, Integer> applied = new EnumMap<>(FaultKind.class);
  // For the number of each current episode: what ends it.
  private final TreeMap<Integer, Runnable> open = new TreeMap<>();
  private int lastEpisode;
  private boolean isHealed;

  /** Creates faults for a world in which all machines run the same release. */
  public FaultInjector(World world, EnumSet<FaultKind> kinds, SeededRandom random) {
    this(world, kinds, new SimulatedRollingUpgrade(new Probe() {}, random, false), random);
  }

  public FaultInjector(
      World world,
      EnumSet<FaultKind> kinds,
      SimulatedRollingUpgrade releases,
      SeededRandom random) {
    this.world = world;
    this.kinds = EnumSet.copyOf(kinds);
    this.releases = releases;
    this.random = random;
  }

  /** Draws the kinds of faults for a seed: all kinds for every second seed, some for the others. */
  public static EnumSet<FaultKind> draw(SeededRandom random) {
    EnumSet<FaultKind> kinds = EnumSet.allOf(FaultKind.class);
    if (random.chance(0.5)) {
      kinds.removeIf(kind -> random.chance(0.5));
    }
    return kinds;
  }

  /** Whether a write that only one disk has acknowledged cannot be lost in this run. */
  public boolean isOneDiskEnough() {
    return !kinds.contains(FaultKind.DISK_LOSS) && !kinds.contains(FaultKind.WRONG_RETIREMENT);
  }

  /** How often each kind struck. */
  public Map<FaultKind, Integer> applied() {
    return applied;
  }

  public void begin() {
    SeededRandom quality = random.fork("quality");
    world
        .network()
        .quality(
            new Network.Quality(
                rate(FaultKind.LOSS, quality.between(5, 150)),
                rate(FaultKind.REPETITION, quality.between(5, 200)),
                rate(FaultKind.OVERTAKING, quality.between(10, 300)),
                rate(FaultKind.LATE_REPLAY, quality.between(2, 20)),
                isOn(FaultKind.LONG_DELAYS)
                    ? quality.between(1_000, 25_000)
                    : Network.Quality.GOOD.delayMicros()));
    SeededRandom downtimes = random.fork("downtime");
    world.onDeath(
        name -> world.after(downtimes.around(2 * EPISODE_MICROS), () -> startUnlessHealed(name)));
    for (FaultKind kind : kinds) {
      if (kind.compareTo(FaultKind.LONG_DELAYS) > 0) {
        planNext(kind, random.fork(kind.name()));
      }
    }
  }

  /**
   * Retires a member that is cut off with one front end, if the cluster can do without it now. It
   * goes on taking updates until it learns of that, at most this much later.
   */
  public void exile(long microsMax) {
    world
        .operator()
        .retireWrongly()
        .ifPresent(
            name -> {
              int episode = ++lastEpisode;
              open.put(episode, world.splitOff(name, random.pick(world.frontEnds())));
              world.after(random.between(microsMax / 3, microsMax), () -> mend(episode));
            });
  }

  /**
   * Until the faults end, all disks but the first member's are so slow that it executes its records
   * without waiting for them (R6a). The forced log still works, so its outbox goes on.
   */
  public void leaveFirstAlone() {
    for (String name : world.replicaNames().stream().sorted().skip(1).toList()) {
      ReplicaMachine replica = world.replica(name);
      replica.slowDisk(random.between(EPISODE_MICROS, 2 * EPISODE_MICROS));
      open.put(++lastEpisode, () -> replica.slowDisk(0));
    }
  }

  /** Ends all faults and starts all dead processes. */
  public void heal() {
    isHealed = true;
    world.onDeath(name -> {});
    List.copyOf(open.keySet()).forEach(this::mend);
    world.network().quality(Network.Quality.GOOD);
    world.forcedLog.heal();
    for (String name : world.replicaNames()) {
      world.replica(name).crashPoint().disarm();
      world.replica(name).failNextSync(false);
    }
    releases.finish();
    world.startAll();
  }

  private double rate(FaultKind kind, int perMille) {
    return isOn(kind) ? perMille / 1000.0 : 0;
  }

  private boolean isOn(FaultKind kind) {
    if (kinds.contains(kind)) {
      applied.merge(kind, 1, Integer::sum);
    }
    return kinds.contains(kind);
  }

  private void startUnlessHealed(String name) {
    if (!isHealed) {
      world.start(name);
    }
  }

  private void planNext(FaultKind kind, SeededRandom own) {
    world.after(
        own.around(GAP_MICROS),
        () -> {
          if (!isHealed) {
            strike(kind, own);
            planNext(kind, own);
          }
        });
  }

  private void strike(FaultKind kind, SeededRandom own) {
    int episode = ++lastEpisode;
    applied.merge(kind, 1, Integer::sum);
    open.put(episode, begin(kind, own));
    world.after(own.around(EPISODE_MICROS), () -> mend(episode));
  }

  private void mend(int episode) {
    Runnable mend = open.remove(episode);
    if (mend != null) {
      mend.run();
    }
  }

  /** Begins a fault and returns what ends it. */
  private Runnable begin(FaultKind kind, SeededRandom own) {
    return switch (kind) {
      case ONE_WAY_CUT, TWO_WAY_CUT, ISOLATION, SLOW_LINK, BROKEN_CONNECTION, OLD_MESSAGE ->
          beginOnNetwork(kind, own);
      case LEADER_CHANGE, MEMBER_JOINS, DISK_LOSS, WRONG_RETIREMENT -> beginOnMembers(kind);
      default -> beginOnMachine(kind, own);
    };
  }

  private Runnable beginOnMembers(FaultKind kind) {
    switch (kind) {
      case LEADER_CHANGE -> world.forcedLog.depose();
      case MEMBER_JOINS -> world.operator().join();
      case DISK_LOSS -> world.operator().loseDisk();
      default -> world.operator().retireWrongly();
    }
    return () -> {};
  }

  private Runnable beginOnNetwork(FaultKind kind, SeededRandom own) {
    Link link = own.pick(world.links());
    String one = own.chance(0.5) ? link.fromName() : link.toName();
    String other = one.equals(link.fromName()) ? link.toName() : link.fromName();
    switch (kind) {
      case ONE_WAY_CUT -> {
        world.cut(one, other);
        return () -> world.network().mend(one, other);
      }
      case TWO_WAY_CUT -> {
        return world.isolate(one, List.of(other));
      }
      case ISOLATION -> {
        String alone = own.pick(world.machineNames());
        return world.isolate(alone);
      }
      case SLOW_LINK -> {
        world.network().slow(one, other, own.between(10, 600) * VirtualTimeScheduler.MILLI);
        return () -> world.network().slow(one, other, 0);
      }
      case BROKEN_CONNECTION -> {
        link.flap();
        return () -> {};
      }
      default -> {
        world.network().replay(own);
        return () -> {};
      }
    }
  }

  private Runnable beginOnMachine(FaultKind kind, SeededRandom own) {
    ReplicaMachine replica = world.replica(own.pick(world.replicaNames()));
    String frontEnd = own.pick(world.frontEnds()).name;
    switch (kind) {
      case CRASH -> replica.crashPoint().arm(own.between(0, 40));
      case CRASH_AFTER_ACKNOWLEDGEMENT ->
          replica.crashPoint().arm(CrashTrigger.After.ACKNOWLEDGEMENT);
      case CRASH_AFTER_ANSWER -> replica.crashPoint().arm(CrashTrigger.After.ANSWER);
      case BLACKOUT ->
          world.replicaNames().stream().filter(name -> own.chance(0.8)).forEach(world::kill);
      case FAILED_SYNC -> replica.failNextSync(true);
      case FRONT_END_CRASH -> world.kill(frontEnd);
      case PAUSE -> {
        replica.pause();
        return replica::resume;
      }
      case OTHER_RELEASE -> releases.replaceOne();
      case FORGOTTEN_MEMBERS ->
          own.pick(world.frontEnds())
              .forgetAllBut(replica.name, own.between(0, 400) * VirtualTimeScheduler.MILLI);
      case FRONT_END_PAUSE -> {
        world.pause(frontEnd);
        return () -> world.resume(frontEnd);
      }
      case SLOW_MACHINE -> {
        replica.slow(own.between(1, 60) * VirtualTimeScheduler.MILLI);
        return () -> replica.slow(0);
      }
      case SLOW_DISK -> {
        replica.slowDisk(own.between(2, 300) * VirtualTimeScheduler.MILLI);
        return () -> replica.slowDisk(0);
      }
      case FULL_DISK -> {
        replica.fullDisk(true);
        return () -> replica.fullDisk(false);
      }
      default -> {
        replica.status(own.pick(List.of(ReplicaStatus.OVERLOADED, ReplicaStatus.OFFLINE)));
        return () -> replica.status(ReplicaStatus.ACTIVE);
      }
    }
    return () -> {};
  }
}
