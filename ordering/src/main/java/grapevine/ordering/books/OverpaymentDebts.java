package grapevine.ordering.books;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Follows an overpayment from a refund that has failed to the refund that returns it instead.
 *
 * <p>A failed refund is a debt to the customer. When another refund pays a part of that debt, the
 * journal first lowers the debt, and then lists the other refund. If the failed refund was for an
 * overpayment, the other one takes that overpayment over, and so takes nothing off the sale. Not
 * thread-safe.
 */
final class OverpaymentDebts {
  /** A part of the overpayment that the failed refund {@code debtId} was meant to return. */
  private record Share(String debtId, long pence) {}

  /** The shares that have left one refund, and that no other has taken over yet. */
  private final Deque<Share> unassigned = new ArrayDeque<>(0);

  private final Map<String, List<Share>> takenOverByRefund = new HashMap<>();

  /**
   * Notes that a debt has a new amount.
   *
   * @param freedPence the overpayment that it no longer covers
   */
  void changeDebt(String debtId, long freedPence) {
    takenOverByRefund.remove(debtId);
    free(debtId, freedPence);
  }

  /**
   * Notes that a refund that has not failed has a new amount, or is cancelled. It frees what it had
   * taken over, so that the debts can take that back.
   *
   * @param freedPence the overpayment that it no longer returns
   */
  void changeRefund(String refundId, long freedPence) {
    long leftPence = freedPence;
    for (Share share :
        Objects.requireNonNullElse(takenOverByRefund.remove(refundId), List.<Share>of())) {
      long pence = Math.min(leftPence, share.pence);
      free(share.debtId, pence);
      leftPence -= pence;
    }
  }

  /**
   * Notes that a debt is repaid. If a refund that has paid a part of it is cancelled later, that
   * part does not return to the debt. Does nothing for a refund that has never failed.
   */
  void closeDebt(String debtId) {
    takenOverByRefund.values().forEach(shares -> shares.removeIf(it -> it.debtId.equals(debtId)));
  }

  /** Assigns the oldest unassigned shares to this refund, and returns their sum. */
  long takeOver(String refundId, long mostPence) {
    long leftPence = mostPence;
    while (leftPence > 0 && !unassigned.isEmpty()) {
      Share share = unassigned.removeFirst();
      long pence = Math.min(leftPence, share.pence);
      if (pence < share.pence) {
        unassigned.addFirst(new Share(share.debtId, share.pence - pence));
      }
      takenOverByRefund
          .computeIfAbsent(refundId, any -> new ArrayList<>())
          .add(new Share(share.debtId, pence));
      leftPence -= pence;
    }
    return mostPence - leftPence;
  }

  private void free(String debtId, long pence) {
    if (pence > 0) {
      unassigned.addLast(new Share(debtId, pence));
    }
  }
}
