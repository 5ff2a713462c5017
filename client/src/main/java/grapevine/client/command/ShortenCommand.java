package grapevine.client.command;

import grapevine.api.Request;
import grapevine.client.json.Answer;
import grapevine.client.json.Order;
import grapevine.client.request.Requests;
import grapevine.client.text.OrderText;
import grapevine.client.text.Screen;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code grapevine shorten}: takes dishes off an order because they have run out. */
@Command(
    name = "shorten",
    description = "Take dishes off an accepted order because they have run out.",
    footer = {
      "  grapevine shorten ORDER 2=0",
      "  grapevine shorten ORDER 1=1 3=0 --reason \"the last one\"",
      "",
      "2=0 means: nothing is left of the second dish. The customer may cancel."
    })
final class ShortenCommand extends WriteCommand {
  @Mixin private OrderArgument order;

  @Parameters(
      index = "1..*",
      arity = "1..*",
      paramLabel = "LINE=LEFT",
      description = "A line of the order, from 1, and how many are left.")
  private Map<Integer, Integer> left;

  @Option(names = "--reason", paramLabel = "TEXT", description = "The customer sees it.")
  private String reason;

  @Override
  void check() {
    if (left.keySet().stream().anyMatch(line -> line < 1)) {
      throw new UsageException("the first line is 1, as in 1=0");
    }
  }

  @Override
  Request request() {
    return Requests.shorten(order.id(), left, reason);
  }

  @Override
  List<String> show(Screen screen, Answer answer) {
    return OrderText.lines(screen, answer.as(Order.class));
  }
}
