package grapevine.ordering.books;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Follows an overpayment from a refund that has failed to the refund that returns it instead.
 *
 * <p>A failed refund is a debt to the customer. When another refund pays a part of that debt, the
 * journal first lowers the debt, and then lists the other refund. If the failed refund was for an
 * overpayment, the other one takes that overpayment over, and so takes nothing off the sale. Not
 * thread-safe.
 */
final class OverpaymentDebts {
  /** The overpayment that a refund returns in place of the failed refund {@code debtId}. */
  private record TakenOver(@Nullable String debtId, long pence) {}

  private final Map<String, TakenOver> takenOverByRefund = new HashMap<>();

  /** The overpayment that has left one refund, and that no other has taken over yet. */
  private long freePence;

  private @Nullable String lastLoweredDebtId;

  /**
   * Notes that a debt has a new amount.
   *
   * @param freedPence the overpayment that it no longer covers
   */
  void changeDebt(String debtId, long freedPence) {
    takenOverByRefund.remove(debtId);
    if (freedPence > 0) {
      freePence += freedPence;
      lastLoweredDebtId = debtId;
    }
  }

  /**
   * Notes that a refund that has not failed has a new amount, or is cancelled. What it had taken
   * over is free again, so that the debt can take it back.
   *
   * @param freedPence the overpayment that it no longer returns
   */
  void changeRefund(String refundId, long freedPence) {
    TakenOver takenOver = takenOverByRefund.remove(refundId);
    if (takenOver != null) {
      freePence += Math.min(freedPence, takenOver.pence);
    }
  }

  /** Notes that this refund is not owed, and so takes nothing back from the others. */
  void closeDebt(String debtId) {
    takenOverByRefund.values().removeIf(it -> Objects.equals(it.debtId, debtId));
  }

  /** Returns how much of the free overpayment this refund takes over. */
  long takeOver(String refundId, long mostPence) {
    long pence = Math.min(freePence, mostPence);
    freePence -= pence;
    takenOverByRefund.put(refundId, new TakenOver(lastLoweredDebtId, pence));
    return pence;
  }
}
