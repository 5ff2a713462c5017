package grapevine.ordering.payments;

import grapevine.ordering.DerivedIds;
import grapevine.ordering.ForcedOperation;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Forced update: fixes the sequence of an order's events so far, and with it the credit notes that
 * they have caused. A note with a total of 0 has no refund whose update would do that.
 *
 * @param version the length of the order's {@link MoneyJournal}
 * @param seen the events, as {@link MoneyJournal#fingerprint} names them
 */
@NullMarked
public record IssueCreditNotes(String orderId, int version, List<Long> seen)
    implements ForcedOperation {
  public IssueCreditNotes {
    DerivedIds.requireOrderId(orderId);
    seen = List.copyOf(seen);
  }

  @Override
  public ForcedResult decide(ForcedState state) {
    if (!MoneyJournal.hasVersion(version, orderId, state)) {
      return new ForcedResult.AccountChanged();
    }
    MoneyJournal.addIssue(orderId, seen, state);
    return ForcedResult.DONE;
  }
}
