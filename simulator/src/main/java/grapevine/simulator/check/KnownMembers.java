package grapevine.simulator.check;

import grapevine.protocol.Dot;
import grapevine.protocol.DurableState;
import grapevine.protocol.Member;
import grapevine.protocol.MemberId;
import grapevine.protocol.ReplicaStateReport;
import grapevine.protocol.Token;
import grapevine.protocol.UnobservedWrite;
import grapevine.protocol.VectorTimestamp;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Tracks each replica manager's view of the cluster membership, from the commands that it has
 * executed. Before a replica manager has executed any command, its view includes all founding
 * members by name, even those that it has not heard from. If a founding member's disk was wiped,
 * the view refers to the incarnation that stored the records. This observer must receive each event
 * before the checkers that query it.
 */
final class KnownMembers implements Probe {
  private final int founders;
  private final Map<MemberId, View> views = new TreeMap<>();
  private final Set<String> joined = new TreeSet<>();

  private record View(List<Member> members, long forced) {
    static final View NONE = new View(List.of(), 0);
  }

  /**
   * @param founders number of founders, including those not met yet
   */
  KnownMembers(int founders) {
    this.founders = founders;
  }

  @Override
  public void opened(MemberId replica, DurableState recovered) {
    views.put(replica, new View(recovered.members(), recovered.replica().value().forced()));
  }

  @Override
  public void joined(MemberId donor, MemberId replica) {
    joined.add(replica.name());
  }

  @Override
  public void stepped(MemberId replica, ReplicaStateReport after) {
    views.put(replica, new View(after.members(), after.valueTimestamp().forced()));
  }

  /** Returns the number of other members. */
  int othersOf(MemberId replica) {
    View view = views.getOrDefault(replica, View.NONE);
    if (view.forced == 0) {
      return founders - 1;
    }
    int others = 0;
    for (Member member : view.members) {
      others += member.isIn() && !member.id().equals(replica) ? 1 : 0;
    }
    return others;
  }

  /**
   * Returns whether these are all active members, and with {@code isJoiningToo} all joining ones,
   * which make no records yet.
   */
  boolean areAll(MemberId replica, Set<MemberId> some, boolean isJoiningToo) {
    View view = views.getOrDefault(replica, View.NONE);
    if (view.forced == 0) {
      Set<String> names = new TreeSet<>();
      some.forEach(member -> names.add(member.name()));
      return names.size() >= founders;
    }
    return view.members.stream()
        .filter(member -> member.state() == Member.State.ACTIVE || (isJoiningToo && member.isIn()))
        .allMatch(member -> some.contains(member.id()));
  }

  /** Whether a replica manager accepts messages of this sender, because it knows it as a member. */
  boolean listensTo(MemberId replica, MemberId sender) {
    View view = views.getOrDefault(replica, View.NONE);
    boolean isMet = view.members.stream().anyMatch(member -> member.id().equals(sender));
    return isMet
        ? view.members.stream().anyMatch(member -> member.id().equals(sender) && member.isIn())
        : view.forced == 0 && !joined.contains(sender.name());
  }

  boolean isIn(MemberId replica, String name) {
    View view = views.getOrDefault(replica, View.NONE);
    for (Member member : view.members) {
      if (member.isIn() && member.id().name().equals(name)) {
        return true;
      }
    }
    return view.forced == 0 && !joined.contains(name);
  }

  /** Whether a replica manager has executed the retirement of another. */
  boolean isRetired(MemberId replica, MemberId other) {
    return cuts(replica).containsKey(other);
  }

  /** Removes from a token what can never arrive: records of retired members above the cut (R5). */
  Token clamp(MemberId replica, Token token) {
    Map<MemberId, Long> cuts = cuts(replica);
    if (cuts.isEmpty()) {
      return token;
    }
    VectorTimestamp vector = token.vector();
    for (Map.Entry<MemberId, Long> cut : cuts.entrySet()) {
      if (vector.get(cut.getKey()) > cut.getValue()) {
        vector = vector.with(cut.getKey(), cut.getValue());
      }
    }
    List<UnobservedWrite> pending = new ArrayList<>();
    for (UnobservedWrite write : token.pending()) {
      boolean isLost = write.dots().stream().allMatch(dot -> isAbove(cuts, dot));
      if (!isLost) {
        pending.add(write);
      }
    }
    return new Token(vector, pending, token.lamport());
  }

  private static boolean isAbove(Map<MemberId, Long> cuts, Dot dot) {
    return cuts.containsKey(dot.origin()) && dot.n() > cuts.get(dot.origin());
  }

  private Map<MemberId, Long> cuts(MemberId replica) {
    Map<MemberId, Long> cuts = new TreeMap<>();
    View view = views.getOrDefault(replica, View.NONE);
    if (view.forced > 0) {
      view.members.stream()
          .filter(member -> member.state() == Member.State.RETIRED)
          .forEach(member -> cuts.put(member.id(), member.cut()));
    }
    return cuts;
  }
}
