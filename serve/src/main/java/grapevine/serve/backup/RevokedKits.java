package grapevine.serve.backup;

import grapevine.common.machine.MachineSettings;
import grapevine.common.region.Phrase;
import grapevine.common.security.ClusterKey;
import grapevine.common.upkeep.Backup;
import grapevine.common.upkeep.Generation;
import grapevine.common.upkeep.Lineage;
import grapevine.ordering.connections.Safeguards;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves the backups of revoked kits into the current kit's repository. restic cannot change the key
 * that encrypts a repository, so each revision of the cluster key has its own.
 */
record RevokedKits(Path data, Safeguards.Backups chosen, ClusterKey key) {
  private static final Logger LOG = LoggerFactory.getLogger(RevokedKits.class);

  private record Revoked(EmergencyKit kit, BackupRepository repository, BackupListing listing) {
    void delete(Predicate<Backup> isOld) throws BackupFailure, InterruptedException {
      repository.delete(listing.backups().stream().filter(isOld).toList());
    }
  }

  /**
   * Call this before the first backup with a new key. The backups are copied only once, because the
   * old kit's holder can still write to the old repository.
   */
  void copyInto(BackupRepository current, Lineage shop) throws BackupFailure, InterruptedException {
    if (key.revision() == 1) {
      return;
    }
    current.createIfMissing();
    if (current.list().keyRevision() == key.revision()) {
      return;
    }
    try {
      for (ClusterKey revision : revokedKeys()) {
        Optional<Revoked> old = open(revision, current);
        if (old.isPresent()) {
          // The backups of still earlier kits were copied into this one.
          copy(old.get(), current, shop);
          return;
        }
      }
    } catch (BackupFailure e) {
      // New backups matter more, and the old kit still restores the old ones.
      LOG.warn("the backups of the revoked kit were not copied: {}", e.reason());
    }
  }

  /**
   * Until the new kit is saved, the old one is the only way to restore the shop. A repository that
   * fails does not hold up the others; the result says why the first of them has failed.
   *
   * @param kept the backups in the current repository
   */
  Optional<Phrase> deleteOld(BackupRepository current, List<Backup> kept, Instant now)
      throws InterruptedException {
    if (!chosen.kitSaved()) {
      return Optional.empty();
    }
    Set<Instant> copied =
        kept.stream().map(each -> each.time().toInstant()).collect(Collectors.toSet());
    boolean areAllOld =
        key.revisedAt().orElse(now).plus(Duration.ofDays(chosen.keepDays())).isBefore(now);
    List<Phrase> failures = new ArrayList<>();
    for (ClusterKey revision : revokedKeys()) {
      try {
        Optional<Revoked> old = open(revision, current);
        if (old.isPresent()) {
          old.get().delete(each -> areAllOld || copied.contains(each.time().toInstant()));
        }
      } catch (BackupFailure | RuntimeException e) {
        Phrase reason = BackupFailure.of(e).phrase();
        LOG.warn("the backups of a revoked kit cannot be deleted: {}", reason);
        failures.add(reason);
      }
    }
    return failures.stream().findFirst();
  }

  private void copy(Revoked old, BackupRepository current, Lineage shop)
      throws BackupFailure, InterruptedException {
    Generation own = shop.recordedIn(old.listing.all());
    leaveNotice(old, own);
    current.copy(
        old.kit, old.listing.backups().stream().filter(each -> isUpTo(own, each)).toList());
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

  private static boolean isUpTo(Generation own, Backup backup) {
    Backup.Label label = backup.label();
    return label == null || label.generation().compareTo(own) <= 0;
  }

  /** The newest first. */
  private List<ClusterKey> revokedKeys() {
    return Stream.iterate(key.previous(), Optional::isPresent, old -> old.get().previous())
        .map(Optional::get)
        .toList();
  }

  /** Empty if that key has no repository at this destination. */
  private Optional<Revoked> open(ClusterKey revision, BackupRepository current)
      throws BackupFailure, InterruptedException {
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
