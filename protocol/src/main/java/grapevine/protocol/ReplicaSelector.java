package grapevine.protocol;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Chooses the replica manager that a front end asks next. Silent replica managers come last, ACTIVE
 * ones come before OVERLOADED ones, and OFFLINE ones are never asked. Among equally healthy replica
 * managers, the front end prefers those that have all updates in the client's token, then the one
 * in its own process, then those with fewer of its open calls, and then uses round robin.
 *
 * <p>A replica manager is silent if it was not heard for {@code silentTicks}. A replica manager is
 * suspected, and treated as silent, if it has unanswered calls and has sent nothing for {@code
 * suspectTicks} while a different replica manager is responding. If all replica managers are silent
 * at the same time, this front end itself may have been paused. A replica manager that has paused
 * for longer before is given more time, because it is probably overloaded and not gone.
 *
 * <p>Link events, status reports and member lists arrive separately and in any order, so the state
 * of an open link is kept even while its replica manager is not listed as a member. A replica
 * manager that sends messages counts as reachable even if its link is reported as closed (R19).
 */
final class ReplicaSelector {
  /** How certain it is that no answer will come, from least to most. */
  enum Suspicion {
    NONE,
    SUSPECT,
    LONG
  }

  private final int silentTicks;
  private final int suspectTicks;
  private final String local;
  private final List<Replica> replicas = new ArrayList<>();
  // Replica managers that are not to be asked, but whose links are open. If they are to be asked
  // again, no input will say that their links are open.
  private final List<Replica> aside = new ArrayList<>();
  private int turn;
  // When any of them was last heard.
  private long anyHeardTick;

  ReplicaSelector(FrontEndSettings settings) {
    this.silentTicks = settings.silentTicks();
    this.suspectTicks = settings.suspectTicks();
    this.local = settings.local().orElse("");
    replicas(settings.replicas());
  }

  /** Replaces the replica managers. Keeps what is known of those that stay. */
  void replicas(List<String> names) {
    for (Replica replica : List.copyOf(replicas)) {
      if (!names.contains(replica.name)) {
        replicas.remove(replica);
        replica.inFlight = 0;
        if (replica.isUp) {
          aside.add(replica);
        }
      }
    }
    for (String name : names) {
      if (find(name, replicas) == null) {
        Replica known = find(name, aside);
        aside.remove(known);
        replicas.add(known == null ? new Replica(name) : known);
      }
    }
  }

  Optional<String> next(Collection<String> asked, Token token, long tick) {
    Replica best = null;
    for (int i = 0; i < replicas.size(); i++) {
      Replica candidate = replicas.get((turn + i) % replicas.size());
      boolean mayBeAsked =
          isReachable(candidate, tick)
              && candidate.status != ReplicaStatus.OFFLINE
              && !asked.contains(candidate.name);
      if (mayBeAsked && (best == null || isBefore(candidate, best, token, tick))) {
        best = candidate;
      }
    }
    return Optional.ofNullable(best).map(replica -> replica.name);
  }

  private boolean isBefore(Replica one, Replica other, Token token, long tick) {
    int bySilence = Boolean.compare(isSilent(one, tick), isSilent(other, tick));
    int byWill = bySilence != 0 ? bySilence : one.status.compareTo(other.status);
    int byCover =
        byWill != 0
            ? byWill
            : Boolean.compare(other.isKnownToCover(token), one.isKnownToCover(token));
    int byPlace =
        byCover != 0 ? byCover : Boolean.compare(other.name.equals(local), one.name.equals(local));
    return (byPlace != 0 ? byPlace : Integer.compare(one.inFlight, other.inFlight)) < 0;
  }

  void asked(String name, long tick) {
    Replica replica = replica(name);
    if (replica.inFlight++ == 0) {
      replica.owesSinceTick = tick;
    }
    turn = (turn + 1) % Math.max(1, replicas.size());
  }

  void replied(String name, long tick) {
    Replica replica = replica(name);
    if (replica.inFlight > 0) {
      replica.paused(Math.min(tick - replica.quietSinceTick(), silentTicks));
      replica.inFlight--;
    }
    heard(replica, tick);
  }

  /** It owes one answer less, but that is no sign of life. */
  void cancelled(String name) {
    Replica replica = replica(name);
    replica.inFlight = Math.max(0, replica.inFlight - 1);
  }

  /** A reply showed this state: the replica manager covers it from now on. */
  void shown(String name, VectorTimestamp valueTimestamp) {
    Replica replica = replica(name);
    replica.known = replica.known.merge(valueTimestamp);
  }

  void reported(FrontEndInput.Report report, long tick) {
    Replica replica = replica(report.replica());
    heard(replica, tick);
    replica.status = report.status();
    boolean isSame =
        replica.report.isPresent()
            && replica.report.get().member().equals(report.report().member());
    // A replica manager that comes back with another identity may lack what the old one covered.
    replica.known =
        isSame || replica.report.isEmpty()
            ? replica.known.merge(report.report().valueTimestamp())
            : report.report().valueTimestamp();
    replica.report = Optional.of(report.report());
  }

