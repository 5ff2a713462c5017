package grapevine.client.command;

import grapevine.api.Request;
import grapevine.client.json.Answer;
import grapevine.client.json.Restaurant;
import grapevine.client.request.Connection;
import grapevine.client.text.RestaurantsText;
import grapevine.client.text.Screen;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code grapevine favourite}: keeps a customer's list of favourite restaurants. */
@Command(
    name = "favourite",
    description = "Keep a list of your favourite restaurants.",
    subcommands = {
      FavouriteCommand.Add.class,
      FavouriteCommand.Remove.class,
      FavouriteCommand.ListAll.class
    },
    footer = {"  grapevine favourite add RESTAURANT", "  grapevine favourite list"})
final class FavouriteCommand extends BaseCommand {
  @Override
  public Integer call() {
    throw new UsageException("choose add, remove or list");
  }

  abstract static class OfRestaurant extends WriteCommand {
    @Mixin private RestaurantArgument restaurant;

    String restaurant() {
      return restaurant.id();
    }

    @Override
    final List<String> show(Screen screen, Answer answer) {
      record Favourite(boolean favourite) {}
      boolean isOn = answer.as(Favourite.class).favourite();
      return List.of(screen.good(isOn ? "Added to favourites." : "Removed from favourites."));
    }
  }

  @Command(
      name = "add",
      description = "Add a restaurant to your favourites.",
      footer = "  grapevine favourite add RESTAURANT")
  static final class Add extends OfRestaurant {
    @Override
    Request request() {
      return Request.put("/v1/favourites/{id}", restaurant());
    }
  }

  @Command(
      name = "remove",
      description = "Remove a restaurant from your favourites.",
      footer = "  grapevine favourite remove RESTAURANT")
  static final class Remove extends OfRestaurant {
    @Override
    Request request() {
      return Request.delete("/v1/favourites/{id}", restaurant());
    }
  }

  @Command(
      name = "list",
      description = "List your favourites, newest first.",
      footer = {"  grapevine favourite list", "  grapevine favourite list --json"})
  static final class ListAll extends RequestCommand {
    @Override
    Answer ask(Connection api) {
      return api.send(Request.get("/v1/favourites"));
    }

    @Override
    List<String> show(Screen screen, Answer answer) {
      List<Restaurant> items = answer.asPageOf(Restaurant.class).items();
      return items.isEmpty()
          ? List.of("No favourites yet. Add one with: grapevine favourite add RESTAURANT")
          : RestaurantsText.lines(screen, items, true);
    }
  }
}
