package grapevine.frontend.api.shops;

import grapevine.ordering.restaurants.Menu;
import java.math.BigDecimal;
import java.util.List;

/** What the template web/restaurants/menu.html shows. */
record MenuView(String restaurantId, String name, List<Heading> headings) {
  record Heading(String name, List<Dish> dishes) {}

  record Dish(String name, String description, String price) {}

  static MenuView of(ShopContent content) {
    return new MenuView(
        content.shop().restaurantId(),
        content.restaurant().name(),
        content.menu().categories().stream()
            .map(it -> new Heading(it.name(), it.items().stream().map(MenuView::dish).toList()))
            .toList());
  }

  private static Dish dish(Menu.Item item) {
    return new Dish(
        item.name(), item.description(), "£" + BigDecimal.valueOf(item.pricePence(), 2));
  }
}
