package grapevine.frontend.api.shops;

import grapevine.ordering.restaurants.RestaurantProfile;

/**
 * What previews and search engines read in the head of a shop's page.
 *
 * @param image null if the shop has no photo
 * @param colour null if not stated
 */
record ShopHead(
    String name, String description, String url, String image, String colour, boolean hidden) {

  static ShopHead of(ShopContent content) {
    String name = content.restaurant().name();
    return new ShopHead(
        name,
        content
            .profile()
            .map(RestaurantProfile::description)
            .orElse("See the menu of " + name + ", and order online."),
        content.url(),
        content.previewUrl().orElse(null),
        content.shop().colour(),
        !content.isIndexed());
  }
}
