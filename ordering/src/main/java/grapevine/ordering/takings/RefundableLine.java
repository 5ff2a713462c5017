package grapevine.ordering.takings;

import grapevine.ordering.Money;

/**
 * What can still be refunded of one order line.
 *
 * @param line the line's place in the order, from 0
 * @param pence for the whole quantity, less its share of the discount and of refunds by amount
 */
public record RefundableLine(int line, int quantity, long pence) {
  public long priceOf(int refunded) {
    return Money.share(pence, refunded, quantity);
  }
}
