package grapevine.simulator.upkeep;

import grapevine.simulator.world.SeededRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One seeded history of a shop's backups, on the real decisions of {@code grapevine.common.upkeep}.
 * The shop is a quiet one, with a few changes a day, so that a year takes a moment.
 */
public final class BackupSimulation {
  private static final long START_SECONDS = Instant.parse("2027-01-01T03:00:00Z").getEpochSecond();
  private static final Duration DAY = Duration.ofDays(1);

  /** Longer than the pause between two backups, and between two retries. */
  private static final Duration ROUND = Duration.ofMinutes(6);

  /** After a restore, steps are so close that no machine takes the pause for a suspension. */
  private static final Duration CLOSE = Duration.ofSeconds(25);

  private static final int CLOSE_STEPS = 50;

  /** An incident has the usual number of days between two of them. The others follow from these. */
  public enum Event {
    CRASH(15),
    PARTITION(30),
    STORAGE_FAILS(40),
    STORAGE_FAILS_FOR_ONE(40),
    DRILLS_FAIL(90),
    WRONG_CLOCK(45),
    NEW_MACHINE(25),
    ERASURE(10),
    UPGRADE(20),
    GOING_BACK(90),
    RESTORE(70),
    RESTORE_OF_EARLIER_TIME(90),
    TAKE_OVER(60),
    OLD_DISK_IMAGE(60),
    CLONE(30),
    CLONE_REMOVED(10),
    BACKUP(0),
    FAILED_TASK(0),
    CRASH_IN_BACKUP(0),
    EXPIRY(0),
    DAMAGED_BACKUP(0),
    PACKAGE_TOO_OLD(0),
    UNRECORDED_RESTORE(0),
    OLD_SERVER_RUNS_ON(0),
    REPLACED_SERVER_STOPS(0),
    WAITS_TO_CATCH_UP(0),
    STOPS_BEHIND_BACKUPS(0),
    TAKE_OVER_FROM_BACKUPS(0);

    private final int days;

    Event(int days) {
      this.days = days;
    }

    public String words() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }

  private static final List<Event> INCIDENTS =
      List.of(Event.values()).stream().filter(event -> event.days > 0).toList();

  private final SeededRandom random;
  private final BackupWorld world;
  private final BackupIncidents incidents;
  private final @Nullable Consumer<String> trace;
  private final Map<Event, Long> counts = new EnumMap<>(Event.class);

  /**
   * @param trace gets a line for each event
   */
  public BackupSimulation(
      long seed, ModelRepository.Mirror mirror, @Nullable Consumer<String> trace) {
    this.trace = trace;
    random = new SeededRandom(seed).fork("backups");
    SimulatedShop first = new SimulatedShop("rm1.0", 0);
    first.isOnOldRelease = random.chance(0.5);
    var unused = first.addServer(ShopContent.EMPTY, START_SECONDS);
    world = new BackupWorld(random, new ModelRepository(mirror), first, START_SECONDS, this::log);
    incidents = new BackupIncidents(random, world, this::log);
  }

  public Map<Event, Long> counts() {
    return counts;
  }

  /** Throws an {@code InvariantViolated} as soon as a promise is broken. */
  public void run(int days) {
    for (int day = 0; day < days; day++) {
      long nextNight = world.seconds + DAY.toSeconds();
      world.stepAfter(Duration.ZERO);
      for (int visits = random.between(0, 3); visits > 0; visits--) {
        world.stepAfter(Duration.ofMinutes(random.between(10, 400)));
        visit();
      }
      incidents.answerAlert();
      world.seconds = nextNight;
      // Sooner or later, the operator erases a server that was replaced.
      world.shops.removeIf(
          shop -> shop != world.wanted && shop != world.current && random.chance(0.03));
    }
  }

  /** Ends all faults, and runs on until every backup from before has to be gone. */
  public void calmDown() {
    long calmSeconds = world.seconds;
    world.isCalm = true;
    world.drillsFailUntil = 0;
    world.shops.removeIf(shop -> shop != world.wanted);
    world.wanted.isOnOldRelease = false;
    world.wanted.clone = null;
    for (SimulatedServer server : world.wanted.servers) {
      server.cutOffUntil = server.noStorageUntil = server.wrongClockUntil = 0;
      server.suspendedUntil = 0;
      server.start(calmSeconds);
    }
    run(world.checker.keepDays() + 5);
    world.checker.requireNoneFrom(calmSeconds - 1);
  }

  /** Incidents happen, customers come, and then the backups get the time that they need. */
  private void visit() {
    SimulatedShop before = world.wanted;
    incidents.answerAlert();
    for (Event event : world.isCalm ? List.<Event>of() : INCIDENTS) {
      if (random.chance(1 / (1.5 * event.days)) && incidents.cause(event)) {
        log(event, world.wanted.founder);
      }
    }
    // A machine takes orders only after its first check.
    world.stepAfter(Duration.ZERO);
    for (int step = world.wanted == before ? CLOSE_STEPS : 0; step < CLOSE_STEPS; step++) {
      world.stepAfter(CLOSE);
    }
    for (SimulatedShop shop : world.shops) {
      for (SimulatedServer server : shop.allServers()) {
        // A few customers reach an old server or a clone, because their DNS is out of date.
        boolean isNamed = shop == world.wanted && server != shop.clone;
        if (server.isRunning(world.seconds) && random.chance(isNamed ? 0.7 : 0.1)) {
          world.order(server);
        }
      }
    }
    world.stepAfter(Duration.ZERO);
    settle();
  }

  private void settle() {
    SimulatedShop shop = world.wanted;
    long began = world.seconds;
    boolean isAlone = shop.servers.size() == 1;
    for (int rounds = isAlone ? 1 : 3; rounds > 0; rounds--) {
      world.stepAfter(ROUND);
    }
    if (shop.servers.stream().noneMatch(server -> server.hasChangedSince(began, world.seconds))) {
      world.checker.requireSaved(shop, world.seconds);
    }
  }

  private void log(Event event, Object about) {
    counts.merge(event, 1L, Long::sum);
    if (trace != null) {
      trace.accept(Instant.ofEpochSecond(world.seconds) + " " + event.words() + ": " + about);
    }
  }
}
