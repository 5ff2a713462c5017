package grapevine.simulator.upkeep;

import static grapevine.simulator.upkeep.BackupChecker.require;

import grapevine.common.region.Phrase;
import grapevine.common.upkeep.Backup;
import grapevine.common.upkeep.BackupSchedule;
import grapevine.common.upkeep.BackupSchedule.Task;
import grapevine.common.upkeep.BackupState;
import grapevine.common.upkeep.Generation;
import grapevine.common.upkeep.KitRevocation;
import grapevine.common.upkeep.Now;
import grapevine.common.upkeep.RunClock;
import grapevine.simulator.world.SeededRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Checks U8 for one revocation, on the real {@link BackupSchedule} and {@link KitRevocation}. Any
 * step can meet a storage error or a power cut, and the old kit's holder forges backups.
 */
final class RevocationSimulation {
  private static final long START_SECONDS = Instant.parse("2027-01-01T12:00:00Z").getEpochSecond();
  private static final Duration STEP = Duration.ofMinutes(3);
  private static final int STEPS_BEFORE = 10;
  private static final int STEPS_WITH_FAULTS = 40;

  /** Longer than the longest pause between two attempts. */
  private static final int CALM_STEPS = 25;

  private static final Generation OWN = new Generation(1, "rm1.0");
  private static final String FORGED = "forged";
  private static final Phrase FAULT = Phrase.of("A simulated fault.");

  /** Ends a task. After a power cut, the machine also forgets what it has not saved. */
  private static final class Fault extends Exception {
    private static final long serialVersionUID = 1;

    Fault() {
      super(null, null, false, false);
    }
  }

  private final SeededRandom random;
  private final List<Backup> old = new ArrayList<>();
  private final List<Backup> current = new ArrayList<>();
  private List<Backup> history = List.of();
  private boolean hasUnprunedData;
  private boolean isKnownPruned;
  private boolean hasNewBackup;
  private boolean hasPassedDrill;
  private boolean isKitSaved;
  private int revocations;
  private double faultChance;
  private long seconds = START_SECONDS;
  private long updates;
  private BackupState saved = BackupState.first(1, "", 0);
  private BackupSchedule schedule;
  private RunClock runClock;

  private RevocationSimulation(long seed) {
    random = new SeededRandom(seed).fork("revocation");
    start();
  }

  /** Throws an {@code InvariantViolated} as soon as the promise is broken. */
  static void run(long seed) {
    new RevocationSimulation(seed).run();
  }

  private void run() {
    pass(STEPS_BEFORE);
    history = List.copyOf(current);
    old.addAll(history);
    current.clear();
    revocations = 1;
    hasNewBackup = hasPassedDrill = false;
    start();
    faultChance = random.pick(List.of(0.05, 0.3, 0.6));
    pass(random.between(0, STEPS_WITH_FAULTS));
    isKitSaved = true;
    schedule.choose("model", revocations);
    pass(random.between(0, STEPS_WITH_FAULTS));
    faultChance = 0;
    pass(CALM_STEPS);
    require(schedule.state().oldKits().finished(), "revocation-unfinished", "still open:", old);
  }

  private void start() {
    schedule = new BackupSchedule(saved);
    schedule.choose("model", revocations);
    schedule.heard(List.of());
    runClock = new RunClock();
    isKnownPruned = false;
  }

  private void pass(int steps) {
    for (int step = 0; step < steps; step++) {
      seconds += STEP.toSeconds();
      updates += random.between(0, 2);
      if (hasNewBackup && !old.isEmpty() && random.chance(faultChance / 4)) {
        long huge = Integer.MAX_VALUE;
        boolean isNewest = random.chance(0.5);
        old.add(backup(FORGED, new Backup.Label(OWN, isNewest ? huge : 0, isNewest ? 0 : huge)));
      }
      for (Task task = next(); task != Task.NONE; task = next()) {
        attempt(task);
        check();
      }
    }
  }

