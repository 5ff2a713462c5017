package grapevine.common.upkeep;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * U8: decides what happens to the backups in the repository of a revoked kit. They are copied into
 * the current repository, and then deleted. Each attempt starts from what both repositories list,
 * so it can follow one that was interrupted anywhere.
 *
 * @param own the shop's generation
 * @param kept the backups in the current repository
 * @param hasNewBackup whether one of those was made with the current key
 * @param isCopied whether an earlier attempt has copied them. The old kit's holder can still write
 *     to the old repository, so nothing is copied after that
 * @param mayDelete whether the new kit is saved, and known to restore the shop
 * @param isOverdue whether the revocation is so long ago that all its backups have expired
 */
public record KitRevocation(
    Generation own,
    List<Backup> kept,
    boolean hasNewBackup,
    boolean isCopied,
    boolean mayDelete,
    boolean isOverdue) {

  /**
   * The steps for one old repository, in this order. A step that fails ends the attempt.
   *
   * @param prunes forgetting a backup leaves its data, so a prune follows, also in later attempts
   * @param left how many backups the old kit opens afterwards
   */
  public record Plan(List<Backup> copy, List<Backup> forget, boolean prunes, int left) {}

  /**
   * @param isPruned whether this process has emptied and pruned the repository in its last attempt.
   *     It must not be saved, because a power cut can come between a later forget and its prune
   */
  public Plan planFor(List<Backup> old, boolean isPruned) {
    Set<Instant> present = kept.stream().map(KitRevocation::timeOf).collect(Collectors.toSet());
    Optional<Backup> newest = kept.stream().min(Backup.NEWEST_DATA_FIRST);
    List<Backup> copy =
        old.stream()
            .filter(each -> !isCopied && !isOverdue && isOwn(each))
            .filter(each -> !present.contains(timeOf(each)))
            .filter(each -> !hasNewBackup || newest.filter(it -> isBefore(each, it)).isPresent())
            .toList();
    List<Backup> forget =
        old.stream().filter(each -> mayDelete && (isOverdue || isOwn(each))).toList();
    boolean prunes = !forget.isEmpty() || (old.isEmpty() && !isPruned);
    return new Plan(copy, forget, prunes, old.size() - forget.size());
  }

  /** A later generation is another server's, which somebody has restored with the old kit. */
  private boolean isOwn(Backup backup) {
    Backup.Label label = backup.label();
    return label == null || label.generation().compareTo(own) <= 0;
  }

  /** A late copy may be forged, so it must neither win a restore nor make other backups expire. */
  private static boolean isBefore(Backup late, Backup newest) {
    return late.label() != null
        && Backup.NEWEST_DATA_FIRST.compare(newest, late) < 0
        && late.runSeconds() < newest.runSeconds();
  }

  /** A copy has another id, but the same time. */
  private static Instant timeOf(Backup backup) {
    return backup.time().toInstant();
  }
}
