package grapevine.simulator;

import grapevine.simulator.check.InvariantViolated;
import java.util.function.LongFunction;

/**
 * Runs a seed and returns its violation, or null. Uses only types of the JDK, so that it can be
 * called from outside the class loader of a mutant.
 */
public final class SeedCheck implements LongFunction<String> {
  @Override
  public String apply(long seed) {
    return violationOf(() -> SeedRun.run(seed));
  }

  /** The same for the seed's run with erasures. */
  public static final class Erasures implements LongFunction<String> {
    @Override
    public String apply(long seed) {
      return violationOf(() -> SeedRun.runErasures(seed));
    }
  }

  private static String violationOf(Runnable run) {
    try {
      run.run();
      return null;
    } catch (InvariantViolated violated) {
      return violated.getMessage();
    } catch (RuntimeException | AssertionError broken) {
      return "core-broke: " + broken;
    }
  }
}
