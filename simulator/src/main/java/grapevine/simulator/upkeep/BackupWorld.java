package grapevine.simulator.upkeep;

import grapevine.common.region.Phrase;
import grapevine.common.upkeep.Backup;
import grapevine.common.upkeep.BackupSchedule.Task;
import grapevine.common.upkeep.Now;
import grapevine.common.upkeep.OutsideLease;
import grapevine.common.upkeep.Retention;
import grapevine.ordering.BusinessDay;
import grapevine.simulator.upkeep.BackupSimulation.Event;
import grapevine.simulator.world.SeededRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Moves the time, and lets each machine do what {@code BackupJob} and {@code GenerationWatch} do.
 * Between steps that are far apart, the machines wake as after a suspension.
 */
final class BackupWorld {
  private static final Phrase FAULT = Phrase.of("A simulated fault.");
  private static final int TASKS_MAX = 4;

  final ModelRepository repository;
  final BackupChecker checker;
  final List<SimulatedShop> shops = new ArrayList<>();

  /** The shop that the operator has chosen last, and that the customers reach. */
  SimulatedShop wanted;

  /** The same, once it has a backup. */
  SimulatedShop current;

  long seconds;
  long drillsFailUntil;
  long datesRightSince;
  int people;
  int orders;
  boolean isCalm;

  private final SeededRandom random;
  private final BiConsumer<Event, Object> log;
  private long checkedChanges;
  private ShopContent checkedErasures = ShopContent.EMPTY;
  private long dayBeganMillis;
  private long dayEndsMillis;

  BackupWorld(
      SeededRandom random,
      ModelRepository repository,
      SimulatedShop first,
      long seconds,
      BiConsumer<Event, Object> log) {
    this.random = random;
    this.repository = repository;
    this.seconds = seconds;
    this.log = log;
    checker = new BackupChecker(repository, random.pick(List.of(10, 30)));
    wanted = first;
    current = first;
    shops.add(first);
  }

  void stepAfter(Duration pause) {
    seconds += pause.toSeconds();
    for (SimulatedShop shop : shops) {
      for (SimulatedServer server : shop.allServers()) {
        if (server.offUntil != 0 && seconds >= server.offUntil) {
          server.start(seconds);
        }
      }
      shop.gossip(seconds);
      for (SimulatedServer server : shop.allServers()) {
        if (server.isRunning(seconds)) {
          step(server);
        }
      }
      shop.confirmErasures(seconds);
    }
    if (repository.changes() != checkedChanges || !current.completed.equals(checkedErasures)) {
      checkedChanges = repository.changes();
      checkedErasures = current.completed;
      if (!repository.list().isEmpty() && current.pendingClaim == 0) {
        checker.requireRestorable(current, seconds);
      }
    }
  }

  void order(SimulatedServer server) {
    for (int count = random.between(1, 3); count > 0; count--) {
      server.content = server.content.withOrder(server.number, orders++);
    }
    server.isUsed = true;
    server.lastCustomerSeconds = seconds;
    server.lease.used(server.now(seconds));
  }

  /** The first backup of the wanted shop replaces the current one. */
  void backUp(SimulatedServer server, Backup.@Nullable Label label, boolean isMarked) {
    repository.add(server, seconds, label, isMarked);
    if (server.shop.clone != null) {
      server
          .shop
          .allServers()
          .forEach(other -> other.hasUnnoticedClone = other != server && other.hasChecked);
    }
    log.accept(Event.BACKUP, server);
    if (server.shop == wanted && current != wanted) {
      shops.stream()
          .filter(shop -> shop != wanted && shop.replacedSeconds == SimulatedShop.NEVER)
          .forEach(shop -> shop.replacedSeconds = seconds);
      current = wanted;
    }
  }

