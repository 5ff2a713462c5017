package grapevine.serve.backup;

import grapevine.common.machine.MachineSettings;
import grapevine.common.region.Phrase;
import grapevine.common.security.ClusterKey;
import grapevine.common.upkeep.Backup;
import grapevine.common.upkeep.BackupSchedule;
import grapevine.common.upkeep.Generation;
import grapevine.common.upkeep.KitRevocation;
import grapevine.common.upkeep.Lineage;
import grapevine.common.upkeep.Now;
import grapevine.common.upkeep.TrustedDate;
import grapevine.ordering.connections.Safeguards;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves the backups of revoked kits into the current kit's repository. restic cannot change the key
 * that encrypts a repository, so each revision of the cluster key has its own.
 *
 * @param pruned the revisions whose repositories are known to be empty. Each attempt updates it
 */
record RevokedKits(
    Safeguards.Backups chosen, ClusterKey key, BackupRepository current, Set<Integer> pruned) {
  private static final Logger LOG = LoggerFactory.getLogger(RevokedKits.class);

  private record Revoked(EmergencyKit kit, BackupRepository repository, BackupListing listing) {}

  /**
   * Makes one attempt as {@link KitRevocation} plans it, and reports it to the schedule. A
   * repository that fails does not hold up the others.
   *
   * @param kept the listing of the current repository
   */
  void move(
      Lineage shop,
      BackupListing kept,
      BackupSchedule schedule,
      Supplier<Now> clock,
      TrustedDate date)
      throws InterruptedException {
    boolean mayDelete = chosen.kitSaved() && schedule.mayDelete(clock.get());
    boolean isOverdue =
        key.revisedAt()
            .map(at -> at.plus(Duration.ofDays(chosen.keepDays())).toEpochMilli())
            .filter(date::allowsDeletion)
            .isPresent();
    boolean hasNewBackup = kept.keyRevision() == key.revision();
    boolean isCopied = schedule.state().oldKits().copied();
    List<KitRevocation.Plan> done = new ArrayList<>();
    Phrase failure = null;
    for (ClusterKey revision : revokedKeys()) {
      boolean isPruned = pruned.remove(revision.revision());
      try {
        Optional<Revoked> old = open(revision);
        if (old.isPresent()) {
          Generation own = shop.recordedIn(old.get().listing.all());
          KitRevocation revocation =
              new KitRevocation(own, kept.backups(), hasNewBackup, isCopied, mayDelete, isOverdue);
          KitRevocation.Plan plan = carryOut(revocation, old.get(), isPruned);
          done.add(plan);
          if (plan.left() == 0) {
            pruned.add(revision.revision());
          }
        }
      } catch (BackupFailure | RuntimeException e) {
        failure = BackupFailure.of(e).phrase();
        LOG.warn("the backups of a revoked kit cannot be copied or deleted: {}", failure);
      }
    }
    if (failure == null) {
      int left = done.stream().mapToInt(KitRevocation.Plan::left).sum();
      schedule.moved(clock.get(), !done.isEmpty(), left == 0, null);
      LOG.info("revoked kits now open {} backups", left);
    } else {
      schedule.moved(clock.get(), false, false, failure);
    }
  }

  private KitRevocation.Plan carryOut(KitRevocation revocation, Revoked old, boolean isPruned)
      throws BackupFailure, InterruptedException {
    KitRevocation.Plan plan = revocation.planFor(old.listing.backups(), isPruned);
    leaveNotice(old, revocation.own());
    current.copy(old.kit, plan.copy());
    old.repository.forget(plan.forget());
    if (plan.prunes()) {
      old.repository.prune();
    }
    if (revocation.mayDelete() && plan.left() > 0) {
      throw restoredWithOldKit(old);
    }
    return plan;
  }

  private static BackupFailure restoredWithOldKit(Revoked old) {
    return new BackupFailure(
        Phrase.of(
            "Somebody has restored the shop with that kit, and makes backups at {{destination}}. Stop that server, and replace the storage's login.",
            Map.of("destination", old.kit.destination().text())));
  }

  private void leaveNotice(Revoked old, Generation own) throws BackupFailure, InterruptedException {
    if (old.listing.notices().isEmpty()) {
      List<String> tags = BackupListing.tagsOf(new Backup.Label(own, 0, 0), ZoneOffset.UTC, 1);
      // A snapshot needs a file, and this one holds no secret.
      var unused =
          old.repository.send(
              BackupListing.REVOKED,
              List.of(MachineSettings.FILE),
              0,
              Stream.concat(tags.stream(), Stream.of(BackupListing.REVOKED)).toList());
    }
  }

  /** The newest first. */
  private List<ClusterKey> revokedKeys() {
    return Stream.iterate(key.previous(), Optional::isPresent, old -> old.get().previous())
        .map(Optional::get)
        .toList();
  }

  /** Empty if that key has no repository at this destination. */
  private Optional<Revoked> open(ClusterKey revision) throws BackupFailure, InterruptedException {
    EmergencyKit kit = EmergencyKit.of(chosen, key, revision);
    BackupRepository repository = current.earlier(kit);
    try {
      return Optional.of(new Revoked(kit, repository, repository.list()));
    } catch (BackupFailure e) {
      if (e.kind() != BackupFailure.Kind.MISSING && e.kind() != BackupFailure.Kind.WRONG_PASSWORD) {
        throw e;
      }
      return Optional.empty();
    }
  }
}
