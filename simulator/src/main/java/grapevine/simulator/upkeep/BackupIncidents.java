package grapevine.simulator.upkeep;

import grapevine.common.upkeep.Backup;
import grapevine.common.upkeep.Generation;
import grapevine.common.upkeep.RestorePlan;
import grapevine.common.upkeep.RunClock;
import grapevine.simulator.upkeep.BackupSimulation.Event;
import grapevine.simulator.world.SeededRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/** What goes wrong, and what operators do. Each method returns whether it has happened. */
record BackupIncidents(SeededRandom random, BackupWorld world, BiConsumer<Event, Object> log) {
  private static final List<Duration> LENGTHS =
      List.of(Duration.ofMinutes(3), Duration.ofHours(1), Duration.ofDays(1), Duration.ofDays(12));
  private static final List<Duration> CLOCK_ERRORS =
      List.of(
          Duration.ofHours(2), Duration.ofDays(3), Duration.ofDays(365), Duration.ofDays(9_000));

  boolean cause(Event event) {
    SimulatedShop shop = world.wanted;
    SimulatedServer server = random.pick(shop.servers);
    boolean isSettled = world.current == shop;
    return switch (event) {
      case CRASH -> (server.offUntil = later()) > 0;
      case PARTITION -> !shop.isOnOldRelease && (server.cutOffUntil = later()) > 0;
      case STORAGE_FAILS_FOR_ONE -> (server.noStorageUntil = later()) > 0;
      case STORAGE_FAILS -> failStorage();
      case DRILLS_FAIL -> (world.drillsFailUntil = later()) > 0;
      case WRONG_CLOCK -> spoilClock(server);
      case NEW_MACHINE -> isSettled && addMachine(shop);
      case ERASURE -> erase(shop);
      case UPGRADE -> isSettled && upgrade(random.pick(world.shops));
      case GOING_BACK -> isSettled && goBack(shop);
      case RESTORE, RESTORE_OF_EARLIER_TIME -> restore(event == Event.RESTORE);
      case TAKE_OVER -> isSettled && takeOver();
      case OLD_DISK_IMAGE -> isSettled && putBackDisk(shop);
      default -> throw new IllegalArgumentException(event + " follows from other events");
    };
  }

  private long later() {
    return world.seconds + random.between(1, random.pick(LENGTHS).toSeconds());
  }

  private boolean failStorage() {
    long until = later();
    world.shops.forEach(shop -> shop.servers.forEach(server -> server.noStorageUntil = until));
    return true;
  }

  /** Of the old release's wrong dates, a restore can see through only those in the future. */
  private boolean spoilClock(SimulatedServer server) {
    server.wrongClockUntil = later();
    server.clockErrorSeconds =
        server.shop.isOnOldRelease
            ? CLOCK_ERRORS.get(CLOCK_ERRORS.size() - 1).toSeconds()
            : random.pick(CLOCK_ERRORS).toSeconds() * (random.chance(0.5) ? 1 : -1);
    world.datesRightSince =
        Math.max(world.datesRightSince, server.wrongClockUntil + Duration.ofDays(3).toSeconds());
    return true;
  }

  private boolean addMachine(SimulatedShop shop) {
    if (shop.servers.size() == ShopContent.MACHINES_MAX || !shop.isWhole(world.seconds)) {
      return false;
    }
    shop.gossip(world.seconds);
    var unused = shop.addServer(shop.servers.get(0).content, world.seconds);
    return true;
  }

  private boolean erase(SimulatedShop shop) {
    if (!shop.isWhole(world.seconds)) {
      return false;
    }
    shop.gossip(world.seconds);
    shop.erasureTurn++;
    ShopContent erased = shop.servers.get(0).content.plus(1, 1).erasing(world.people++);
    shop.servers.forEach(server -> server.content = erased);
    return true;
  }

  private boolean upgrade(SimulatedShop shop) {
    SimulatedServer first = shop.servers.get(0);
    if (!shop.isWhole(world.seconds) || !first.hasStorage(world.seconds)) {
      return false;
    }
    List<Backup> all = world.repository.list();
    if (shop == world.wanted && (shop.isOnOldRelease || first.check(all, world.seconds))) {
      shop.gossip(world.seconds);
      world.backUp(first, shop.isOnOldRelease ? null : first.label(all, world.seconds), true);
    }
    shop.isOnOldRelease = false;
    shop.servers.forEach(server -> server.start(world.seconds));
    return true;
  }

