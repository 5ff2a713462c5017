package grapevine.client.command;

import grapevine.api.Request;
import grapevine.client.json.Answer;
import grapevine.client.request.Connection;
import grapevine.client.text.Screen;
import grapevine.client.text.TalkText;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code grapevine reviews}: shows customers' reviews of a restaurant. */
@Command(
    name = "reviews",
    description = "Show the reviews of a restaurant, newest first.",
    footer = {"  grapevine reviews RESTAURANT", "  grapevine reviews RESTAURANT --limit 5 --json"})
final class ReviewsCommand extends RequestCommand {
  @Mixin private RestaurantArgument restaurant;

  @Mixin private PageOptions part;

  @Override
  Answer ask(Connection api) {
    return api.send(part.of(Request.get("/v1/restaurants/{id}/reviews", restaurant.id())));
  }

  @Override
  List<String> show(Screen screen, Answer answer) {
    return TalkText.reviews(screen, answer);
  }
}
