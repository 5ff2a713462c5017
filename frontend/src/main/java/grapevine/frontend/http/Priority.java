package grapevine.frontend.http;

import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Which requests an overloaded front end refuses first: it finishes work before it takes more. */
@NullMarked
enum Priority {
  /** A customer who has not begun to order. Nothing is lost if they wait. */
  BROWSING,

  /** A customer who is at the checkout, and asks for a price. */
  QUOTE,

  /** A customer who has pressed the button that orders. */
  ORDER,

  /** All that staff ask for, payments, confirmed orders and everything else. */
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
          "lookUpAddress",
          "getShopPage",
          "redirectToShopPage",
          "getSitemap");

  static final String OF_QUOTE = "createQuote";
  static final String OF_ORDER = "placeOrder";

  static Priority of(String operationId) {
    return switch (operationId) {
      case OF_QUOTE -> QUOTE;
      case OF_ORDER -> ORDER;
      default -> OF_BROWSING.contains(operationId) ? BROWSING : UNDER_WAY;
    };
  }
}
