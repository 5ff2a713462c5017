package grapevine.ordering.payments;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.ordering.Bounds;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.ForcedOperation;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;
import grapevine.ordering.books.Entry;
import grapevine.ordering.books.Settlement;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Forced update: a manager settles a surprise from the provider. It stores its postings, and counts
 * only if the order's account is still the one that they were made for.
 *
 * @param id the call id of the request
 * @param method how the outcome's refund goes back; null for a bank transfer or another way
 * @param version the length of the order's {@link MoneyJournal}
 * @param seen as in {@link MoneyJournal.Cause}
 */
@NullMarked
@JsonInclude(JsonInclude.Include.NON_NULL)
public record SettlePayment(
    String orderId,
    String restaurantId,
    String id,
    Settlement.Outcome outcome,
    @Nullable PaymentMethod method,
    Entry entry,
    int version,
    List<Long> seen,
    long atMillis)
    implements ForcedOperation {
  public static final String REASON = "This refund pays what the restaurant owed.";

  public SettlePayment {
    DerivedIds.requireOrderId(orderId);
    Bounds.required("id", id, Bounds.ID_CHARS);
    seen = List.copyOf(seen);
  }

  public static String refundIdOf(String id) {
    return Refund.SETTLING + id;
  }

  Refund refund() {
    Refund refund =
        new Refund(refundIdOf(id), outcome.refundPence(), Refund.State.WANTED, REASON, atMillis);
    return method == PaymentMethod.ONLINE ? refund : refund.inPlaceOfProvider();
  }

  @Override
  public ForcedResult decide(ForcedState state) {
    return new PaymentRules(state).settle(this);
  }
}
