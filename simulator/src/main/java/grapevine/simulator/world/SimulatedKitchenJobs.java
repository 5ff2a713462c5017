package grapevine.simulator.world;

import grapevine.common.kitchen.KitchenPresence;
import grapevine.ordering.kitchens.KitchenMonitor;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/**
 * Does what the real processes do to notice an absent kitchen. They report the connected kitchens
 * over the simulated network, and each replica manager runs the real {@link KitchenMonitor}.
 */
@NullMarked
public final class SimulatedKitchenJobs {
  private final World world;
  private final WallClock clock;
  private final Consumer<String> onAlert;
  private final Runnable onPauseWritten;

  // By the name of the process. A process forgets all of it when it dies.
  private final Map<String, KitchenPresence> presences = new TreeMap<>();
  private final Map<String, KitchenMonitor> monitors = new TreeMap<>();

  /**
   * @param onAlert gets the name of the replica manager that sends it
   */
  public SimulatedKitchenJobs(
      World world, WallClock clock, Consumer<String> onAlert, Runnable onPauseWritten) {
    this.world = world;
    this.clock = clock;
    this.onAlert = onAlert;
    this.onPauseWritten = onPauseWritten;
  }

  public void begin(SeededRandom random) {
    world.onDeath(
        name -> {
          presences.remove(name);
          monitors.remove(name);
        });
    long pauseMicros = clock.microsOf(KitchenPresence.REPORT_MILLIS);
    for (String name : world.machineNames()) {
      world.after(random.between(0, pauseMicros), () -> repeat(name, pauseMicros));
    }
  }

  /** A kitchen has read its orders at this front end. */
  public void lookedAt(String frontEnd, String restaurantId) {
    presenceAt(frontEnd).seen(restaurantId, clock.nowMillis());
  }

  private KitchenPresence presenceAt(String process) {
    return presences.computeIfAbsent(process, any -> new KitchenPresence());
  }

  private void repeat(String name, long pauseMicros) {
    if (world.isRunning(name)) {
      report(name);
      // Front ends only report.
      ReplicaMachine replica = world.replica(name);
      if (replica != null && replica.isServing() && !replica.state().isStarting()) {
        look(replica);
      }
    }
    world.after(pauseMicros, () -> repeat(name, pauseMicros));
  }

  private void report(String from) {
    List<KitchenPresence.Sighting> connected = presenceAt(from).report(clock.nowMillis());
    for (String to : world.replicaNames()) {
      Runnable arrival =
          () -> {
            if (world.isRunning(to)) {
              presenceAt(to).merge(connected, clock.nowMillis());
            }
          };
      if (!connected.isEmpty() && !to.equals(from)) {
        world.network().send(new Network.Message(from, to, connected, false, arrival));
      }
    }
  }

  private void look(ReplicaMachine replica) {
    KitchenMonitor monitor =
        monitors.computeIfAbsent(
            replica.name, name -> new KitchenMonitor(replica.member(), presenceAt(name)));
    KitchenMonitor.Findings findings =
        replica
            .read(state -> monitor.look(state, replica.heard(), clock.nowMillis()))
            .orElseThrow();
    for (KitchenMonitor.Alert alert : findings.alerts()) {
      world.note(replica.name, "alerts the owner of", alert);
      monitor.alerted(alert.restaurantId());
      onAlert.accept(replica.name);
    }
    findings.pauses().forEach(replica::make);
    findings.pauses().forEach(any -> onPauseWritten.run());
  }
}
