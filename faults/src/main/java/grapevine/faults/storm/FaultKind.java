package grapevine.faults.storm;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;

/** What a storm can break. {@code faults/machine.sh} begins and ends each of these. */
public enum FaultKind {
  KILL(Harm.STOPS),
  POWER_CUT(Harm.STOPS),
  PAUSE(Harm.STOPS),
  FLIPPED_BITS(Harm.STOPS),
  /** The disk is destroyed, and a new machine takes the place of the old one. */
  REPLACEMENT(Harm.STOPS),
  /** The operator removes a running machine, and adds a new one. */
  LEAVE(Harm.STOPS),
  /** A replacement that does not wait until the other machines have all of the disk's orders. */
  DISK_LOSS(Harm.STOPS),
  /** The operator retires a machine that is only cut off. It comes back as a new member. */
  RETIREMENT(Harm.STOPS),
  UPGRADE(Harm.STOPS),
  /** The machine cannot reach the other two. Customers still reach all three. */
  PARTITION(Harm.HINDERS),
  LOST_PACKETS(Harm.HINDERS),
  SLOW_DISK(Harm.HINDERS),
  FULL_DISK(Harm.HINDERS),
  /** Two machines cannot reach each other, but both reach the third. */
  CUT_LINK(Harm.CUTS_LINK),
  /** The machine receives nothing from its peer, which still receives from it. */
  ONE_WAY(Harm.CUTS_LINK),
  /** Connections between two machines are reset, and new ones are refused. */
  REFUSED_LINK(Harm.CUTS_LINK),
  /** Hours back, or up to a minute and a half ahead. */
  CLOCK_JUMP(Harm.NONE),
  /** Hours ahead, which can postpone a payment's next step by as long. */
  CLOCK_FAR_AHEAD(Harm.NONE),
  /** The stand-in stalls calls and loses answers. */
  STRIPE(Harm.NONE);

  /** What a fault excuses. */
  enum Harm {
    /** Nobody reaches the machine. */
    STOPS,
    /** Customers reach the machine, but it need not count towards a majority. */
    HINDERS,
    /** The machine and its peer need not make a majority together. */
    CUTS_LINK,
    NONE
  }

  final Harm harm;

  FaultKind(Harm harm) {
    this.harm = harm;
  }

  /** Its name in options, in the history and in the script. */
  @JsonValue
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Whether an order that was confirmed with one copy may be missing afterwards. */
  public boolean losesSingleCopies() {
    return this == DISK_LOSS || this == RETIREMENT;
  }

  /** Whether the shop's documented limits rule out checks of payments and of last portions. */
  public boolean needsPlainOrders() {
    return losesSingleCopies() || this == CLOCK_FAR_AHEAD;
  }

  boolean changesMembers() {
    return this == REPLACEMENT || this == LEAVE || losesSingleCopies();
  }
}
