package grapevine.ordering.orders;

import static grapevine.ordering.books.ReportedPaymentMethod.ONLINE;

import grapevine.ordering.books.Entry.Cause;
import grapevine.ordering.books.PostingRules;
import grapevine.ordering.books.Transfer;
import grapevine.ordering.payments.MoneyJournal;
import grapevine.ordering.payments.Refund;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Posts the refunds and settlements of an order's journal, and remembers which money each has
 * moved. It does not change once its {@link OrderAccount} is made.
 */
@NullMarked
final class PostedRefunds {
  /** The newest transfer of each refund. */
  private final Map<String, Transfer> transfers = new HashMap<>();

  @Nullable Transfer transferOf(String refundId) {
    return transfers.get(refundId);
  }

  /** The refund with the money that has moved. The payment record has it before rounding. */
  Refund asMoved(Refund refund) {
    Transfer transfer = transfers.get(refund.id());
    return transfer == null || transfer.roundingPence() == null
        ? refund
        : new Refund(
            refund.id(), -transfer.pence(), refund.state(), refund.reason(), refund.atMillis());
  }

  void put(String refundId, Transfer transfer) {
    transfers.put(refundId, transfer);
  }

  /** An automatic refund, what the provider has reported, a repayment or a settlement. */
  void post(PostingRules rules, Cause cause, MoneyJournal.Item item) {
    boolean namesMethod =
        item.kind() == MoneyJournal.Kind.REPAID || item.kind() == MoneyJournal.Kind.SETTLED;
    Transfer transfer =
        Transfer.returning(
            ONLINE, namesMethod ? PaymentPart.wayOf(item.method()) : ONLINE, item.pence());
    put(item.id(), transfer);
    switch (item.kind()) {
      case SETTLED -> rules.post(item.entries());
      case DIFFERED -> rules.postDifference(cause, item.pence());
      case REPAID -> rules.repay(cause, transfer.method(), item.pence());
      default ->
          rules.post(
              item.isAutomaticRefund()
                  ? rules.automaticRefund(cause, List.of(transfer))
                  : rules.refund(cause, List.of(transfer), List.of(), 0));
    }
  }
}
