package grapevine.ordering.migration;

import grapevine.ordering.books.CashRounding;
import grapevine.ordering.books.Entry;
import grapevine.ordering.books.Entry.Cause;
import grapevine.ordering.books.Transfer;
import grapevine.ordering.payments.MoneyJournal;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** An account that a test gives the journal items of feature level 12. */
@NullMarked
public final class Level12Refunds extends ReleasedRefundRules {
  public Level12Refunds(Goods placed, boolean netsTax) {
    super(Cause.undated("0"), placed, CashRounding.to(null), 0, netsTax);
  }

  /**
   * @param pence the refund's new amount
   * @param continues whether the same report has changed another refund too
   */
  public void report(String refundId, MoneyJournal.Kind kind, long pence, boolean continues) {
    Transfer before = null;
    for (Entry entry : account().entries()) {
      if (refundId.equals(entry.cause().refundId()) && !entry.transfers().isEmpty()) {
        before = entry.transfers().get(entry.transfers().size() - 1);
      }
    }
    postItem(
        new Cause("item " + account().entries().size(), 1L, refundId),
        new MoneyJournal.Item(
            kind, refundId, pence, 1L, List.of(), null, null, continues, List.of()),
        List.of(),
        before);
  }
}
