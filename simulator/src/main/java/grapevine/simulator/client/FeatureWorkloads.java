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
public final class FeatureWorkloads {
  private static final double PRESENT = 0.5;

  /** A crew waits for each answer, so under faults it gets only a few orders to the door. */
  private static final int DELIVERY_CREWS = 3;

  private final World world;
  private final MessageWorkload messages;
  private final AccountWorkload accounts;
  private final ExpiryWorkload expiry;
  private final KitchenEditWorkload kitchenEdits;
  private final QuarterWorkload quarters;
  private final ReservationWorkload reservations;
  private final List<Workload> workloads;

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
   * @param isOneDiskEnough as for {@link OrderWorkload}
   */
  public FeatureWorkloads(
      World world, NothingOversold decisions, Dice dice, boolean isOneDiskEnough) {
    this.world = world;
    this.messages = new MessageWorkload(world, dice.fork("talkers"), isOneDiskEnough);
    this.accounts =
        new AccountWorkload(
            new SequentialClient("registrar", world, dice.fork("registrar"), isOneDiskEnough));
    this.expiry =
        new ExpiryWorkload(
            world,
            new SequentialClient("eater", world, dice.fork("eater"), isOneDiskEnough),
            new SequentialClient("cook", world, dice.fork("cook"), isOneDiskEnough));
    this.kitchenEdits = new KitchenEditWorkload(world, dice.fork("owners"), isOneDiskEnough);
    this.quarters = new QuarterWorkload(world, dice.fork("diners"), isOneDiskEnough);
    this.reservations =
        new ReservationWorkload(world, decisions, dice.fork("pantry"), isOneDiskEnough);
    this.workloads = new ArrayList<>();
    List<Workload> all =
        new ArrayList<>(List.of(messages, accounts, expiry, kitchenEdits, quarters));
    for (int i = 1; i <= DELIVERY_CREWS; i++) {
      all.add(new DeliveryWorkload("crew " + i, world, dice.fork("crew " + i), isOneDiskEnough));
    }

    for (Workload workload : all) {
      // Only some take part in a run: each costs time, and many together may hide a bug.
      if (dice.chance(PRESENT)) {
        workloads.add(workload);
      }
    }
    // It needs the newest feature level, so it stays idle in most runs that upgrade.
    workloads.add(reservations);
  }

  public void begin() {
    workloads.forEach(Workload::begin);
  }

  public void end() {
    workloads.forEach(Workload::end);
  }

  public boolean isIdle() {
    return workloads.stream().allMatch(Workload::isIdle);
  }

  /** Lets one workload after the other read everything that it may rely on. */
  public void settle() {
    settle(new ArrayList<>(workloads));
  }

  private void settle(List<Workload> left) {
    if (!left.isEmpty()) {
      left.remove(0).settle(() -> settle(left));
    }
  }

  public void inspect() {
    FinalAnswers finalAnswers = new FinalAnswers(world);
    workloads.forEach(workload -> workload.inspect(finalAnswers));
  }

  public Counts counts() {
    return new Counts(
        messages.answersShown(),
        messages.markedAsRead(),
        messages.written(),
        accounts.deleted(),
        expiry.expired(),
        expiry.expiredThoughAccepted(),
        kitchenEdits.edits(),
        quarters.refused(),
        quarters.shortened(),
        reservations.givenBack(),
        reservations.takenAgain(),
        reservations.stopped());
  }
}