  private void step(SimulatedServer server) {
    if (seconds - server.lastStepSeconds > OutsideLease.GAP_MAX.toSeconds()) {
      server.awakeSinceSeconds = seconds;
    }
    server.lastStepSeconds = seconds;
    if (server.shop.isOnOldRelease) {
      stepOldRelease(server);
      return;
    }
    // The outbox does not wait for the check.
    callOutside(server);
    if (server.lease.isCheckDue(server.now(seconds)) || !server.rollback.missing().isEmpty()) {
      var unused = check(server);
    }
    if (server.behind.isPresent()) {
      return;
    }
    if (server.shop == wanted && server != wanted.clone) {
      checker.requireOpen(server, seconds);
    }
    if (server.successor.isPresent()) {
      log.accept(Event.REPLACED_SERVER_STOPS, server);
      return;
    }
    callOutside(server);
    for (int tasks = 0; server.isRunning(seconds); tasks++) {
      Now now = server.now(seconds);
      Task task = server.schedule.next(now, server.content.updates(), dayBeganMillis(now));
      if (task == Task.NONE) {
        return;
      }
      BackupChecker.require(tasks < TASKS_MAX, "backup-loop", "no pause in the work of", server);
      carryOut(task, server, now);
    }
  }

  /** Returns whether the machine may go on to write. */
  boolean check(SimulatedServer server) {
    boolean isFresh = !server.hasChecked || !server.isUsed;
    boolean isCurrent = server.check(repository.list(), seconds);
    if (isCurrent) {
      checker.requireNotBehind(server, isFresh);
    } else if (server.behind.isPresent()) {
      checker.requireBehind(server);
      log.accept(Event.STOPS_BEHIND_BACKUPS, server);
    } else if (server.isCatchingUp) {
      log.accept(Event.WAITS_TO_CATCH_UP, server);
    }
    return isCurrent;
  }

  private void callOutside(SimulatedServer server) {
    if (server.lease.mayCallOutside(server.now(seconds))) {
      checker.requireMayCall(server, seconds);
    }
  }

  private void carryOut(Task task, SimulatedServer server, Now now) {
    if (!check(server)) {
      log.accept(Event.FAILED_TASK, server);
      if (task == Task.EXPIRE) {
        server.schedule.expired(now, FAULT);
      } else {
        server.schedule.backupFailed(now, FAULT);
      }
    } else if (task == Task.EXPIRE) {
      checker.requireMayWrite(server);
      expire(server, now);
    } else {
      checker.requireMayWrite(server);
      Backup.Label label = server.label(repository.list(), seconds);
      backUp(server, label, false);
      if (!isCalm && random.chance(0.002)) {
        log.accept(Event.CRASH_IN_BACKUP, server);
        server.offUntil = seconds + 1;
        return;
      }
      server.schedule.backedUp(now, label, server.content.updates(), 0, false);
      if (task == Task.BACK_UP_AND_DRILL) {
        server.schedule.drilled(now, seconds < drillsFailUntil ? FAULT : null);
      }
    }
    server.savedState = server.schedule.state();
  }

  private void expire(SimulatedServer server, Now now) {
    List<Backup> expired =
        server.rollback.missing().isEmpty()
            ? Retention.expired(repository.list(), checker.keepDays())
            : List.of();
    long rightForDays = Duration.ofSeconds(seconds - datesRightSince).toDays();
    checker.requireExpired(expired, seconds, rightForDays > checker.keepDays());
    expired.forEach(backup -> log.accept(Event.EXPIRY, backup));
    repository.delete(expired);
    server.schedule.expired(now, null);
  }

  /** Its own expiry is not modelled, because no later release can change it. */
  private void stepOldRelease(SimulatedServer server) {
    boolean isSaved = server.shop.saved.stream().anyMatch(saved -> saved.covers(server.content));
    if (!isSaved && server.hasStorage(seconds)) {
      backUp(server, null, false);
    }
  }

  private long dayBeganMillis(Now now) {
    if (now.millis() < dayBeganMillis || now.millis() >= dayEndsMillis) {
      BusinessDay day = BusinessDay.at(now.millis(), ModelRepository.ZONE);
      dayBeganMillis = day.startMillis();
      dayEndsMillis = day.endMillis();
    }
    return dayBeganMillis;
  }
}
