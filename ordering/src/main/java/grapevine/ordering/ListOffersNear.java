package grapevine.ordering;

/** The deliveries that a courier can claim in an area, by {@link OfferArea#rank}. */
public record ListOffersNear(OfferArea area, int limit, String cursor, long atMillis)
    implements Query.OfWork<Answer.FoundOffers> {
  public ListOffersNear {
    if (area == null) {
      throw new IllegalArgumentException("area is required");
    }
    Bounds.number("limit", limit, 1, MAX_LIMIT);
    Bounds.optional("cursor", cursor, Bounds.CURSOR_CHARS);
  }
}
