package grapevine.simulator.upkeep;

import grapevine.common.upkeep.Backup;
import grapevine.common.upkeep.RestorePlan;
import grapevine.simulator.check.InvariantViolated;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Checks the promises U1 to U4, U6 and U7 of {@code docs/protocol.md} against real time. Its limits
 * repeat the documentation, not the code's constants.
 */
record BackupChecker(ModelRepository repository, int keepDays) {
  private static final long DAY = Duration.ofDays(1).toSeconds();
  private static final long CHECK_SECONDS = Duration.ofMinutes(6).toSeconds();
  private static final long TERM_SECONDS = Duration.ofMinutes(15).toSeconds();

  /** The run clock gains a second for each backup that takes no simulated time. */
  private static final long SLACK_SECONDS = 60;

  /** U1 and U3, for a restore that would begin now. */
  void requireRestorable(SimulatedShop current, long seconds) {
    // A documented limit: only dates place the old release's backups among such generations.
    if (current.hasRaisedGeneration
        && repository.list().stream().anyMatch(backup -> backup.label() == null)
        && repository.list().stream().anyMatch(repository::hasWrongDate)) {
      return;
    }
    SimulatedRestore restore = SimulatedRestore.of(repository, seconds);
    Backup chosen = RestorePlan.ofNewest(restore.backups()).backup().orElseThrow();
    ModelRepository.Truth truth = repository.truthOf(chosen);
    require(truth.shop == current, "newest-data", "a restore takes a replaced shop's", chosen);
    require(
        current.saved.stream().anyMatch(truth.content::covers),
        "newest-data",
        "a backup with newer data was made than",
        chosen);
    require(
        restore.erasures().hasErasuresOf(current.completed),
        "erased-stays-erased",
        "a restore brings back a person who was erased in",
        current.founder);
  }

  /**
   * U2.
   *
   * @param areDatesRight whether all clocks were right for as long as backups are kept
   */
  void requireExpired(List<Backup> expired, long seconds, boolean areDatesRight) {
    for (Backup backup : expired) {
      ModelRepository.Truth truth = repository.truthOf(backup);
      if (backup.label() == null && !areDatesRight) {
        continue; // The old release has left only a date.
      }
      require(
          seconds + SLACK_SECONDS - truth.followedSeconds >= 2 * DAY,
          "expires-early",
          "a moment of the last two days needs",
          backup);
      if (seconds + SLACK_SECONDS - truth.madeSeconds < keepDays * DAY) {
        require(
            !truth.hasSeenRestore && !backup.isMarked(),
            "expires-early",
            "a restore or an upgrade has come after",
            backup);
        require(
            repository.list().stream()
                .anyMatch(other -> isSameDay(other, backup) && !expired.contains(other)),
            "expires-early",
            "its day has no other backup than",
            backup);
      }
    }
  }

  /** U2, the other way round: an erased person does not stay in the backups for ever. */
  void requireNoneFrom(long seconds) {
    for (Backup backup : repository.list()) {
      ModelRepository.Truth truth = repository.truthOf(backup);
      boolean hasOnlyWrongDate = backup.label() == null && repository.hasWrongDate(backup);
      require(
          truth.madeSeconds > seconds || hasOnlyWrongDate, "never-expires", "still there:", backup);
    }
  }

  /** U4, for a machine that would call Stripe now. */
  void requireMayCall(SimulatedServer server, long seconds) {
    long sinceSeconds = seconds - server.shop.replacedSeconds;
    boolean hasRunThrough = server.awakeSinceSeconds <= server.shop.replacedSeconds;
    boolean hadStorage = seconds - server.noStorageUntil > CHECK_SECONDS;
    boolean isExcused =
        (hasRunThrough && sinceSeconds <= (hadStorage ? CHECK_SECONDS : TERM_SECONDS))
            || (!hadStorage && seconds - server.lastCustomerSeconds <= TERM_SECONDS);
    require(sinceSeconds < 0 || isExcused, "replaced-acts", "outside calls come from", server);
  }

  /** U4, for a machine that writes to the repository. */
  void requireMayWrite(SimulatedServer server) {
    require(
        server.shop.replacedSeconds == SimulatedShop.NEVER,
        "replaced-acts",
        "the repository is changed by",
        server);
  }

  /** U4, the other way round, for a machine of the real shop after its check. */
  void requireOpen(SimulatedServer server, long seconds) {
    require(server.successor.isEmpty(), "shop-closed", "it takes itself for replaced:", server);
    require(
        server.lastCustomerSeconds != seconds || server.lease.mayCallOutside(server.now(seconds)),
        "shop-closed",
        "a customer gets no payment page from",
        server);
  }

  /**
   * U7, for a machine that takes itself for the shop.
   *
   * @param isFresh whether it has just started, or nobody has used it since
   */
  void requireNotBehind(SimulatedServer server, boolean isFresh) {
    require(!server.hasUnnoticedClone, "clone-unnoticed", "it misses its clone's backup:", server);
    // Every other backup of this member has passed the same check, so the last one has them all.
    Optional<Backup> last = lastOf(server);
    if (last.isPresent()) {
      ShopContent saved = repository.truthOf(last.get()).content;
      boolean isAlone = server.shop.servers.size() == 1;
      require(
          server.content.covers(saved)
              && !(isAlone && isFresh && saved.updates() > server.content.updates()),
          "behind-acts",
          "its own backup has more than",
          server);
      require(
          !isAlone || repository.truthOf(last.get()).claim <= server.claimedGeneration,
          "behind-acts",
          "another server has taken over from",
          server);
    }
  }

  /** U7, the other way round, for a machine that has stopped. */
  void requireBehind(SimulatedServer server) {
    List<SimulatedServer> machines =
        server == server.shop.clone ? List.of(server) : server.shop.servers;
    ShopContent held =
        machines.stream().map(it -> it.content).reduce(server.content, ShopContent::merge);
    require(
        repository.list().stream()
            .map(repository::truthOf)
            .filter(truth -> truth.shop == server.shop)
            .anyMatch(
                truth ->
                    !held.covers(truth.content)
                        || truth.content.updates() > held.updates()
                        || truth.claim > server.claimedGeneration),
        "shop-closed",
        "it takes itself for behind:",
        server);
  }

  /**
   * The last labelled backup that this member has made, unless the machine has taken over since.
   */
  private Optional<Backup> lastOf(SimulatedServer server) {
    List<Backup> all = repository.list();
    for (int i = all.size() - 1; i >= 0; i--) {
      ModelRepository.Truth truth = repository.truthOf(all.get(i));
      if (truth.shop == server.shop
          && truth.machine == server.number
          && all.get(i).label() != null) {
        return Optional.of(all.get(i)).filter(any -> truth.claim >= server.claimedGeneration);
      }
    }
    return Optional.empty();
  }

  /** U6, some minutes after the last change and the last new fault. */
  void requireSaved(SimulatedShop shop, long seconds) {
    for (SimulatedServer server : shop.servers) {
      require(
          !server.isRunning(seconds)
              || !server.hasStorage(seconds)
              || server.isCatchingUp
              || shop.saved.stream().anyMatch(saved -> saved.covers(server.content)),
          "backup-late",
          "no backup has the data of",
          server);
    }
  }

  static void require(boolean holds, String invariant, String detail, Object about) {
    if (!holds) {
      throw new InvariantViolated(invariant, detail + " " + about);
    }
  }

  private static boolean isSameDay(Backup one, Backup other) {
    return one.time().toLocalDate().equals(other.time().toLocalDate());
  }
}
