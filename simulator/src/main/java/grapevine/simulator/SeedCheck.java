package grapevine.simulator;

import grapevine.simulator.check.InvariantViolated;
import grapevine.simulator.upkeep.UpkeepCampaign;
import grapevine.simulator.world.TraceListener;
import java.util.function.LongFunction;

/**
 * Runs a seed and returns its violation, or null. The class exposes only JDK types, so that it can
 * be called from outside the class loader that loads mutated code.
 */
public final class SeedCheck implements LongFunction<String> {
  @Override
  public String apply(long seed) {
    return violationOf(() -> SeedRunner.run(seed));
  }

  /** The same for the seed's run with erasures. */
  public static final class Erasures implements LongFunction<String> {
    @Override
    public String apply(long seed) {
      return violationOf(() -> SeedRunner.runErasures(seed));
    }
  }

  /** The same for the seed's run with a kitchen. */
  public static final class Kitchens implements LongFunction<String> {
    @Override
    public String apply(long seed) {
      return violationOf(() -> KitchenSimulation.run(seed, TraceListener.OFF));
    }
  }

  /** The same for the seed's year of backups and certificates. */
  public static final class Upkeep implements LongFunction<String> {
    @Override
    public String apply(long seed) {
      return violationOf(() -> UpkeepCampaign.runYear(seed, null));
    }
  }

  /** The same for only those of the seed's runs in which people pay, if it has any. */
  public static final class Payments implements LongFunction<String> {
    @Override
    public String apply(long seed) {
      return SeedRunner.hasPayments(seed) ? violationOf(() -> SeedRunner.runPayments(seed)) : null;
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
