package grapevine.simulator.world;

import grapevine.common.Json;
import grapevine.common.release.ClusterFeatureLevel;
import grapevine.common.release.FeatureLevel;
import grapevine.common.release.FeatureLevelUpgradePolicy;
import grapevine.ordering.Operation;
import grapevine.ordering.cluster.RaiseFeatureLevel;
import grapevine.protocol.DurableState;
import grapevine.protocol.LogRecord;
import grapevine.protocol.Member;
import grapevine.protocol.MemberId;
import grapevine.protocol.ReplicaCall;
import grapevine.protocol.ReplicaStateReport;
import grapevine.protocol.Update;
import grapevine.protocol.Value;
import grapevine.simulator.check.InvariantViolated;
import grapevine.simulator.check.Probe;
import java.util.List;
import java.util.TreeMap;

/**
 * Simulates a rolling upgrade: which release each machine runs, and how the cluster raises its
 * feature level (rule R26). The simulation applies the rule of {@code ReleaseMonitor} to all
 * simulated processes. Operators replace one process at a time. The simulated operators sometimes
 * roll a process back, as long as a different process still runs the old release.
 */
public final class SimulatedRollingUpgrade implements Probe {
  private static final long LOOK_MICROS = VirtualTimeScheduler.SECOND;
  private static final int DEADLINE_TICKS = 100;
  private static final int RAISES = 6;

  private final Probe checkers;
  private final SeededRandom random;
  private final boolean isMixed;
  // The feature level of the release from which the cluster is upgraded.
  private final int earlier;
  // The highest feature level that the release on a machine knows.
  private final TreeMap<String, Integer> installed = new TreeMap<>();
  private final TreeMap<MemberId, Integer> decided = new TreeMap<>();
  private final TreeMap<MemberId, Integer> executed = new TreeMap<>();
  private final TreeMap<String, Running> running = new TreeMap<>();
  private World world;
  // The level that a cluster without mixed releases agrees on.
  private int wanted = FeatureLevel.KNOWN;

  /** The state that a process has built up since it started. */
  private record Running(int epoch, ClusterFeatureLevel level, FeatureLevelUpgradePolicy rise) {}

  /**
   * @param checkers get the feature level that each replica manager knows
   * @param isMixed whether some machines start with an earlier release
   */
  public SimulatedRollingUpgrade(Probe checkers, SeededRandom random, boolean isMixed) {
    this.checkers = checkers;
    this.random = random;
    this.isMixed = isMixed;
    this.earlier = random.between(FeatureLevel.FIRST, FeatureLevel.KNOWN - 1);
  }

  /** Must be called once, before any machine starts. */
  public void begin(World newWorld) {
    world = newWorld;
    if (isMixed) {
      // The upgrade has just begun or is nearly done.
      double old = random.chance(0.5) ? 1 : 0.3;
      for (String name : world.machineNames()) {
        installed.put(name, random.chance(old) ? earlier : FeatureLevel.KNOWN);
      }
      world.network().refuses(this::refuse);
      world.after(LOOK_MICROS, this::look);
    } else {
      raise(RAISES);
    }
  }

  /**
   * Keeps the cluster at a lower level for this long, as on an upgrade's waiting day. Only for a
   * run without mixed releases, and before any machine starts.
   */
  public void stayAt(int level, long micros) {
    wanted = level;
    world.after(
        micros,
        () -> {
          wanted = FeatureLevel.KNOWN;
          raise(RAISES);
        });
  }

  /**
   * Without an upgrade, the cluster agrees on the newest level at once. The command is sent several
   * times, because faults may lose it.
   */
  private void raise(int left) {
    if (left > 0) {
      world.after(LOOK_MICROS / 2, () -> raise(left - 1));
      world.replicaNames().stream()
          .filter(this::isThere)
          .forEach(name -> raise(world.replica(name), wanted));
    }
  }

  /** Whether all use the newest feature level, or there is no upgrade in this run. */
  public boolean isDone() {
    return !isMixed
        || world.states().values().stream()
            .allMatch(state -> executedBy(state.member()) == FeatureLevel.KNOWN);
  }

  /** Replaces one process, if all processes are running. */
  void replaceOne() {
    if (!isMixed || !world.machineNames().stream().allMatch(world::isRunning)) {
      return;
    }
    List<String> old =
        world.machineNames().stream().filter(name -> installedOn(name) == earlier).toList();
    List<String> replaced =
        world.machineNames().stream().filter(name -> !old.contains(name)).toList();
    if (!old.isEmpty() && !replaced.isEmpty() && random.chance(0.2)) {
      replace(random.pick(replaced), earlier);
    } else if (!old.isEmpty()) {
      replace(random.pick(old), FeatureLevel.KNOWN);
    }
  }

  private void replace(String name, int level) {
    installed.put(name, level);
    world.kill(name);
  }

