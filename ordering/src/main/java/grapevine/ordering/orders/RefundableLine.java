package grapevine.ordering.orders;

import grapevine.ordering.Money;
import org.jspecify.annotations.NullMarked;

/**
 * What can still be refunded of one order line.
 *
 * @param line the line's place in the order, from 0
 * @param pence for the whole quantity, less its share of the discount and of refunds by amount
 */
@NullMarked
public record RefundableLine(int line, int quantity, long pence) {
  public long priceOf(int refunded) {
    return Money.share(pence, refunded, quantity);
  }
}
