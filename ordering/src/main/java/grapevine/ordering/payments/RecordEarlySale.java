package grapevine.ordering.payments;

import grapevine.ordering.Bounds;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.ForcedOperation;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Forced update: an order for a later day was handed over today, so it belongs in today's books.
 * The order is filed under the later day, and only its {@link MoneyJournal} can list it under
 * another. The first such update stands.
 */
@NullMarked
public record RecordEarlySale(String orderId, String restaurantId, long atMillis)
    implements ForcedOperation {
  public RecordEarlySale {
    DerivedIds.requireOrderId(orderId);
    Bounds.required("restaurantId", restaurantId, Bounds.ID_CHARS);
  }

  @Override
  public ForcedResult decide(ForcedState state) {
    if (MoneyJournal.in(state, orderId).handedOverMillis() == Long.MAX_VALUE) {
      MoneyJournal.Item sale =
          new MoneyJournal.Item(MoneyJournal.Kind.EARLY_SALE, "sale", 0, atMillis, List.of());
      MoneyJournal.add(List.of(sale), orderId, restaurantId, state);
    }
    return ForcedResult.DONE;
  }
}
