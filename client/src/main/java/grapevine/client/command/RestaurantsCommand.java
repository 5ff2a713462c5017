package grapevine.client.command;

import grapevine.client.json.Answer;
import grapevine.client.json.Restaurant;
import grapevine.client.request.Connection;
import grapevine.client.request.Requests;
import grapevine.client.text.PageText;
import grapevine.client.text.PostcodeText;
import grapevine.client.text.RestaurantsText;
import grapevine.client.text.Screen;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code grapevine restaurants}: lists the restaurants that deliver to a postcode. */
@Command(
    name = "restaurants",
    description = "List restaurants near a postcode.",
    footer = {
      "  grapevine restaurants --postcode \"DH1 3LE\"",
      "  grapevine restaurants --postcode DH13LE --cuisine indian --open-now --sort fee"
    })
final class RestaurantsCommand extends RequestCommand {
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
        PageText.withCursor(RestaurantsText.lines(screen, found.items(), true), found.nextCursor());
    lines.addAll(PostcodeText.attributions(found.attributions()));
    return lines;
  }
}
