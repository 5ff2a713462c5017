package grapevine.simulator.history;

import grapevine.ordering.orders.Amendment;
import grapevine.ordering.orders.Order;
import grapevine.simulator.check.InvariantViolated;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/** The amendments that staff have sent for one order, by id. Each adds one line. */
@NullMarked
public final class ObservedAmendments {
  private final Set<String> sent = new TreeSet<>();
  private final Set<String> promised = new TreeSet<>();
  private final Set<String> removed = new TreeSet<>();
  private int numbers;

  public int nextNumber() {
    return ++numbers;
  }

  public void sent(String id) {
    sent.add(id);
  }

  /** The amendment can no longer be lost. */
  public void promised(String id) {
    promised.add(id);
  }

  /** The removal of the amendment's line can no longer be lost. */
  public void removed(String id) {
    removed.add(id);
  }

  /** At rest: each amendment counts once, unless its line was removed. */
  public void checkCounted(Order order) {
    List<String> ids = order.amendmentIds();
    if (!ids.containsAll(promised)
        || !sent.containsAll(ids)
        || new TreeSet<>(ids).size() != order.lines().size() - order.placedLineCount()) {
      throw new InvariantViolated("amendment-lost", promised + " were promised for " + order);
    }
    for (Amendment amendment : order.amendments()) {
      if (removed.contains(amendment.id())
          && order.lines().get(amendment.lines().get(0)).quantity() > 0) {
        throw new InvariantViolated("removal-lost", amendment + " is still in " + order);
      }
    }
  }

  /**
   * For a completed order: people are told of those that came too late.
   *
   * @param known the amendments that the order showed at the hand-over
   */
  public static void checkCrossed(Order order, List<String> known) {
    for (Amendment amendment : order.amendments()) {
      if (!known.contains(amendment.id()) && amendment.crossed() == null) {
        throw new InvariantViolated("amendment-unseen", amendment + " is not marked in " + order);
      }
    }
  }
}
