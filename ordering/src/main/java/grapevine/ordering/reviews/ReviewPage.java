package grapevine.ordering.reviews;

import java.util.List;

/**
 * A restaurant's reviews, newest first; {@code nextCursor} is null on the last page.
 *
 * @param rating the average to one decimal, null while there are none
 * @param reviewCount the number of reviews in the average. If there are very many, the oldest are
 *     not counted
 */
public record ReviewPage(
    String restaurantId, Double rating, int reviewCount, List<Item> items, String nextCursor) {
  public ReviewPage {
    items = List.copyOf(items);
  }

  /** A review without the id of its order, which is private. */
  public record Item(int stars, String text, String by, String at) {
    public static Item of(Review review) {
      return new Item(review.stars(), review.text(), review.by(), review.at());
    }
  }
}