  private Task next() {
    return schedule.next(now(), updates, TimeUnit.SECONDS.toMillis(START_SECONDS));
  }

  private void attempt(Task task) {
    try {
      switch (task) {
        case MOVE_OLD_BACKUPS -> move();
        case EXPIRE -> schedule.expired(now(), null);
        default -> backUp(task == Task.BACK_UP_AND_DRILL);
      }
    } catch (Fault e) {
      if (random.chance(0.3)) {
        start();
      } else if (task == Task.MOVE_OLD_BACKUPS) {
        schedule.moved(now(), false, false, FAULT);
      } else {
        schedule.backupFailed(now(), FAULT);
      }
    }
    saved = schedule.state();
  }

  /** As {@code RevokedKits.move}. */
  private void move() throws Fault {
    boolean isPruned = isKnownPruned;
    isKnownPruned = false;
    mayFail();
    KitRevocation.Plan plan =
        new KitRevocation(
                OWN,
                List.copyOf(current),
                hasNewBackup,
                schedule.state().oldKits().copied(),
                isKitSaved && schedule.mayDelete(now()),
                /* isOverdue= */ false)
            .planFor(List.copyOf(old), isPruned);
    for (Backup backup : plan.copy()) {
      current.add(backup);
      mayFailSeldom();
    }
    for (Backup backup : plan.forget()) {
      hasUnprunedData |= old.remove(backup);
      mayFailSeldom();
    }
    if (plan.prunes()) {
      require(!isPruned || hasUnprunedData, "needless-prune", "nothing is left to prune in", old);
      mayFail();
      hasUnprunedData = false;
    }
    mayFail();
    isKnownPruned = plan.left() == 0;
    schedule.moved(now(), true, plan.left() == 0, null);
  }

  private void backUp(boolean withDrill) throws Fault {
    mayFail();
    Stream<Backup> last = Stream.ofNullable(schedule.state().last().label()).map(Backup::elsewhere);
    runClock.see(Stream.concat(current.stream(), last).toList(), now().nanos());
    Backup.Label label = new Backup.Label(OWN, updates, runClock.read(now().nanos()));
    current.add(backup("own", label));
    hasNewBackup = true;
    schedule.backedUp(now(), label, updates, 0, false);
    if (withDrill) {
      boolean hasPassed = !random.chance(faultChance);
      hasPassedDrill |= hasPassed;
      schedule.drilled(now(), hasPassed ? null : FAULT);
    }
  }

  private void check() {
    require(
        old.containsAll(history) || (isKitSaved && hasPassedDrill),
        "revocation-loses",
        "the only kit that is known to work has lost backups:",
        old);
    for (Backup backup : history) {
      require(
          old.contains(backup) || current.contains(backup), "revocation-loses", "gone:", backup);
    }
    require(
        current.stream().noneMatch(backup -> backup.id().equals(FORGED)),
        "revocation-loses",
        "a forged backup is among",
        current);
    require(
        !schedule.state().oldKits().finished() || (old.isEmpty() && !hasUnprunedData),
        "revocation-unfinished",
        "no problem is listed, although the old kit opens data, or",
        old);
  }

  private void mayFail() throws Fault {
    if (random.chance(faultChance)) {
      throw new Fault();
    }
  }

  private void mayFailSeldom() throws Fault {
    if (random.chance(faultChance / STEPS_BEFORE)) {
      throw new Fault();
    }
  }

  /** No two backups begin in the same nanosecond. */
  private Backup backup(String id, Backup.Label label) {
    Instant time = Instant.ofEpochSecond(seconds, id.equals(FORGED) ? 1_000 : current.size());
    return new Backup(id, time.atZone(ModelRepository.ZONE), label, false);
  }

  private Now now() {
    return new Now(TimeUnit.SECONDS.toMillis(seconds), TimeUnit.SECONDS.toNanos(seconds));
  }
}
