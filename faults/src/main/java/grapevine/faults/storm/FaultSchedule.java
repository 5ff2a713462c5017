package grapevine.faults.storm;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Random;

/**
 * Plans bursts of overlapping faults. A seed always gives the same bursts. The kinds are dealt like
 * cards from a shuffled deck, so that a short storm has as many different ones as it can.
 */
public final class FaultSchedule {
  public static final int MACHINES = 3;

  private static final List<Integer> FOLLOWERS = List.of(1, 2);
  private static final List<Integer> ALL = List.of(1, 2, 0);

  private final Random random;
  private final List<FaultKind> kinds;
  private final Style style;
  private final Deque<FaultKind> deck = new ArrayDeque<>();
  private int upgradesLeft;
  private int bursts;

  public enum Style {
    OVERLAPPING,
    /** One kind at a time, which may hit several machines. */
    SINGLE,
    /** One kind at a time, on one machine. */
    ONE_MACHINE
  }

  /**
   * @param calmMillis the pause after the last of the faults has ended
   */
  record Burst(List<PlannedFault> faults, int calmMillis) {}

  /**
   * @param kinds with {@link FaultKind#UPGRADE}, every second burst upgrades a machine until all
   *     are new
   */
  public FaultSchedule(long seed, List<FaultKind> kinds, Style style) {
    // The first numbers of neighbouring seeds would be alike.
    this.random = new Random(new Random(seed).nextLong());
    this.kinds = kinds.stream().filter(kind -> kind != FaultKind.UPGRADE).toList();
    this.style = style;
    this.upgradesLeft = kinds.contains(FaultKind.UPGRADE) ? MACHINES : 0;
  }

  Burst next() {
    List<PlannedFault> faults = new ArrayList<>();
    if (upgradesLeft > 0 && bursts++ % 2 == 1) {
      upgradesLeft--;
      faults.add(fault(FaultKind.UPGRADE, 0, between(0, 4_000), 0));
    }
    int wanted = style == Style.OVERLAPPING ? between(2, 4) : 1;
    for (int dealt = 0; dealt < wanted; dealt++) {
      FaultKind kind = deal();
      List<PlannedFault> more = plan(kind);
      if (more.stream().anyMatch(fault -> faults.stream().anyMatch(fault::excludes))) {
        deck.addFirst(kind);
      } else {
        faults.addAll(more);
      }
    }
    return new Burst(faults, between(1_000, style == Style.OVERLAPPING ? 12_000 : 3_000));
  }

  private FaultKind deal() {
    if (deck.isEmpty()) {
      List<FaultKind> shuffled = new ArrayList<>(kinds);
      // Only a power cut shows what was confirmed too early, and it does not show that every time.
      kinds.stream().filter(FaultKind.POWER_CUT::equals).forEach(shuffled::add);
      Collections.shuffle(shuffled, random);
      deck.addAll(shuffled);
    }
    return deck.removeFirst();
  }

  private List<PlannedFault> plan(FaultKind kind) {
    int delay = kind.changesMembers() || style != Style.OVERLAPPING ? 0 : between(0, 6_000);
    if (kind == FaultKind.POWER_CUT && style != Style.ONE_MACHINE && random.nextInt(4) > 0) {
      return blackout(delay);
    }
    return roles(kind).stream().map(role -> fault(kind, role, delay, length(kind))).toList();
  }

  /**
   * The hardest test of what was confirmed: the followers' disks are behind when all machines lose
   * power, and the followers must then go on without the leader.
   */
  private List<PlannedFault> blackout(int delay) {
    List<PlannedFault> faults = new ArrayList<>();
    int cut = delay + between(6_000, 9_000);
    for (int role : FOLLOWERS) {
      // Slower disks would let nothing be confirmed. They stay slow even if the cut comes late.
      int syncMillis = between(700, 1_200);
      faults.add(
          new PlannedFault(FaultKind.SLOW_DISK, role, 0, delay, cut - delay + 3_000, syncMillis));
      faults.add(fault(FaultKind.POWER_CUT, role, cut, between(1_000, 2_000)));
    }
    faults.add(fault(FaultKind.POWER_CUT, 0, cut + 500, between(15_000, 25_000)));
    return faults;
  }

  private List<Integer> roles(FaultKind kind) {
    boolean mayHitSeveral =
        switch (kind) {
          case KILL, PAUSE, SLOW_DISK, FULL_DISK, LOST_PACKETS -> style != Style.ONE_MACHINE;
          default -> false;
        };
    return switch (random.nextInt(mayHitSeveral ? 7 : 4)) {
      case 0, 1 -> List.of(0);
      case 2 -> List.of(1);
      case 3 -> List.of(2);
      case 4 -> FOLLOWERS;
      case 5 -> List.of(0, 1);
      default -> ALL;
    };
  }

  private int length(FaultKind kind) {
    return switch (kind) {
      // Longer than a machine waits for Stripe, so that its retry overtakes the stalled call.
      case STRIPE -> between(16_000, 22_000);
      // The restart adds to these.
      case KILL, POWER_CUT, FLIPPED_BITS, REPLACEMENT, LEAVE, DISK_LOSS -> between(0, 10_000);
      default -> between(2_000, 20_000);
    };
  }

  private PlannedFault fault(FaultKind kind, int role, int delay, int length) {
    int amount =
        switch (kind) {
          case LOST_PACKETS -> between(5, 40);
          case SLOW_DISK -> between(300, 2_000);
          case LEAVE, REPLACEMENT -> random.nextBoolean() ? 0 : between(2, 8);
          case CLOCK_JUMP -> random.nextBoolean() ? between(20, 90) : -between(60, 12 * 60 * 60);
          case CLOCK_FAR_AHEAD -> between(60, 12 * 60 * 60);
          default -> 0;
        };
    return new PlannedFault(kind, role, (role + between(1, 2)) % MACHINES, delay, length, amount);
  }

  private int between(int least, int most) {
    return random.nextInt(least, most + 1);
  }
}
