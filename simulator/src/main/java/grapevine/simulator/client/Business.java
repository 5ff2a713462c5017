package grapevine.simulator.client;

import grapevine.simulator.check.NothingOversold;
import grapevine.simulator.world.Dice;
import grapevine.simulator.world.World;
import java.util.ArrayList;
import java.util.List;

/**
 * Everything that people do besides placing and moving orders: writing messages, managing accounts,
 * running restaurants, delivering, and letting orders expire. Each group checks its answers during
 * the run, and once more at the end.
 */
public final class Business {
  private static final double PRESENT = 0.5;

  /** A crew waits for each answer, so under faults it gets only a few orders to the door. */
  private static final int DELIVERY_CREWS = 3;

  private final World world;
  private final Talkers talkers;
  private final Registrar registrar;
  private final Kitchen kitchen;
  private final Owners owners;
  private final Diners diners;
  private final Pantry pantry;
  private final List<Party> parties;

  /** Counts of events that a campaign must reach. */
  public record Counts(
      int answersShown,
      int markedAsRead,
      int written,
      int accountsDeleted,
      int expired,
      int expiredThoughAccepted,
      int kitchenEdits,
      int quartersFull,
      int ordersShortened,
      int givenBack,
      int takenAgain,
      int stopped) {}

  /**
   * @param isOneDiskEnough as for {@link Workload}
   */
  public Business(World world, NothingOversold reservations, Dice dice, boolean isOneDiskEnough) {
    this.world = world;
    this.talkers = new Talkers(world, dice.fork("talkers"), isOneDiskEnough);
    this.registrar =
        new Registrar(new TokenHolder("registrar", world, dice.fork("registrar"), isOneDiskEnough));
    this.kitchen =
        new Kitchen(
            world,
            new TokenHolder("eater", world, dice.fork("eater"), isOneDiskEnough),
            new TokenHolder("cook", world, dice.fork("cook"), isOneDiskEnough));
    this.owners = new Owners(world, dice.fork("owners"), isOneDiskEnough);
    this.diners = new Diners(world, dice.fork("diners"), isOneDiskEnough);
    this.pantry = new Pantry(world, reservations, dice.fork("pantry"), isOneDiskEnough);
    this.parties = new ArrayList<>();
    List<Party> all = new ArrayList<>(List.of(talkers, registrar, kitchen, owners, diners));
    for (int i = 1; i <= DELIVERY_CREWS; i++) {
      all.add(new Deliveries("crew " + i, world, dice.fork("crew " + i), isOneDiskEnough));
    }

    for (Party party : all) {
      // Only some take part in a run: each costs time, and many together may hide a bug.
      if (dice.chance(PRESENT)) {
        parties.add(party);
      }
    }
    // It needs the newest feature level, so three runs in four leave it closed anyway.
    parties.add(pantry);
  }

  public void begin() {
    parties.forEach(Party::begin);
  }

  public void end() {
    parties.forEach(Party::end);
  }

  public boolean isIdle() {
    return parties.stream().allMatch(Party::isIdle);
  }

  /** Lets one party after the other read everything that it may rely on. */
  public void settle() {
    settle(new ArrayList<>(parties));
  }

  private void settle(List<Party> left) {
    if (!left.isEmpty()) {
      left.remove(0).settle(() -> settle(left));
    }
  }

  public void inspect() {
    Witnesses witnesses = new Witnesses(world);
    parties.forEach(party -> party.inspect(witnesses));
  }

  public Counts counts() {
    return new Counts(
        talkers.answersShown(),
        talkers.markedAsRead(),
        talkers.written(),
        registrar.deleted(),
        kitchen.expired(),
        kitchen.expiredThoughAccepted(),
        owners.edits(),
        diners.refused(),
        diners.shortened(),
        pantry.givenBack(),
        pantry.takenAgain(),
        pantry.stopped());
  }
}