  /** Installs the newest release on all machines. */
  void finish() {
    if (!isMixed) {
      return;
    }
    for (String name : world.machineNames()) {
      if (installedOn(name) < FeatureLevel.KNOWN) {
        installed.put(name, FeatureLevel.KNOWN);
        if (world.isRunning(name)) {
          world.kill(name);
        }
      }
    }
  }

  private int installedOn(String name) {
    return installed.getOrDefault(name, FeatureLevel.KNOWN);
  }

  private int executedBy(MemberId member) {
    return executed.getOrDefault(member, FeatureLevel.FIRST);
  }

  // Returns the state of the process that runs on this machine.
  private Running on(String name) {
    Machine<?> machine = world.machine(name);
    Running known = running.get(name);
    if (known == null || known.epoch != machine.epoch()) {
      ClusterFeatureLevel level =
          machine instanceof ReplicaMachine replica
              ? new ClusterFeatureLevel(installedOn(name), () -> executedBy(replica.member()))
              : new ClusterFeatureLevel(installedOn(name));
      known = new Running(machine.epoch(), level, new FeatureLevelUpgradePolicy());
      running.put(name, known);
    }
    return known;
  }

  /** Whether one end refuses the link, because the other does not know the agreed feature level. */
  private boolean refuse(String one, String other) {
    return isThere(one)
        && isThere(other)
        && !(on(one).level.admits(installedOn(other)) && on(other).level.admits(installedOn(one)));
  }

  private boolean isThere(String name) {
    return world.machine(name) != null && world.machine(name).isRunning();
  }

  private boolean reaches(String from, String to) {
    return isThere(from)
        && isThere(to)
        && !world.machine(from).isPaused()
        && !world.network().isCut(from, to)
        && !world.network().isCut(to, from);
  }

  private void look() {
    world.after(LOOK_MICROS, this::look);
    for (String name : world.replicaNames()) {
      if (isThere(name) && !world.machine(name).isPaused()) {
        hear(name);
        propose(name);
      }
    }
    for (FrontEndMachine frontEnd : world.frontEnds()) {
      for (String replica : world.replicaNames()) {
        if (reaches(replica, frontEnd.name)) {
          on(frontEnd.name).level.learn(executedBy(world.replica(replica).member()));
        }
      }
    }
  }

  /** Learns from all reachable replica managers which levels they and their front ends know. */
  private void hear(String name) {
    for (String other : world.replicaNames()) {
      if (!isThere(other)) {
        on(name).rise.gone(other);
      } else if (other.equals(name) || reaches(other, name)) {
        int all = installedOn(other);
        for (FrontEndMachine frontEnd : world.frontEnds()) {
          boolean isHeard = reaches(frontEnd.name, other);
          all = isHeard ? Math.min(all, installedOn(frontEnd.name)) : all;
        }
        on(name).level.learn(executedBy(world.replica(other).member()));
        on(name).rise.heard(other, all, nowMillis());
      }
    }
  }

  private void propose(String name) {
    ReplicaMachine replica = world.replica(name);
    ReplicaStateReport state = replica.state();
    if (state == null || installedOn(name) == FeatureLevel.FIRST) {
      return; // the first release has no feature levels
    }
    List<String> members =
        state.members().stream().filter(Member::isIn).map(each -> each.id().name()).toList();
    on(name)
        .rise
        .due(members, executedBy(replica.member()), nowMillis())
        .ifPresent(next -> raise(replica, next));
  }

  private static void raise(ReplicaMachine replica, int level) {
    Update update = new RaiseFeatureLevel(level).toUpdate();
    replica.callItself(new ReplicaCall.ForcedCall(0, update, DEADLINE_TICKS));
  }

  private long nowMillis() {
    return world.timeline().nowMicros() / 1000;
  }

  @Override
  public void opened(MemberId replica, DurableState recovered) {
    decided.remove(replica);
    checkers.reads(replica, installedOn(replica.name()));
  }

  @Override
  public void joined(MemberId donor, MemberId replica) {
    installed.put(replica.name(), FeatureLevel.KNOWN); // new members get the newest release
    executed.put(replica, executedBy(donor));
  }

  @Override
  public void decided(MemberId replica, LogRecord record, Value.Decision decision) {
    if (isMixed
        && Json.readOwn(record.update().operation().bytes(), Operation.class)
            instanceof RaiseFeatureLevel raise) {
      decided.put(replica, raise.to());
    }
  }

  @Override
  public void committed(MemberId replica, ReplicaStateReport state) {
    Integer level = decided.remove(replica);
    if (level != null && executed.merge(replica, level, Math::max).equals(level)) {
      for (Member member : state.members()) {
        if (member.isIn() && installedOn(member.id().name()) < level) {
          throw new InvariantViolated(
              "left-behind",
              "the level rises to " + level + ", which " + member + " does not know");
        }
      }
    }
  }

  @Override
  public String toString() {
    return "installed levels " + installed + ", levels that replica managers use " + executed;
  }
}
