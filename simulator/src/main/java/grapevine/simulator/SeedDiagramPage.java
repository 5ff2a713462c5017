package grapevine.simulator;

import grapevine.simulator.diagram.Diagram;
import grapevine.simulator.diagram.DiagramPageRenderer;
import grapevine.simulator.disk.MemoryDisk;
import grapevine.simulator.disk.OrderingStateDisk;
import java.util.Optional;
import java.util.function.LongFunction;

/**
 * Runs the simulation for one seed and returns its diagram as a web page. The class exposes only
 * JDK types, so that it can be called from outside the class loader that loads mutated code.
 */
public final class SeedDiagramPage implements LongFunction<String> {
  @Override
  public String apply(long seed) {
    DiagramTrace trace = new DiagramTrace();
    Optional<String> violation =
        SeedReplayResult.violationOf(() -> Simulation.run(seed, MemoryDisk::new, trace));
    if (violation.isEmpty()) {
      for (SeedRunner.Run run : SeedRunner.paymentRuns(seed)) {
        DiagramTrace paying = new DiagramTrace();
        Optional<String> ofPayments =
            SeedReplayResult.violationOf(() -> run.of(seed, MemoryDisk::new, paying));
        if (ofPayments.isPresent()) {
          return page(seed, paying, ofPayments);
        }
      }
    }
    return page(seed, trace, violation);
  }

  /** The same for the seed's run with erasures. */
  public static final class Erasures implements LongFunction<String> {
    @Override
    public String apply(long seed) {
      DiagramTrace ofClocks = new DiagramTrace();
      Optional<String> violation =
          SeedReplayResult.violationOf(() -> WrongClockSimulation.runIfDue(seed, ofClocks));
      if (violation.isPresent()) {
        return page(seed, ofClocks, violation);
      }
      DiagramTrace trace = new DiagramTrace();
      return page(
          seed,
          trace,
          SeedReplayResult.violationOf(
              () -> ErasureSimulation.run(seed, OrderingStateDisk::new, trace)));
    }
  }

  /** The same for the seed's run with a kitchen. */
  public static final class Kitchens implements LongFunction<String> {
    @Override
    public String apply(long seed) {
      DiagramTrace trace = new DiagramTrace();
      return page(
          seed, trace, SeedReplayResult.violationOf(() -> KitchenSimulation.run(seed, trace)));
    }
  }

  private static String page(long seed, DiagramTrace trace, Optional<String> violation) {
    Diagram diagram = trace.diagram(violation);
    String about =
        violation.isPresent()
            ? "The last step breaks a promise of the protocol. Go back from it to find out why."
            : "No promise of the protocol was broken. These are the first steps.";
    int at = violation.isPresent() ? diagram.steps().size() - 1 : 0;
    return DiagramPageRenderer.whole("Seed " + seed, about, diagram, at);
  }
}
