package grapevine.ordering.payments;

import grapevine.ordering.ForcedState;
import grapevine.ordering.ForcedStorageSchema;
import grapevine.ordering.IndexKeys;
import grapevine.ordering.state.ListCursor;
import grapevine.ordering.state.WorkListEntry;
import grapevine.ordering.state.WorkListFact;
import grapevine.protocol.CallId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/**
 * A stored fact: the restaurant is to hear of this order's newest surprise. A forced decision
 * cannot read addresses or devices, so the fact stays in a work list until the outbox has found
 * them.
 *
 * @param atMillis when the surprise was opened. Each later one of the order has a later time
 * @param queued whether the outbox has the messages
 */
@NullMarked
public record SurpriseAlert(String orderId, long atMillis, boolean queued) implements WorkListFact {
  private static final long OLD_ALERTS_APART_MILLIS = TimeUnit.DAYS.toMillis(1);

  /** A stored fact: when a restaurant was last alerted to a surprise in an old order's history. */
  record LastOldAlert(long atMillis) {}

  public static String key(String orderId) {
    return ForcedStorageSchema.key("surprise-alert", orderId);
  }

  /**
   * Part of each decision that changes a payment record.
   *
   * @param items what the decision adds to the journal
   */
  static void follow(
      Optional<Payment> before,
      Payment after,
      List<MoneyJournal.Item> items,
      long atMillis,
      ForcedState state) {
    if (!after.isUnsettled() || before.filter(Payment::isUnsettled).isPresent()) {
      return;
    }
    if (items.stream().noneMatch(item -> item.kind() == MoneyJournal.Kind.DIFFERED)) {
      // The surprise comes from the order's history. An upgrade can find hundreds of those at once.
      String key = ForcedStorageSchema.key("old-surprise-alert", after.restaurantId());
      Optional<LastOldAlert> last = state.find(key, LastOldAlert.class);
      if (last.isPresent() && atMillis < last.get().atMillis + OLD_ALERTS_APART_MILLIS) {
        return;
      }
      state.keep(key, new LastOldAlert(atMillis));
    }
    String key = key(after.orderId());
    long earliestMillis =
        state.find(key, SurpriseAlert.class).map(it -> it.atMillis + 1).orElse(0L);
    state.keep(key, new SurpriseAlert(after.orderId(), Math.max(atMillis, earliestMillis), false));
  }

  @Override
  public List<WorkListEntry> listings(CallId row) {
    ListCursor place = new ListCursor(atMillis, row);
    return queued
        ? List.of()
        : List.of(new WorkListEntry(IndexKeys.ofSurpriseAlerts(), place, 0, null));
  }
}
