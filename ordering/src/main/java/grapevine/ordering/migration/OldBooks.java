package grapevine.ordering.migration;

import static grapevine.common.migration.ReleasedLevel.LEVEL_12;

import grapevine.common.release.FeatureLevel;
import grapevine.ordering.TaxRate;
import grapevine.ordering.books.Credit;
import grapevine.ordering.books.Entry;
import grapevine.ordering.orders.AmendOrder;
import grapevine.ordering.orders.AppliedRates;
import grapevine.ordering.orders.OrderBillingTerms;
import grapevine.ordering.orders.OrderCommand;
import grapevine.ordering.orders.OrderEvent;
import grapevine.ordering.orders.PlaceOrder;
import grapevine.ordering.orders.RemoveOrderItems;
import grapevine.ordering.restaurants.Vat;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * How the books read what earlier releases have stored. A new event has today's rules. An older one
 * does not say which rules it had, so it keeps those of the release that placed its order: stored
 * refunds and issued credit notes are based on them. The cluster's level today plays no part.
 */
@NullMarked
public final class OldBooks {
  /**
   * The only voucher for free delivery that levels 1 to 6 had. Their orders kept only its code. A
   * voucher that a restaurant or an operator has issued is always an amount off the food.
   */
  private static final String FREE_DELIVERY_CODE = "FREEDEL";

  private OldBooks() {}

  /** Older receipts and credit notes have only the order's short number, which can repeat. */
  public static boolean hasUniqueNumbers(PlaceOrder order) {
    return hasRulesOfLevel12(order);
  }

  /** The {@code booksLevel} of an amendment or a removal that is made at this feature level. */
  public static @Nullable Integer levelOfChange(int level) {
    return level < FeatureLevel.RULES_OF_CHANGES ? null : FeatureLevel.RULES_OF_CHANGES;
  }

  /**
   * Whether the event changes what is sold or paid, and was made at level 13 or later. A hand-over
   * has a tap id only since then.
   */
  public static boolean hasCurrentRules(OrderEvent event) {
    return (event instanceof AmendOrder amend && amend.booksLevel() != null)
        || (event instanceof RemoveOrderItems removal && removal.booksLevel() != null)
        || (event instanceof OrderCommand command
            && command.handOver() != null
            && command.handOver().tapId() != null);
  }

  /** Whether an older change of the dishes keeps each added tax close to its prices. */
  public static boolean olderChangesNetTax(PlaceOrder order) {
    return hasRulesOfLevel12(order);
  }

  /**
   * Whether even the older items of the journal name events by their Lamport timestamps. Below
   * level 12, they named them by their clocks or their ids.
   */
  public static boolean olderItemsAreSorted(PlaceOrder order) {
    return hasRulesOfLevel12(order);
  }

  /**
   * Moves the earlier note that has the number of the last entry's note to a free number. Below
   * level 12, the journal did not record the end of a hold, so that could put a note with a total
   * of 0 before a refund whose number was stored and printed already.
   */
  public static void renumberNote(List<Entry> entries, int taken, int free) {
    for (int i = 0; i < entries.size() - 1; i++) {
      Entry entry = entries.get(i);
      Credit note = entry.credit();
      if (note != null && note.number() == taken) {
        Credit moved =
            new Credit(
                free, note.pence(), note.lines(), note.sales(), note.reverses(), note.tipPence());
        entries.set(
            i, new Entry(entry.cause(), entry.kind(), entry.sales(), entry.transfers(), moved));
      }
    }
  }

  /**
   * The rates of an order from below level 7, which has no breakdown. Its fees never follow the
   * food.
   */
  public static AppliedRates ratesOf(PlaceOrder order) {
    Vat vat = order.billing() == null ? null : order.billing().vat();
    boolean isFreeDelivery =
        order.voucher() != null
            && order.voucher().strip().equalsIgnoreCase(FREE_DELIVERY_CODE)
            && order.discountPence() == order.deliveryFeePence();
    if (vat == null && !isFreeDelivery) {
      return AppliedRates.NONE;
    }
    Vat stated = vat == null ? Vat.NONE : vat;
    Map<Integer, TaxRate> dishes = AppliedRates.dishRates(stated, order.lines());
    return new AppliedRates(
        dishes, List.of(), Map.of(), stated.deliveryPercent(), null, false, isFreeDelivery, false);
  }

  private static boolean hasRulesOfLevel12(PlaceOrder order) {
    OrderBillingTerms terms = order.billing();
    return terms != null && terms.booksLevel() != null && LEVEL_12.isReachedAt(terms.booksLevel());
  }
}
