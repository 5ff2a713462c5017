package grapevine.simulator;

import grapevine.simulator.check.InvariantViolated;
import grapevine.simulator.disk.MemoryDisk;
import grapevine.simulator.disk.SqliteDisk;
import grapevine.simulator.world.Trace;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Runs a seed as campaigns do. Every seed runs in memory. Every twentieth runs once more with the
 * real SQLite code, and must take exactly the same steps. Another one of every twenty also restores
 * a cluster from a backup.
 */
final class SeedRun {
  static final int SQLITE_EVERY = 20;

  /** Which one of every twenty seeds also restores a cluster from a backup. */
  private static final int RESTORED = 10;

  private SeedRun() {}

  /**
   * @throws InvariantViolated a promise was broken
   */
  static Simulation.Result run(long seed) {
    if (isRestored(seed)) {
      restore(seed, Trace.OFF);
    }
    if (!isOnSqlite(seed)) {
      return Simulation.run(seed, MemoryDisk::new, Trace.OFF);
    }
    // A hash of each line is enough to compare two traces.
    IntStream.Builder inMemory = IntStream.builder();
    Simulation.Result result =
        Simulation.run(seed, MemoryDisk::new, new TextTrace(line -> inMemory.add(line.hashCode())));
    IntStream.Builder onSqlite = IntStream.builder();
    runOnSqlite(seed, new TextTrace(line -> onSqlite.add(line.hashCode())));
    int first = Arrays.mismatch(inMemory.build().toArray(), onSqlite.build().toArray());
    if (first >= 0) {
      throw new InvariantViolated("same-on-sqlite", "the steps differ from line " + (first + 1));
    }
    return result;
  }

  static boolean isOnSqlite(long seed) {
    return seed % SQLITE_EVERY == 0;
  }

  static boolean isRestored(long seed) {
    return seed % SQLITE_EVERY == RESTORED;
  }

  static RestoreSimulation.Result restore(long seed, Trace trace) {
    return inDirectory(seed, directory -> RestoreSimulation.run(seed, directory, trace));
  }

  static Simulation.Result runOnSqlite(long seed, Trace trace) {
    return inDirectory(
        seed, directory -> Simulation.run(seed, me -> new SqliteDisk(directory, me), trace));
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
