package grapevine.frontend.http;

import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Which requests an overloaded front end refuses first: it finishes work before it takes more. */
@NullMarked
enum Priority {
  /** A customer who has not begun to order. Nothing is lost if they wait. */
  BROWSING,

  /** A customer who is about to add an order. */
  CHECKOUT,

  /** Kitchens, drivers, payments, confirmed orders and everything else. */
  UNDER_WAY;

  static final Set<String> OF_BROWSING =
      Set.of(
          "listRestaurants",
          "getRestaurant",
          "getMenu",
          "listReviews",
          "listPublicOffers",
          "listFavourites",
          "listPostcodes",
          "getShopPage",
          "redirectToShopPage",
          "getSitemap");

  static final Set<String> OF_CHECKOUT = Set.of("createQuote", "placeOrder");

  static Priority of(String operationId) {
    if (OF_BROWSING.contains(operationId)) {
      return BROWSING;
    }
    return OF_CHECKOUT.contains(operationId) ? CHECKOUT : UNDER_WAY;
  }
}
