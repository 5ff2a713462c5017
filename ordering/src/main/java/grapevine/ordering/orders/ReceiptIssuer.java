package grapevine.ordering.orders;

import grapevine.ordering.books.EntryKind;
import grapevine.ordering.books.PostingRules;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Decides which changes of an order belong on its receipt, and issues the receipts, while {@link
 * OrderAccount} posts the order's events. See "Receipts" in docs/money.md.
 */
@NullMarked
final class ReceiptIssuer {
  private final PlaceOrder placed;
  private final List<IssuedReceipt> issued = new ArrayList<>(0);

  /** The changes without the removals that are left to credit notes. */
  private final List<OrderEvent> invoicedChanges = new ArrayList<>(0);

  private boolean hasCreditedChange;

  /** The order after {@link #invoicedChanges} and with {@link #cachedTipPence}; null if stale. */
  private @Nullable OrderContents cachedContents;

  private long cachedTipPence;

  /** Whether the food has been both handed over and paid for. Only for fixed receipts. */
  private boolean isSaleClosed;

  ReceiptIssuer(PlaceOrder placed) {
    this.placed = placed;
  }

  List<IssuedReceipt> issued() {
    return Collections.unmodifiableList(issued);
  }

  /** Records the change. Returns true if a credit note shows it instead of the receipt. */
  boolean recordChange(OrderEvent change, EntryKind kind) {
    boolean isCredited =
        placed.hasFixedReceipts()
            ? isSaleClosed && change instanceof RemoveOrderItems
            : kind == EntryKind.CORRECTION;
    if (isCredited) {
      hasCreditedChange = true;
    } else {
      invoicedChanges.add(change);
      cachedContents = null;
    }
    return isCredited;
  }

  /** For an order that is sold and paid. Issues a receipt unless the last one says the same. */
  void issueIfChanged(
      OrderContents contents, long tipChangePence, PostingRules rules, boolean isHandedOver) {
    // A hold counts here, so that its capture leaves the credit notes alone.
    isSaleClosed |= isHandedOver;
    if (rules.isHeld()) {
      return;
    }
    OrderContents invoiced = hasCreditedChange ? withoutCreditedChanges(tipChangePence) : contents;
    IssuedReceipt next = IssuedReceipt.of(invoiced, rules.account().payments(), isHandedOver);
    if (issued.isEmpty() || !issued.get(issued.size() - 1).saysTheSameAs(next)) {
      issued.add(next);
    }
  }

  /** Most later events are refunds, which change no price, so the last result is kept. */
  private OrderContents withoutCreditedChanges(long tipChangePence) {
    if (cachedContents == null || cachedTipPence != tipChangePence) {
      cachedContents = OrderContents.of(placed, invoicedChanges).plusTip(tipChangePence);
      cachedTipPence = tipChangePence;
    }
    return cachedContents;
  }
}
