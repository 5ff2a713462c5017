package grapevine.simulator.upkeep;

import grapevine.common.upkeep.Backup;
import grapevine.common.upkeep.Generation;
import grapevine.common.upkeep.RestorePlan;
import grapevine.common.upkeep.RunClock;
import grapevine.simulator.upkeep.BackupSimulation.Event;
import grapevine.simulator.world.SeededRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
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
    SimulatedServer server = random.pick(shop.allServers());
    boolean isSettled =
        world.current == shop
            && shop.pendingClaim == 0
            && shop.servers.stream().noneMatch(SimulatedServer::isStopped);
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
      case OLD_DISK_IMAGE ->
          isSettled && rollBack(random.chance(0.5) ? shop.servers : List.of(server));
      case CLONE -> isSettled && makeClone(shop);
      case CLONE_REMOVED -> removeClone(shop);
      default -> throw new IllegalArgumentException(event + " follows from other events");
    };
  }

  private long later() {
    return world.seconds + random.between(1, random.pick(LENGTHS).toSeconds());
  }

  private boolean failStorage() {
    long until = later();
    world.shops.forEach(shop -> shop.allServers().forEach(server -> server.noStorageUntil = until));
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
    if (shop.servers.size() == SimulatedShop.MACHINES_MAX
        || shop.clone != null
        || !isBackedUp(shop)) {
      return false;
    }
    var unused = shop.addServer(shop.servers.get(0).content, world.seconds);
    return true;
  }

  /** Whether all machines run, and the newest backup is one of their present data. */
  private boolean isBackedUp(SimulatedShop shop) {
    shop.gossip(world.seconds);
    return shop.isWhole(world.seconds)
        && RestorePlan.ofNewest(world.repository.list())
            .backup()
            .map(newest -> world.repository.truthOf(newest).content)
            .filter(saved -> saved.updates() == shop.servers.get(0).content.updates())
            .filter(shop.servers.get(0).content::covers)
            .isPresent();
  }

  private boolean erase(SimulatedShop shop) {
    if (!shop.isWhole(world.seconds)) {
      return false;
    }
    shop.gossip(world.seconds);
    shop.erasureTurn++;
    ShopContent erased = shop.servers.get(0).content.plus(1).erasing(world.people++);
    shop.servers.forEach(server -> server.content = erased);
    return true;
  }

  private boolean upgrade(SimulatedShop shop) {
    SimulatedServer first = shop.servers.get(0);
    if (!shop.isWhole(world.seconds) || !first.hasStorage(world.seconds)) {
      return false;
    }
    List<Backup> all = world.repository.list();
    if (shop == world.wanted && (shop.isOnOldRelease || world.check(first))) {
      shop.gossip(world.seconds);
      world.backUp(first, shop.isOnOldRelease ? null : first.label(all, world.seconds), true);
    }
    shop.isOnOldRelease = false;
    shop.servers.forEach(server -> server.start(world.seconds));
    return true;
  }

  /**
   * No shop can go back that far today, but a repository can still have the result: backups without
   * a label that follow those with one. Two shops on the old release cannot be told apart by the
   * few backups that a restore opens.
   */
  private boolean goBack(SimulatedShop shop) {
    long seconds = world.seconds;
    if (world.shops.stream().anyMatch(each -> each.isOnOldRelease)
        || shop.clone != null
        || !isBackedUp(shop)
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
    world.wanted.allServers().forEach(this::lose);
    // Until a restore is recorded, the old shop must not begin a generation with the same number.
    boolean isRecorded =
        world.wanted != world.current || world.wanted.hasRaisedGeneration || random.chance(0.9);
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
        old.pendingClaim = latest.get().number() + 1;
        if (!old.servers.stream().allMatch(server -> server.content.hasErasuresOf(old.completed))) {
          old.completed =
              ShopContent.EMPTY; // Its disk was rolled back, and the operator accepts that.
        }
        old.hasRaisedGeneration = true;
        world.wanted = old;
        return true;
      }
    }
    return false;
  }

  /** The hosting company puts back these disks as they were at an earlier backup. */
  private boolean rollBack(List<SimulatedServer> servers) {
    Optional<List<ShopContent>> images = earlierImages(world.wanted);
    images.ifPresent(
        disks ->
            servers.forEach(
                server -> server.rollBack(disks.get(server.number - 1), world.seconds)));
    return images.isPresent();
  }

  /** Somebody starts an image of the only machine. Its jobs find work, such as open orders. */
  private boolean makeClone(SimulatedShop shop) {
    SimulatedServer original = shop.servers.get(0);
    Optional<List<ShopContent>> earlier = earlierImages(shop);
    if (shop.servers.size() > 1 || shop.clone != null || earlier.isEmpty()) {
      return false;
    }
    ShopContent image = random.chance(0.3) ? earlier.get().get(0) : original.content;
    SimulatedServer clone =
        new SimulatedServer(shop, 1, image.plus(random.between(0, 5)), world.seconds);
    clone.claimedGeneration = original.claimedGeneration;
    shop.clone = clone;
    shop.hadClone = true;
    return true;
  }

  private static boolean removeClone(SimulatedShop shop) {
    boolean hadOne = shop.clone != null;
    shop.clone = null;
    return hadOne;
  }

  /** Empty unless the last backup has a label, because only a label shows what a disk lacks. */
  private Optional<List<ShopContent>> earlierImages(SimulatedShop shop) {
    List<Backup> all = world.repository.list();
    List<List<ShopContent>> images =
        all.stream()
            .map(world.repository::truthOf)
            .filter(
                truth -> truth.shop == shop && truth.claim == shop.servers.get(0).claimedGeneration)
            .map(truth -> truth.disks)
            .filter(disks -> disks.size() == shop.servers.size())
            .toList();
    Backup.Label last = all.isEmpty() ? null : all.get(all.size() - 1).label();
    if (shop.isOnOldRelease || images.isEmpty() || last == null || last.author() == null) {
      return Optional.empty();
    }
    shop.hasRaisedGeneration = true;
    return Optional.of(random.pick(images));
  }

  /** The operator takes one of the two ways on that a shop offers which is behind its backups. */
  void answerAlert() {
    SimulatedShop shop = world.wanted;
    List<Generation> ahead =
        shop.servers.stream().flatMap(server -> server.behind.stream()).toList();
    if (ahead.isEmpty()) {
      return;
    }
    if (world.isCalm || (ahead.size() == shop.servers.size() && random.chance(0.5))) {
      shop.pendingClaim = Collections.max(ahead).number() + 1;
      shop.completed = ShopContent.EMPTY;
      for (SimulatedServer server : shop.servers) {
        server.claimedGeneration = shop.pendingClaim;
        server.behind = Optional.empty();
        server.rollBack(server.content, world.seconds);
      }
      log.accept(Event.TAKE_OVER_FROM_BACKUPS, shop.founder);
    } else if (restore(/* isOfNewest= */ true)) {
      log.accept(Event.RESTORE, world.wanted.founder);
    }
  }
}
