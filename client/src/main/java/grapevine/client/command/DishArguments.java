package grapevine.client.command;

import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The arguments RESTAURANT and ITEM, for every command about one dish. */
final class DishArguments {
  @Mixin private RestaurantArgument restaurant;

  @Parameters(index = "1", paramLabel = "ITEM", description = "The dish's id.")
  private String id;

  String restaurant() {
    return restaurant.id();
  }

  String id() {
    return id;
  }
}
