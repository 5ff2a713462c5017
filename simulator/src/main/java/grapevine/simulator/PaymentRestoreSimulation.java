package grapevine.simulator;

import grapevine.database.ClusterRestore;
import grapevine.protocol.MemberId;
import grapevine.simulator.check.Mark;
import grapevine.simulator.check.Probes;
import grapevine.simulator.client.PaymentWorkload;
import grapevine.simulator.disk.Disk;
import grapevine.simulator.disk.SqliteDisk;
import grapevine.simulator.world.Dice;
import grapevine.simulator.world.Releases;
import grapevine.simulator.world.Timeline;
import grapevine.simulator.world.Trace;
import grapevine.simulator.world.WallClock;
import grapevine.simulator.world.World;
import grapevine.simulator.world.WorldSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Simulates one seed in which a cluster with online payments is lost, and is restored from a backup with the real SQLite code. The payment provider has made charges and refunds that are missing from the backup. No customer may be charged or refunded a second time. */
final class PaymentRestoreSimulation {
  private static final int INCARNATIONS_LATER = 5000;

  /** A restored cluster decides after 2 s, when its members have started and have a leader. */
  private static final long GO_ON_MICROS = 6 * Timeline.SECOND;

  private final Path directory;
  private final Trace trace;
  private final Dice dice;
  private final WorldSettings settings = WorldSettings.of(3);

  private PaymentRestoreSimulation(long seed, Path directory, Trace trace) {
    this.directory = directory;
    this.trace = trace;
    this.dice = new Dice(seed).fork("payment restore");
  }

  /**
   * Returns how many refunds that the backup lacked were granted again, and yet not made.
   *
   * @throws InvariantViolated a promise was broken
   */
  static int run(long seed, Path directory, Trace trace) {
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
    Probes probes = Probes.all(settings.replicas(), settings.tolerated());
    try (World world = new World(settings, newDisk, probes, trace, dice.fork("lost"))) {
      new Releases(probes, dice.fork("releases"), false).begin(world);
      world.startAll();
      PaymentWorkload payments =
          new PaymentWorkload(
              world, new WallClock(20), call -> {}, task -> {}, dice.fork("people"), true);
      payments.begin();
      world.timeline().runFor(dice.between(4000, 6000) * Timeline.MILLI);
      dice.pick(disks).backUp(backup);
      world.timeline().runFor(dice.between(1500, 3000) * Timeline.MILLI);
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
    Probes probes = Probes.sinceRestore(settings.replicas(), settings.tolerated());
    try (World world = new World(settings, restored, probes, trace, dice.fork("next"))) {
      world.startAll();
      PaymentWorkload payments = lost.restoredIn(world);
      new Waits(world)
          .runUntil(payments::isIdle, GO_ON_MICROS, "unanswered", () -> "a refund got no answer");
      payments.goOn();
      world.timeline().runFor(2 * Timeline.SECOND);
      PaymentSimulation.bringToRest(world, payments);
      return payments.marks().getOrDefault(Mark.REFUND_GRANTED, 0);
    }
  }
}
