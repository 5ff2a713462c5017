package grapevine.simulator;

import grapevine.protocol.MemberId;
import grapevine.simulator.check.InvariantViolated;
import grapevine.simulator.disk.Disk;
import grapevine.simulator.disk.MemoryDisk;
import grapevine.simulator.disk.OrderingStateDisk;
import grapevine.simulator.disk.SqliteDisk;
import grapevine.simulator.world.TraceListener;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Runs all simulations of one seed. Every seed is simulated with in-memory disks. Every twentieth
 * seed runs again with the real SQLite code, and must take exactly the same steps. One seed in
 * twenty also simulates restoring a cluster from a backup. Every third seed has a second run, in
 * which customers pay online. Three in four of those have another such run: with many races, with
 * many tips, or with a member that is left alone.
 */
final class SeedRunner {
  static final int SQLITE_EVERY = 20;
  static final int PAYMENTS_EVERY = 3;
  private static final int ERASURES_ON_SQLITE_EVERY = 100;

  /** Which one of every twenty seeds also restores a cluster from a backup. */
  private static final int RESTORED = 10;

  private static final int EXTRA_RUN_EVERY = 4 * PAYMENTS_EVERY;

  /** Which one of every twelve seeds also has a run with races. */
  private static final int RACING = 3 * PAYMENTS_EVERY;

  /** Which one of every twelve seeds also has a run with tips. */
  private static final int TIPPING = PAYMENTS_EVERY;

  /** Which one of every twelve seeds also has a run with a member that is left alone. */
  private static final int LONELY = 2 * PAYMENTS_EVERY;

  private SeedRunner() {}

  interface Run {
    Simulation.Result of(long seed, Function<MemberId, Disk> newDisk, TraceListener trace);
  }

  /**
   * @throws InvariantViolated a promise was broken
   */
  static Simulation.Result run(long seed) {
    if (isRestored(seed)) {
      restore(seed, TraceListener.OFF);
    }
    Simulation.Result result = run(seed, Simulation::run);
    if (hasPayments(seed)) {
      result.marks().add(runPayments(seed).marks());
    }
    return result;
  }

  /** Only the runs in which people pay, for a seed that has them. */
  static Simulation.Result runPayments(long seed) {
    if (isRestored(seed)) {
      restorePayments(seed, TraceListener.OFF);
    }
    List<Simulation.Result> results =
        paymentRuns(seed).stream().map(run -> run(seed, run)).toList();
    results.stream().skip(1).forEach(later -> results.get(0).marks().add(later.marks()));
    return results.get(0);
  }

  /** The runs with payments that follow the seed's main run, apart from a restore. */
  static List<Run> paymentRuns(long seed) {
    if (seed % EXTRA_RUN_EVERY == TIPPING) {
      return List.of(PaymentSimulation::run, PaymentSimulation::runTips);
    }
    if (seed % EXTRA_RUN_EVERY == LONELY) {
      return List.of(PaymentSimulation::run, PaymentSimulation::runAlone);
    }
    if (seed % EXTRA_RUN_EVERY == RACING) {
      return List.of(PaymentSimulation::run, PaymentSimulation::runRaces);
    }
    return hasPayments(seed) ? List.of(PaymentSimulation::run) : List.of();
  }

  /**
   * The run in which people are erased. Every seed has one, but only a campaign of its own makes
   * it.
   */
  static Simulation.Result runErasures(long seed) {
    WrongClockSimulation.runIfDue(seed, TraceListener.OFF);
    return run(seed, ErasureSimulation::run, OrderingStateDisk::new, erasesOnSqlite(seed));
  }

  private static Simulation.Result run(long seed, Run run) {
    return run(seed, run, MemoryDisk::new, isOnSqlite(seed));
  }

  private static Simulation.Result run(
      long seed, Run run, Function<MemberId, Disk> newDisk, boolean isOnSqlite) {
    if (!isOnSqlite) {
      return run.of(seed, newDisk, TraceListener.OFF);
    }
    // A hash of each line is enough to compare two traces.
    IntStream.Builder inMemory = IntStream.builder();
    Simulation.Result result =
        run.of(seed, newDisk, new TextTrace(line -> inMemory.add(line.hashCode())));
    IntStream.Builder onSqlite = IntStream.builder();
    TraceListener trace = new TextTrace(line -> onSqlite.add(line.hashCode()));
    inDirectory(seed, directory -> run.of(seed, me -> new SqliteDisk(directory, me), trace));
    int first = Arrays.mismatch(inMemory.build().toArray(), onSqlite.build().toArray());
    if (first >= 0) {
      throw new InvariantViolated("same-on-sqlite", "the steps differ from line " + (first + 1));
    }
    return result;
  }

  static boolean hasPayments(long seed) {
    return seed % PAYMENTS_EVERY == 0;
  }

  static boolean isOnSqlite(long seed) {
    return seed % SQLITE_EVERY == 0;
  }

  static boolean erasesOnSqlite(long seed) {
    return seed % ERASURES_ON_SQLITE_EVERY == 0;
  }

  static boolean isRestored(long seed) {
    return seed % SQLITE_EVERY == RESTORED;
  }

  static RestoreSimulation.Result restore(long seed, TraceListener trace) {
    return inDirectory(seed, directory -> RestoreSimulation.run(seed, directory, trace));
  }

  static int restorePayments(long seed, TraceListener trace) {
    return inDirectory(seed, directory -> PaymentRestoreSimulation.run(seed, directory, trace));
  }

  private static <T> T inDirectory(long seed, Function<Path, T> run) {
    try {
      Path directory = Files.createTempDirectory("grapevine-seed-" + seed + "-");
      try {
        return run.apply(directory);
      } finally {
        Files.delete(directory);
      }
    } catch (IOException e) {
      throw new UncheckedIOException("no directory for the databases of seed " + seed, e);
    }
  }
}
