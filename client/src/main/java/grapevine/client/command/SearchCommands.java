package grapevine.client.command;

import grapevine.api.Request;
import grapevine.client.json.Menu;
import grapevine.client.json.Restaurant;
import grapevine.client.request.Requests;
import grapevine.client.text.MenuText;
import grapevine.client.text.NextPageHint;
import grapevine.client.text.PostcodeText;
import grapevine.client.text.RestaurantsText;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands that find a place, a restaurant and its dishes. */
final class SearchCommands {

  private SearchCommands() {}

  @Command(
      name = "restaurants",
      description = "List restaurants near a postcode.",
      footer = {
        "  grapevine restaurants --postcode \"DH1 3LE\"",
        "  grapevine restaurants --postcode DH13LE --cuisine indian --open-now --sort fee"
      })
  static void restaurants(
      @Option(
              names = "--postcode",
              required = true,
              paramLabel = "P",
              description = "Full postcode. Where postcodes are optional, an area will do.")
          String postcode,
      @Option(names = "--cuisine", paramLabel = "NAME", description = "Only this cuisine.")
          String cuisine,
      @Option(
              names = "--q",
              paramLabel = "TEXT",
              description = "Search names, cuisines and dishes.")
          String text,
      @Option(names = "--open-now", description = "Only restaurants that are open now.")
          boolean openNow,
      @Option(names = "--sort", paramLabel = "BY", description = "distance, rating or fee.")
          String sort,
      @Mixin PageOptions page,
      @Mixin ApiCallMixin call) {
    Request request =
        page.of(
            Requests.restaurants(postcode)
                .withOptionalParameter("cuisine", cuisine)
                .withOptionalParameter("q", text)
                .withOptionalParameter("openNow", openNow ? true : null)
                .withOptionalParameter("sort", sort));
    call.read(
        request,
        (screen, answer) -> {
          Restaurant.SearchResults found = answer.as(Restaurant.SearchResults.class);
          if (found.items().isEmpty()) {
            String none =
                found.degraded()
                    ? "Still looking for restaurants there. Try again in a moment."
                    : "No restaurants found.";
            return found.elsewhere() == null
                ? List.of(none)
                : List.of(none, found.elsewhere().advice());
          }
          List<String> lines =
              NextPageHint.withCursor(
                  RestaurantsText.lines(screen, found.items(), true), found.nextCursor());
          lines.addAll(PostcodeText.attributions(found.attributions()));
          return lines;
        });
  }

  @Command(
      name = "postcode",
      description = "Show where a postcode is, and the addresses there.",
      footerHeading = "%nExample:%n",
      footer = "  grapevine postcode DH1 3LE")
  static void postcode(
      @Parameters(
              paramLabel = "POSTCODE",
              arity = "1..2",
              description = "Full postcode, with or without the space.")
          List<String> postcode,
      @Mixin ApiCallMixin call) {
    Request request = Request.get("/v1/postcodes/{postcode}", String.join(" ", postcode));
    call.read(request, PostcodeText::lines);
  }

  @Command(
      name = "menu",
      description = "Show a restaurant's menu, with the ids for ordering.",
      footer = {"  grapevine menu RESTAURANT", "  grapevine menu RESTAURANT --json"})
  static void menu(@Mixin RestaurantArgument restaurant, @Mixin ApiCallMixin call) {
    call.read(
        Requests.menu(restaurant.id()),
        (screen, answer) -> MenuText.lines(screen, answer.as(Menu.class), true));
  }
}
