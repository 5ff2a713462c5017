package grapevine.ordering.reviews;

import grapevine.ordering.Rfc3339;

/** A customer's review of an order; {@code at} is RFC 3339. */
public record Review(String orderId, int stars, String text, String by, String at) {
  public static Review of(WriteReview facts) {
    return new Review(
        facts.orderId(),
        facts.stars(),
        facts.text(),
        facts.by().shownName(),
        Rfc3339.ofMillis(facts.atMillis()));
  }
}
