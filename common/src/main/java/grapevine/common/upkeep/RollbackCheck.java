package grapevine.common.upkeep;

import grapevine.common.upkeep.Backup.Author;
import grapevine.common.upkeep.Backup.Label;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * U7: compares a machine's data with its shop's backups. That shows a disk that was rolled back,
 * and a clone. Both reuse the member's update numbers, so the comparison goes by the newest orders,
 * erasures and removals of access of each backup. Not thread-safe.
 */
public final class RollbackCheck {
  /** In place of a change, for a disk from before the kit was revoked. */
  private static final String NEW_KEY = "key";

  /** The newest backup may be followed by some that have failed. */
  private static final int SENT_MAX = 8;

  public enum Result {
    CURRENT,
    /** It lacks what the backups have, but another machine may give it that. */
    CATCHING_UP,
    /** No machine has it. */
    BEHIND,
    /** The same, and its key has been revoked since. */
    REVOKED
  }

  /**
   * What a machine knows of itself.
   *
   * @param peers the other members
   * @param isUsed whether a person has changed anything through it since its start
   */
  public record Machine(
      Lineage shop,
      String member,
      List<String> peers,
      Predicate<String> hasChange,
      boolean isUsed) {}

  private final Deque<Label> sent = new ArrayDeque<>();
  private long seenRunSeconds;
  private boolean hasCompared;
  private boolean hasFoundClone;
  private List<String> missing = List.of();

  /**
   * @param all with the notices
   * @param notices that the repository's kit is revoked
   * @param missingAtPeers {@link #missing} of each other machine that answers
   */
  public Result compare(
      Machine me, List<Backup> all, List<Backup> notices, List<List<String>> missingAtPeers) {
    Generation own = me.shop.recordedIn(all);
    Map<String, Label> newest = newestByMember(all, own);
    Label mine = newest.get(me.member);
    boolean isRevoked = notices.stream().anyMatch(notice -> notice.isOf(own));
    missing =
        Stream.concat(
                Stream.concat(Stream.of(me.member), me.peers.stream())
                    .flatMap(member -> changesOf(newest.get(member)).stream())
                    .filter(me.hasChange.negate()),
                isRevoked ? Stream.of(NEW_KEY) : Stream.empty())
            .toList();
    Result behind = isRevoked ? Result.REVOKED : Result.BEHIND;
    boolean isTrusted = hasCompared && me.isUsed;
    lookForClone(mine);
    if (me.peers.isEmpty()) {
      // A clone's own jobs make updates too. They must not close a shop that people are using.
      boolean lacksUpdates = !isTrusted && all.stream().anyMatch(each -> isAhead(each, own, me));
      boolean isTakenOver = mine != null && authorOf(mine).claim() > me.shop.number();
      return !missing.isEmpty() || lacksUpdates || isTakenOver ? behind : Result.CURRENT;
    }
    boolean hearsAll = missingAtPeers.size() == me.peers.size();
    if (hearsAll
        && missing.stream()
            .anyMatch(each -> missingAtPeers.stream().allMatch(peer -> peer.contains(each)))) {
      return behind;
    }
    // What only a silent machine has backed up may be on the other side of a partition.
    boolean waits =
        isRevoked
            || changesOf(mine).stream().anyMatch(missing::contains)
            || (hearsAll && !missing.isEmpty());
    return waits ? Result.CATCHING_UP : Result.CURRENT;
  }

  /**
   * What the backups had at the last comparison, and this machine did not. No backup may expire
   * unless this is empty: it may be the only place that has a change, such as an erasure.
   */
  public List<String> missing() {
    return missing;
  }

  /** Call this before the machine sends a backup. */
  public void remember(Label label) {
    sent.addFirst(label);
    if (sent.size() > SENT_MAX) {
      sent.removeLast();
    }
  }

  /** Whether another server has made a backup as this member since the last call. */
  public boolean takeClone() {
    boolean isFound = hasFoundClone;
    hasFoundClone = false;
    return isFound;
  }

  private void lookForClone(@Nullable Label mine) {
    if (mine != null && mine.runSeconds() > seenRunSeconds) {
      hasFoundClone |= hasCompared && !sent.contains(mine);
      seenRunSeconds = mine.runSeconds();
    }
    hasCompared = true;
  }

  private static Map<String, Label> newestByMember(List<Backup> all, Generation own) {
    Map<String, Label> newest = new TreeMap<>();
    for (Backup backup : all) {
      Label label = backup.label();
      if (label != null && !backup.member().isEmpty() && backup.isOf(own)) {
        newest.merge(backup.member(), label, BinaryOperator.maxBy(Label.ORDER));
      }
    }
    return newest;
  }

  /** A retired member's last updates are lost by the operator's choice, so they do not count. */
  private static boolean isAhead(Backup backup, Generation own, Machine me) {
    return me.shop.isAhead(backup, own)
        && (backup.member().isEmpty() || backup.member().equals(me.member));
  }

  private static List<String> changesOf(@Nullable Label label) {
    return label == null ? List.of() : label.newestChanges();
  }

  private static Author authorOf(Label label) {
    return Objects.requireNonNull(label.author());
  }
}
