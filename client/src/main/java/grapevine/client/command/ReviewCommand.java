package grapevine.client.command;

import grapevine.api.Request;
import grapevine.client.json.Answer;
import grapevine.client.request.Requests;
import grapevine.client.text.Screen;
import grapevine.client.text.TalkText;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code grapevine review}: reviews a completed order. */
@Command(
    name = "review",
    description = "Review a completed order; a new review replaces your earlier one.",
    footer = {"  grapevine review ORDER 5", "  grapevine review ORDER 4 \"Hot and on time\""})
final class ReviewCommand extends WriteCommand {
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
    return TalkText.review(screen, answer.as(TalkText.Review.class));
  }
}
