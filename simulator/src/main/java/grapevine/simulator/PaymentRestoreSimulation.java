package grapevine.simulator;

import grapevine.database.ClusterRestore;
import grapevine.protocol.MemberId;
import grapevine.simulator.check.CompositeProbe;
import grapevine.simulator.check.CoverageMark;
import grapevine.simulator.client.PaymentMix;
import grapevine.simulator.client.PaymentWorkload;
import grapevine.simulator.disk.Disk;
import grapevine.simulator.disk.SqliteDisk;
import grapevine.simulator.world.SeededRandom;
import grapevine.simulator.world.SimulatedRollingUpgrade;
import grapevine.simulator.world.TraceListener;
import grapevine.simulator.world.VirtualTimeScheduler;
import grapevine.simulator.world.WallClock;
import grapevine.simulator.world.World;
import grapevine.simulator.world.WorldSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Simulates one seed in which a cluster with online payments is lost, and is restored from a backup
 * with the real SQLite code. The payment provider has made charges and refunds that are missing
 * from the backup. No customer may be charged or refunded a second time.
 */
final class PaymentRestoreSimulation {
  private static final int INCARNATIONS_LATER = 5000;

  /** A restored cluster decides after 2 s, when its members have started and have a leader. */
  private static final long GO_ON_MICROS = 6 * VirtualTimeScheduler.SECOND;

  private final Path directory;
  private final TraceListener trace;
  private final SeededRandom random;
  private final WorldSettings settings = WorldSettings.of(3);

  private PaymentRestoreSimulation(long seed, Path directory, TraceListener trace) {
    this.directory = directory;
    this.trace = trace;
    this.random = new SeededRandom(seed).fork("payment restore");
  }

  /**
   * Returns how many refunds that the backup lacked were granted again, and yet not made.
   *
   * @throws InvariantViolated a promise was broken
   */
  static int run(long seed, Path directory, TraceListener trace) {
    PaymentRestoreSimulation simulation = new PaymentRestoreSimulation(seed, directory, trace);
    Path backup = directory.resolve("backup.db");
    Path prepared = directory.resolve("prepared.db");
    try {
      PaymentWorkload lost = simulation.liveUntilLost(backup);
      return simulation.goOn(lost, ClusterRestore.prepare(backup, prepared));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      backup.toFile().delete();
      prepared.toFile().delete();
    }
  }

  private PaymentWorkload liveUntilLost(Path backup) {
    List<SqliteDisk> disks = new ArrayList<>();
    Function<MemberId, Disk> newDisk =
        member -> {
          disks.add(new SqliteDisk(directory, member));
          return disks.get(disks.size() - 1);
        };
    CompositeProbe probes = CompositeProbe.all(settings.replicas(), settings.tolerated());
    try (World world = new World(settings, newDisk, probes, trace, random.fork("lost"))) {
      new SimulatedRollingUpgrade(probes, random.fork("releases"), false).begin(world);
      world.startAll();
      PaymentWorkload payments =
          new PaymentWorkload(
              world,
              new WallClock(20),
              call -> {},
              task -> {},
              random.fork("people"),
              true,
              PaymentMix.USUAL);
      payments.begin();
      world.timeline().runFor(random.between(4000, 6000) * VirtualTimeScheduler.MILLI);
      random.pick(disks).backUp(backup);
      world.timeline().runFor(random.between(1500, 3000) * VirtualTimeScheduler.MILLI);
      return payments;
    }
  }

  private int goOn(PaymentWorkload lost, ClusterRestore cluster) {
    Function<MemberId, Disk> restored =
        founder ->
            SqliteDisk.restored(
                directory,
                new MemberId(founder.name(), founder.incarnation() + INCARNATIONS_LATER),
                cluster);
    CompositeProbe probes = CompositeProbe.sinceRestore(settings.replicas(), settings.tolerated());
    try (World world = new World(settings, restored, probes, trace, random.fork("next"))) {
      world.startAll();
      PaymentWorkload payments = lost.restoredIn(world);
      new SimulatedWait(world)
          .runUntil(payments::isIdle, GO_ON_MICROS, "unanswered", () -> "a refund got no answer");
      payments.goOn();
      world.timeline().runFor(2 * VirtualTimeScheduler.SECOND);
      PaymentSimulation.bringToRest(world, payments);
      return payments.marks().getOrDefault(CoverageMark.REFUND_GRANTED, 0);
    }
  }
}
