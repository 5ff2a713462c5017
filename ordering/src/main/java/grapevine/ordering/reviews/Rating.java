package grapevine.ordering.reviews;

/**
 * A restaurant's rating, computed from its customers' reviews.
 *
 * @param average null while there are no reviews
 */
public record Rating(Double average, int count) {
  public static final Rating NONE = new Rating(null, 0);

  /** Looks up ratings. Each is made from many reviews, so only those that are needed are read. */
  public interface Reader<E extends Exception> {
    Rating of(String restaurantId) throws E;
  }
}
