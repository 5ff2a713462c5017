package grapevine.client.command;

import grapevine.api.Request;
import grapevine.client.json.Answer;
import grapevine.client.request.Connection;
import grapevine.client.request.Requests;
import grapevine.client.text.MessageText;
import grapevine.client.text.Screen;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The commands that write and read reviews. */
final class ReviewCommands {
  private ReviewCommands() {}

  @Command(
      name = "review",
      description = "Review a completed order; a new review replaces your earlier one.",
      footer = {"  grapevine review ORDER 5", "  grapevine review ORDER 4 \"Hot and on time\""})
  static final class ReviewCommand extends WriteCommand {
    @Mixin private OrderArgument order;

    @Parameters(index = "1", paramLabel = "STARS", description = "1 to 5.")
    private int stars;

    @Parameters(index = "2", arity = "0..1", paramLabel = "TEXT", description = "Your comment.")
    private String text;

    @Override
    void check() {
      if (stars < 1 || stars > 5) {
        throw new UsageException("STARS must be from 1 to 5");
      }
    }

    @Override
    Request request() {
      return Requests.review(order.id(), stars, text);
    }

    @Override
    List<String> show(Screen screen, Answer answer) {
      return MessageText.review(screen, answer.as(MessageText.Review.class));
    }
  }

  @Command(
      name = "reviews",
      description = "Show the reviews of a restaurant, newest first.",
      footer = {
        "  grapevine reviews RESTAURANT",
        "  grapevine reviews RESTAURANT --limit 5 --json"
      })
  static final class ReviewsCommand extends RequestCommand {
    @Mixin private RestaurantArgument restaurant;
    @Mixin private PageOptions part;

    @Override
    Answer ask(Connection api) {
      return api.send(part.of(Request.get("/v1/restaurants/{id}/reviews", restaurant.id())));
    }

    @Override
    List<String> show(Screen screen, Answer answer) {
      return MessageText.reviews(screen, answer);
    }
  }
}
