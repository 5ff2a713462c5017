package grapevine.simulator.upkeep;

import grapevine.common.upkeep.Backup;
import grapevine.common.upkeep.BackupSchedule;
import grapevine.common.upkeep.BackupState;
import grapevine.common.upkeep.Generation;
import grapevine.common.upkeep.Lineage;
import grapevine.common.upkeep.Now;
import grapevine.common.upkeep.OutsideLease;
import grapevine.common.upkeep.RollbackCheck;
import grapevine.common.upkeep.RunClock;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

/** One machine: the real decisions, its disk, and the faults that it has. Times are real ones. */
final class SimulatedServer {
  private static final String DESTINATION = "model";

  final SimulatedShop shop;
  final int number;

  // On its disk.
  ShopContent content;
  BackupState savedState;
  long claimedGeneration;
  Optional<Generation> successor = Optional.empty();
  Optional<Generation> behind = Optional.empty();

  // In its memory.
  BackupSchedule schedule;
  OutsideLease lease;
  RunClock runClock;
  RollbackCheck rollback;
  List<List<String>> missingAtPeers = List.of();
  boolean isCatchingUp;
  boolean isUsed;

  // Each fault lasts until this time.
  long offUntil;
  long suspendedUntil;
  long cutOffUntil;
  long noStorageUntil;
  long wrongClockUntil;
  long clockErrorSeconds;

  // For the checker.
  long awakeSinceSeconds;
  long lastStepSeconds;
  long lastCustomerSeconds;
  boolean hasChecked;
  boolean hasUnnoticedClone;

  private long startedSeconds;

  SimulatedServer(SimulatedShop shop, int number, ShopContent content, long seconds) {
    this.shop = shop;
    this.number = number;
    this.content = content;
    savedState = BackupState.first(number, DESTINATION, 0);
    start(seconds);
  }

  void start(long seconds) {
    offUntil = 0;
    startedSeconds = seconds;
    awakeSinceSeconds = seconds;
    lastCustomerSeconds = 0;
    schedule = new BackupSchedule(savedState);
    schedule.choose(DESTINATION, 0);
    lease = new OutsideLease(now(seconds));
    runClock = new RunClock();
    rollback = new RollbackCheck();
    missingAtPeers = List.of();
    isCatchingUp = isUsed = hasChecked = hasUnnoticedClone = false;
  }

  /** The hosting company puts back an image of the disk. */
  void rollBack(ShopContent image, long seconds) {
    content = image;
    savedState = BackupState.first(number, DESTINATION, 0);
    start(seconds);
  }

  String member() {
    return shop.founder + " m" + number;
  }

  boolean isStopped() {
    return successor.isPresent() || behind.isPresent();
  }

  Now now(long seconds) {
    long shown = seconds + (seconds < wrongClockUntil ? clockErrorSeconds : 0);
    return new Now(
        TimeUnit.SECONDS.toMillis(shown), TimeUnit.SECONDS.toNanos(seconds - startedSeconds));
  }

  boolean isRunning(long seconds) {
    return offUntil == 0 && seconds >= suspendedUntil && !isStopped();
  }

  boolean isConnected(long seconds) {
    return isRunning(seconds) && seconds >= cutOffUntil;
  }

  boolean hasStorage(long seconds) {
    return seconds >= noStorageUntil;
  }

  /** Whether it has crashed or started, or one of its faults has ended, in this time. */
  boolean hasChangedSince(long fromSeconds, long toSeconds) {
    return LongStream.of(
            startedSeconds, offUntil, suspendedUntil, cutOffUntil, noStorageUntil, wrongClockUntil)
        .anyMatch(time -> time > fromSeconds && time <= toSeconds + 1);
  }

  Lineage lineage() {
    return shop.lineage(content).claiming(claimedGeneration);
  }

  /** As {@code GenerationWatch.check}. Returns whether the machine may go on to write. */
  boolean check(List<Backup> all, long seconds) {
    Now now = now(seconds);
    if (!hasStorage(seconds)) {
      lease.failed(now);
      return false;
    }
    successor = lineage().successorIn(all);
    if (successor.isPresent()) {
      return false;
    }
    List<String> peers =
        shop.servers.stream()
            .filter(other -> other.number != number)
            .map(SimulatedServer::member)
            .toList();
    RollbackCheck.Result result =
        rollback.compare(
            new RollbackCheck.Machine(lineage(), member(), peers, content::hasChange, isUsed),
            all,
            List.of(),
            missingAtPeers);
    hasChecked = true;
    if (rollback.takeClone()) {
      BackupChecker.require(shop.hadClone, "false-clone", "a clone is reported by", this);
      hasUnnoticedClone = false;
      schedule.wantBackup();
    }
    isCatchingUp = result == RollbackCheck.Result.CATCHING_UP;
    if (result == RollbackCheck.Result.BEHIND) {
      behind = Optional.of(lineage().recordedIn(all));
    }
    if (result != RollbackCheck.Result.CURRENT) {
      lease.failed(now);
      return false;
    }
    lease.confirmed(now, now);
    runClock.see(all, now.nanos());
    return true;
  }

  Backup.Label label(List<Backup> all, long seconds) {
    Backup.Label label =
        new Backup.Label(
            lineage().generationIn(all, shop.servers.size() == 1),
            content.updates(),
            runClock.read(now(seconds).nanos()),
            new Backup.Author(member(), lineage().number(), content.newestChanges()));
    rollback.remember(label);
    return label;
  }

  @Override
  public String toString() {
    return member() + (this == shop.clone ? " (clone)" : "");
  }
}
