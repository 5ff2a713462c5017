package grapevine.common;

import grapevine.protocol.MemberId;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/**
 * Chooses which member performs a task that only one member should perform, without any
 * coordination. Rendezvous hashing ranks the members for each task. Processes with the same member
 * list compute the same ranking, tasks are spread evenly, and when a member leaves, only its tasks
 * move.
 *
 * @param purpose separates different kinds of work that have the same key
 * @param graceMillis how long each member waits for the one before it
 */
public record RendezvousRanking(String purpose, long graceMillis) {
  /** All members by rank. */
  public List<MemberId> ranked(String key, Collection<MemberId> members) {
    record WeightedMember(long weight, MemberId member) {}
    return members.stream()
        .map(each -> new WeightedMember(Hash128.ofText(purpose, key, each.name()).high(), each))
        .sorted(
            Comparator.comparingLong(WeightedMember::weight)
                .thenComparing(each -> each.member().name())
                .reversed())
        .map(WeightedMember::member)
        .toList();
  }

  public boolean isFirst(MemberId me, String key, Collection<MemberId> members) {
    return hasCome(me, key, members, 0);
  }

  /** Whether all members before this one have had their grace. Never, if it is none of them. */
  public boolean hasCome(MemberId me, String key, Collection<MemberId> members, long waitedMillis) {
    int rank = ranked(key, members).indexOf(me);
    return rank >= 0 && waitedMillis >= rank * graceMillis;
  }
}