  void link(String name, boolean isUp, long tick) {
    Replica replica = replica(name);
    replica.isUp = isUp;
    replica.isHeardSince = false;
    replica.inFlight = 0;
    if (isUp) {
      replica.heardTick = tick;
    }
    boolean isAside = find(name, replicas) == null;
    aside.remove(replica);
    if (isAside && isUp) {
      aside.add(replica);
    }
  }

  /** The state that this replica manager is known to cover. */
  VectorTimestamp knownAt(String name) {
    return replica(name).known;
  }

  /** The state that every replica manager is known to cover, also the silent ones. */
  VectorTimestamp knownAtAll() {
    VectorTimestamp all = replicas.isEmpty() ? VectorTimestamp.ZERO : replicas.get(0).known;
    for (Replica replica : replicas) {
      all = all.meet(replica.known);
    }
    return all;
  }

  List<LastKnownReplicaState> views(long tick) {
    return replicas.stream()
        .map(
            replica ->
                new LastKnownReplicaState(
                    replica.name,
                    isReachable(replica, tick),
                    replica.status,
                    replica.report,
                    tick - replica.heardTick))
        .toList();
  }

  /**
   * Whether it should answer soon. To hedge to any other would only add work where there is too
   * much.
   */
  boolean isWilling(String name, long tick) {
    Replica replica = replica(name);
    return replica.status == ReplicaStatus.ACTIVE && !isSilent(replica, tick);
  }

  Suspicion silence(String name, long tick) {
    return silence(replica(name), tick);
  }

  /** Whether any of them became more silent since the last call of this method. */
  boolean hasFallenSilent(long tick) {
    boolean hasFallen = false;
    for (Replica replica : replicas) {
      Suspicion silence = silence(replica, tick);
      hasFallen |= silence.compareTo(replica.silence) > 0;
      replica.silence = silence;
    }
    return hasFallen;
  }

  private boolean isReachable(Replica replica, long tick) {
    return replica.isUp || (replica.isHeardSince && tick - replica.heardTick < silentTicks);
  }

  private boolean isSilent(Replica replica, long tick) {
    return silence(replica, tick) != Suspicion.NONE;
  }

  private Suspicion silence(Replica replica, long tick) {
    if (tick - replica.heardTick >= silentTicks) {
      return Suspicion.LONG;
    }
    long quietTicks = anyHeardTick - replica.quietSinceTick();
    long usualTicks = Math.max(suspectTicks, 2 * replica.pauseTicks);
    return replica.inFlight > 0 && quietTicks >= usualTicks ? Suspicion.SUSPECT : Suspicion.NONE;
  }

  private void heard(Replica replica, long tick) {
    replica.heardTick = tick;
    replica.isHeardSince = true;
    anyHeardTick = tick;
  }

  private static Replica find(String name, List<Replica> replicas) {
    for (Replica replica : replicas) {
      if (replica.name.equals(name)) {
        return replica;
      }
    }
    return null;
  }

  // News of a replica manager that is gone for good goes into an object that nobody keeps.
  private Replica replica(String name) {
    Replica replica = find(name, replicas);
    Replica known = replica == null ? find(name, aside) : replica;
    return known == null ? new Replica(name) : known;
  }

  private static final class Replica {
    private final String name;
    private boolean isUp;
    // Whether it was heard since its link was last reported to open or close.
    private boolean isHeardSince;
    private ReplicaStatus status = ReplicaStatus.ACTIVE;
    private Optional<ReplicaStateReport> report = Optional.empty();
    private VectorTimestamp known = VectorTimestamp.ZERO;
    private long heardTick;
    private int inFlight;
    private long owesSinceTick;
    private Suspicion silence = Suspicion.NONE;
    // Roughly the longest of the latest pauses between its answers, while it owed some.
    private long pauseTicks;

    Replica(String name) {
      this.name = name;
    }

    long quietSinceTick() {
      return Math.max(heardTick, owesSinceTick);
    }

    // Answers that come together are no pause.
    void paused(long ticks) {
      if (ticks > 0) {
        pauseTicks = Math.max(ticks, pauseTicks - (pauseTicks - ticks) / 4);
      }
    }

    // The replica managers that made the records of a pending write execute it first, because each
    // soon receives the other's record.
    boolean isKnownToCover(Token token) {
      if (!known.covers(token.vector())) {
        return false;
      }
      for (UnobservedWrite write : token.pending()) {
        if (!write.isCoveredBy(known) && !hasRecordOf(write)) {
          return false;
        }
      }
      return true;
    }

    private boolean hasRecordOf(UnobservedWrite write) {
      for (Dot dot : write.dots()) {
        if (dot.origin().name().equals(name)) {
          return true;
        }
      }
      return false;
    }
  }
}
