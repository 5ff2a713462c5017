package grapevine.simulator;

import grapevine.simulator.check.InvariantViolated;
import grapevine.simulator.disk.MemoryDisk;
import grapevine.simulator.disk.OrderingStateDisk;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * The result of running one seed again with a text trace of its steps.
 *
 * @param violation the violation, if there was one
 * @param steps number of lines in the trace
 * @param lastSteps the last lines of the trace
 */
record SeedReplay(long seed, Optional<String> violation, int steps, List<String> lastSteps) {
  static final int LAST_STEPS = 50;

  /** Runs the seed and passes every line of its trace to {@code lines}. */
  static SeedReplay of(long seed, Consumer<String> lines) {
    return of(seed, lines, SeedReplay::run);
  }

  /** The same for the seed's run with erasures. */
  static SeedReplay ofErasures(long seed, Consumer<String> lines) {
    return of(seed, lines, SeedReplay::runErasures);
  }

  private static SeedReplay of(long seed, Consumer<String> lines, BiConsumer<Long, TextTrace> run) {
    ArrayDeque<String> last = new ArrayDeque<>();
    int[] steps = {0};
    TextTrace trace =
        new TextTrace(
            line -> {
              steps[0]++;
              lines.accept(line);
              last.addLast(line);
              if (last.size() > LAST_STEPS) {
                last.removeFirst();
              }
            });
    return new SeedReplay(
        seed, violationOf(() -> run.accept(seed, trace)), steps[0], List.copyOf(last));
  }

  private static void run(long seed, TextTrace trace) {
    Simulation.run(seed, MemoryDisk::new, trace);
    if (SeedRun.hasPayments(seed)) {
      PaymentSimulation.run(seed, MemoryDisk::new, trace);
    }
    if (SeedRun.isRestored(seed)) {
      SeedRun.restore(seed, trace);
    }
    if (SeedRun.isRestored(seed) && SeedRun.hasPayments(seed)) {
      SeedRun.restorePayments(seed, trace);
    }
    if (SeedRun.isOnSqlite(seed)) {
      SeedRun.run(seed);
    }
  }

  private static void runErasures(long seed, TextTrace trace) {
    ErasureSimulation.run(seed, OrderingStateDisk::new, trace);
    if (SeedRun.erasesOnSqlite(seed)) {
      SeedRun.runErasures(seed);
    }
  }

  /** What a run violates; empty if it ends well. */
  static Optional<String> violationOf(Runnable run) {
    try {
      run.run();
      return Optional.empty();
    } catch (InvariantViolated violated) {
      return Optional.of(violated.getMessage());
    } catch (RuntimeException | Error broken) {
      return Optional.of("broke: " + broken);
    }
  }
}
