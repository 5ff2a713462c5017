package grapevine.ordering.deliveries;

import grapevine.ordering.accounts.Viewer;

/**
 * Who may claim a delivery, and how its courier came by it.
 *
 * @param publicAtMillis before this time it is offered only to the restaurant's own drivers
 * @param claimant who holds the claim, which a hand-over may have overruled; null if nobody does
 */
public record ClaimTerms(
    String restaurantId, long publicAtMillis, boolean handedOver, String claimant) {
  public boolean admit(Viewer viewer, long nowMillis) {
    return viewer.drivesFor(restaurantId)
        || (viewer.deliversForAll() && nowMillis >= publicAtMillis);
  }
}
