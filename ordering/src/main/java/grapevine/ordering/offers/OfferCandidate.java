package grapevine.ordering.offers;

import grapevine.ordering.vouchers.VoucherUsageLimit;

/**
 * An offer that a basket could get, with what the replicated state says about its uses.
 *
 * @param barred why the customer cannot have the offer, whatever the basket holds; else null
 * @param limit what a forced update must check; null if uses are not counted
 * @param card the customer's progress; null unless the offer is for every nth order
 */
public record OfferCandidate(
    Offer offer, OfferHint.Reason barred, VoucherUsageLimit limit, StampCard card) {

  /**
   * A customer's progress towards an offer for every nth order. Each order that counts names its
   * card. Taking the reward moves the customer on to the next card, and a use that is given back
   * returns the full card.
   *
   * @param number how often the customer has had the reward
   * @param stamps the completed orders on this card; at most n - 1
   * @param open the orders on this card that may still be completed
   */
  public record StampCard(int number, int stamps, int open) {}

  public OfferCandidate barredBy(OfferHint.Reason reason) {
    return new OfferCandidate(offer, reason, limit, card);
  }

  /** The card on which a new order counts: the next one, if earlier orders fill this one. */
  int cardToStamp() {
    boolean hasRoom = card.stamps + card.open < offer.conditions().everyNthOrder() - 1;
    return hasRoom ? card.number : card.number + 1;
  }

  boolean lacksStamps() {
    return card != null && card.stamps < offer.conditions().everyNthOrder() - 1;
  }
}