  /** Two shops on the old release cannot be told apart by the few backups that a restore opens. */
  private boolean goBack(SimulatedShop shop) {
    long seconds = world.seconds;
    if (world.shops.stream().anyMatch(each -> each.isOnOldRelease)
        || !shop.isWhole(seconds)
        || shop.servers.stream().anyMatch(server -> seconds < server.wrongClockUntil)) {
      return false;
    }
    shop.isOnOldRelease = true;
    return true;
  }

  private boolean restore(boolean isOfNewest) {
    long seconds = world.seconds;
    SimulatedRestore found = SimulatedRestore.of(world.repository, seconds);
    Instant time = Instant.ofEpochSecond(2 * seconds - later());
    RestorePlan plan =
        isOfNewest ? RestorePlan.ofNewest(found.backups()) : RestorePlan.at(time, found.backups());
    if (plan.backup().isEmpty() || !isReadable(plan)) {
      return false;
    }
    ModelRepository.Truth source = world.repository.truthOf(plan.backup().orElseThrow());
    long number =
        Math.max(RestorePlan.nextGeneration(found.backups()), source.lineage.number() + 1);
    SimulatedShop shop = new SimulatedShop("rm1." + random.between(0L, 1L << 40), number);
    shop.completed = world.current.completed;
    SimulatedServer server =
        shop.addServer(source.content.withErasuresOf(found.erasures()), seconds);
    world.wanted.servers.forEach(this::lose);
    boolean isRecorded = world.wanted != world.current || random.chance(0.9);
    world.shops.add(shop);
    world.wanted = shop;
    if (isRecorded) {
      world.repository.list().forEach(each -> world.repository.truthOf(each).hasSeenRestore = true);
      Generation generation = new Generation(number, shop.founder);
      world.backUp(server, new Backup.Label(generation, 0, RunClock.after(found.backups())), false);
    } else {
      log.accept(Event.UNRECORDED_RESTORE, server);
      server.noStorageUntil = later();
    }
    return true;
  }

  /** U1: the first backups may be damaged, or too new for the package that restores them. */
  private boolean isReadable(RestorePlan plan) {
    if (random.chance(0.1)) {
      log.accept(Event.PACKAGE_TOO_OLD, plan.backup());
      BackupChecker.require(
          !plan.fallBack(RestorePlan.Failure.NEWER_RELEASE),
          "newest-data",
          "a package that is too old restores",
          plan.backup());
      return false;
    }
    while (random.chance(0.15)) {
      log.accept(Event.DAMAGED_BACKUP, plan.backup());
      if (!plan.fallBack(RestorePlan.Failure.DAMAGED)) {
        return false;
      }
      BackupChecker.require(
          plan.hasFallenBack(), "newest-data", "nobody is asked about", plan.backup());
    }
    return true;
  }

  /** The old server loses power, is suspended, loses its network, or just runs on. */
  private void lose(SimulatedServer server) {
    switch (random.between(1, 4)) {
      case 1 -> server.offUntil = later();
      case 2 -> server.suspendedUntil = later();
      case 3 -> server.noStorageUntil = later();
      default -> log.accept(Event.OLD_SERVER_RUNS_ON, server);
    }
  }

  private boolean takeOver() {
    Optional<Generation> latest = Backup.currentGeneration(world.repository.list());
    for (SimulatedShop old : world.shops) {
      if (latest.isPresent()
          && !world.wanted.isOnOldRelease
          && old.servers.stream().allMatch(server -> server.successor.equals(latest))) {
        for (SimulatedServer server : old.servers) {
          server.claimedGeneration = latest.get().number() + 1;
          server.successor = Optional.empty();
          server.start(world.seconds);
        }
        old.replacedSeconds = SimulatedShop.NEVER;
        old.hasRaisedGeneration = true;
        world.wanted = old;
        return true;
      }
    }
    return false;
  }

  /** The hosting company puts back the disk as it was at an earlier backup. */
  private boolean putBackDisk(SimulatedShop shop) {
    List<Backup> all = world.repository.list();
    List<ShopContent> images =
        all.stream()
            .map(world.repository::truthOf)
            .filter(truth -> truth.shop == shop)
            .map(truth -> truth.content)
            .toList();
    // Only a label can show the server that it has gone back.
    if (shop.servers.size() > 1
        || shop.isOnOldRelease
        || images.isEmpty()
        || all.get(all.size() - 1).label() == null) {
      return false;
    }
    SimulatedShop earlier = new SimulatedShop(shop.founder, shop.restores);
    var unused = earlier.addServer(random.pick(images), world.seconds);
    world.shops.set(world.shops.indexOf(shop), earlier);
    earlier.hasRaisedGeneration = true;
    world.wanted = earlier;
    return true;
  }
}
