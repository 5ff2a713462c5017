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
record SeedReplayResult(long seed, Optional<String> violation, int steps, List<String> lastSteps) {
  static final int LAST_STEPS = 50;

  /** Runs the seed and passes every line of its trace to {@code lines}. */
  static SeedReplayResult of(long seed, Consumer<String> lines) {
    return of(seed, lines, SeedReplayResult::run);
  }

  /** The same for the seed's run with erasures. */
  static SeedReplayResult ofErasures(long seed, Consumer<String> lines) {
    return of(seed, lines, SeedReplayResult::runErasures);
  }

  static SeedReplayResult ofKitchens(long seed, Consumer<String> lines) {
    return of(seed, lines, KitchenSimulation::run);
  }

  private static SeedReplayResult of(
      long seed, Consumer<String> lines, BiConsumer<Long, TextTrace> run) {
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
    return new SeedReplayResult(
        seed, violationOf(() -> run.accept(seed, trace)), steps[0], List.copyOf(last));
  }

  private static void run(long seed, TextTrace trace) {
    Simulation.run(seed, MemoryDisk::new, trace);
    SeedRunner.paymentRuns(seed).forEach(run -> run.of(seed, MemoryDisk::new, trace));
    if (SeedRunner.isRestored(seed)) {
      SeedRunner.restore(seed, trace);
    }
    if (SeedRunner.isRestored(seed) && SeedRunner.hasPayments(seed)) {
      SeedRunner.restorePayments(seed, trace);
    }
    if (SeedRunner.isOnSqlite(seed)) {
      SeedRunner.run(seed);
    }
  }

  private static void runErasures(long seed, TextTrace trace) {
    WrongClockSimulation.runIfDue(seed, trace);
    ErasureSimulation.run(seed, OrderingStateDisk::new, trace);
    if (SeedRunner.erasesOnSqlite(seed)) {
      SeedRunner.runErasures(seed);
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
