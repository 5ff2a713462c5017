package grapevine.client.command;

import grapevine.api.Request;
import grapevine.client.json.Answer;
import grapevine.client.json.Menu;
import grapevine.client.json.Restaurant;
import grapevine.client.request.Connection;
import grapevine.client.request.Requests;
import grapevine.client.text.MenuText;
import grapevine.client.text.PageText;
import grapevine.client.text.PostcodeText;
import grapevine.client.text.RestaurantsText;
import grapevine.client.text.Screen;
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
  static final class RestaurantsCommand extends RequestCommand {
    @Option(
        names = "--postcode",
        required = true,
        paramLabel = "P",
        description = "Full UK postcode.")
    private String postcode;

    @Option(names = "--cuisine", paramLabel = "NAME", description = "Only this cuisine.")
    private String cuisine;

    @Option(names = "--q", paramLabel = "TEXT", description = "Only names that contain TEXT.")
    private String text;

    @Option(names = "--open-now", description = "Only those open now.")
    private boolean openNow;

    @Option(names = "--sort", paramLabel = "BY", description = "distance, rating or fee.")
    private String sort;

    @Mixin private PageOptions page;

    @Override
    Answer ask(Connection api) {
      return api.send(
          page.of(
              Requests.restaurants(postcode)
                  .withOptionalParameter("cuisine", cuisine)
                  .withOptionalParameter("q", text)
                  .withOptionalParameter("openNow", openNow ? true : null)
                  .withOptionalParameter("sort", sort)));
    }

    @Override
    List<String> show(Screen screen, Answer answer) {
      Restaurant.Found found = answer.as(Restaurant.Found.class);
      if (found.items().isEmpty()) {
        return List.of(
            found.degraded()
                ? "Still looking for restaurants there. Try again in a moment."
                : "No restaurants found.");
      }
      List<String> lines =
          PageText.withCursor(
              RestaurantsText.lines(screen, found.items(), true), found.nextCursor());
      lines.addAll(PostcodeText.attributions(found.attributions()));
      return lines;
    }
  }

  @Command(
      name = "postcode",
      description = "Show where a postcode is, and the addresses there.",
      footerHeading = "%nExample:%n",
      footer = "  grapevine postcode DH1 3LE")
  static final class PostcodeCommand extends RequestCommand {
    @Parameters(
        paramLabel = "POSTCODE",
        arity = "1..2",
        description = "Full UK postcode, with or without the space.")
    private List<String> postcode;

    @Override
    Answer ask(Connection api) {
      return api.send(Request.get("/v1/postcodes/{postcode}", String.join(" ", postcode)));
    }

    @Override
    List<String> show(Screen screen, Answer answer) {
      return PostcodeText.lines(screen, answer);
    }
  }

  @Command(
      name = "menu",
      description = "Show a restaurant's menu, with the ids for ordering.",
      footer = {"  grapevine menu RESTAURANT", "  grapevine menu RESTAURANT --json"})
  static final class MenuCommand extends RequestCommand {
    @Mixin private RestaurantArgument restaurant;

    @Override
    Answer ask(Connection api) {
      return api.send(Requests.menu(restaurant.id()));
    }

    @Override
    List<String> show(Screen screen, Answer answer) {
      return MenuText.lines(screen, answer.as(Menu.class), true);
    }
  }
}
